using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Members that announce an unused address of their own network. Consul 1.7.3 and Valkey 9.1.0.</summary>
public sealed class WrongAddressTests
{
    // n5 leaves, and starts with -advertise=10.61.0.99. The answers to its pings go there.
    [Fact]
    public void A_wrong_address_after_a_restart_is_no_loss_of_udp()
    {
        var causes = Of("consul-client-restarts-with-a-wrong-address").Causes;

        var cause = Assert.Single(causes, one => one.Kind == FaultKind.WrongAddress);
        Assert.StartsWith("n5 announces the new address 10.61.0.99", cause.Title);
        Assert.DoesNotContain(causes, one => one.Kind == FaultKind.BlockedUdp);
    }

    // n2 is killed, starts with -advertise=10.61.0.98 at 08:24:50, and with its own address at 08:26:40.
    [Fact]
    public void A_crash_before_a_wrong_address_keeps_its_cause()
    {
        var incidents = Of("consul-killed-leader-returns-with-a-wrong-address").Incidents;

        Assert.Equal(
            [FaultKind.StoppedProcess, FaultKind.NameConflict, FaultKind.WrongAddress],
            incidents.Select(one => one.Kind));
        Assert.All(incidents, one => Assert.Equal(IncidentStatus.Over, one.Period.Status));
    }

    [Fact]
    public void A_member_that_is_still_listed_as_failed_does_not_show_a_loss_of_udp() => Assert.DoesNotContain(
        CopiedAt("consul-killed-leader-returns-with-a-wrong-address", "08:25:35").Causes,
        one => one.Kind == FaultKind.BlockedUdp);

    // n5 moves to an address that it has, and a firewall drops its UDP. The others reach it over TCP.
    [Fact]
    public void A_new_address_that_answers_over_tcp_is_right() => Assert.Equal(
        FaultKind.BlockedUdp, Assert.Single(Of("consul-client-moves-behind-a-block-of-udp").Causes).Kind);

    // Without an earlier address, an inbound firewall leaves the same lines.
    [Fact]
    public void A_wrong_address_from_the_first_start_on_is_the_first_thing_to_check() => Assert.Contains(
        "they did not reach it at 10.61.0.99. Check that this is its address", FindLastOfClient().Advice);

    // n5 gets SIGTERM while it is listed as failed. The others write "(forced)" before it writes its own leave.
    [Fact]
    public void The_leave_of_a_member_that_is_listed_as_failed_is_no_removal() =>
        Assert.DoesNotContain("It was removed", FindLastOfClient().Title);

    // n4 restarts with --cluster-port 17000. The others write "Address updated" with its old address.
    [Fact]
    public void An_updated_address_can_be_only_a_new_bus_port() => Assert.Contains(
        Of("valkey-tails-after-a-new-bus-port").Notes, note => note.Contains("announces a new address or bus port"));

    private static LikelyCause FindLastOfClient() =>
        Of("consul-client-first-starts-with-a-wrong-address").Incidents.Last(one => one.Title.StartsWith("n5 "));
}
