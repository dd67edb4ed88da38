using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>What follows when all servers of Consul 1.7.3 start again, and logs that begin with a start.</summary>
public sealed class NewClusterEvidenceTests
{
    // All servers leave, and start 20 s later. They elect a leader, and the clients c1 and c2 stay apart.
    [Fact]
    public void Clients_that_saw_all_servers_leave_are_told_to_join_them()
    {
        var incident = Of("consul-clients-stay-apart-after-all-servers-leave").OngoingFirst[0];

        Assert.Equal(IncidentStatus.Ongoing, incident.Period.Status);
        Assert.StartsWith("Tell c1 and c2 to join a server", incident.Advice);
    }

    [Fact]
    public void A_client_that_restarted_servers_do_not_list_may_run() => Assert.Contains(
        "or may run apart from the servers", Of("consul-restarted-servers-reap-running-clients").State?.Headline);

    // All servers are killed and wiped. The clients go on to miss the old processes.
    [Theory]
    [InlineData("consul-recent-lines-after-a-wipe-of-all-servers")]
    [InlineData("consul-new-server-logs-beside-whole-client-logs")]
    public void Servers_that_form_a_cluster_while_they_are_missed_have_all_lost_their_data(string recording)
    {
        var diagnosis = Of(recording);

        Assert.Equal([FaultKind.MassRestart, FaultKind.NeverJoined], diagnosis.Incidents.Select(one => one.Kind));
        Assert.All(diagnosis.Incidents, one => Assert.Equal(3, one.Members.Count));
        Assert.StartsWith("Data is lost if s1, s2 and s3 are all the servers", Assert.Single(diagnosis.DataWarnings));
    }

    [Fact]
    public void Without_the_clients_a_new_cluster_can_be_the_first_or_a_loss() => Assert.EndsWith(
        "If there had been one before, its keys are gone.", Of("consul-new-logs-of-wiped-servers").Summary);

    // s2 is cut off, the leader s1 is killed, and then s4 starts for the first time.
    [Fact]
    public void The_log_of_a_new_member_does_not_hide_a_partition() => Assert.Contains(
        Of("consul-server-joins-during-a-cut-and-a-kill").Causes, cause => cause.Kind == FaultKind.Partition);

    [Fact]
    public void An_id_that_a_leader_has_replaced_is_not_to_be_replaced() => Assert.Contains(
        Of("consul-leader-dies-after-it-replaced-an-id").Incidents,
        one => one.Title.Contains("A leader has removed the old ID", StringComparison.Ordinal));

    // s1 and s2 are killed, and s3 is recovered from peers.json before the logs begin.
    [Fact]
    public void An_election_with_one_vote_warns_against_starting_the_missing_members() => Assert.StartsWith(
        "s3 was elected as the only voter", Assert.Single(Of("consul-tails-after-a-recovery-of-one-server").Cautions));

    [Fact]
    public void A_join_that_fails_a_minute_after_the_start_of_its_contacts_is_an_incident() => Assert.Contains(
        Of("consul-firewall-delays-a-first-join").Incidents,
        one => one.Title.StartsWith("c1 could not join", StringComparison.Ordinal));
}
