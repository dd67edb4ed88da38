using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>The logs of others tell what that of a member of Consul 1.7.3 or Redis 8.8.0 lacks.</summary>
public sealed class OtherWitnessTests
{
    [Fact]
    public void An_election_counts_although_the_log_of_its_winner_was_copied_before() => Assert.DoesNotContain(
        Of("consul-log-of-new-leader-copied-early").Interruptions, one => one.IsOngoing);

    // Two of three servers are killed, and the third is recovered with peers.json.
    [Fact]
    public void An_election_without_most_servers_is_a_reason_not_to_start_them()
    {
        var diagnosis = Of("consul-recovered-server-without-log");

        Assert.DoesNotContain("writes fail", diagnosis.State?.Text);
        Assert.Contains("do not start them with their old data", Assert.Single(diagnosis.Causes).Advice);
    }

    [Fact]
    public void The_votes_show_a_failover_that_the_log_of_the_replica_lacks()
    {
        var diagnosis = Of("redis-log-of-successor-copied-early");

        Assert.DoesNotContain(diagnosis.Interruptions, one => one.IsOngoing);
        Assert.Contains(diagnosis.Notes, note => note.StartsWith("The log of r4 ends before it took over"));
    }

    [Fact]
    public void The_last_server_that_has_not_left_comes_first_if_it_is_missed() => Assert.Contains(
        "If s2 cannot be reached, writes fail", Of("consul-last-server-killed-after-leaves").State?.Text);

    [Fact]
    public void A_primary_has_not_woken_up_while_its_replica_finds_no_route_to_it() =>
        Assert.DoesNotContain("may be back", Of("redis-host-of-primary-is-off").State?.Text);
}
