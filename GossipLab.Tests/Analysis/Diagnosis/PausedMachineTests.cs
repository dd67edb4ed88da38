using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Consul 1.7.3: a process is stopped and its packets are dropped, as in a pause of its machine.</summary>
public sealed class PausedMachineTests
{
    [Theory]
    [InlineData("consul-machine-of-a-client-is-paused", "n4 stood still for at least 48 seconds")]
    [InlineData("consul-paused-leader-wakes-up-after-a-kill", "n2 stood still for at least 52 seconds")]
    [InlineData("consul-paused-leader-is-elected-by-a-wiped-server", "n1 stood still for at least 44 seconds")]
    public void A_member_that_reports_no_failed_probe_was_not_cut_off(string recording, string title)
    {
        var causes = Of(recording).Causes;

        Assert.StartsWith(title, Assert.Single(causes, cause => cause.Kind == FaultKind.FrozenProcess).Title);
        Assert.DoesNotContain(causes, cause => cause.Kind == FaultKind.Partition);
    }

    // Before its pause, each had missed a member that was restarting, or paused itself.
    [Theory]
    [InlineData("consul-leader-is-paused-during-a-rolling-restart", "n1 stood still for at least 55 seconds")]
    [InlineData("consul-servers-are-paused-in-turn", "n2 stood still for at least 46 seconds")]
    public void A_suspicion_that_was_over_before_a_pause_is_no_sign_of_a_cut(string recording, string title)
    {
        var causes = Of(recording).Causes;

        Assert.Contains(causes, cause => cause.Title.StartsWith(title, StringComparison.Ordinal));
        Assert.DoesNotContain(causes, cause => cause.Kind == FaultKind.Partition);
    }

    [Fact]
    public void A_member_that_reports_neither_side_of_a_partition_stood_still() => Assert.StartsWith(
        "n2 stood still for at least 62 seconds",
        Of("consul-paused-server-wakes-up-beside-a-cut").Causes
            .Single(cause => cause.Kind == FaultKind.FrozenProcess).Title);

    // The others listed n1 and n6 as alive for 6 s, because the list of n2 still had them.
    [Fact]
    public void The_old_list_of_a_member_that_wakes_up_does_not_end_a_partition()
    {
        var diagnosis = Of("consul-paused-server-wakes-up-beside-a-cut");

        Assert.Contains("n1 and n6 are not reached (noticed at 13:39:39)", diagnosis.State?.Headline);
        Assert.DoesNotContain(diagnosis.Causes, cause => cause.Title.Contains("may be repaired"));
    }

    [Fact]
    public void A_member_whose_log_ends_beside_a_cut_is_to_be_looked_at() => Assert.StartsWith(
        "The log of n1 ends at 13:49:50: look whether its process runs.",
        Assert.Single(Of("consul-server-is-paused-just-after-a-cut").Others).Advice);

    [Fact]
    public void Members_that_were_away_themselves_do_not_speak_against_a_verdict() => Assert.Contains(
        "bring back n3 first",
        Of("consul-last-voters-are-paused-in-turn").State?.Details);

    [Fact]
    public void A_verdict_whose_timer_ran_out_during_a_pause_belongs_to_that_pause() => Assert.StartsWith(
        "n2 stood still for at least 180 seconds",
        Assert.Single(Of("consul-paused-server-gives-up-another-as-it-wakes").Incidents).Title);

    [Fact]
    public void Each_of_several_pauses_is_named() => Assert.Equal(
        4, Of("consul-servers-are-paused-in-turn").Causes.Count(cause => cause.Kind == FaultKind.FrozenProcess));

    [Fact]
    public void A_pause_within_one_side_of_a_partition_is_named_after_its_end() => Assert.Contains(
        Of("consul-leader-is-paused-within-its-side").Causes,
        cause => cause.Title.StartsWith("n3 stood still for at least 36 seconds", StringComparison.Ordinal));

    [Fact]
    public void A_server_that_is_replaced_under_its_name_may_only_be_paused() => Assert.Contains(
        "Make sure that the process at 10.61.0.11 has ended",
        Of("consul-paused-server-is-replaced-under-its-name").Causes
            .Single(cause => cause.Kind == FaultKind.NameConflict).Advice);

