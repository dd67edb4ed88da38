using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>The answer says when a cluster does not serve, also if no request has failed yet.</summary>
public sealed class LostServiceTests
{
    [Fact]
    public void Clients_that_have_removed_their_last_server_know_none_from_then_on()
    {
        var effect = Of("consul-clients-remove-the-last-server").Interruptions[0];

        Assert.True(effect.IsOngoing);
        Assert.StartsWith("c1 and c2 knew no server at 13:45:15", effect.Text);
    }

    [Fact]
    public void Servers_whose_logs_all_end_have_lost_their_quorum_unless_they_are_cut_off()
    {
        var state = Of("consul-clients-remove-the-last-server").State;

        Assert.StartsWith("Unless they are only cut off, the servers have lost their quorum", state?.Headline);
        Assert.False(state?.HasLostQuorum);
    }

    [Fact]
    public void The_time_without_a_server_begins_with_the_removal_and_not_with_the_first_request() =>
        Assert.Contains(Of("consul-client-finds-a-server-again").Interruptions,
            one => one.Text.StartsWith("c2 knew no server at 13:45:15, and found one at 13:45:19."));

    [Fact]
    public void A_leader_that_steps_down_in_the_last_seconds_is_an_effect_that_lasts() =>
        Assert.Contains(Of("consul-leader-steps-down-last").Interruptions,
            one => one.IsOngoing && one.Text.StartsWith("s2, the leader, stepped down at 13:49:13"));

    [Fact]
    public void Quiet_logs_that_end_without_a_leader_are_not_healthy()
    {
        var diagnosis = Diagnose("""
            ==> n1 <==
            2026-12-29T15:00:00.000Z [INFO]  agent.server.serf.lan: serf: EventMemberJoin: n2 10.0.0.2
            2026-12-29T15:00:05.000Z [INFO]  agent.server: cluster leadership acquired
            2026-12-29T15:00:20.000Z [INFO]  agent.server.serf.lan: serf: EventMemberJoin: n3 10.0.0.3
            2026-12-29T15:02:00.000Z [INFO]  agent.server: cluster leadership lost
            """);

        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
        Assert.Contains("may not serve its clients", diagnosis.Summary);
    }

    [Fact]
    public void With_the_logs_of_all_servers_a_late_report_of_the_old_leader_is_no_election() =>
        Assert.Contains(Of("consul-clients-remove-the-last-server").Interruptions,
            one => one.Text.StartsWith("The cluster had no leader for at least 6.8 s: s3, the leader, stepped down"));

    [Fact]
    public void A_later_loss_of_the_quorum_does_not_reopen_the_replacement_of_a_server()
    {
        var restart = Of("consul-server-replaced-then-quorum-lost").Causes
            .Single(cause => cause.Title.Contains("came back without the state of Raft"));

        Assert.Equal(IncidentStatus.Over, restart.Period.Status);
        Assert.DoesNotContain("peers.json", restart.Advice);
    }

    [Fact]
    public void A_server_that_was_removed_while_it_was_down_does_not_restore_the_majority() =>
        Assert.Contains(Of("consul-removed-server-returns-without-a-leader").Notes,
            note => note.StartsWith("s2 was removed at 14:58:50") && note.EndsWith("bring back the other servers."));

    [Fact]
    public void Two_crashes_minutes_apart_are_over_with_the_warnings_that_they_caused()
    {
        var diagnosis = Of("consul-three-outages");

        Assert.All(diagnosis.Incidents, one => Assert.Equal(IncidentStatus.Over, one.Period.Status));
        Assert.DoesNotContain(diagnosis.Notes, note => note.Contains("no incident is known to explain it"));
    }

    [Fact]
    public void Many_restarts_of_a_few_members_are_not_one_incident() =>
        Assert.DoesNotContain(Of("consul-three-outages").Causes, one => one.Title.StartsWith("5 members restarted"));

    [Fact]
    public void A_freeze_that_lasts_has_no_second_incident_without_a_cause() =>
        Assert.Single(Of("consul-tails-of-a-freeze-with-a-removal").Incidents, one => one.Title.Contains("s2"));

    [Fact]
    public void Nodes_that_have_not_served_since_their_start_are_an_effect_that_lasts() =>
        Assert.Contains(Of("valkey-tails-of-starts-without-service").Interruptions,
            one => one.IsOngoing && one.Text.StartsWith("r1 and r3 refused commands"));

    [Fact]
    public void Primaries_that_refuse_connections_can_explain_refused_commands() =>
        Assert.Contains(Of("redis-two-replicas-of-killed-primaries").Notes,
            note => note.Contains("The nodes that refuse connections can be the reason"));

    [Fact]
    public void A_replica_that_tries_its_primary_every_second_is_not_among_the_missing() =>
        Assert.DoesNotContain(Of("redis-tails-of-refused-replicas").Incidents, one => one.Title.StartsWith("r6"));

    [Fact]
    public void A_flag_that_stays_is_told_only_of_the_node_that_has_it()
    {
        var diagnosis = Of("redis-tails-with-one-flag-left");

        Assert.Contains("still flagged as failed (r5) ", diagnosis.Describe(diagnosis.OngoingFirst[0]));
    }
}
