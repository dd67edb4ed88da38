using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Restarts that hide what came before them. Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class MaskingRestartTests
{
    // n2 starts in bootstrap mode without data at 16:11:46, and follows n1. It is cut off from 16:12:12 to 16:12:43.
    private const string LoneVoter = "consul-follower-in-bootstrap-mode-is-cut-off";

    // n3 is killed, and is back at 16:06:24. All are shut down at 16:06:34, and all but n6 start again 10 s later.
    private const string SavedFlag = "valkey-all-restart-with-a-saved-flag";

    [Fact]
    public void A_follower_that_counts_only_its_own_vote_is_not_healthy() =>
        Assert.Equal(DiagnosisVerdict.Unclear, CopiedAt(LoneVoter, "16:12:11").Verdict);

    [Fact]
    public void Its_election_behind_a_cut_is_not_that_of_the_cluster()
    {
        var state = CopiedAt(LoneVoter, "16:12:38").State?.Text;

        Assert.Contains("n2 has elected itself as the only voter", state);
        Assert.DoesNotContain("had the quorum", state);
        Assert.DoesNotContain("without a vote", state);
    }

    [Fact]
    public void That_election_gets_no_check_mark_as_the_end_of_a_missing_leader()
    {
        var diagnosis = CopiedAt(LoneVoter, "16:12:38");

        Assert.Equal(TimelineEnding.Unknown, TimelineEndings.OfMisses(diagnosis));
        Assert.Contains(diagnosis.Interruptions, one => one.Text.Contains("then elected itself"));
    }

    [Fact]
    public void That_split_brain_is_over_when_the_others_follow_it() => Assert.Contains(
        Of(LoneVoter).Causes, cause => cause is { Kind: FaultKind.SplitBrain, Period.Until: not null });

    [Fact]
    public void A_recovery_from_a_file_of_peers_is_no_bootstrap_mode() => Assert.DoesNotContain(
        Of("consul-recovery-beside-wiped-servers").Notes, note => note.Contains("bootstrap mode"));

    [Fact]
    public void A_replica_that_is_shut_down_does_not_run() =>
        Assert.DoesNotContain(CopiedAt(SavedFlag, "16:06:40").Notes, note => note.Contains("n5 runs"));

    [Fact]
    public void A_primary_that_has_restarted_under_its_flag_has_been_back() =>
        Assert.DoesNotContain("not back since", CopiedAt(SavedFlag, "16:06:40").State?.Headline);

    [Fact]
    public void The_replica_of_a_healthy_primary_is_not_blamed_for_a_saved_flag()
    {
        var diagnosis = Of(SavedFlag);

        Assert.Contains("clears by itself", diagnosis.State?.Text);
        Assert.DoesNotContain("FORCE", diagnosis.OngoingFirst[0].Advice);
    }

    // A firewall rejects the replication from 16:08:07 on. n1 is killed at 16:08:26, and started again.
    [Fact]
    public void A_loss_that_the_primary_reports_too_does_not_date_its_end()
    {
        var diagnosis = Of("redis-primary-rejects-its-replica-and-restarts");

        Assert.StartsWith("noticed at 16:08:44", diagnosis.Describe(Assert.Single(diagnosis.Incidents)));
        Assert.Contains(diagnosis.Notes, note => note.Contains("a firewall seems to have rejected"));
    }

    // The cut of n1 is repaired at 16:32:31. It then starts with a wrong cluster-announce-ip.
    [Fact]
    public void A_cut_does_not_hide_the_wrong_address_with_which_its_node_returns()
    {
        var diagnosis = Of("valkey-wrong-address-after-a-repaired-cut");

        Assert.DoesNotContain(diagnosis.Incidents, one => one.Period.Status == IncidentStatus.Ongoing);
        Assert.Contains(diagnosis.Notes, note => note.StartsWith("n1 announces a new address, 10.61.0.99"));
    }

    [Fact]
    public void A_server_that_returns_as_a_client_is_no_fault_of_the_WAN_pool() => Assert.DoesNotContain(
        Of("consul-killed-server-returns-as-a-client").Incidents, one => one.Title.Contains("WAN pool"));

    // The leader n1 removes n2 after its shutdown, and n3 after its leave. Their logs are missing.
    [Fact]
    public void A_server_that_Raft_has_removed_is_not_needed_for_writes() => Assert.Contains(
        "that leaves n1. ", Of("consul-two-servers-without-a-log-are-removed").State?.Text);

    [Fact]
    public void A_server_in_bootstrap_mode_knows_its_peers_once_a_leader_gives_it_a_vote() => Assert.DoesNotContain(
        Of("consul-server-in-bootstrap-mode-is-added").Notes, note => note.Contains("an empty data folder"));
}
