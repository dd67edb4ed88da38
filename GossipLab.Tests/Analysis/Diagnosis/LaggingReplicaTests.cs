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

    // Woken in that state, the replica replaced its healthy primary, and 1,046 of 1,505 keys were left.
    [Fact]
    public void A_replica_that_hung_while_its_primary_was_flagged_is_restarted_and_not_woken() => Assert.Contains(
        "restart n5 instead of waking it",
        Assert.Single(Of("valkey-primary-is-back-beside-its-frozen-replica").Rescues));

    // In the second, that kill cost all 1,041 keys of the shard.
    [Theory]
    [InlineData("valkey-replica-and-then-its-primary-freeze")]
    [InlineData("valkey-replica-freezes-and-its-primary-is-killed")]
    public void That_replica_is_not_killed_while_its_primary_may_have_ended(string recording)
    {
        var rescues = Of(recording).Rescues;

        Assert.Contains(rescues, text => text.Contains("Do not kill n5", StringComparison.Ordinal));
        Assert.DoesNotContain(rescues, text => text.Contains("kill it", StringComparison.Ordinal));
    }

    [Fact]
    public void Refused_connections_do_not_rule_out_a_hang_behind_a_firewall() => Assert.Contains(
        Of("valkey-frozen-primary-rejects-its-empty-replica").Causes
            .Single(cause => cause.Title == "n1 stopped.").Against,
        doubt => doubt.Text.EndsWith("look whether it still exists.", StringComparison.Ordinal));

    [Fact]
    public void The_warning_of_a_frozen_replica_does_not_replace_that_of_missing_logs() => Assert.Collection(
        OfOnly("valkey-primary-is-back-beside-its-frozen-replica", "n2", "n4", "n5").Rescues,
        text => Assert.StartsWith("These logs do not tell which node has the latest keys.", text),
        text => Assert.StartsWith("If n5 only hangs, it can take over as it wakes up", text));

    [Fact]
    public void An_empty_replica_has_no_copy_after_its_shutdown_either() => Assert.DoesNotContain(
        Of("redis-empty-replica-is-stopped-beside-its-frozen-primary").Cautions,
        text => text.Contains("may have the only copy", StringComparison.Ordinal));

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

    // The plain repair left 72,708 and 47,806 of 100,000 keys.
    [Theory]
    [InlineData("valkey-firewall-rejects-a-primary-beside-an-empty-replica", "If n1 only hangs or is cut off")]
    [InlineData("valkey-frozen-primary-rejects-its-empty-replica", "If n1 still runs behind a firewall")]
    public void The_replica_is_also_stopped_if_a_firewall_rejects_its_connections(string recording, string condition) =>
        Assert.StartsWith(
            $"{condition}, first stop n5.",
            Of(recording).Causes.Single(cause => cause.Kind == FaultKind.FailoverBlocked).Steps[1]);

    [Fact]
    public void A_primary_that_refuses_connections_is_not_taken_to_hang() => Assert.DoesNotContain(
        Of("redis-only-the-empty-replica-refuses-commands").Cautions,
        text => text.Contains("first stop", StringComparison.Ordinal));
}
