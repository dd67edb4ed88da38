using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// The answer tells what the obvious repair would miss or destroy. Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
public sealed class NextStepTests
{
    [Fact]
    public void A_crash_does_not_hide_the_warnings_of_another_fault()
    {
        // The errors of TLS are known, so here they have texts that are not.
        var diagnosis = Diagnose(Read("sequences/consul-wrong-tls-beside-a-crash")
            .Replace("Non-TLS connection", "Unusual connection", StringComparison.Ordinal)
            .Replace("tls: ", "proxy: ", StringComparison.Ordinal));

        Assert.EndsWith("Repeated warnings of s1 and s2 may show a further fault.", diagnosis.State!.Headline);
        Assert.Contains("Unusual connection attempted", diagnosis.Cautions[0]);
    }

    [Fact]
    public void Servers_that_elect_nobody_because_of_TLS_are_not_said_to_lack_a_vote()
    {
        var diagnosis = Of("consul-wrong-tls-beside-a-crash");

        Assert.EndsWith("Connections to servers still failed because of TLS at 05:31:01.", diagnosis.State!.Details);
        Assert.DoesNotContain("no voter", diagnosis.State.Text);
        var incident = Assert.Single(diagnosis.Causes, one => one.Kind == FaultKind.TlsMismatch);
        Assert.StartsWith("Connections between s2 and other members failed because of TLS.", incident.Title);
    }

    [Fact]
    public void Errors_of_TLS_are_not_over_just_because_no_more_follow()
    {
        const string Later = "2026-12-31T15:30:00.000Z [INFO]  agent: Synced node info\n";

        var diagnosis = Diagnose(Read("sequences/consul-tls-turned-on-at-one-server") + Later);

        var incident = Assert.Single(diagnosis.Causes, one => one.Kind == FaultKind.TlsMismatch);
        Assert.Equal(IncidentStatus.Unknown, incident.Period.Status);
    }

    [Fact]
    public void A_shutdown_that_is_over_is_not_blamed_for_a_later_loss_of_the_leader() => Assert.StartsWith(
        "If you planned it, that explains this.",
        Assert.Single(Of("consul-tls-turned-on-at-one-server").Causes, one => one.Kind == FaultKind.Shutdown).Advice);

    [Fact]
    public void After_a_lost_quorum_the_server_that_still_has_a_vote_is_to_be_started_first() => Assert.Contains(
        "has no vote, which holds for s1, s4 and s5: bring back s3 first.",
        Of("consul-four-of-five-servers-end-in-turn").State!.Details);

    [Fact]
    public void A_server_that_is_down_is_to_be_started_although_the_others_have_a_leader() => Assert.StartsWith(
        "Start each server that is down, with its data, and stop no other meanwhile",
        Assert.Single(Of("consul-large-packets-lost-beside-a-crash").Causes, one => one.Title == "s3 stopped.").Advice);

    [Fact]
    public void A_shutdown_has_not_cost_the_majority_while_a_leader_stays() => Assert.StartsWith(
        "Correct the configuration with which s4 cannot start.\nEven if you planned the shutdown, a server is missing.",
        Of("consul-shutdown-beside-a-missing-route").Causes.Single(one => one.Kind == FaultKind.Shutdown).Advice);

    [Fact]
    public void Ends_that_the_repair_of_a_cut_shows_at_once_need_no_common_cause() => Assert.DoesNotContain(
        Of("consul-two-servers-end-behind-a-cut").Notes, note => note.Contains("begin together"));

    [Fact]
    public void A_conflict_of_names_does_not_hide_the_crash_before_it() => Assert.Contains(
        "A crash or a kill came first: no shutdown precedes its start at 12:09:28.",
        Of("consul-new-address-twice").Incidents[^1].Title);

    [Fact]
    public void The_errors_that_missing_servers_cause_are_no_further_fault() =>
        Assert.Empty(Of("consul-server-cut-off-and-another-killed").Cautions);

    [Fact]
    public void Servers_that_run_need_not_be_a_majority_of_the_voters() =>
        Assert.Contains("start all that are down", Of("consul-leader-back-without-an-election").State!.Details);

    [Theory]
    [InlineData("valkey-two-primaries-killed-with-keys", "n4 and n5", "Before you start the primary")]
    [InlineData("valkey-empty-primary-turns-its-replica-away", "n4", "Before you repair the replication")]
    public void A_replica_with_the_only_copy_is_saved_first(string recording, string replicas, string step)
    {
        var caution = Assert.Single(Of(recording).Cautions);

        Assert.Contains($"{replicas} may have the only copy of a shard", caution);
        Assert.Contains(
            $"{step}, copy the data files of both. Then, if INFO keyspace shows keys on the replica, run SAVE",
            caution);
    }

    [Fact]
    public void A_replica_that_has_restarted_empty_must_not_be_promoted() => Assert.StartsWith(
        "No known line shows that r2 got keys after starting. Do not promote such a replica",
        Assert.Single(Of("valkey-restarted-empty-replica-beside-a-dead-primary").Cautions));