    [Fact]
    public void A_paused_server_whose_name_a_new_machine_has_got_is_not_missing()
    {
        var diagnosis = Of("consul-paused-server-wakes-up-after-its-replacement");

        Assert.Contains("n1 was replaced by a new server", diagnosis.State?.Headline);
        Assert.StartsWith("Keep the agent of the log n6 running", Assert.Single(diagnosis.Incidents).Advice);
    }

    [Fact]
    public void Without_the_log_of_that_server_its_replacement_is_not_said_to_be_refused() => Assert.Contains(
        OfOnly("consul-paused-server-wakes-up-after-its-replacement", "n2", "n3", "n4", "n5", "n6").Causes,
        cause => cause.Title.Contains("and was accepted at 14:42:29", StringComparison.Ordinal));

    // The winner had 2 of 3 votes, both of servers with their data.
    [Theory]
    [InlineData("consul-removed-server-returns-empty-beside-a-frozen-leader")]
    [InlineData("consul-removed-server-returns-empty-and-gets-a-vote")]
    public void A_server_that_was_removed_during_its_pause_elects_nobody_when_it_returns_empty(string recording) =>
        Assert.Empty(Of(recording).DataWarnings);

    [Fact]
    public void Two_machines_that_are_paused_together_are_no_partition()
    {
        var diagnosis = Of("consul-two-servers-are-paused-for-minutes");

        Assert.Equal(2, diagnosis.Causes.Count(cause => cause.Kind == FaultKind.FrozenProcess));
        Assert.DoesNotContain("points to the network", diagnosis.State?.Headline);
        Assert.DoesNotContain(OutageBar.Of(diagnosis), bar => bar.Kind == OutageBarKind.OneSided);
    }

    [Fact]
    public void A_pause_does_not_hide_the_cut_before_it() =>
        Assert.Contains(Of("consul-learns-of-the-leader-late").Causes, cause => cause.Kind == FaultKind.Partition);

    [Fact]
    public void The_refusals_of_a_killed_server_do_not_prove_the_end_of_a_paused_one() => Assert.Contains(
        Of("consul-one-server-is-paused-as-another-is-killed").Causes,
        cause => cause.Title.EndsWith("so n1 may be paused instead.", StringComparison.Ordinal));

    [Fact]
    public void A_member_that_misses_the_others_after_its_pause_is_cut_off()
    {
        var cause = Assert.Single(Of("consul-paused-client-wakes-up-behind-a-cut").Causes);

        Assert.Equal(FaultKind.Partition, cause.Kind);
        Assert.EndsWith("it seems to have hung: the cut began later.", cause.Title);
    }

    // A member of the larger side is silent too, once it has given up the smaller one.
    [Theory]
    [InlineData("consul-one-log-of-each-side")]
    [InlineData("consul-two-sides-meet-without-a-leader")]
    public void A_quiet_member_beside_a_partition_is_not_taken_for_paused(string recording) =>
        Assert.DoesNotContain(Of(recording).Causes, cause => cause.Kind == FaultKind.FrozenProcess);

    [Fact]
    public void A_leader_that_wakes_up_and_steps_down_does_not_end_the_term_of_its_successor() =>
        Assert.DoesNotContain("writes may fail", Of("consul-paused-leader-wakes-up-after-a-kill").State?.Headline);

    // A stale read there had 13 and 20 keys, and one on each other server 10 and 5.
    [Theory]
    [InlineData("consul-paused-leader-is-elected-by-a-wiped-server", "n3")]
    [InlineData("consul-paused-server-returns-with-the-only-copy", "n2")]
    public void The_keys_that_a_stale_leader_lacks_are_exported_from_the_server_that_dropped_them(
        string recording, string server) =>
        Assert.Contains($"in the memory of {server}", Assert.Single(Of(recording).Rescues));

    // With its folder moved aside, it woke up with its old keys.
    [Fact]
    public void A_paused_server_is_ended_before_its_data_is_moved_aside() => Assert.Contains(
        Of("consul-recovery-beside-two-paused-servers").Causes,
        cause => cause.Advice.Contains("If a process is only paused, end it first", StringComparison.Ordinal));
}
