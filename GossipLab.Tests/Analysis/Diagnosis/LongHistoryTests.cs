using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>One cluster has many faults and repairs in turn. Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class LongHistoryTests
{
    // s2 restarts behind a cut at 05:56:48. Later s1 moves, and s2 and s3 leave. They return at 06:02:50, with the old
    // address of s1 among their contacts.
    private const string Leaves = "consul-servers-leave-and-join-only-each-other";

    // The primary n2 is shut down, and starts with its keys but without nodes.conf at 05:59:00.
    private const string LostState = "redis-planned-restart-without-its-state";

    [Fact]
    public void Servers_that_have_left_in_order_elect_no_second_leader() =>
        Assert.DoesNotContain(Of(Leaves).Cautions, caution => caution.Contains("second leader"));

    [Fact]
    public void Members_that_meet_only_each_other_have_not_rejoined()
    {
        var diagnosis = Of(Leaves);

        Assert.Contains("s2 and s3 were started again, but have not rejoined", diagnosis.State?.Headline);
        Assert.StartsWith("s2 and s3 joined only each other", diagnosis.OngoingFirst[0].Title);
    }

    [Fact]
    public void A_server_that_joins_only_itself_behind_a_cut_needs_a_join_after_the_repair() =>
        Assert.StartsWith("Tell s2 to join another member", CopiedAt(Leaves, "05:57:57").OngoingFirst[0].Advice);

    // c1 gets its right address back at 06:00:17, and is cut off at 06:01:32.
    [Fact]
    public void A_later_failure_does_not_reopen_a_wrong_address() => Assert.Equal(IncidentStatus.Over, Assert.Single(
        Of("consul-corrected-address-then-a-cut").Causes, one => one.Kind == FaultKind.WrongAddress).Period.Status);

    [Fact]
    public void A_clone_that_has_registered_is_rejected_only_by_its_original() => Assert.Contains(
        Of("consul-servers-admit-a-clone").Causes,
        one => one.Title.StartsWith("c3 is rejected by c1") && one.Title.Contains("replace each other in the catalog"));

    [Fact]
    public void A_restart_that_loses_the_id_is_no_harmless_planned_work()
    {
        var diagnosis = Of(LostState);

        Assert.DoesNotContain(diagnosis.Incidents, one => one.Title.Contains("planned restart"));
        Assert.StartsWith("n2 started without the saved state", diagnosis.OngoingFirst[0].Title);
    }

    [Fact]
    public void Claims_of_slots_show_such_a_start_in_tails() =>
        Assert.Contains("n2 started with keys of slots without a known owner", TailsOf(LostState, 25).State?.Headline);

    // n1 takes over at 05:57:15 with all writes, and starts from an older snapshot at 05:57:50.
    [Fact]
    public void An_offset_after_a_restart_tells_nothing_about_the_failover_before() => Assert.DoesNotContain(
        Of("redis-winner-restarts-from-a-snapshot").Notes, note => note.Contains("The old primary was ahead"));

    [Fact]
    public void The_restart_after_the_last_sign_of_a_blocked_port_is_told() => Assert.Contains(
        Of("valkey-loopback-binding-is-corrected").Causes, one => one.Title.Contains("was restarted at 05:54:20"));

    // c2 reaches no server. Then nobody reaches the follower s1, and s2 is elected.
    [Fact]
    public void A_server_that_missed_only_a_follower_still_passes_writes_on() => Assert.DoesNotContain(
        Of("consul-two-ports-are-rejected-in-turn").Interruptions, one => one.Text.Contains("writes through s3"));

    // A second process of n1 finds its port in use. Then n2 is started with an address that its host does not have.
    [Fact]
    public void An_address_that_is_missing_is_told_from_a_port_that_is_in_use()
    {
        var diagnosis = Of("valkey-start-with-an-address-that-is-not-there");

        Assert.Contains("Cannot assign requested address", Assert.Single(diagnosis.Causes).Advice);
        Assert.StartsWith("A start of n1", Assert.Single(diagnosis.Notes, note => note.Contains("another process")));
    }

    // k2 and s2 restart in dc2, and then k2 joins s2.
    [Fact]
    public void A_join_of_another_rejected_member_ends_no_rejection() => Assert.DoesNotContain(
        Of("consul-two-agents-get-another-data-center").Causes, one => one.Period.Status == IncidentStatus.Over);

    // s2 is recovered with peers.json, and freezes. s1 is elected, and steps down when s2 wakes up and leads on.
    [Fact]
    public void The_end_of_one_of_two_leaders_leaves_the_other()
    {
        var diagnosis = Of("consul-recovered-leader-wakes-up-and-prevails");

        Assert.DoesNotContain(diagnosis.Interruptions, one => one.IsOngoing);
        Assert.DoesNotContain("s2 was added to Raft without a vote", diagnosis.State?.Text);
        Assert.Contains("and those of the others", Assert.Single(diagnosis.DataWarnings));
    }

    // The primary of n5 is killed while n5 is cut off. n5 asks for votes as the links come back.
    [Fact]
    public void An_election_that_has_not_yet_expired_is_told() => Assert.Contains(
        "n5 has tried to take over since 06:43:31", Of("valkey-replica-gets-no-votes-after-a-cut").State?.Text);

    [Fact]
    public void A_new_vote_of_a_renamed_server_is_told() => Assert.Contains(
        "It got a vote again at 06:46:13", Of("consul-renamed-server-gets-a-vote-again").State?.Headline);

    [Fact]
    public void A_rejected_server_is_not_told_to_join_again() => Assert.DoesNotContain(
        Of("consul-crashed-server-returns-in-another-data-center").Incidents, one => one.Advice.Contains("Tell s2"));

    [Fact]
    public void A_replica_that_is_moved_to_a_new_shard_loses_no_data() =>
        Assert.Empty(Of("redis-replica-moves-to-a-new-empty-primary").DataWarnings);

    [Fact]
    public void Refusals_at_a_newly_announced_port_point_to_that_setting() =>
        Assert.Contains("which it has newly announced", Of("redis-primary-announces-a-wrong-port").State?.Headline);

    // s2 drops all packets of 600 bytes or more.
    [Fact]
    public void Exchanges_that_stall_in_both_pools_are_no_closed_port_of_the_second() => Assert.DoesNotContain(
        Of("consul-large-packets-are-lost-in-both-pools").Incidents, one => one.Kind == FaultKind.SecondPool);

    // n2 has no owner for 101 slots from 07:18:52 to 07:18:59. n4 had replaced a killed primary 13 s before.
    [Fact]
    public void A_primary_that_was_replaced_confirms_no_lost_majority() =>
        Assert.Empty(Of("redis-slots-are-deleted-after-a-failover").State!.Absent);

    [Fact]
    public void A_node_with_a_wrong_address_can_miss_a_verdict_while_it_runs() =>
        Assert.DoesNotContain("may be down", Of("redis-wrong-address-then-a-killed-replica").State?.Headline);

    // c2 reaches no server until 07:15:44. From then on, s1 rejects the connections of the leader s3.
    [Fact]
    public void The_first_sign_of_the_next_fault_is_no_effect_of_the_last() => Assert.DoesNotContain(
        Of("consul-client-is-blocked-then-a-follower").Interruptions,
        one => one.Text.Contains("Requests of s3 on open connections"));

    // r5 has taken over from r1, and is killed. r1 starts again and follows it. r5 returns wiped at 11:00:07.
    [Fact]
    public void A_wiped_primary_is_a_loss_also_if_each_log_begins_with_the_last_start() => Assert.Contains(
        "Data may have been lost at 11:00:13. One or more shards lost all their keys",
        Of("redis-wiped-successor-in-logs-since-each-start").State?.Headline);

    // s3 has listed c5 as failed too, before its tail begins.
    [Fact]
    public void A_single_accuser_is_said_to_be_that_of_the_logs() => Assert.Contains(
        "In the logs of the members that run, only c4 misses c5",
        Of("consul-tails-of-a-partition-and-a-crash").State?.Headline);

    // n2 and then n3 crash every 15 s, 33 s apart. The log of n2 begins with its first restart. All have one clock.
    [Fact]
    public void Two_crash_loops_in_rotated_logs_do_not_move_a_clock()
    {
        var diagnosis = Of("consul-two-crash-loops-in-rotated-logs");

        Assert.DoesNotContain(diagnosis.Cautions.Concat(diagnosis.Notes), note => note.Contains("were corrected"));
        Assert.Contains("still seen at 11:33:23, involving n3", diagnosis.State?.Headline);
    }

    // All servers are wiped, and start at new addresses at 11:48:17, in the same way as at 11:44:44.
    [Fact]
    public void A_start_at_another_address_is_not_the_same_start_on_another_clock()
    {
        var diagnosis = Of("consul-wiped-servers-move-in-logs-since-each-start");

        Assert.DoesNotContain(diagnosis.Cautions.Concat(diagnosis.Notes), note => note.Contains("were corrected"));
        Assert.DoesNotContain(diagnosis.DataWarnings, warning => warning.Contains("still on consul-1"));
    }

    [Fact]
    public void A_primary_that_is_wiped_with_its_only_replica_needs_a_backup()
    {
        var diagnosis = Of("redis-primary-and-replica-are-wiped-and-move");

        Assert.Contains("Data may have been lost at 11:50:00. That can be all keys", diagnosis.State?.Headline);
        Assert.DoesNotContain(diagnosis.Incidents, one => one.Advice.Contains("FAILOVER FORCE"));
    }

    // redis-2 and its replica are killed, and return at new addresses. There is never a second process.
    [Fact]
    public void An_address_that_alternates_after_a_move_does_not_prove_a_clone()
    {
        var diagnosis = Of("valkey-primary-and-replica-move-with-their-data");

        var incident = Assert.Single(diagnosis.Causes, one => one.Kind == FaultKind.NameConflict);
        Assert.Contains("may only have passed on its old address", incident.Title);
        Assert.StartsWith("Ask both addresses for CLUSTER MYID", incident.Advice);
        Assert.DoesNotContain(diagnosis.Cautions.Concat(diagnosis.Notes), note => note.Contains("either of the two"));
    }
}
