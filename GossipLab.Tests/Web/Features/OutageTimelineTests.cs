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
}
