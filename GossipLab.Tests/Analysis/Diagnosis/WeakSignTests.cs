using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// Faults of which the logs have only a weak sign, or one beside a louder fault. Recorded from Consul 1.7.3, Redis
/// 8.8.0 and Valkey 9.1.0.
/// </summary>
public sealed class WeakSignTests
{
    // A wait of 6 s, with a timeout of 5 s, emptied the shard in 4 of 4 runs.
    [Fact]
    public void The_advice_for_a_crash_loop_waits_for_the_failover() => Assert.Contains(
        "until a replica has taken over",
        Of("redis-clone-gets-an-id-of-its-own").Log.Program.Advice[FaultKind.CrashLoop]);

    [Fact]
    public void Two_nodes_with_one_id_are_over_once_one_has_a_new_id()
    {
        var diagnosis = Of("redis-clone-gets-an-id-of-its-own");

        Assert.Equal(IncidentStatus.Over, Assert.Single(diagnosis.Causes).Period.Status);
        Assert.Contains("Keep the id in the quoted lines", diagnosis.Causes[0].Advice);
        Assert.DoesNotContain(diagnosis.Notes, note => note.Contains("had no keys", StringComparison.Ordinal));
    }

    [Fact]
    public void Only_the_primary_of_a_dead_shard_has_slots_to_lose() =>
        Assert.Contains("without n1", Assert.Single(Of("redis-slots-of-a-dead-shard-are-given-away").DataWarnings));

    [Fact]
    public void An_outage_lasts_while_only_replicas_run() => Assert.Contains(
        "Only replicas ran until 17:23:13", Of("valkey-cold-start-begins-with-the-replicas").Interruptions[0].Text);

    [Fact]
    public void The_long_refusal_of_one_node_is_not_that_of_all() => Assert.Contains(
        "(most only from 17:21:32 on)",
        Assert.Single(Of("redis-replica-takes-over-behind-a-short-cut").Interruptions).Text);

    [Fact]
    public void A_winner_that_has_replicated_again_is_not_said_to_have_lost_its_primary() => Assert.Contains(
        Of("valkey-replica-copies-just-before-its-election").Incidents.SelectMany(incident => incident.For),
        evidence => evidence.Text.EndsWith("It had replicated again in between.", StringComparison.Ordinal));

    [Fact]
    public void A_kill_elsewhere_does_not_hide_a_replica_that_misses_its_primary() => Assert.Contains(
        Of("valkey-cut-pair-beside-a-killed-primary").Notes,
        note => note.StartsWith("n4 missed its primary n1", StringComparison.Ordinal));

    [Fact]
    public void The_reason_for_a_failed_copy_is_quoted() => Assert.Contains(
        "short write", Assert.Single(Of("redis-replica-has-no-room-for-its-copy").Causes).For[0].Lines[0]);

    [Fact]
    public void A_server_that_is_out_of_files_does_not_lose_large_packets() => Assert.DoesNotContain(
        Of("consul-tails-of-a-server-out-of-files").Causes, cause => cause.Kind == FaultKind.LargePackets);

    [Fact]
    public void New_tags_before_a_failure_in_the_WAN_pool_point_to_a_client() => Assert.Contains(
        "First check that n2 is still a server",
        Of("consul-server-without-a-log-becomes-a-client").Causes
            .Single(one => one.Kind == FaultKind.SecondPool).Advice);

    [Fact]
    public void A_tail_without_an_election_shows_that_writes_hang() =>
        Assert.Contains("writes fail or hang", Of("consul-tails-of-a-stalled-follower").State!.Text);

    [Fact]
    public void The_greeting_of_a_failed_start_tells_whose_address_refuses() =>
        Assert.Contains("n1 and n2 are down", Of("consul-two-servers-have-only-failed-starts").State!.Text);

    // 10.5.0.254 is "gossiplab watch" without the right key or certificate.
    [Fact]
    public void A_non_member_does_not_make_the_member_that_it_asks_an_outsider() => Assert.StartsWith(
        "n1 has another encryption key or label than n2, n3, n4 and n5",
        Of("consul-non-member-and-server-with-other-keys").OngoingFirst[0].Title);

    [Fact]
    public void A_non_member_is_no_party_to_a_mismatch_of_TLS() =>
        Assert.DoesNotContain("10.5.0.254", Assert.Single(Of("consul-non-member-during-a-new-authority").Causes).Title);

    [Fact]
    public void Refusals_long_before_a_late_flag_belong_to_the_effect() => Assert.Contains(
        "for at least 63.3 s", Assert.Single(Of("redis-primaries-have-a-longer-timeout").Interruptions).Text);

    [Fact]
    public void A_clone_is_not_said_to_have_moved_or_lost_its_state()
    {
        var diagnosis = Of("valkey-replica-starts-as-a-clone");

        Assert.DoesNotContain(diagnosis.Notes, note => note.Contains("noaddr") || note.Contains("without the saved"));
        Assert.DoesNotContain(diagnosis.Incidents, one => one.Title.Contains("where another node had been"));
    }

    [Fact]
    public void One_failed_connection_after_all_incidents_gets_a_note() => Assert.Contains(
        Of("consul-former-leader-cannot-connect-out").Notes,
        note => note.StartsWith("A connection of n2 to n1 failed at 18:15:49", StringComparison.Ordinal));

    [Fact]
    public void A_recovery_without_its_election_still_keeps_the_old_data_out() => Assert.Contains(
        "Do not just start n3", Of("consul-recovery-of-two-without-the-log-of-one").OngoingFirst[0].Advice);

    [Fact]
    public void An_open_incident_without_a_cause_can_explain_a_missing_leader() => Assert.DoesNotContain(
        Of("consul-rejected-port-beside-a-server-without-a-vote").Notes,
        note => note.StartsWith("No fault that lasts", StringComparison.Ordinal));
}
