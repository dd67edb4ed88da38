using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>A restart can replace one fault by another. Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class ReplacedFaultTests
{
    // The primary n2 has no replica. It is killed at 21:21:14, runs without cluster mode at 21:21:36, saves its empty
    // data at its shutdown, and then starts as it should.
    private const string Standalone = "valkey-crash-then-a-run-without-cluster-mode";

    // n6 starts in another data center, and at 21:10:16 in the right one, but with a key that the others lack.
    [Fact]
    public void A_wrong_key_is_found_after_the_data_center_was_corrected()
    {
        var causes = Of("consul-wrong-data-center-then-a-wrong-key").Causes;

        Assert.Equal(FaultKind.KeyMismatch,
            Assert.Single(causes, cause => cause.Period.Status == IncidentStatus.Ongoing).Kind);
        Assert.Contains(causes, cause => cause.Title.StartsWith("n6 was rejected"));
    }

    // n5 and n6 restart with the right data center and key at 21:18:03, behind a firewall for the gossip port.
    [Fact]
    public void A_rejection_is_only_last_seen_once_its_process_has_been_replaced() => Assert.All(
        Of("consul-corrected-agents-meet-a-firewall").Causes,
        cause => Assert.Equal(IncidentStatus.Unknown, cause.Period.Status));

    // The primary n2 is shut down, and starts with "bind 127.0.0.1" at 21:21:43.
    [Fact]
    public void A_node_that_nobody_reaches_after_its_restart_has_an_open_incident() => Assert.Contains(
        Of("valkey-primary-returns-bound-to-loopback").Causes,
        cause => cause is { Kind: FaultKind.BlockedTcp, Period.Until: null } && cause.Advice.Contains("bind"));

    [Fact]
    public void An_orderly_shutdown_does_not_save_what_a_crash_has_lost_before() =>
        Assert.Contains(Of(Standalone).Notes, note => note.Contains("n2 at 21:21:40 restarted without saved keys"));

    [Fact]
    public void A_start_is_not_the_reason_for_a_flag_that_came_with_it() => Assert.EndsWith(
        "so it did not rejoin then.",
        Assert.Single(Of(Standalone).Causes, cause => cause.Kind == FaultKind.NeverJoined).Title);

    // n2 loses the majority in a cut. After the repair it refuses on, because it flags the restarted primary n6.
    [Fact]
    public void A_node_that_has_rejoined_can_refuse_for_one_flagged_primary() => Assert.DoesNotContain(
        Of("valkey-replica-refuses-for-an-old-flag").Notes, note => note.Contains("do not explain that"));

    // n4 is restarted while its primary n3 is cut off. n3 notices the end of the old connection 17 s after the new one.
    [Fact]
    public void A_lost_connection_in_a_tail_can_be_an_older_one() => Assert.Contains(
        "It can be an older connection than that of 21:18:47",
        Of("redis-tails-with-a-late-end-of-a-connection").State?.Text);

    // The primary n3, whose log is missing, is killed and returns without keys and with a password.
    [Fact]
    public void A_replica_with_the_last_keys_is_saved_before_it_gets_the_password() => Assert.StartsWith(
        "First save the data", Assert.Single(Of("redis-empty-primary-with-a-password-has-no-log").Causes).Advice);

    [Fact]
    public void A_node_that_announces_a_loopback_address_has_taken_the_place_of_no_other() => Assert.DoesNotContain(
        Of("valkey-restart-with-a-loopback-address").Incidents, one => one.Title.Contains("where another node"));

    // The servers restart in turn. n2 is back at 21:54:33 without a vote, and n3 is stopped 15 s later.
    [Fact]
    public void A_rolling_restart_names_the_server_that_still_has_no_vote() => Assert.Contains(
        "n2 had no vote when another server was stopped",
        Assert.Single(Of("consul-rolling-restart-ends-before-a-promotion").Causes).Advice);

    // n1 is frozen and n2 is killed at 21:53:54. n1 is killed and started 93 s later.
    [Fact]
    public void A_hang_is_told_also_if_its_restart_is_one_of_several() => Assert.Contains(
        Of("consul-hung-server-and-killed-server-restart").Causes, cause => cause.Title.Contains("n1 hung first"));

    // The primary n2 saves 10 keys at its shutdown, and starts in another folder and without cluster mode.
    [Fact]
    public void A_snapshot_that_a_start_has_not_found_is_copied_before_the_repair()
    {
        var diagnosis = Of("redis-primary-starts-without-its-configuration");

        Assert.Contains(diagnosis.Cautions, caution => caution.Contains("the old dump.rdb may still have the keys"));
        Assert.StartsWith("First save the data", Assert.Single(diagnosis.Causes).Advice);
    }

    // n2 crashes, cannot start with its damaged nodes.conf, and is started without cluster mode at 21:57:30.
    [Fact]
    public void The_flag_of_a_crashed_node_is_not_told_as_one_of_its_next_process()
    {
        var diagnosis = Of("redis-damaged-node-starts-without-cluster-mode");

        Assert.Contains("n2 ran again after being flagged", diagnosis.State?.Text);
        var start = Assert.Single(diagnosis.Causes, cause => cause.Kind == FaultKind.NeverJoined);
        Assert.StartsWith("noticed at 21:57:30", diagnosis.Describe(start), StringComparison.OrdinalIgnoreCase);
        Assert.Contains("its start at 21:57:26 failed", start.Advice);
    }

    // n5 announces a wrong address from 22:15:40 on, and starts without it at 22:16:20.
    [Fact]
    public void A_wrong_address_lasts_beyond_its_last_line()
    {
        var diagnosis = Of("valkey-wrong-address-is-corrected-by-a-restart");

        var address = Assert.Single(diagnosis.Incidents, one => one.Kind == FaultKind.WrongAddress);
        Assert.Contains("until 22:16:20 at the latest", diagnosis.Describe(address));
    }

    // n1 cannot parse the file and exits. All three servers then start with their data.
    [Fact]
    public void A_file_of_peers_that_was_refused_is_no_recovery() =>
        Assert.DoesNotContain(Of("consul-file-of-peers-is-refused").Notes, note => note.Contains("took the peers"));

    // n3 is killed at 22:18:46, :52 and :58, and started after the first two.
    [Fact]
    public void A_crash_loop_says_that_its_last_process_is_missed_too() => Assert.Contains(
        Of("consul-crash-loop-ends-with-a-third-kill").Causes,
        cause => cause.Title.EndsWith("at 22:18:54, it was missed again, and seems to be down."));
}
