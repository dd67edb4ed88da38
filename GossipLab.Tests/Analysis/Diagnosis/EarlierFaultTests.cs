using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>The lines of one fault do not date or explain another. Consul 1.7.3, Redis 8.8.0, Valkey 9.1.0.</summary>
public sealed class EarlierFaultTests
{
    [Fact]
    public void A_primary_that_is_killed_while_it_hangs_did_not_stop_when_it_was_flagged()
    {
        var stop = Of("redis-frozen-primary-is-killed-later").Causes
            .Single(cause => cause.Kind == FaultKind.StoppedProcess);

        Assert.Equal(TimeBasis.Missed, stop.Period.Basis);
        Assert.Contains("refused at 19:46:00, and may have hung first", stop.Title);
    }

    [Theory]
    [InlineData("consul-cut-off-member-freezes-in-tails", "noticed at 19:47:06")]
    [InlineData("consul-freeze-after-a-verdict-across-a-cut", "noticed at 19:54:26")]
    [InlineData("consul-freeze-just-after-a-restart", "noticed at 19:45:34")]
    public void A_freeze_begins_with_the_first_connection_that_its_machine_accepts(string log, string start) =>
        Assert.Equal(start, $"{FreezeIn(log).Period.Start}");

    [Fact]
    public void A_further_suspicion_does_not_end_a_freeze() =>
        Assert.NotEqual(IncidentStatus.Over, FreezeIn("consul-frozen-member-is-suspected-again").Period.Status);

    [Fact]
    public void The_pings_that_TCP_completes_when_a_cut_ends_show_no_block_of_UDP() =>
        Assert.DoesNotContain(Of("consul-logs-begin-as-a-cut-ends").Causes, one => one.Kind == FaultKind.BlockedUdp);

    [Theory]
    [InlineData("consul-late-verdict-of-a-cut-off-client", "n2")]
    [InlineData("consul-quiet-client-is-listed-by-half", "n6")]
    public void A_quiet_member_has_not_stopped_because_members_behind_a_cut_list_it(string log, string quiet) =>
        Assert.DoesNotContain(Of(log).Causes, cause => cause.Title.StartsWith($"{quiet} probably stopped."));

    [Fact]
    public void A_closed_connection_is_tied_to_neither_of_two_logs_that_may_be_swapped() => Assert.DoesNotContain(
        Of("valkey-two-silent-logs-without-ids").Causes, cause => cause.Kind == FaultKind.StoppedProcess);

    [Fact]
    public void A_node_that_may_be_the_flagged_id_shows_no_freeze_of_the_others() => Assert.DoesNotContain(
        Of("valkey-starts-cut-off-without-its-id").Causes, cause => cause.Title.Contains("stood still"));

    [Fact]
    public void The_suspicion_at_one_restart_does_not_last_until_the_next() => Assert.DoesNotContain(
        Of("consul-two-restarts-in-tails").Incidents,
        one => one.Title.StartsWith("s1") && one.Period.Until - one.Period.From > TimeSpan.FromSeconds(30));

    [Fact]
    public void Members_that_join_during_a_cut_count_for_the_size_of_their_side() => Assert.Matches(
        @"20:35:20, c1 \([^)]*\) and s1 \([^)]*\) are not reached",
        Of("consul-clients-join-one-half").State?.Headline);

    // s1 reaches only one client from 02:17:33 on, and is killed 45 s later.
    [Fact]
    public void A_kill_does_not_account_for_the_timeouts_before_it() => Assert.Contains(
        Of("consul-leader-is-cut-from-the-servers-then-killed").Notes,
        note => note.Contains("timed out between 02:17:55 and 02:18:09, involving s1."));

    private static LikelyCause FreezeIn(string log) =>
        Of(log).Causes.Single(cause => cause.Kind == FaultKind.FrozenProcess);
}
