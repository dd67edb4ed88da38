using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>An answer does not contradict a line of the given logs, nor itself.</summary>
public sealed class OwnWordTests
{
    private const string PartialCut = "valkey-pair-with-a-replica-that-was-not-cut";
    private const string Follower = "consul-follower-without-news-of-an-election";

    [Fact]
    public void A_cut_lasts_until_its_member_has_the_majority_again() =>
        Assert.Contains("until 11:43:03 at the latest", $"{Assert.Single(Of(PartialCut).Causes).Period}");

    [Fact]
    public void The_return_of_the_majority_is_not_that_of_a_primary_that_starts_later()
    {
        var incident = Assert.Single(Of("valkey-primaries-back-one-by-one").Incidents);

        Assert.Contains("until 12:18:20", $"{incident.Period}");
    }

    [Fact]
    public void A_primary_that_still_refuses_its_replica_has_not_continued() => Assert.Contains(
        Of("valkey-tails-with-one-primary-back").Incidents,
        one => one.Title.StartsWith("r2 stopped") && one.Period.Status == IncidentStatus.Ongoing);

    [Fact]
    public void A_count_that_leaves_out_planned_restarts_is_a_lower_bound() => Assert.Contains(
        Of("redis-planned-restarts-after-a-crash").Incidents, one => one.Title.StartsWith("At least 2 planned"));

    [Fact]
    public void A_cut_is_not_over_while_its_member_reports_it()
    {
        var lines = Read($"sequences/{PartialCut}").Split('\n').Where(line => !line.Contains(" 11:43:"));

        var cut = Assert.Single(Diagnose(string.Join('\n', lines)).Causes);

        Assert.Equal(IncidentStatus.Unknown, cut.Period.Status);
    }

    [Theory]
    [InlineData("consul-tails-with-a-refusing-server", "s3")]
    [InlineData("valkey-tails-with-a-refusing-primary", "de9110e0")]
    public void Refusals_at_the_address_of_a_member_are_witnesses(string log, string member)
    {
        var headline = Of(log).State?.Headline;

        Assert.Contains(member, headline);
        Assert.DoesNotContain($"do not tell the state of {member}", headline);
    }

    [Fact]
    public void A_period_does_not_end_before_its_start()
    {
        var start = TimeSpan.FromSeconds(38);
        var earlier = TimeSpan.FromSeconds(27);

        Assert.Equal(start, new IncidentPeriod(start, earlier).Until);
        Assert.Equal(start, new IncidentPeriod(start, Until: null) { LastSeen = earlier }.LastSeen);
    }

    [Theory]
    [InlineData("entering follower state: follower=\"Node at a [Follower]\" leader=10.234.0.2:8300", false)]
    [InlineData("entering follower state: follower=\"Node at a\" leader-address=10.234.0.2:8300 leader-id=b", false)]
    [InlineData("Node at a [Follower] entering Follower state (Leader: \"10.234.0.2:8300\")", false)]
    [InlineData("entering follower state: follower=\"Node at a [Follower]\" leader=", true)]
    [InlineData("entering follower state: follower=\"Node at a [Follower]\" leader-address= leader-id=", true)]
    [InlineData("Node at a [Follower] entering Follower state (Leader: \"\")", true)]
    public void A_server_that_names_its_leader_misses_it_no_longer(string message, bool isOngoing)
    {
        const string Recorded =
            "entering follower state: follower=\"Node at 10.234.0.3:8300 [Follower]\" leader=10.234.0.2:8300";

        var diagnosis = Diagnose(Read($"sequences/{Follower}").Replace(Recorded, message));

        Assert.Equal(isOngoing, diagnosis.Interruptions.Any(one => one.IsOngoing));
    }

    [Fact]
    public void A_sentence_about_missing_lines_speaks_only_of_known_ones() => Assert.Contains(
        Diagnose(Read($"sequences/{Follower}").Replace("entering follower", "a new wording of")).Interruptions,
        one => one.Text.Contains("No known line tells of a new one"));

    [Fact]
    public void The_removal_of_a_frozen_member_is_told() => Assert.Contains(
        Assert.Single(Of("consul-frozen-and-removed").Causes).For,
        evidence => evidence.Text.StartsWith("It was removed at 11:46:25"));
}
