using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Restarts and takeovers by an operator, on Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class RepairAttemptTests
{
    [Fact]
    public void A_node_that_cannot_load_its_snapshot_does_not_hang() => Assert.StartsWith(
        "n5 failed to start", Assert.Single(Of("redis-snapshot-is-unreadable-after-a-kill").Incidents).Title);

    [Fact]
    public void A_failed_start_does_not_separate_a_crash_from_its_restart() =>
        Assert.Empty(Of("redis-unreadable-snapshot-is-removed").Others);

    [Fact]
    public void A_server_has_not_run_until_its_last_failed_start()
    {
        var diagnosis = Of("consul-raft-log-is-unreadable");

        Assert.StartsWith("noticed at 21:41:08", diagnosis.Describe(diagnosis.OngoingFirst[0]));
        Assert.Contains("The last start of n3 failed with an error.", diagnosis.State?.Headline);
    }

    [Fact]
    public void The_elections_of_a_rolling_restart_are_no_lasting_warning() =>
        Assert.Equal(DiagnosisVerdict.Healthy, Of("consul-each-leaves-and-returns").Verdict);

    [Fact]
    public void A_rolling_restart_names_those_that_were_taken_for_failed() => Assert.EndsWith(
        "others took n1 and n2 for failed.", Of("consul-rolling-restart-then-a-kill").Incidents[0].Title);

    [Fact]
    public void Requests_no_longer_fail_once_their_author_has_reached_that_port() =>
        Assert.DoesNotContain(Of("consul-requests-fail-until-raft-connects").Interruptions, one => one.IsOngoing);

    [Fact]
    public void Primaries_without_logs_ended_when_they_refused_and_not_at_the_takeover()
    {
        var diagnosis = Of("valkey-survivors-take-over");

        Assert.StartsWith("since 21:38:07 at the latest", diagnosis.Describe(diagnosis.OngoingFirst[0]));
    }

    [Fact]
    public void The_answer_warns_of_waking_a_replica_that_froze_before_its_primary_failed() => Assert.StartsWith(
        "n5, a replica of n1, may lack its last writes",
        Assert.Single(Of("redis-replica-freezes-before-its-primary-ends").Cautions));
}
