using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>After a recovery with peers.json, servers with older data have no vote. From Consul 1.7.3.</summary>
public sealed class AfterRecoveryTests
{
    // n1 and n2 are killed, and n3 is recovered. Then either n1 joins empty and is killed, or n3 is killed.
    [Theory]
    [InlineData("consul-second-outage-after-a-recovery", "Start n1 first", "Do not start n2 with the old data")]
    [InlineData("consul-recovered-server-is-killed",
        "First save the data, as the \"Data rescue\" note says.\nStart n3 first",
        "Do not start n1 and n2 with the old data")]
    public void All_incidents_of_a_second_outage_give_the_same_order(string recording, string first, string stale)
    {
        var lasting = Of(recording).Incidents.Where(incident => incident.Period.Until is null).ToList();

        Assert.Equal(2, lasting.Count);
        Assert.All(lasting, incident => Assert.StartsWith(first, incident.Advice));
        Assert.All(lasting, incident => Assert.Contains(stale, incident.Advice));
    }

    [Fact]
    public void If_all_that_still_write_find_no_leader_the_headline_of_tails_says_so() => Assert.EndsWith(
        "n3, n4 and n5 find no leader, so writes through them fail.",
        TailsOf("consul-second-outage-after-a-recovery", 20).State?.Headline);

    // Autopilot removes each before the next is killed.
    [Fact]
    public void A_winner_that_has_not_restarted_was_not_recovered() => Assert.All(
        Of("consul-three-of-five-end-in-turn-without-the-log-of-the-leader").Incidents,
        incident => Assert.Contains("Start each server that is down, with its data", incident.Advice));

    [Fact]
    public void Servers_that_crash_together_and_return_apart_get_each_start() => Assert.Contains(
        "Started: n2 at 12:42:25 and n1 at 12:43:30.",
        Of("consul-two-servers-return-a-minute-apart").Incidents[0].Title);
}
