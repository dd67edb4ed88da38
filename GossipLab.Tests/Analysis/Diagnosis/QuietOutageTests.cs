using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Faults of which Redis 8.8.0, Valkey 9.1.0 and Consul 1.7.3 write little, or before a rotation.</summary>
public sealed class QuietOutageTests
{
    // r1 is killed and r4 takes over; 6 s later, r4 is killed too. The other nodes go on to serve.
    [Fact]
    public void A_shard_is_lost_also_if_its_primary_had_only_just_been_elected()
    {
        var diagnosis = Of("redis-successor-killed-without-full-coverage");

        var effect = Assert.Single(diagnosis.Interruptions);
        Assert.True(effect.IsOngoing);
        Assert.StartsWith("r4 was a primary, and no known line shows a failover", effect.Text);
        Assert.Contains(diagnosis.Notes, note => note.Contains("bring r4 back first", StringComparison.Ordinal));
    }

    // A firewall drops connections to the port of r1 when its replica r4 restarts.
    [Fact]
    public void Logs_that_end_before_a_primary_answers_its_replica_are_not_healthy()
    {
        var diagnosis = Of("redis-restarted-replica-gets-no-answer");

        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
        Assert.StartsWith("r4 began to connect to its primary at 07:07:49", diagnosis.Summary);
    }

    [Fact]
    public void A_failed_id_is_tied_to_the_shutdown_at_which_its_successor_lost_it()
    {
        var incident = Assert.Single(Of("valkey-rotated-shutdown-beside-empty-log").Incidents);

        Assert.StartsWith("r3 was shut down", incident.Title);
    }

    // s2 was killed and removed before the rotation, and s4 is frozen after it.
    [Fact]
    public void A_server_that_failed_before_the_logs_begin_may_be_no_voter() => Assert.Contains(
        "its start need not restore the majority", Of("consul-rotated-after-removal-of-server").State?.Text);

    [Fact]
    public void A_primary_has_not_woken_up_while_its_former_address_refuses_its_replica()
    {
        var state = Of("redis-restarted-primary-refuses-its-replica").State?.Text;

        Assert.Contains("r5 is down", state);
        Assert.DoesNotContain("may be back", state);
    }
}
