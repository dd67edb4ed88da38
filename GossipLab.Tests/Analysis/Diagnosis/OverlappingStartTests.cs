using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Starts beside what an earlier process or cluster has left. Recorded with Consul 1.7.3.</summary>
public sealed class OverlappingStartTests
{
    // n2 votes in the new cluster. A stale read returned 61 keys there, and 57 others on the rest.
    [Fact]
    public void A_server_that_joins_a_new_cluster_with_old_data_can_have_other_keys() => Assert.Contains(
        "n2 started with the old data since",
        Assert.Single(Of("consul-old-server-joins-a-new-cluster").DataWarnings));

    // n5 was killed and removed. Its log is missing.
    [Fact]
    public void A_removal_that_a_restarted_member_hears_late_is_no_request_for_a_shutdown() => Assert.DoesNotContain(
        Of("consul-restarted-server-hears-of-a-removal-late").Causes,
        cause => cause.Title.StartsWith("n5 was shut down", StringComparison.Ordinal));

    // n6 is started 2 s after SIGTERM, while its old process still has the ports.
    [Fact]
    public void An_agent_whose_start_fails_during_its_shutdown_is_down() => Assert.Contains(
        "n6 is down", Of("consul-client-is-started-while-it-leaves").State?.Headline);

    [Fact]
    public void A_failed_start_as_a_server_does_not_undo_a_start_as_a_client() => Assert.Contains(
        Of("consul-demoted-server-fails-to-start-as-a-server").Causes,
        cause => cause is { Kind: FaultKind.DemotedServer, Period.Until: null });

    // The port of Raft is blocked at n3. The leader is killed 35 s later.
    [Fact]
    public void A_server_that_misses_the_leader_later_has_a_time_of_its_own_also_beside_a_client() => Assert.Contains(
        Of("consul-blocked-follower-then-a-killed-leader").Interruptions,
        effect => effect.Text.Contains("(n1 only from 17:14:19 on)", StringComparison.Ordinal));

    // The port of Raft at n1 is opened again at 17:36:04. Four minutes later n1 is started in dc2.
    [Fact]
    public void A_start_in_a_wrong_data_center_does_not_take_its_address_from_a_server() => Assert.DoesNotContain(
        Of("consul-wrong-datacenter-after-a-repaired-port").Incidents,
        one => one.Title.Contains("10.61.0.11", StringComparison.Ordinal));

    // n3 leaves and is started again. No machine has the addresses of its two other contacts any more.
    [Fact]
    public void A_server_whose_contacts_are_gone_is_told_to_join() => Assert.StartsWith(
        "Tell n3 to join", Of("consul-server-returns-with-old-contacts").OngoingFirst[0].Advice);

    // n6 has replaced n1, and has all 52 keys. The logs lack that of the leader, which gave it its vote.
    [Fact]
    public void The_advice_on_a_recovery_names_no_server_as_empty_or_as_the_one_with_the_data()
    {
        var diagnosis = Of("consul-new-voter-is-the-last-with-the-data");
        var recovery = Assert.Single(diagnosis.OngoingFirst[0].Steps, step => step.Contains("on a recovery"));

        Assert.Empty(diagnosis.Cautions);
        Assert.DoesNotMatch(@"\bn\d", recovery);
    }

    // n1 is recovered with peers.json. It is elected five times, and n6 deposes it each time.
    [Fact]
    public void The_elections_and_the_vote_of_a_recovered_server_are_not_denied()
    {
        var diagnosis = Of("consul-recovered-server-is-deposed-again-and-again");

        Assert.Contains("no leader that stays follows", diagnosis.Interruptions[0].Text);
        Assert.DoesNotContain("no vote", diagnosis.State?.Text);
    }

    // n4 has run in dc2, and is back in dc1. Then the network is divided in halves. Failed requests are left out.
    [Fact]
    public void An_old_entry_of_the_WAN_pool_does_not_hide_a_later_partition() => Assert.Contains(
        Of("consul-partition-beside-an-old-entry").Causes, cause => cause.Kind == FaultKind.Partition);
}
