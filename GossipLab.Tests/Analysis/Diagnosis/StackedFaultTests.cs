using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>A further fault does not change what is told of another. Consul 1.7.3 and Valkey 9.1.0.</summary>
public sealed class StackedFaultTests
{
    // n4 restarts with a wrong key at 17:08:00, and n5 in another data center. n6 restarts without its data and under
    // the name n2 at 17:08:43. The server n3 is wiped at 17:09:15.
    private const string Namesake = "consul-agent-restarts-under-the-name-of-another";

    // n1 and n5 are cut off until 17:08:36. The primaries n2 and n3 are killed at 17:08:52, and n2 is back at 17:09:21.
    private const string TwoKills = "valkey-two-primaries-are-killed-after-a-cut";

    [Fact]
    public void A_client_without_a_server_still_misses_one_between_two_of_its_attempts() => Assert.Contains(
        Of(Namesake).Interruptions, one => one.IsOngoing && one.Text.StartsWith("n4 and n5 knew no server"));

    [Fact]
    public void An_agent_that_misses_its_former_name_has_a_log_of_one_author()
    {
        var diagnosis = Of(Namesake);

        Assert.Empty(diagnosis.Log.SetAside);
        Assert.Contains(diagnosis.Causes, cause => cause.Title.Contains("the agent of the log n6 started under it"));
    }

    [Fact]
    public void A_majority_that_is_back_needs_no_takeover() =>
        Assert.DoesNotContain(Of(TwoKills).Notes, note => note.Contains("Without a majority"));

    [Fact]
    public void A_dead_shard_is_an_effect_while_another_primary_waits_for_a_saved_flag() => Assert.Contains(
        Of(TwoKills).Interruptions, one => one.IsOngoing && one.Text.Contains("n4 has not replaced its primary"));

    [Fact]
    public void The_flags_of_a_killed_node_do_not_open_a_repaired_cut_again() => Assert.Contains(
        Of(TwoKills).Causes, cause => cause is { Kind: FaultKind.Partition, Period.Status: IncidentStatus.Over });

    [Fact]
    public void The_refusal_in_a_tail_that_can_be_of_a_dead_node_is_no_present_effect() => Assert.DoesNotContain(
        TailsOf(TwoKills, 20).Interruptions, one => one.IsOngoing && one.Text.StartsWith("n3 "));

    // n6 is shut down behind a cut, and starts at 17:52:36. It then refutes its own leave: "dead message (from: n6)".
    [Fact]
    public void A_verdict_after_a_restart_is_not_told_as_one_on_the_shutdown() => Assert.Contains(
        "Only after that start, from 17:52:38 to 17:52:46, n1, n3 and n4 took it for failed",
        Assert.Single(Of("consul-leave-behind-a-cut-arrives-after-the-restart").Causes,
            cause => cause.Kind == FaultKind.Shutdown).Title);

    [Fact]
    public void A_member_that_has_restarted_with_its_wrong_key_is_not_told_just_to_join() => Assert.Contains(
        "Its key or label still differed", Of("consul-restart-keeps-a-wrong-keyring").OngoingFirst[0].Advice);

    // n1, its replica and n2 end at 17:55:05. n2 is back at 17:55:30, and n1 is then flagged.
    [Fact]
    public void A_verdict_after_a_lost_majority_shows_that_a_failover_can_get_votes()
    {
        var advice = Of("redis-majority-returns-beside-a-dead-primary").OngoingFirst[0].Advice;

        Assert.DoesNotContain("Without a majority", advice);
        Assert.Contains("CLUSTER FAILOVER FORCE", advice);
    }

    // n3, n4 and n6 replicate n2. n3 is killed at 17:56:51, and n2 is shut down at 17:57:17.
    [Fact]
    public void A_dead_replica_has_not_the_only_copy_while_others_run()
    {
        var notes = Of("valkey-one-of-three-replicas-ends-before-its-primary").Notes;

        Assert.StartsWith("n4 and n6 may have", Assert.Single(notes, note => note.Contains("the only copy")));
    }

    // The disk of n2 is full from 18:22:56 to 18:27:03. The leader n1 is killed at 18:23:30, and a write then hung.
    [Fact]
    public void Writes_that_hung_beside_a_full_disk_stay_an_effect_after_its_repair() => Assert.Contains(
        Of("consul-leader-is-killed-beside-a-full-disk-that-is-freed").Interruptions,
        one => one.Text.Contains("between 18:23:32 and 18:26:58") && one.Text.EndsWith("writes failed or hung."));