    [Fact]
    public void The_warning_needs_no_line_with_the_address_of_the_primary() =>
        Assert.Contains("Do not promote", Assert.Single(Of("redis-accuser-killed").Cautions));

    [Theory]
    [InlineData("valkey-primary-restarts-without-cluster-mode", true)]
    [InlineData("valkey-replaced-before-a-start-without-cluster-mode", false)]
    public void A_primary_without_cluster_mode_wipes_a_replica_that_copies_it(string recording, bool isCopied)
    {
        var diagnosis = Of(recording);

        Assert.StartsWith("r3 was started without cluster mode", Assert.Single(diagnosis.Cautions));
        Assert.Equal(isCopied, diagnosis.DataWarnings.Any(warning => warning.Contains("r3 at ")));
    }

    [Fact]
    public void A_server_that_has_never_been_in_a_cluster_is_not_told_to_join_one()
    {
        var runs = Enumerable.Range(1, 4).Select(run => $"""
            {run}:M 31 Dec 2026 10:00:{run}0.000 * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo
            {run}:M 31 Dec 2026 10:00:{run}0.001 * Running mode=standalone, port=6379.

            """);

        Assert.Empty(Diagnose(string.Concat(runs)).Cautions);
    }

    [Fact]
    public void A_start_that_ends_with_a_crash_report_about_its_saved_state_is_a_failed_start()
    {
        var diagnosis = Diagnose("""
            ==> n1 <==
            1:M 31 Dec 2026 10:00:00.000 * oO0OoO0OoO0Oo Valkey is starting oO0OoO0OoO0Oo
            1:M 31 Dec 2026 10:00:02.000 * Cluster state changed: ok
            2:M 31 Dec 2026 10:05:00.000 * oO0OoO0OoO0Oo Valkey is starting oO0OoO0OoO0Oo
            2:M 31 Dec 2026 10:05:00.030 # Guru Meditation: Unrecoverable error: corrupted cluster config file
            2:M 31 Dec 2026 10:05:00.031 # valkey 9.1.0 crashed by signal: 11, si_code: 1
            """);

        Assert.Empty(diagnosis.Restarts);
        Assert.Contains(diagnosis.Log.Events, found => found.Kind == LogEventKind.StartFailed);
        Assert.DoesNotContain(diagnosis.Log.Events, found => found.Kind == LogEventKind.Crashed);
    }

    [Fact]
    public void The_return_of_the_same_leader_ends_the_search_for_one() =>
        Assert.DoesNotContain(Of("consul-leader-is-reached-again").Interruptions, one => one.IsOngoing);

    [Fact]
    public void A_member_whose_log_ends_before_it_is_missed_did_not_run_on() =>
        Assert.DoesNotContain("s2 still ran", Of("consul-leader-killed-beside-a-cut").State!.Text);

    [Fact]
    public void A_replica_that_has_taken_over_needs_no_rescue() =>
        Assert.Empty(Of("redis-port-is-rejected-before-a-kill").Cautions);

    [Fact]
    public void A_wiped_replica_that_was_only_added_again_is_no_replica() => Assert.Contains(
        "No known line shows that n6 became a replica", Of("redis-wiped-replica-only-meets").State!.Details);

    [Fact]
    public void A_replica_that_waits_for_votes_in_the_last_lines_is_named() => Assert.Contains(
        "n1 still took its primary for failed at 05:25:17", Of("redis-tails-with-a-pending-election").State!.Headline);

    [Fact]
    public void The_majority_can_be_back_long_before_a_frozen_node() => Assert.Contains(
        Of("valkey-takeover-beside-a-freeze").Causes.SelectMany(cause => cause.For),
        evidence => evidence.Text.EndsWith("at 05:24:07, and had it again by 05:24:22, without n2."));

    [Fact]
    public void A_restart_soon_after_a_repair_is_not_what_ended_the_partition()
    {
        var diagnosis = Of("consul-restart-soon-after-a-repair");

        var partition = diagnosis.Incidents.Last(one => one.Kind == FaultKind.Partition);

        Assert.Contains("until 05:26:39 at the latest", diagnosis.Describe(partition));
        Assert.DoesNotContain("shut down", partition.Title);
    }

    [Fact]
    public void Members_that_start_together_have_not_ended_together_if_one_wrote_on() => Assert.DoesNotContain(
        Of("consul-tails-of-kills-in-turn").Causes, cause => cause.Members.Count > 1);

    [Fact]
    public void The_replica_of_a_failed_node_is_not_offered_as_its_log()
    {
        var diagnosis = TailsOf("valkey-new-replica-is-refused-by-a-dead-primary", 30);

        Assert.Contains(diagnosis.Incidents, one => one.Advice.Contains("It can be n2: if", StringComparison.Ordinal));
    }
}
