using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Partial logs lack the usual lines, and others stand in. From Consul, Redis and Valkey.</summary>
public sealed class ExcerptClueTests
{
    // Only the clients have logs. n1 is killed, n2 is elected, and n2 is killed 20 s later.
    [Fact]
    public void A_witness_that_has_heard_of_an_election_was_not_cut_off_by_an_earlier_failure()
    {
        var diagnosis = Of("consul-client-wakes-as-a-server-without-a-log-returns");

        Assert.Equal([OutageBarKind.Suspected, OutageBarKind.Failed], BarsOf(diagnosis, "n2"));
    }

    // n4 is cut off, and killed at about 10:11. The tails of the others begin after their verdict on it.
    [Fact]
    public void A_member_that_stops_trying_to_reconnect_may_be_down()
    {
        var diagnosis = Of("consul-tails-of-a-shutdown-long-after-a-cut");

        Assert.Contains("n4 has written nothing since 10:11:00, and may be down", diagnosis.State?.Headline);
        Assert.Equal([OutageBarKind.Unknown], BarsOf(diagnosis, "n4"));
    }

    // n1 and n2 are killed. n1 starts without its keys, and n5 copies it. The copy of n4 is that of the new cluster.
    [Fact]
    public void An_empty_copy_in_a_cluster_that_is_not_new_is_not_called_normal()
    {
        var diagnosis = Of("redis-tails-of-a-wiped-shard");

        Assert.StartsWith("Data may be lost: n5 at 10:39:52", Assert.Single(diagnosis.DataWarnings));
        Assert.StartsWith("n4 copied", Assert.Single(diagnosis.Notes, note => note.Contains("harmless only in")));
    }

    // n1 is killed and starts without its keys within seconds, so that nobody misses it.
    [Fact]
    public void An_empty_copy_needs_no_outage_to_get_a_warning() => Assert.StartsWith(
        "Data may be lost: n5 at 12:35:47", TailsOf("redis-quick-wipe-then-a-shard-ends", 10).DataWarnings[0]);

    // n1 and its successor n5 are killed in turn, and both start without their keys.
    [Fact]
    public void An_empty_copy_of_a_former_primary_gets_the_warning_too() => Assert.StartsWith(
        "Data may be lost: n1 at 12:54:59",
        Assert.Single(Of("redis-tails-of-a-shard-that-crashes-in-turn").DataWarnings));

    // n2 is shut down, and n6 takes over. Five lines of each log are left.
    [Fact]
    public void Refusals_at_the_moment_of_a_vote_do_not_suggest_a_divided_network() => Assert.Contains(
        "took over at 12:53:51, and nodes refused commands meanwhile",
        Of("valkey-tails-with-only-the-votes-of-a-failover").Summary);

    // n3 is shut down and removed. Then the leader n2 is killed.
    [Fact]
    public void The_removal_of_a_server_counts_also_without_the_log_of_the_leader() => Assert.Contains(
        "A leader has removed it from the voters, so it lacks the later writes",
        Of("consul-shutdown-then-the-leader-without-a-log-ends").Incidents[0].Advice);

    // Only n1 misses n5, which has no fault.
    [Fact]
    public void The_advice_names_a_single_witness_that_may_be_cut_off() => Assert.Contains(
        TailsOf("consul-inbound-block-is-repaired-as-a-server-ends", 12).Incidents,
        one => one.Advice.StartsWith("Only n1 misses it in these logs", StringComparison.Ordinal));

    // n5 has a wrong password from 12:53:09 on. Its primary n1 is killed at 12:53:30.
    [Fact]
    public void A_crash_keeps_its_time_after_the_restart_although_the_replica_had_no_link()
    {
        var diagnosis = Of("redis-primary-of-a-refused-replica-restarts");

        var crash = Assert.Single(diagnosis.Incidents, one => one.Kind == FaultKind.StoppedProcess);
        Assert.StartsWith("noticed at 12:53:30", diagnosis.Describe(crash));
    }

    // The replica redis-5 ends some seconds before its primary redis-1.
    [Fact]
    public void The_verdict_with_which_commands_are_refused_is_that_on_a_primary() => Assert.Contains(
        "redis-1 (noticed at 20:07:55) and redis-5 (noticed at 20:07:51)",
        Of("redis-two-down-without-ids").State?.Headline);

    private static IEnumerable<OutageBarKind> BarsOf(ClusterDiagnosis diagnosis, string member) => OutageBar
        .Of(diagnosis).Where(bar => diagnosis.Log.Members[bar.Member].Name == member).Select(bar => bar.Kind);
}
