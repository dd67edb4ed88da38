using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Faults that follow each other within seconds, from Consul 1.7.3 and Redis 8.8.0.</summary>
public sealed class CoincidenceTests
{
    // s2 and c1 each lose their link at 12:58:11. The leader s1 is frozen at 12:58:36, and restarted at 13:00:11.
    private const string Hang = "consul-leader-hangs-and-is-killed-beside-two-lost-links";

    [Fact]
    public void There_is_no_leader_from_the_time_at_which_most_servers_find_none()
    {
        var vacancy = Assert.Single(Of(Hang).TimesWithoutLeader);

        Assert.Equal(87, (int)(vacancy.Until!.Value - vacancy.From).TotalSeconds);
    }

    [Fact]
    public void Members_that_miss_each_other_behind_a_cut_may_each_have_lost_their_link() => Assert.Contains(
        Of(Hang).Causes, cause => cause.Title.Contains("s2 also missed c1, which still ran", StringComparison.Ordinal));

    // s2 is cut off, and three keys are written. s1 and s3 are killed, and s3 returns empty. The keys are gone.
    [Fact]
    public void A_server_without_a_state_can_elect_one_that_lacks_writes() => Assert.StartsWith(
        "Data may be lost: s2 had been away, and was elected at 13:11:27",
        Assert.Single(Of("consul-stale-server-is-elected-by-a-wiped-one").DataWarnings));

    // A planned failover and restart keep all keys. 10 s later, all nodes are killed, and start empty.
    [Fact]
    public void Planned_work_is_not_blamed_for_the_loss_in_a_later_crash() =>
        Assert.Contains("1 requested failover. That is no fault.", Of("redis-crash-seconds-after-maintenance").Summary);

    [Fact]
    public void A_restarted_replica_that_cannot_take_over_is_not_said_to_have_old_data() => Assert.Contains(
        "redis-5 did not take over from its primary: it had not replicated since its own start.",
        Of("valkey-taken-over-late").Summary);
}
