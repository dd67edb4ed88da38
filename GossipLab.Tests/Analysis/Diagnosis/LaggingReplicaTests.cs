using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// A replica of Valkey 9.1.0 can win an election in the middle of a partial resynchronization. So one that is behind
/// has to be away when its primary returns.
/// </summary>
public sealed class LaggingReplicaTests
{
    // The plain repair left 30,959 and 69,045 of 105,000 keys.
    [Theory]
    [InlineData("valkey-replica-restarts-from-a-snapshot-beside-a-frozen-primary")]
    [InlineData("valkey-replica-restarts-from-a-snapshot-beside-a-cut-off-primary")]
    public void A_replica_with_an_old_snapshot_is_stopped_before_any_other_repair(string recording)
    {
        var diagnosis = Of(recording);
        var open = diagnosis.Incidents.Where(one => one.Period.Status != IncidentStatus.Over).ToList();

        Assert.Equal(2, open.Count);
        Assert.All(open, one => Assert.StartsWith(
            "If n1 only hangs or is cut off, first stop n5.",
            one.Steps.First(step => !step.StartsWith("First save", StringComparison.Ordinal))));
        Assert.Contains(diagnosis.Cautions, text => text.Contains("first stop n5", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("redis-frozen-primary-has-the-only-copy", "If n5 only hangs or is cut off, first stop")]
    [InlineData("redis-two-replicas-differ", "first stop n22 and n32.")]
    [InlineData("redis-promoted-then-silent", "do not start redis-1 yet.")]
    public void Empty_replicas_and_those_that_have_ended_wait_for_their_primary_too(string recording, string words) =>
        Assert.Contains(Of(recording).Cautions, text => text.Contains(words, StringComparison.Ordinal));

    [Fact]
    public void No_failover_is_advised_once_that_order_has_brought_the_primary_back() => Assert.Equal(
        IncidentStatus.Over,
        Of("redis-primary-is-woken-after-its-replica-is-stopped").Causes
            .Single(cause => cause.Kind == FaultKind.FailoverBlocked).Period.Status);

    // A repair in a random order cost 102 keys.
    [Fact]
    public void A_cut_off_primary_is_saved_if_its_replica_is_away_too() => Assert.StartsWith(
        "Before you repair the network, copy the data files of n3.",
        Assert.Single(Of("redis-primary-and-replica-are-cut-off-in-turn").Rescues));

    [Fact]
    public void A_primary_that_refuses_connections_is_not_taken_to_hang() => Assert.DoesNotContain(
        Of("redis-only-the-empty-replica-refuses-commands").Cautions,
        text => text.Contains("first stop", StringComparison.Ordinal));
}
