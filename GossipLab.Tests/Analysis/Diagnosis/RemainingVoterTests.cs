using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Servers that go on after others have left, moved or failed. Recorded with Consul 1.7.3.</summary>
public sealed class RemainingVoterTests
{
    // All three servers had all 20 keys, and n2 was the only voter.
    [Fact]
    public void The_last_voter_that_elects_itself_has_no_cluster_of_its_own()
    {
        var diagnosis = Of("consul-last-voter-restarts-after-two-leaves");

        Assert.Empty(diagnosis.DataWarnings);
        Assert.All(diagnosis.Interruptions, one => Assert.DoesNotContain("43.2 s", one.Text));
    }

    [Fact]
    public void A_recovered_server_that_elects_itself_late_has_not_begun_an_empty_cluster() => Assert.All(
        Of("consul-recovered-server-elects-itself-a-minute-later").DataWarnings,
        warning => Assert.DoesNotContain("new, empty cluster", warning));

    [Fact]
    public void Timeouts_to_an_address_that_has_been_replaced_since_need_no_repair() => Assert.DoesNotContain(
        "repair that first", GossipLab.Cli.DiagnosisReport.Write(Of("consul-tails-of-servers-at-new-addresses")));

    // The two lines are 19 ms apart.
    [Fact]
    public void Both_of_two_servers_that_are_removed_at_once_are_no_voters_any_more() => Assert.Equal(
        2,
        Of("consul-two-dead-servers-are-removed-at-once").Incidents
            .Count(one => one.Title.Contains("A leader had removed it from Raft", StringComparison.Ordinal)));

    [Fact]
    public void A_leader_is_not_blamed_for_the_servers_that_it_cannot_reach() => Assert.StartsWith(
        "Look first whether n4 and n5 run", Of("consul-two-of-five-machines-stay-off").OngoingFirst[0].Advice);

    [Theory]
    [InlineData("consul-tails-begin-with-the-return-of-two-servers")]
    [InlineData("consul-tails-of-a-zone-without-udp")]
    public void The_WAN_pool_has_no_incident_for_a_fault_of_the_whole_server(string recording) =>
        Assert.DoesNotContain(Of(recording).Incidents, one => one.Kind == FaultKind.SecondPool);
}