    // n2 is killed and replaced at 18:18:47. The tails of n1 and n5 begin with their refusal for its slots.
    [Fact]
    public void A_refusal_whose_verdict_a_tail_has_cut_off_is_no_lost_majority() => Assert.DoesNotContain(
        Of("valkey-tail-begins-between-a-verdict-and-its-refusal").Incidents,
        one => one.Title.Contains("no majority"));

    [Fact]
    public void A_replica_that_its_new_primary_has_answered_only_waits_for_the_data() => Assert.Contains(
        "has yet to send its data to n4", Of("redis-replica-follows-its-slots-to-another-primary").Summary);

    // n3 gets no packets from 18:26:03 to 18:27:05. It is replaced at 18:26:25, and restarted at 18:26:33.
    [Fact]
    public void A_replaced_primary_that_restarts_behind_its_cut_can_lose_writes_once_more() => Assert.EndsWith(
        "as a second primary between 18:26:35 and 18:26:52.",
        Assert.Single(Of("valkey-replaced-primary-serves-again-and-rejoins").DataWarnings));

    // Packets to the bus port of n3 are dropped from 18:41:35 on, and n1 is killed at 18:42:10. n3 runs and serves.
    [Fact]
    public void A_silent_primary_that_nobody_has_flagged_can_have_a_blocked_port()
    {
        var cause = Assert.Single(
            Of("redis-blocked-bus-port-beside-a-killed-primary").Causes, one => one.Kind == FaultKind.StoppedOrHung);

        Assert.Contains("or the others do not get through on the cluster bus", cause.Title);
        Assert.Contains("If it answers PING", cause.Advice);
    }

    // n3 is stopped at 18:40:06, and n2 at 18:40:18. The log of the leader n1 is missing.
    [Fact]
    public void Shutdowns_of_two_servers_that_leave_members_without_a_leader_are_not_approved() => Assert.All(
        Of("consul-two-servers-are-stopped-without-the-log-of-the-leader").Causes,
        cause => Assert.StartsWith("Even if you planned the shutdown, another server was down too", cause.Advice));

    // The server n2 returns as new2 with its data. The leader adds it at 18:47:49, and removes it at 18:47:57.
    [Fact]
    public void A_renamed_server_is_counted_once_and_waits_for_no_vote_after_its_removal()
    {
        var state = Of("consul-renamed-server-beside-a-killed-one").State?.Text;

        Assert.Contains("Of the servers n1, n3 and new2, 1 is missing", state);
        Assert.Contains("without a vote at 18:47:49, and was removed again at 18:47:57", state);
    }

    // n2 is stopped, and started a second later with an address that nobody has. No firewall is involved.
    [Fact]
    public void A_wrong_address_that_the_others_refuse_is_no_loss_of_UDP()
    {
        var causes = Of("consul-quick-restart-with-a-wrong-address").Causes;

        Assert.Contains("-advertise", Assert.Single(causes, one => one.Kind == FaultKind.WrongAddress).Advice);
        Assert.DoesNotContain(causes, one => one.Kind == FaultKind.BlockedUdp);
    }

    // n5 leaves, and returns with a wrong key at 18:59:48.
    [Fact]
    public void A_rejection_that_lasts_has_its_arrow_although_nobody_misses_the_member()
    {
        var diagnosis = Of("consul-client-leaves-and-returns-with-a-wrong-key");
        var member = diagnosis.Log.Members.Index().Single(one => one.Item.Name == "n5").Index;
        var bars = OutageBar.Of(diagnosis).Where(bar => bar.Member == member).ToList();

        Assert.Equal(TimelineEnding.Lasting, TimelineEndings.OfMember(diagnosis, member, bars));
    }

    // n2 has copied its successor n6 by 19:01:02. n3 of another shard freezes after that.
    [Fact]
    public void A_later_failure_in_another_shard_does_not_make_lost_keys_recoverable() => Assert.DoesNotContain(
        "still down", Assert.Single(Of("redis-freeze-after-a-loss-in-another-shard").DataWarnings));

