using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Data that can still be saved is not called lost. Recorded with Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class DataRescueTests
{
    [Theory]
    [InlineData("redis-primary-loads-a-snapshot-beside-a-frozen-replica")]
    [InlineData("valkey-primary-starts-empty-beside-a-frozen-replica")]
    public void A_frozen_replica_still_has_what_its_restarted_primary_lacks(string name)
    {
        var warnings = Of(name).DataWarnings;

        Assert.StartsWith("Data may be lost: n1", warnings[0]);
        Assert.DoesNotContain("are gone", warnings[0]);
        Assert.StartsWith("The data from before the restart of n1 may still be on n5.", warnings[1]);
    }

    [Fact]
    public void A_replica_that_may_hang_gets_a_warning_also_without_full_coverage() => Assert.Collection(
        Of("valkey-shard-hangs-without-full-coverage").Cautions,
        text => Assert.StartsWith("If n5 only hangs, its memory may have the only copy", text),
        text => Assert.StartsWith("If n5 only hangs, it can take over as it wakes up", text));

    [Fact]
    public void A_forced_failover_leaves_the_last_writes_on_the_old_primary() => Assert.EndsWith(
        "Until it rejoins, an old primary may still have them. Save them there before you repair a cut.",
        Of("redis-two-cut-off-primaries-are-taken-over").Incidents[^1].Title);

    [Fact]
    public void A_failover_leaves_the_new_primary_without_a_replica() => Assert.Contains(
        "No known line shows a running replica of redis-5. If a primary without one fails, nothing can replace it.",
        Of("redis-forced-failover").Notes);

    // n1 restarts empty. As advised, n4 is started behind a block. CLUSTER FAILOVER FORCE then restored all 35 keys.
    [Fact]
    public void Data_is_not_called_lost_while_a_replica_waits_for_its_copy()
    {
        var warnings = Of("redis-rescued-replica-waits-behind-a-block").DataWarnings;

        Assert.StartsWith("Data may be lost", warnings[0]);
        Assert.Contains("may still be on a replica that is away or not connected", warnings[1]);
    }

    // n1 is replaced behind a cut, is kept from copying its successor, and takes the shard back with all its keys.
    [Fact]
    public void A_primary_that_has_taken_its_shard_back_needs_no_rescue_but_drops_the_writes_of_the_other() =>
        Assert.EndsWith("If n5 took writes without it, it dropped them as it rejoined at 02:48:43.",
            Assert.Single(Of("valkey-cut-primary-is-rescued").DataWarnings));

    // n1 restarts empty. Its replica n5 is cut off with all keys, and its log is missing.
    [Fact]
    public void Data_is_not_called_lost_without_the_log_of_the_replica() => Assert.StartsWith(
        "Data may be lost", Of("redis-empty-restart-without-the-log-of-the-replica").DataWarnings[0]);

    // A firewall rejects the replica of n1, which takes 50 writes and is then frozen.
    [Fact]
    public void Refusals_from_before_the_logs_do_not_rule_out_a_hang() => Assert.EndsWith(
        "it may only hang.", Assert.Single(Of("redis-tails-of-a-freeze-behind-a-firewall").Causes).Title);

    // n1 takes 50 writes behind a cut link, and is shut down. No failover has followed yet.
    [Fact]
    public void A_shutdown_with_a_lagging_replica_is_told_before_the_failover() => Assert.StartsWith(
        "The primary n1 ended at 02:59:55 while its replica had not confirmed some writes.",
        Assert.Single(Of("valkey-primary-shuts-down-ahead-of-its-replica").Cautions));

    // Idle primaries were 65 bytes ahead: two pings, and the request for the offset of the replica.
    [Fact]
    public void A_lag_that_pings_can_explain_proves_no_writes()
    {
        var log = Read("sequences/valkey-primary-shuts-down-ahead-of-its-replica");

        var diagnosis = Diagnose(log.Replace("reported offset 1251 ", "reported offset 65 "));

        Assert.Contains("by writes or only by pings", Assert.Single(diagnosis.Cautions));
    }

    // The link between n2 and n3 is cut, and n1 is killed. Its replica n5 has just won when the logs end.
    [Fact]
    public void A_primary_that_was_replaced_needs_no_takeover() => Assert.DoesNotContain(
        "TAKEOVER", Assert.Single(Of("redis-replica-wins-beside-a-cut-link").Causes).Advice);
}
