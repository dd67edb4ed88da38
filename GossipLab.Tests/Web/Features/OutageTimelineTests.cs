using Bunit;
using GossipLab.Tests.Analysis.Diagnosis;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Features.Diagnose;

namespace GossipLab.Tests.Web.Features;

/// <summary>The timeline of a diagnosis tells without its text whether a member is back.</summary>
public sealed class OutageTimelineTests : MudContext
{
    [Theory]
    [InlineData("09:39:00", DiagnoseText.LastsAtEnd)]
    [InlineData("09:40:00", DiagnoseText.OverAtEnd)]
    public void A_bar_that_reaches_the_last_line_is_followed_by_its_ending(string copied, string ending)
    {
        var diagnosis = LogSamples.CopiedAt("consul-logs-end-with-a-return", copied);

        var timeline = Render<OutageTimeline>(parameters => parameters.Add(one => one.Diagnosis, diagnosis));

        var row = timeline.FindAll("tr").Single(one => one.QuerySelector("th")?.TextContent == "web1");
        Assert.Equal(ending, row.QuerySelectorAll("[role=img]")[^1].GetAttribute("aria-label"));
    }

    [Theory]
    [InlineData("consul-tails-of-wiped-servers", true)]
    [InlineData("consul-all-servers-are-killed-and-started", false)]
    public void Servers_that_are_back_without_their_data_get_a_line_for_the_loss(string recording, bool hasLine)
    {
        var timeline = Render<OutageTimeline>(
            parameters => parameters.Add(one => one.Diagnosis, LogSamples.Of(recording)));

        Assert.Equal(hasLine, timeline.FindAll("th").Any(name => name.TextContent == DiagnoseText.DataLoss));
    }

    // The zone of c3-1 has lost its power. Only the logs of the three servers are given.
    [Fact]
    public void A_client_that_most_servers_miss_is_drawn_as_failed_and_omitted_members_are_counted()
    {
        var diagnosis = LogSamples.Of("consul-logs-of-the-servers-of-three-zones");

        var timeline = Render<OutageTimeline>(parameters => parameters.Add(one => one.Diagnosis, diagnosis));

        var row = timeline.FindAll("tr").Single(one => one.QuerySelector("th")?.TextContent == "c3-1");
        Assert.Equal(DiagnoseText.LastsAtEnd, row.QuerySelectorAll("[role=img]")[^1].GetAttribute("aria-label"));
        Assert.Contains("the 40 of 60 members", timeline.Find("p.note").TextContent);
    }

    [Fact]
    public void The_silence_of_a_member_that_nobody_misses_is_not_drawn()
    {
        var diagnosis = LogSamples.Of("consul-seconds-after-all-servers-are-killed");

        var timeline = Render<OutageTimeline>(parameters => parameters.Add(one => one.Diagnosis, diagnosis));

        var silent = timeline.FindAll("tr").Where(row => row.QuerySelector("rect.gap") is not null);
        Assert.Equal(["s1", "s2", "s3"], silent.Select(row => row.QuerySelector("th")?.TextContent));
    }
}
