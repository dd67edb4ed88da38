using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>What lasts at the end of the logs has an incident, and the advice leads to the right machine.</summary>
public sealed class LastingFailureTests
{
    private const string Accusations = """
        ==> n1 <==
        2026-12-30T12:00:20.000Z [INFO]  agent.server.memberlist.wan: memberlist: Suspect n2.dc1 has failed, no acks
        2026-12-30T12:00:30.000Z [INFO]  agent.server.serf.wan: serf: EventMemberFailed: n3.dc1 10.0.0.3
        ==> n2 <==
        ==> n3 <==
        ==> n4 <==
        2026-12-30T12:00:40.000Z [INFO]  agent.client.serf.lan: serf: EventMemberJoin: n5 10.0.0.5

        """;

    [Fact]
    public void A_kill_soon_after_a_repair_is_an_incident_of_its_own()
    {
        var diagnosis = Of("consul-killed-after-a-firewall");

        Assert.Equal(
            [FaultKind.SendRefused, FaultKind.StoppedProcess], diagnosis.Incidents.Select(incident => incident.Kind));
        Assert.Contains("until 01:01:05", diagnosis.Describe(diagnosis.Incidents[0]));
        Assert.Equal("server1 stopped.", diagnosis.Incidents[1].Title);
        Assert.Equal(IncidentStatus.Ongoing, diagnosis.Incidents[1].Period.Status);
    }

    [Fact]
    public void A_member_that_stays_failed_is_named_by_an_incident_that_lasts()
    {
        var diagnosis = Of("consul-killed-behind-a-firewall");

        var absent = Assert.Single(diagnosis.State!.Absent);
        Assert.Contains(diagnosis.Incidents, incident => incident.Affected.Contains(absent.Member));
    }

    [Fact]
    public void Refused_connections_confirm_a_verdict_of_the_second_pool()
    {
        var diagnosis = Of("consul-failed-in-wan-only");

        Assert.StartsWith("server3 had stopped by", Assert.Single(diagnosis.Incidents).Title);
        Assert.DoesNotContain("alone accuses", diagnosis.Summary);
    }

    [Fact]
    public void The_author_of_a_single_log_is_not_blamed_for_what_refusals_confirm()
    {
        var log = Read("sequences/consul-failed-in-wan-only");

        var diagnosis = Diagnose(log[..log.IndexOf("==> server2", StringComparison.Ordinal)]);

        Assert.StartsWith("server3 had stopped by", diagnosis.Summary);
    }

    [Fact]
    public void The_only_server_that_could_accuse_is_not_blamed()
    {
        var diagnosis = Diagnose(Accusations);

        Assert.Contains("n3 is listed as failed in the WAN pool", diagnosis.State?.Text);
        Assert.DoesNotContain("alone accuses", diagnosis.Summary);
    }

    [Fact]
    public void The_restart_of_a_server_without_its_data_is_not_over_without_a_leader()
    {
        var restart = Assert.Single(Of("consul-server-without-data").Causes, one => one.Title.Contains("restarted"));

        Assert.Contains("server2 came back without the state of Raft", restart.Title);
        Assert.Equal(IncidentStatus.Unknown, restart.Period.Status);
    }

    [Fact]
    public void The_time_without_a_leader_can_begin_when_it_was_missed() => Assert.Contains(
        Of("consul-all-servers-killed").Interruptions, one => one.Text.Contains("so it may have been 21.2 s or more"));

    [Fact]
    public void A_time_without_a_leader_is_not_called_usual() =>
        Assert.Contains("had to elect a new leader", Of("consul-leaders-restarted").Summary);

    [Fact]
    public void An_end_that_only_silence_shows_is_not_stated_as_a_fact() =>
        Assert.Contains(Of("consul-client-falls-silent").Causes,
            one => one.Title == "client5 probably stopped. A machine that is down or paused leaves the same lines, "
                + "and so does a hang behind a cut.");

    [Fact]
    public void A_client_that_reaches_no_server_is_an_incident() => Assert.StartsWith(
        "Look at the firewall of client4:", Assert.Single(Of("consul-client-port-blocked").Others).Advice);

    [Fact]
    public void No_failover_is_advised_after_the_replica_has_taken_over()
    {
        var cause = Assert.Single(Of("valkey-taken-over-late").Causes, one => one.Kind == FaultKind.FailoverBlocked);

        Assert.DoesNotContain("FAILOVER FORCE", cause.Advice);
    }

    [Fact]
    public void A_replica_that_waits_for_a_frozen_primary_gets_advice() => Assert.Contains(
        Of("redis-replica-of-a-frozen-primary").Notes,
        note => note.StartsWith("The replica redis-1 runs") && note.Contains("CLUSTER FAILOVER FORCE"));

    [Fact]
    public void Empty_files_count_as_files()
    {
        const string Logs = """
            ==> redis-1 <==
            ==> redis-5 <==
            22124:S 30 Dec 2026 00:59:05.438 # Cluster state changed: fail

            """;

        Assert.DoesNotContain(Diagnose(Logs).Notes, note => note.Contains("one file per member"));
    }
}
