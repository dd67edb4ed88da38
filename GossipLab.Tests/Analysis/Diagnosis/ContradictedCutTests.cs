using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Recordings of Consul 1.7.3 and Redis 8.8.0 in which a line speaks against the obvious reading.</summary>
public sealed class ContradictedCutTests
{
    // s2 was cut off and restarted. The network was repaired at 14:26:29, but s2 stayed out until it was told to join.
    [Fact]
    public void A_server_that_is_back_only_in_the_WAN_pool_has_to_join()
    {
        var diagnosis = Of("consul-server-stays-out-after-a-repair");

        var cut = diagnosis.OngoingFirst[0];
        Assert.Equal((FaultKind.Partition, IncidentStatus.Unknown), (cut.Kind, cut.Period.Status));
        Assert.StartsWith("Tell s2 to join", cut.Advice);
    }

    [Fact]
    public void A_replica_that_was_removed_casts_no_doubt_on_the_others() => Assert.Equal(
        Absence.Left, Assert.Single(Of("redis-replica-removed-after-a-restart").State?.Absent ?? []).Kind);

    // n6 was cut off, and n5 was killed a minute later.
    [Fact]
    public void A_member_that_is_missed_a_minute_after_its_last_line_was_not_cut_off_then() => Assert.DoesNotContain(
        Of("consul-tails-of-a-cut-and-a-later-kill").Causes, cause => cause.Kind == FaultKind.Partition);

    // n6 was killed during the cut.
    [Fact]
    public void A_member_that_has_met_the_other_side_again_is_not_cut_off() =>
        Assert.DoesNotContain("not reached", Of("consul-witness-ends-before-the-repair").State?.Text);

    [Theory]
    [InlineData("consul-tails-of-a-cut-of-seconds", FaultKind.FrozenProcess)]
    [InlineData("consul-seconds-of-a-cut-in-json", FaultKind.StoppedProcess)]
    public void A_member_that_misses_its_accuser_at_the_same_time_still_runs(string recording, FaultKind wrong) =>
        Assert.DoesNotContain(Of(recording).Causes, cause => cause.Kind == wrong);

    // n2 was frozen at 14:18:19, and the network was divided at 14:18:36.
    [Fact]
    public void A_member_that_hung_before_a_cut_tells_neither_its_start_nor_its_sides()
    {
        var diagnosis = Of("consul-tails-of-a-hang-across-a-cut");

        Assert.Contains("14:18:38", diagnosis.Describe(diagnosis.Causes[0]));
        Assert.Contains("No known line tells the side of n2", diagnosis.Summary);
    }

    [Fact]
    public void Nothing_shows_that_a_cut_lasts_once_all_of_the_other_side_are_down() => Assert.Equal(
        IncidentStatus.Unknown, Of("consul-other-side-ends-before-the-repair").Incidents[0].Period.Status);

    // The cut of n6 had been repaired 15 s before that of n3.
    [Fact]
    public void A_verdict_alone_does_not_tell_the_side_of_its_author() =>
        Assert.StartsWith("The network was divided: n3 on one side", Of("consul-verdict-of-the-cut-before").Summary);

    [Fact]
    public void A_refutation_on_waking_does_not_show_that_gossip_crosses_a_cut() => Assert.DoesNotContain(
        Of("consul-log-begins-on-waking-behind-a-cut").Causes, cause => cause.Kind == FaultKind.PartialPartition);

    // n3 had been removed before it was cut off together with n5.
    [Fact]
    public void A_member_that_nobody_probes_has_no_known_side() =>
        Assert.Contains("No known line tells the side of n3", Of("consul-removed-server-behind-a-cut").Summary);
}
