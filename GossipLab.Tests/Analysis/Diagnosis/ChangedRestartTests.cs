using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Members that return with another mode, address or state. Consul 1.7.3 and Valkey 9.1.0.</summary>
public sealed class ChangedRestartTests
{
    // All three servers run, and n1 leads. Only the client n4, which they have forgotten, misses them.
    [Fact]
    public void Servers_that_only_a_forgotten_client_misses_need_not_be_brought_back() => Assert.DoesNotContain(
        Of("consul-client-is-forgotten-by-wiped-servers").Incidents, one => one.Advice.Contains("First bring back"));

    // n1, n2 and n3 leave in this order, and n1 and n2 are started again. The start of n3 restored the writes.
    [Fact]
    public void The_server_that_left_last_has_to_return_before_the_clients()
    {
        var diagnosis = Of("consul-last-voter-has-left-and-two-return");

        Assert.StartsWith("First start n3", Assert.Single(diagnosis.Incidents).Advice);
        Assert.DoesNotContain("look there first", diagnosis.State?.Details);
    }

    [Fact]
    public void A_server_that_runs_as_a_client_refuses_requests_without_a_firewall() => Assert.DoesNotContain(
        Of("consul-requests-to-a-server-that-is-a-client-now").Incidents, one => one.Advice.Contains("firewall"));

    // n5 is shut down at 12:56:49, and started without cluster mode at 12:57:11.
    [Fact]
    public void A_start_without_cluster_mode_does_not_end_the_absence_of_a_node() => Assert.Null(Assert.Single(
        Of("valkey-replica-stays-without-cluster-mode").Incidents, one => one.Title.StartsWith("n5")).Period.Until);

    // n5 runs without cluster mode from 12:53:44 to 12:53:58. n2 and n3 swap their addresses at 12:54:12.
    [Fact]
    public void Flags_that_are_set_as_nodes_return_are_due_to_their_addresses()
    {
        var diagnosis = Of("valkey-two-primaries-swap-addresses-in-a-second");

        Assert.EndsWith("until 12:53:58, now over", diagnosis.Describe(diagnosis.Incidents[0]));
        Assert.StartsWith("n2 and n3 restarted, and came back where another node", diagnosis.Incidents[1].Title);
        Assert.Contains("n3 has announced the new address 10.61.0.12:6379 at 12:54:12.", diagnosis.Notes);
    }
}
