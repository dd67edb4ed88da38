using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Partial logs lack the usual lines, and others stand in. From Consul 1.7.3 and Redis 8.8.0.</summary>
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
        Assert.StartsWith("n4 copied", Assert.Single(diagnosis.Notes, note => note.Contains("normal in a new")));
    }

    // n1 is killed and starts without its keys within seconds, so that nobody misses it.
    [Fact]
    public void An_empty_copy_needs_no_outage_to_get_a_warning() => Assert.StartsWith(
        "Data may be lost: n5 at 12:35:47", TailsOf("redis-quick-wipe-then-a-shard-ends", 10).DataWarnings[0]);

    // The replica redis-5 ends some seconds before its primary redis-1.
    [Fact]
    public void The_verdict_with_which_commands_are_refused_is_that_on_a_primary() => Assert.Contains(
        "redis-1 (noticed at 20:07:55) and redis-5 (noticed at 20:07:51)",
        Of("redis-two-down-without-ids").State?.Headline);

    private static IEnumerable<OutageBarKind> BarsOf(ClusterDiagnosis diagnosis, string member) => OutageBar
        .Of(diagnosis).Where(bar => diagnosis.Log.Members[bar.Member].Name == member).Select(bar => bar.Kind);
}
