using Bunit;
using GossipLab.Web.Features.Diagnose;

namespace GossipLab.Tests.Web.Features;

/// <summary>A browser breaks a line at any hyphen, also within a date.</summary>
public sealed class DatedTextTests
{
    [Fact]
    public void Each_date_is_kept_on_one_line_and_the_text_stays_the_same()
    {
        const string Text = "<n-1> is down (since 2026-12-24 16:23:45), as of 2026-12-25 01:00:00.";
        using var context = new BunitContext();

        var shown = context.Render<DatedText>(parameters => parameters.Add(one => one.Text, Text));

        Assert.Equal(["2026-12-24", "2026-12-25"], shown.FindAll(".measure").Select(date => date.TextContent));
        Assert.Equal(Text, string.Concat(shown.Nodes.Select(node => node.TextContent)));
    }
}
