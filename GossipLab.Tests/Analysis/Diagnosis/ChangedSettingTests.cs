using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Nodes of Redis 8.8.0 and Valkey 9.1.0 that start with other settings, files or firewall rules.</summary>
public sealed class ChangedSettingTests
{
    // redis4 restarts with a certificate of a new authority at 04:21:06, and redis1 at 04:21:26.
    private const string NewAuthority = "redis-new-certificate-authority";

    [Fact]
    public void Replications_that_fail_at_a_certificate_are_an_incident() => Assert.StartsWith(
        "The replication of redis4 and redis5 failed because of TLS.",
        Assert.Single(Of(NewAuthority).Causes, cause => cause.Kind == FaultKind.TlsMismatch).Title);

    [Fact]
    public void A_node_that_is_cut_off_at_that_time_is_sent_to_its_certificate_before_the_network() =>
        Assert.Contains("says.\nCompare the certificates", Of(NewAuthority).OngoingFirst[0].Advice);

    [Fact]
    public void One_node_that_clears_a_flag_does_not_point_to_the_link_of_another() =>
        Assert.DoesNotContain("had cleared the flag", Of(NewAuthority).State?.Text);

    [Fact]
    public void A_connection_that_ends_during_its_handshake_is_no_fault_of_TLS() => Assert.DoesNotContain(
        Diagnose(Read($"sequences/{NewAuthority}").Replace("certificate verify failed", "unexpected eof while reading"))
            .Causes,
        cause => cause.Kind == FaultKind.TlsMismatch);

    [Fact]
    public void A_copy_of_a_running_node_is_no_restart_of_it() => Assert.StartsWith(
        "redis7 started with the id of redis4, which was running",
        Assert.Single(Of("redis-copy-of-a-running-replica").Incidents).Title);

    [Fact]
    public void A_silent_node_that_is_flagged_just_after_it_has_announced_a_new_port_may_run()
    {
        var cause = Of("redis-new-bus-port-is-blocked").Causes.Single(one => one.Kind == FaultKind.StoppedOrHung);

        Assert.Contains("It may also run without being reached", cause.Title);
        Assert.StartsWith("Ask it with PING.", cause.Advice);
    }

    [Fact]
    public void A_planned_restart_is_not_called_harmless_while_the_replica_stays_flagged()
    {
        var diagnosis = Of("valkey-replica-returns-behind-a-firewall");

        Assert.Contains("Check that the port of its cluster bus is open.", diagnosis.State?.Headline);
        Assert.Equal([FaultKind.Shutdown, FaultKind.BlockedTcp], diagnosis.Incidents.Select(one => one.Kind));
        Assert.Contains("Do not stop its primary until then", diagnosis.Incidents[0].Advice);
    }

    [Fact]
    public void A_node_whose_log_ends_with_a_fatal_error_is_down_without_a_witness() =>
        Assert.Contains("redis1 is down", Of("redis-full-disk-ends-a-restart").State?.Headline);

    [Fact]
    public void Only_the_node_that_announces_a_loopback_address_is_named_although_all_report_it_for_their_own_id()
    {
        var diagnosis = Of("redis-primary-announces-loopback");

        Assert.StartsWith("n3 announces 127.0.0.1:6379, which leads", Assert.Single(diagnosis.Causes).Title);
        Assert.DoesNotContain(diagnosis.Notes, note => note.Contains("new address"));
    }

    [Fact]
    public void After_the_correction_of_such_an_address_the_other_nodes_can_keep_it_as_their_own()
    {
        var cause = Of("redis-loopback-address-is-corrected").OngoingFirst[0];

        Assert.EndsWith("n1, n2, n4, n5 and n6 can still give that address to clients as their own.", cause.Title);
        Assert.Equal(IncidentStatus.Unknown, cause.Period.Status);
    }

    [Fact]
    public void An_address_that_is_reported_again_and_again_and_then_corrected_shows_no_copy_of_a_node() =>
        Assert.DoesNotContain(
            Of("redis-loopback-address-is-corrected").Causes, cause => cause.Kind == FaultKind.NameConflict);

    [Fact]
    public void A_client_that_fetches_a_snapshot_is_no_replica_that_is_lost() =>
        Assert.Equal(DiagnosisVerdict.Healthy, Of("redis-backups-with-the-client").Verdict);
}