    // The disk of n2 is full from 19:27:41 on. n3 is stopped at 19:28:02, and removed just after its start at 19:31:55.
    [Fact]
    public void A_server_that_returns_without_its_vote_does_not_end_the_outage_beside_a_full_disk()
    {
        const string Recording = "consul-server-returns-beside-a-full-disk";

        Assert.StartsWith("Too few servers can store new entries", CopiedAt(Recording, "19:32:20").State?.Text);
        Assert.Contains(Of(Recording).Interruptions, one => one.Text.Contains("between 19:28:02 and 19:33:29"));
        Assert.DoesNotContain(Of(Recording).Causes, cause => cause.Advice.Contains("that explains this"));
    }

    // The leader n2 is killed, wiped and started in bootstrap mode. It leads only itself, for 38 ms.
    [Fact]
    public void A_moment_as_the_only_voter_is_no_term_of_the_cluster()
    {
        var diagnosis = Of("consul-wiped-leader-elects-itself-for-a-moment");

        Assert.Contains("n1 was elected at 19:27:19", Assert.Single(
            diagnosis.Interruptions, one => one.Text.Contains("had ended by 19:27:09")).Text);
        Assert.Contains(diagnosis.Notes, note => note.Contains("Turn that mode off"));
    }

    // n1 and n2 are frozen from 19:24:20 to 19:25:08. n3 alone suspects them.
    [Fact]
    public void A_verdict_without_confirmations_belongs_to_the_suspicion_before_it() => Assert.Contains(
        Of("consul-two-frozen-servers-have-one-accuser").Causes,
        cause => cause.Title.StartsWith("The process of n1 was frozen for at least 44 seconds"));

    [Fact]
    public void The_old_addresses_of_a_node_that_is_down_do_not_stand_before_its_end() => Assert.Equal(
        FaultKind.StoppedProcess, Of("redis-primary-is-killed-after-a-swap-of-addresses").OngoingFirst[0].Kind);

    // n3 is killed three times until 19:28:50. n1 and n5 are cut off from 19:28:38 on, and so go on to miss it.
    [Fact]
    public void A_verdict_behind_a_cut_does_not_keep_a_crash_loop_going() => Assert.Contains(
        Of("consul-crash-loop-ends-during-a-partition").Causes,
        cause => cause is { Kind: FaultKind.CrashLoop, Period.Status: IncidentStatus.Over });

    // The disk of n2 is full, and n3 is killed at 19:50:38. n1 leads throughout, and writes hang.
    [Fact]
    public void A_leader_that_cannot_commit_is_not_drawn_as_no_leader()
    {
        var diagnosis = Of("consul-leader-stays-beside-a-full-disk-and-a-kill");
        var full = diagnosis.Log.Members.Index().Single(one => one.Item.Name == "n2").Index;
        var bars = OutageBar.Of(diagnosis).Where(bar => bar.Member == full).ToList();

        Assert.True(diagnosis.State?.HasLostQuorum);
        Assert.Empty(diagnosis.TimesWithoutLeader);
        Assert.Equal(TimelineEnding.Lasting, TimelineEndings.OfMember(diagnosis, full, bars));
    }

    // No server leads from 19:47:16 on. At 19:48:28, n5 reports the election of 19:46:37.
    [Fact]
    public void A_report_of_an_election_that_may_be_old_ends_the_search_of_no_other_member() => Assert.DoesNotContain(
        Of("consul-tails-with-an-old-election-after-a-cut").Interruptions, one => one.Text.Contains("knew a new one"));

    // n6 loses half of its packets from 21:41:10 to 21:41:57. The three servers are then frozen for 20 s.
    [Fact]
    public void Lost_packets_just_before_a_freeze_are_no_evidence_of_it()
    {
        var incidents = Of("consul-lost-packets-then-frozen-servers").Incidents;

        Assert.Contains(incidents, one => one.Title.StartsWith("Probes between n6 and other members"));
        Assert.DoesNotContain(
            incidents.Where(one => one.Kind == FaultKind.FrozenProcess).SelectMany(one => one.For),
            evidence => evidence.Lines.Any(line => line.Contains("T21:41:3")));
    }

    // n1, n2 and n4 are cut off and serve on. n5 and n6 take over without votes. Each log has its last 10 lines.
    [Fact]
    public void Silent_nodes_that_have_flagged_unknown_ids_can_be_a_side_of_a_cut() => Assert.Contains(
        Of("redis-short-tails-of-a-split-brain").Causes, cause => cause.Title.Contains("the network is divided"));
}
