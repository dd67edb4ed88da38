using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Few lines or witnesses must not give another fault. Recorded with Consul 1.7.3 and Redis 8.8.0.</summary>
public sealed class ExcerptClaimTests
{
    // n1 is frozen three times for 12 s. Then n4 and n5 are cut off.
    private const string Freezes = "consul-three-freezes-then-a-repaired-cut";

    // All servers are wiped and started at 17:02:57, and n1 is elected at 17:03:03.
    [Fact]
    public void A_server_that_runs_again_is_not_drawn_as_failed_because_clients_miss_its_old_process() =>
        Assert.DoesNotContain(
            OutageBar.Of(Of("consul-old-elections-reach-a-new-cluster")), bar => bar.Kind == OutageBarKind.Failed);

    [Fact]
    public void A_later_cut_does_not_take_the_cause_from_repeated_freezes() =>
        Assert.StartsWith("The process of n1 was frozen 3 times", Of(Freezes).Incidents[0].Title);

    [Fact]
    public void An_accusation_that_others_share_does_not_tell_overload_from_freezes() =>
        Assert.StartsWith("n1 was overloaded, or frozen at times", TailsOf(Freezes, 40).Incidents[0].Title);

    [Fact]
    public void One_witness_shows_a_freeze_if_the_other_logs_begin_later() => Assert.StartsWith(
        "The process of n3 was frozen", TailsOf("consul-rotated-shutdown-then-freeze", 15).Summary);

    [Fact]
    public void The_creation_of_a_cluster_is_neither_a_loss_of_keys_nor_an_outage()
    {
        var diagnosis = TailsOf("redis-one-requested-failover", 20);

        Assert.DoesNotContain(diagnosis.Notes, note => note.Contains("had no keys"));
        Assert.Empty(diagnosis.Interruptions);
    }

    // n3 goes on as a replica without a copy.
    [Fact]
    public void A_failover_whose_request_is_cut_off_has_lost_nothing_if_the_old_primary_continues() =>
        Assert.DoesNotContain(TailsOf("redis-one-requested-failover", 10).Notes, note => note.StartsWith("Writes"));

    // n2 has restarted with an old snapshot, and so continues without a copy too.
    [Fact]
    public void After_a_failure_such_an_old_primary_does_not_rule_a_loss_out() =>
        Assert.Contains(TailsOf("redis-failover-after-a-loss-of-power", 15).Notes, note => note.StartsWith("Writes"));
}
