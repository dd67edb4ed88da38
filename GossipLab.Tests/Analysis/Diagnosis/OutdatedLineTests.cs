using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Lines that are old, or that repeat old news. Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class OutdatedLineTests
{
    [Theory]
    [InlineData("consul-woken-member-revives-one-without-a-log")]
    [InlineData("consul-member-without-a-log-wakes-up-and-revives-one")]
    public void The_old_list_of_a_member_that_wakes_up_does_not_end_the_failure_of_another(string recording)
    {
        var own = Of(recording).Incidents.Where(one => one.Title.StartsWith("n1 ")).ToList();

        Assert.Equal(IncidentStatus.Ongoing, Assert.Single(own).Period.Status);
    }

    [Fact]
    public void A_leader_that_wrote_on_while_one_side_missed_it_had_not_ended_then() => Assert.Contains(
        Of("consul-leader-killed-after-a-cut").Interruptions, one => one.Text.Contains("missed since 14:47:47"));

    private const string DeafServer = "consul-deaf-server-removes-a-client-that-left";

    [Fact]
    public void A_member_that_once_refuted_is_not_said_to_run() => Assert.Matches(
        @"s2 refuted the accusations of s1, the last at 22:40:\d\d;", Of("consul-accused-server-leaves-later").Summary);

    [Fact]
    public void A_verdict_that_arrives_after_a_repair_is_no_sign_of_the_cut()
    {
        var diagnosis = Of("valkey-verdicts-follow-a-repair");

        var cut = Assert.Single(diagnosis.Causes, cause => cause.Kind == FaultKind.Partition);

        Assert.Contains("last seen at 22:41:12", diagnosis.Describe(cut));
    }

    [Fact]
    public void The_time_without_a_leader_does_not_count_from_the_word_of_a_member_that_is_cut_off() => Assert.Contains(
        Of("consul-cut-off-server-misses-the-leader").Interruptions,
        one => one.Text.Contains("s1 had been missed since 22:36:10"));

    [Fact]
    public void A_member_that_has_left_was_not_removed() => Assert.DoesNotContain(
        Of(DeafServer).Incidents.SelectMany(one => one.For), evidence => evidence.Text.Contains("was removed"));

    [Fact]
    public void A_lasting_crash_is_listed_before_an_older_shutdown() => Assert.Equal(
        "s1 and s2 stopped. Only s1 refused connections, so s2 may be paused instead.",
        Of(DeafServer).OngoingFirst[0].Title);

    [Fact]
    public void A_refused_connection_from_before_the_log_of_a_member_does_not_show_that_it_is_down() =>
        Assert.DoesNotContain(
            Of("consul-tails-after-a-restart-behind-a-cut").Causes, cause => cause.Title == "n2 stopped.");

    [Fact]
    public void A_member_that_has_left_behind_a_cut_no_longer_runs() =>
        Assert.DoesNotContain("n1 runs", Of("consul-filtered-leave-behind-a-cut").State?.Headline);

    [Fact]
    public void A_line_with_whole_seconds_does_not_turn_two_freezes_into_an_overload() => Assert.All(
        Of("consul-frozen-twice-with-whole-seconds").Causes,
        cause => Assert.Equal(FaultKind.FrozenProcess, cause.Kind));

    [Fact]
    public void A_failed_snapshot_is_an_effect_that_lasts() => Assert.StartsWith(
        "r2 could not save a snapshot at 22:39:28, and no later one has succeeded.",
        Assert.Single(Of("redis-snapshot-fails").Interruptions, one => one.IsOngoing).Text);

    [Fact]
    public void A_snapshot_that_succeeds_ends_the_refusal_and_a_killed_one_begins_it_again()
    {
        var log = Read("sequences/valkey-snapshots-fail-in-turn");
        var beforeTheKill = log[..log.LastIndexOf("Background saving started", StringComparison.Ordinal)];

        var over = Assert.Single(Diagnose(beforeTheKill).Interruptions);
        Assert.False(over.IsOngoing);
        Assert.Contains("snapshot between 22:44:33 and 22:44:40", over.Text);
        Assert.Collection(Diagnose(log).Interruptions,
            lasting => Assert.Contains("snapshot at 22:44:41", lasting.Text),
            earlier => Assert.Equal(over.Text, earlier.Text));
    }
}
