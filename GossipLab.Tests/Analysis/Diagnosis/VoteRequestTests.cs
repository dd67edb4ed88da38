using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>A server that stays out of the gossip still asks for votes, which shows a repair. Consul 1.7.3.</summary>
public sealed class VoteRequestTests
{
    // n3 is cut off at 12:56:23 and restarted 30 s later. The network is repaired at 12:57:19.
    private const string Restarted = "consul-restarted-server-asks-for-votes-after-a-repair";

    // n1 receives nothing until 12:58:21.
    private const string Inbound = "consul-inbound-block-is-repaired-as-a-server-ends";

    [Theory]
    [InlineData(Restarted, "At 12:57:19 a request of n3 for a vote reached n1", "Tell n3 to join")]
    [InlineData(Inbound, "At 12:58:22 a request of n1 for a vote reached n3", "Tell n1 to join")]
    public void A_request_that_crosses_a_cut_shows_its_repair(string recording, string sign, string advice)
    {
        var diagnosis = Of(recording);

        var cut = Assert.Single(diagnosis.Incidents, one => one.Kind == FaultKind.Partition);
        Assert.Contains(sign, cut.Title);
        Assert.StartsWith(advice, cut.Advice);
        Assert.Equal(IncidentStatus.Unknown, cut.Period.Status);
        Assert.Equal(OutageBarKind.Away, OutageBar.Of(diagnosis).Last(bar => bar.Member == cut.Members[0]).Kind);
    }

    [Fact]
    public void Before_the_repair_the_cut_is_still_going_on() => Assert.Equal(IncidentStatus.Ongoing,
        Assert.Single(CopiedAt(Restarted, "12:57:19").Causes, one => one.Kind == FaultKind.Partition).Period.Status);

    [Fact]
    public void A_request_over_the_only_repaired_link_does_not_end_the_cut() => Assert.DoesNotContain(
        Of("consul-only-the-link-to-the-leader-is-repaired").Incidents, one => one.Title.Contains("for a vote"));

    // n3 has moved, leads two wiped servers, and removes its own old entry. list-peers then had only n1 and n2.
    [Fact]
    public void A_leader_that_has_removed_itself_is_named_at_once()
    {
        var state = Of("consul-moved-leader-removes-itself").State;

        Assert.Contains("No known line adds n3 to Raft again", state?.Headline);
    }

    [Fact]
    public void A_server_is_not_drawn_without_a_vote_while_it_leads()
    {
        var diagnosis = Of("consul-moved-leader-removes-itself");

        var bar = Assert.Single(OutageBar.Of(diagnosis), one => one.Kind == OutageBarKind.WithoutVote);
        Assert.Equal("09:28:14", diagnosis.Log.Times.Write(bar.From));
    }
}
