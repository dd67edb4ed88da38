using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Consul 1.7.3: what the state at the end says of the voters when the gossip tells something else.</summary>
public sealed class VoterStateTests
{
    [Fact]
    public void Two_empty_servers_without_a_leader_are_in_the_headline_before_the_third_is_listed_as_failed()
    {
        var diagnosis = Of("consul-two-servers-start-empty-before-a-verdict");

        Assert.Contains("no election follows, so writes may fail", diagnosis.State?.Headline);
        Assert.Contains("Then bring back n2 with its data.", Assert.Single(diagnosis.Rescues));
    }

    [Fact]
    public void A_leader_that_gets_no_gossip_has_no_side_with_a_quorum()
    {
        var text = Of("consul-leader-gets-no-gossip").State?.Text;

        Assert.Contains("only the gossip is cut", text);
        Assert.DoesNotContain("is back and votes", text);
    }

    // n3 starts from an older copy of its data, which no line tells. The start of n2 then cost 15 keys.
    [Fact]
    public void A_missing_server_is_copied_if_one_that_was_away_is_elected_after_a_restart() => Assert.StartsWith(
        "Copy the data folder of n2 before it returns.",
        Of("consul-restored-server-elects-a-stale-one").OngoingFirst[0].Steps[0]);

    [Fact]
    public void A_server_that_is_back_at_a_new_address_is_not_to_be_copied_before_its_return() => Assert.DoesNotContain(
        Of("consul-moved-servers-report-an-ended-term").Incidents,
        one => one.Advice.Contains("before it returns", StringComparison.Ordinal));

    [Fact]
    public void A_repaired_block_of_connections_to_a_server_does_not_hide_the_cut_of_its_link() => Assert.Contains(
        Of("consul-link-is-cut-after-a-repaired-firewall").Incidents,
        one => one.Title.StartsWith("Connections between n1 and n2 timed out", StringComparison.Ordinal));

    [Fact]
    public void Most_servers_are_not_to_be_replaced_by_empty_ones_also_if_their_logs_are_gone() => Assert.Contains(
        "Do not start empty ones in their place",
        Of("consul-two-servers-vanish-with-their-logs").OngoingFirst[0].Advice);

    [Theory]
    [InlineData("consul-cut-link-outlasts-a-restart")]
    [InlineData("consul-cut-link-outlasts-the-pause-of-a-third-server")]
    public void A_cut_between_two_servers_is_not_ended_by_the_return_of_a_member(string recording)
    {
        var timeouts = Of(recording).Incidents.Where(one => one.Title.Contains("timed out")).ToList();

        Assert.NotEmpty(timeouts);
        Assert.All(timeouts, one => Assert.Null(one.Period.Until));
    }

    [Fact]
    public void A_client_that_only_a_cut_off_leader_has_removed_is_not_missing() =>
        Assert.DoesNotContain("n4", Of("consul-cut-off-server-is-recovered-and-reaps").State?.Headline);

    [Fact]
    public void A_new_server_without_a_vote_is_not_said_to_have_been_removed() =>
        Assert.Contains("is new or was removed earlier", Of("consul-new-and-removed-servers-have-no-vote").State?.Text);
}
