using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>What the lines after a rotation still tell. Consul 1.7.3 and Redis 8.8.0.</summary>
public sealed class RotatedLogTests
{
    [Fact]
    public void An_agent_with_the_name_of_another_is_to_be_renamed_and_the_other_left_alone()
    {
        var causes = Of("consul-tails-of-two-agents-with-one-name").Causes;

        Assert.Single(causes, cause => cause.Advice.StartsWith("Give the agent of the log n6 a name of its own"));
        Assert.DoesNotContain(causes, cause => cause.Advice.Contains("Let n5 leave"));
    }

    [Fact]
    public void A_connection_that_closes_long_after_the_end_of_a_node_is_that_of_a_second_one()
    {
        var diagnosis = Of("redis-tails-of-a-dead-replica-and-primary");

        Assert.DoesNotContain("can belong to", diagnosis.State!.Text);
        Assert.StartsWith("Connections to the primary of n5", Assert.Single(diagnosis.Others).Title);
    }

    [Fact]
    public void A_takeover_does_not_hide_the_primary_that_has_refused_connections_until_then() => Assert.Contains(
        "10.61.0.11:6379 seems to be down", Of("redis-tails-of-a-takeover").State!.Headline);

    [Fact]
    public void The_only_flagged_node_is_not_said_to_be_back_while_a_primary_refuses_connections() =>
        Assert.DoesNotContain("may be back already", Of("redis-tails-of-a-refusing-new-primary").State!.Text);

    [Fact]
    public void A_replica_whose_password_was_refused_takes_over_without_the_last_writes() => Assert.Contains(
        "had got nothing from its primary since 01:03:48 or earlier",
        Assert.Single(Of("redis-tails-of-a-refused-replica-that-wins").DataWarnings));

    [Fact]
    public void A_node_that_keeps_a_flag_for_longer_does_not_prolong_the_outage_of_the_cluster() => Assert.Single(
        Of("redis-tails-with-a-late-flag").Interruptions, one => one.Text.StartsWith("n1 could not serve commands"));

    [Fact]
    public void A_leader_that_steps_down_shows_an_outage_without_the_line_of_its_election() => Assert.Single(
        Of("consul-tails-of-a-step-down").Interruptions,
        one => one.Text.Contains("n3 had stepped down as the leader at 01:23:31"));

    [Fact]
    public void The_crash_of_a_server_does_not_hide_an_earlier_error_of_a_client() => Assert.Single(
        Of("consul-blocked-client-before-a-crash").Notes,
        note => note.StartsWith("A request of n4 failed at 00:27:18, before the incidents that last"));

    // The primary n1 is frozen for 31 s. No log has a start, so no line has its id.
    [Fact]
    public void A_log_that_begins_with_a_demotion_is_that_of_the_primary_that_returns() => Assert.StartsWith(
        "n1 stood still, and continued.",
        Of("redis-rotated-log-begins-with-a-waking").Causes
            .Single(one => one.Kind == FaultKind.FrozenProcess).Title);
}
