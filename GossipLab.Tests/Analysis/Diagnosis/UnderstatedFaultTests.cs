using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>An answer must not tell only the milder part of a fault. From Consul, Redis and Valkey.</summary>
public sealed class UnderstatedFaultTests
{
    // n4 is frozen at 13:19:53, and killed and started at 13:20:31.
    [Fact]
    public void A_primary_that_is_replaced_while_its_replica_is_connected_had_not_crashed_yet() => Assert.Contains(
        Of("valkey-frozen-primary-is-killed-as-the-repair").Incidents,
        one => one.Title.StartsWith("n4 restarted", StringComparison.Ordinal) && one.Title.Contains("first hung"));

    // When n5 was woken, it took over within a second, and kept all its keys.
    [Fact]
    public void The_replica_of_a_flagged_primary_can_take_over_when_it_wakes() => Assert.Contains(
        Of("valkey-flagged-primary-is-empty-beside-a-frozen-replica").DataWarnings,
        warning => warning.Contains("can also take over by itself"));

    [Fact]
    public void A_shard_that_is_shut_down_gets_the_advice_to_start_it() => Assert.Contains(
        "cannot write its files. In their last lines, n5 followed n1.\nThen start n1 again.",
        Assert.Single(Of("redis-shard-is-shut-down-without-full-coverage").Incidents).Advice);

    [Fact]
    public void An_id_that_follows_the_name_of_another_node_says_whose_it_can_be() => Assert.Contains(
        "(n1: perhaps the same as 643caae3)", Of("redis-tails-with-a-silent-node-and-two-ids").State?.Headline);

    // The link of n2 goes down, and n2 is killed 30 s later.
    [Fact]
    public void A_removed_server_that_still_cannot_send_is_not_said_to_be_back() => Assert.Contains(
        "n2 left or was removed, and still missed others afterward",
        Of("consul-tails-of-a-server-without-a-link").State?.Headline);

    // n1 is killed while the port of Raft of n2 is blocked. The client n5 has made no request.
    [Fact]
    public void A_quiet_client_does_not_keep_an_outage_of_all_servers_out_of_the_headline() => Assert.EndsWith(
        "n2, n3 and n4 find no leader, so writes through them fail.",
        Of("consul-tails-of-a-kill-beside-a-blocked-raft-port").State?.Headline);

    [Fact]
    public void A_server_that_was_suspected_and_removed_has_an_incident() => Assert.Contains(
        Of("consul-tails-with-a-removal-but-no-verdict").Incidents,
        one => one.Title.StartsWith("n2 ", StringComparison.Ordinal) && one.Period.Status == IncidentStatus.Ongoing);

    [Fact]
    public void A_blocked_port_keeps_its_incident_when_the_primary_is_shut_down() => Assert.StartsWith(
        "The replication from n1 to n5 timed out, before n1 was shut down.",
        Of("valkey-primary-behind-a-blocked-port-is-shut-down").Incidents[0].Title);

    // Port 8300 is blocked for n4. Its first request waits for the connection of another, and fails with it.
    [Fact]
    public void A_request_that_waits_in_vain_for_a_connection_has_failed_too() => Assert.StartsWith(
        "Requests of n4 failed between 13:20:10 and 13:20:36",
        Of("consul-client-reaches-no-server-after-a-rolling-restart").Interruptions[0].Text);

    // n4 leaves, and starts with a key that the others lack. UDP is blocked for n3, which causes many more lines.
    [Fact]
    public void A_wrong_key_after_a_leave_is_told_beside_a_louder_fault() => Assert.Contains(
        "the address of n4 has used another key", Of("consul-client-without-a-log-returns-with-a-key").State?.Headline);

    // All are killed at 13:40:59. n1 starts at 13:41:19, and n2 at 13:42:10.
    [Fact]
    public void A_member_that_starts_late_after_a_common_crash_has_a_bar()
    {
        var diagnosis = Of("consul-all-are-killed-and-one-starts-unmissed");

        var bar = OutageBar.Of(diagnosis).Last(one => diagnosis.Log.Members[one.Member].Name == "n2");
        Assert.Equal(OutageBarKind.Away, bar.Kind);
        Assert.InRange((bar.To - bar.From).TotalSeconds, 50, 52);
    }

    [Theory]
    [InlineData("redis-tails-of-a-primary-and-its-successor", "so bring n5 back first")]
    [InlineData("valkey-tails-of-a-start-with-a-new-append-file", "Copy dump.rdb of n2 now")]
    public void Tails_keep_the_advice_that_saves_data(string recording, string advice) =>
        Assert.Contains(Of(recording).Cautions, caution => caution.Contains(advice));

    // n5 takes over at 13:57:23 without 253 keys. n6 takes over at 13:58:03, and n2 then continues without a copy.
    [Fact]
    public void A_later_failover_does_not_hide_one_that_can_have_lost_writes()
    {
        const string Recording = "redis-harmless-failover-after-one-with-a-loss";

        Assert.Contains("whether the failover at 13:57:23", CopiedAt(Recording, "13:58:05").State?.Headline);
        Assert.Contains("n5 when it took over at 13:57:23", Assert.Single(Of(Recording).Notes));
    }

    [Fact]
    public void A_replaced_primary_without_a_log_can_still_have_its_last_writes() => Assert.Contains(
        Of("valkey-primary-without-a-log-is-cut-off-with-writes").Notes,
        note => note.Contains("copy its files before you repair the network"));

    [Fact]
    public void A_blocked_port_keeps_its_incident_after_a_forced_failover() => Assert.Contains(
        Of("redis-failover-is-forced-beside-a-blocked-port").Incidents,
        one => one.Title.Contains("timed out, before n5 took over"));
}
