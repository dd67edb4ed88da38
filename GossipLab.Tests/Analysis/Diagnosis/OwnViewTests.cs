using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>The fault of one member is not told as a fault of the others. Recorded with Consul 1.7.3.</summary>
public sealed class OwnViewTests
{
    private const string OtherDatacenter = "consul-other-datacenter-then-other-key";

    // web2 leaves, and starts with serf_lan = 8311.
    [Fact]
    public void A_member_that_joins_at_another_port_is_told_so_and_casts_no_doubt_on_its_contacts()
    {
        var diagnosis = Of("consul-client-with-another-gossip-port");

        Assert.Equal(
            "web2 cannot join: it tries s1, s2 and s3 at port 8311, but the gossip port there is 8301.",
            Assert.Single(diagnosis.Incidents).Title);
        Assert.Single(diagnosis.State?.Absent ?? []);
    }

    // web2 leaves, and starts behind a firewall that rejects its connections.
    [Fact]
    public void The_refusals_of_one_member_leave_the_state_of_the_others_unknown()
    {
        var diagnosis = Of("consul-client-whose-joins-are-rejected");

        Assert.Matches("web2 was started again.*the state of s1, s2, s3 and web1 is unknown", diagnosis.State?.Text);
        Assert.DoesNotContain("start together", diagnosis.Summary);
    }

    // web2 is killed, and starts as web2-new with its old data. Its second attempt to join succeeds.
    [Fact]
    public void A_successful_join_ends_a_rejection() => Assert.Equal(
        IncidentStatus.Over,
        Of("consul-renamed-client-joins").Causes.Single(cause => cause.Kind == FaultKind.Rejected).Period.Status);

    // All servers are wiped. s2 leads from 03:48:59 on, while the clients list it as failed until 03:49:09.
    [Fact]
    public void The_old_verdicts_of_clients_are_no_time_without_a_leader()
    {
        var diagnosis = Of("consul-wiped-servers-are-listed-late");

        var last = diagnosis.TimesWithoutLeader.Max(period => period.Until);

        Assert.Equal("03:48:59", diagnosis.Log.Times.Write(last.GetValueOrDefault()));
    }

    // s2 runs in dc2 for a minute, and then in dc1 again.
    [Fact]
    public void The_entry_of_a_server_in_another_data_center_is_not_that_server() =>
        Assert.Contains("s2 of dc2 is listed as failed in the WAN pool", Of(OtherDatacenter).State?.Headline);

    [Fact]
    public void Missed_leaders_are_not_marked_as_over_while_a_rejected_server_finds_none() =>
        Assert.Equal(TimelineEnding.Unknown, TimelineEndings.OfMisses(Of(OtherDatacenter)));

    // s1 and s2 are cut off and removed, and then s3 is killed. s4 leads with the vote of s5.
    [Fact]
    public void A_leader_that_only_a_minority_misses_has_its_majority() => Assert.DoesNotContain(
        Of("consul-kill-beside-a-cut-of-five-servers").Incidents,
        one => one.Advice.Contains("does not restore the majority", StringComparison.Ordinal));

    [Fact]
    public void The_state_in_a_partition_says_that_the_larger_side_has_a_leader() => Assert.Contains(
        "so its side had the quorum.", Of("consul-two-of-five-servers-are-cut-off").State?.Details);

    // s4 joins, and two of the three old servers are killed before it gets a vote.
    [Fact]
    public void A_new_server_is_not_said_to_have_been_removed() =>
        Assert.Contains("s4 had no vote", Of("consul-new-server-has-no-vote-yet").State?.Text);

    // The firewall of s1 drops new connections. s2 leads.
    [Fact]
    public void A_leader_is_not_blamed_for_a_server_that_a_client_misses_too() => Assert.EndsWith(
        "so look at its firewall first.", Of("consul-follower-drops-new-connections").OngoingFirst[0].Advice);

    // s3 is cut off before the logs begin, and lists c2 as failed at 04:37:05. c2 is killed at 04:37:09.
    [Fact]
    public void The_verdict_of_a_removed_server_does_not_date_an_end() =>
        Assert.Contains("c2 is down (noticed at 04:37:11)", Of("consul-excerpt-of-a-removed-accuser").State?.Headline);
}
