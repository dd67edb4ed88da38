using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Faults and repairs that follow each other closely. Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class SuccessiveFaultTests
{
    // The link between n2 and n3 is repaired at 11:33:31. From 11:33:51 on, n4 loses half of its inbound packets.
    [Fact]
    public void A_blocked_port_of_Raft_does_not_explain_later_probes() => Assert.StartsWith(
        "Probes between n4 and other members", Of("consul-packet-loss-after-a-repaired-link").OngoingFirst[0].Title);

    // Only the link between n3 and the leader is cut. A write through the client n4 succeeded after the copy.
    [Fact]
    public void Writes_are_not_said_to_fail_while_a_server_without_a_log_may_lead() => Assert.EndsWith(
        "so writes through them may fail.", Of("consul-follower-without-its-leader-and-two-clients").State?.Headline);

    // The firewall of n4 is repaired at 11:30:18, and that of n3 begins to reject in the same second.
    [Fact]
    public void An_agent_that_no_longer_fails_is_no_part_of_the_next_blocked_port()
    {
        var lasting = Of("consul-two-firewalls-in-turn").Interruptions.Where(one => one.IsOngoing);

        Assert.DoesNotContain(lasting, one => one.Text.Contains("n4"));
    }

    [Fact]
    public void A_recovery_of_all_servers_leaves_none_outside() => Assert.Contains(
        Of("consul-all-servers-recover-from-one-file").Notes,
        note => note.StartsWith("n1, n2 and n3 took the peers of Raft") && !note.Contains("another leader"));

    // n3 is frozen three times for 4 s, and is suspected four more times during its restart at 11:36:38.
    [Fact]
    public void Suspicions_during_a_planned_restart_are_no_evidence_of_overload() => Assert.Contains(
        Of("consul-short-freezes-then-a-planned-restart").Causes.SelectMany(cause => cause.For),
        evidence => evidence.Text == "As accused: n3 was suspected 7 times.");

    // The others forget the killed n2, and give its slots to n1. Redis writes no line for either.
    [Fact]
    public void A_primary_without_which_the_others_serve_may_be_forgotten() => Assert.Contains(
        "n2 was back, but is forgotten or still flagged", Of("redis-forgotten-primary-starts-again").State?.Headline);

    // Its replica may not take over, and has the keys only in memory. The start of n2 emptied it.
    [Fact]
    public void The_advice_to_start_a_primary_saves_its_replica_also_without_that_log() => Assert.Contains(
        "empties its replicas: first run SAVE on those",
        Of("valkey-killed-primary-without-the-log-of-its-replica").OngoingFirst[0].Advice);
}
