using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>An outage is told with the fault that has caused it. Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class SeparateOutageTests
{
    private const string NoMajority = "redis-no-majority-after-a-dead-replica";

    [Theory]
    [InlineData("redis-cut-after-a-dead-replica")]
    [InlineData(NoMajority)]
    public void A_node_whose_failure_the_cluster_has_survived_is_not_the_remedy_for_a_later_outage(string log) =>
        Assert.StartsWith(
            "Find out why the process ended", Assert.Single(Of(log).Causes, one => one.Title == "n4 stopped.").Advice);

    [Fact]
    public void A_cut_that_leaves_no_majority_is_an_incident_beside_an_older_one() => Assert.StartsWith(
        "n1, n2, n3, n5 and n6 ran, and all began to refuse commands", Assert.Single(Of(NoMajority).Others).Title);

    [Fact]
    public void A_node_that_serves_again_beside_a_flag_shows_a_failover_without_the_line_of_its_winner() =>
        Assert.DoesNotContain("may be back already", Of("redis-frozen-beside-a-refusing-primary").State!.Text);

    [Theory]
    [InlineData("redis-primary-wakes-behind-a-cut", "at 23:56:38, but stayed flagged as failed until 23:57:03.")]
    [InlineData("consul-server-killed-then-moved", "at 15:27:09, but stayed listed as failed until 15:28:01.")]
    public void The_incident_of_a_process_tells_that_it_returned_later_than_it_ran(string log, string end) =>
        Assert.Single(Of(log).Causes, cause => cause.Title.EndsWith($"It ran again {end}"));

    [Fact]
    public void A_planned_restart_into_a_cut_is_not_told_as_finished_work() => Assert.EndsWith(
        "It missed the majority at 00:43:37, as a node does that is cut off.",
        Of("valkey-planned-restart-into-a-cut").OngoingFirst[0].Title);

    [Fact]
    public void A_dead_server_keeps_its_incident_when_the_leader_has_removed_it() => Assert.Single(
        Of("consul-server-stays-down-and-is-reaped").Causes,
        cause => cause.Title.StartsWith("n3 stopped") && cause.Affected.Count == 1);

    [Fact]
    public void Two_logs_of_one_name_that_overlap_in_time_tell_which_agent_to_rename() => Assert.Equal(2,
        Diagnose(Read("sequences/consul-name-used-twice")).Causes
            .Count(cause => cause.Advice.StartsWith("Give the agent of the log client7 a name of its own")));

    [Fact]
    public void A_primary_that_a_returning_node_flags_is_not_taken_for_faulty() => Assert.Single(
        Of("valkey-healthy-primary-replaced-after-a-cut").Others,
        one => one.Title.StartsWith("n3 was flagged") && one.Title.EndsWith("because of old suspicions."));
}
