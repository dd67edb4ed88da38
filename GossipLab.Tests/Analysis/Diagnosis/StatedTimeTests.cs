using GossipLab.Analysis.Diagnosis;
using GossipLab.Benchmarks;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>A time claims no more than the lines show, and a claim about several members holds for each.</summary>
public sealed class StatedTimeTests
{
    [Theory]
    [InlineData("consul-server-killed-beside-a-cut", "server3 is down (noticed at 21:38:39)")]
    [InlineData("consul-killed-during-a-partition", "(noticed at 21:37:13; missed already at 21:36:44, and not back")]
    [InlineData("consul-tails-after-a-kill", "server1 is down (since 21:31:09 or earlier)")]
    [InlineData("redis-tails-without-a-majority", "redis-2 seems to be down (since 21:34:15 or earlier)")]
    [InlineData("redis-late-failover-in-three-logs", "271635b4 seems to be down (since 21:34:01 at the latest)")]
    [InlineData("redis-crash-loop-then-down", "redis-1 is down (since 21:35:10 at the latest)")]
    public void The_state_at_the_end_gives_the_basis_of_each_time(string log, string text) =>
        Assert.Contains(text, Of(log).State?.Text, StringComparison.Ordinal);

    [Fact]
    public void A_restart_keeps_the_time_at_which_the_replica_lost_its_primary() => Assert.Equal(
        "since 21:30:53 at the latest, until 21:31:17, now over",
        $"{Of("redis-replaced-then-restarted").Incidents[0].Period}");

    [Theory]
    [InlineData("redis-late-failover-in-three-logs", "was flagged, and 26.9 s after it had lost")]
    [InlineData("redis-tails-without-a-majority", "was flagged, and at least 12.9 s after it had lost")]
    public void A_failover_is_also_measured_from_the_lost_connection(string log, string text) =>
        Assert.Contains(Of(log).Causes[0].For, evidence => evidence.Text.Contains(text, StringComparison.Ordinal));

    [Fact]
    public void Logs_that_begin_with_the_end_of_an_outage_report_it_without_a_length()
    {
        var outage = Of("redis-tails-without-a-majority").Interruptions[0];

        Assert.Equal((TimeBasis.Open, 4), (outage.Basis, outage.Members.Count));
        Assert.EndsWith("its length is unknown.", outage.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_failure_ten_seconds_later_is_not_at_about_the_same_time() =>
        Assert.Empty(Of("redis-cut-off-before-a-kill").Incidents[0].Against);

    [Fact]
    public void An_incident_goes_on_only_for_the_members_that_are_not_back()
    {
        var diagnosis = Of("consul-one-of-two-sends-again");

        var cause = Assert.Single(diagnosis.Incidents);
        Assert.Contains("still going on for client5 as of", diagnosis.Describe(cause), StringComparison.Ordinal);
        Assert.EndsWith("refused to send packets. client4 was reached again by 21:38:14.", cause.Title);
    }

    [Theory]
    [InlineData("consul-killed-while-it-cannot-send", "client4 wrote nothing after 21:32:13, and may have ended")]
    [InlineData("redis-killed-during-a-cut", "redis-5 wrote nothing after 21:32:42, and may have ended")]
    public void A_silent_member_does_not_show_that_a_fault_of_the_network_lasts(string log, string text)
    {
        var diagnosis = Of(log);

        Assert.Equal(IncidentStatus.Unknown, Assert.Single(diagnosis.Causes).Period.Status);
        Assert.EndsWith("do not tell whether it still runs.", Assert.Single(diagnosis.Others).Title);
        Assert.Contains(text, diagnosis.State?.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(TimeBasis.Exact, 103, true)]
    [InlineData(TimeBasis.Exact, 104, false)]
    [InlineData(TimeBasis.Exact, 96, false)]
    [InlineData(TimeBasis.Noticed, 130, true)]
    [InlineData(TimeBasis.Noticed, 98, false)]
    [InlineData(TimeBasis.Open, 98, false)]
    public void The_judge_compares_a_time_by_its_basis(TimeBasis basis, int second, bool fits) => Assert.Equal(
        fits, TimeJudge.Fits(new StatedTime(TimeSpan.FromSeconds(second), basis), [TimeSpan.FromSeconds(100)]));
}
