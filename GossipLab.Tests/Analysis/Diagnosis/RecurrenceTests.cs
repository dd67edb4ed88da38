using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Faults of Consul 1.7.3. The logs of repaired ones were taken a minute later, and end long before.</summary>
public sealed class RecurrenceTests
{
    [Theory]
    [InlineData("send-refused-then-repaired", FaultKind.SendRefused, "client4 refused to send")]
    [InlineData("key-corrected", FaultKind.KeyMismatch, "client5 had another")]
    [InlineData("datacenter-corrected", FaultKind.Rejected, "client7 was rejected")]
    [InlineData("wan-blocked-then-repaired", FaultKind.SecondPool, "WAN pool failed")]
    [InlineData("address-corrected", FaultKind.WrongAddress, "client7 announced")]
    public void A_fault_is_over_when_its_member_returns(string recording, FaultKind kind, string title)
    {
        var cause = CauseIn(Of(recording), kind);

        Assert.Equal(IncidentStatus.Over, cause.Period.Status);
        Assert.Contains(title, cause.Title, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("send-refused-then-repaired", FaultKind.SendRefused, "18:29:32")]
    [InlineData("key-corrected", FaultKind.KeyMismatch, "18:34:21")]
    [InlineData("datacenter-corrected", FaultKind.Rejected, "18:34:32")]
    [InlineData("wan-blocked-then-repaired", FaultKind.SecondPool, "18:35:10")]
    public void A_fault_lasts_while_its_member_is_out(string recording, FaultKind kind, string repair)
    {
        var before = Of(recording).Split('\n').Where(line => !line.StartsWith("2026", StringComparison.Ordinal)
            || string.CompareOrdinal(line[11..], repair) < 0);

        Assert.Equal(IncidentStatus.Ongoing, CauseIn(string.Join('\n', before), kind).Period.Status);
    }

    [Fact]
    public void A_fault_whose_repair_leaves_no_line_is_last_seen() => Assert.Equal(
        "noticed at 18:32:05, last seen at 18:32:33, not known to be over",
        $"{CauseIn(Of("udp-blocked-then-repaired"), FaultKind.BlockedUdp).Period}");

    [Fact]
    public void A_name_that_is_used_twice_is_not_over_when_a_newcomer_lists_it() =>
        Assert.Null(CauseIn(Of("name-used-twice"), FaultKind.NameConflict).Period.Until);

    [Fact]
    public void A_server_whose_port_of_Raft_is_blocked_is_named() => Assert.Equal(
        "Connections to the port of Raft timed out between server2 and other servers. The first of these came at "
            + "18:22:27, but server2 had stepped down as the leader before, which a block causes too.",
        CauseIn(Of("raft-port-blocked"), FaultKind.BlockedRaft).Title);

    [Theory]
    [InlineData("follower-cut-off")]
    [InlineData("server-starts-cut-off")]
    public void A_server_that_gossip_does_not_reach_either_has_no_blocked_port(string recording) =>
        Assert.DoesNotContain(Diagnose(Of(recording)).Causes, cause => cause.Kind == FaultKind.BlockedRaft);

    private static string Of(string recording) => Read($"sequences/consul-{recording}");

    private static LikelyCause CauseIn(string log, FaultKind kind) =>
        Assert.Single(Diagnose(log).Causes, cause => cause.Kind == kind);
}
