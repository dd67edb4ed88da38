using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>What clients noticed of an incident, in recordings of Redis 8.8.0 and Consul 1.7.3.</summary>
public sealed class InterruptionTests
{
    private const string NoLeader = "[ERROR] agent: Coordinate update error: error=\"No cluster leader\"";

    [Fact]
    public void Each_outage_between_restarts_is_reported_with_its_times() => Assert.Equal(
        [
            "The cluster was unavailable: 7412, 7413, 7414, 7415 and 7416 could not serve commands for 0.7 s, "
                + "from 06:59:42 to 06:59:43; 7411 seems to have ended 4.1 s earlier, so requests to it may have "
                + "failed before that.",
            "The cluster was unavailable, if these are the logs of all nodes: 7411, 7414, 7415 and "
                + "7416 could not serve commands for some or all of the 9.5 s from 06:59:55 to 07:00:05; a primary "
                + "had refused connections before, so requests to it may have failed earlier.",
        ],
        TextsOf("incidents/redis-restarts-in-turn"));

    [Fact]
    public void A_node_that_is_cut_off_is_no_outage_of_the_cluster() => Assert.Equal(
        "n4 could not serve commands for 21.8 s, from 06:18:59 to 06:19:21.", TextsOf("situations/redis-102")[0]);

    [Fact]
    public void The_time_of_a_failover_says_from_when_it_counts() => Assert.Contains(
        Diagnose(Read("situations/redis-102")).Causes.SelectMany(cause => cause.For),
        evidence => evidence.Text.Contains("0.6 s after its primary was flagged", StringComparison.Ordinal));

    [Fact]
    public void The_loss_of_a_leader_ends_with_the_next_election() => Assert.Equal(
        [
            "n5 knew no server at 05:49:38. None is found later, so that seems to be still going on. Requests that "
                + "need a server fail there, such as writes and lookups without a cache.",
            "n1 and n3 found no leader at times between 05:47:41 and 05:47:50, then learned of one by 05:47:50. "
                + "That is their own view, and does not tell when or whether the cluster had none.",
        ],
        TextsOf("situations/consul-3"));

    [Fact]
    public void The_first_election_of_a_cluster_is_no_interruption() => Assert.Empty(TextsOf("situations/consul-12"));

    [Theory]
    [InlineData("07:02:20", true)]
    [InlineData("07:09:00", false)]
    public void Without_an_election_a_leader_is_missing_only_while_lines_say_so(string end, bool isOngoing)
    {
        var diagnosis = Diagnose(
            "2026-12-29T07:00:00.000Z [INFO]  agent.server.serf.lan: serf: EventMemberJoin: n2 10.61.0.12\n"
            + $"2026-12-29T07:01:55.000Z {NoLeader}\n2026-12-29T07:02:15.000Z {NoLeader}\n"
            + $"2026-12-29T{end}.000Z [INFO]  agent.server.serf.lan: serf: EventMemberJoin: n3 10.61.0.13\n");

        var interruption = Assert.Single(diagnosis.Interruptions);
        Assert.Equal((null, isOngoing), (interruption.Until, interruption.IsOngoing));
        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
    }

    [Fact]
    public void Clients_without_a_server_are_an_effect() => Assert.Contains(
        TextsOf("sequences/consul-all-servers-down"),
        text => text.StartsWith("n4 and n6 knew no server") && text.Contains("still going on"));

    [Fact]
    public void A_client_that_finds_a_server_ends_that_effect() => Assert.StartsWith(
        "n3 and n4 knew no server at 06:45:35, and found one at 06:46:05.",
        Assert.Single(TextsOf("deployments/consul-info-late-contacts")));

    private static string[] TextsOf(string log) => [.. Diagnose(Read(log)).Interruptions.Select(one => one.Text)];
}
