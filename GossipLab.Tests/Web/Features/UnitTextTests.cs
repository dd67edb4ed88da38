using Bunit;
using GossipLab.Labs.Clusters;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Features.Lessons;
using GossipLab.Web.Features.Stage;

namespace GossipLab.Tests.Web.Features;

/// <summary>A line never breaks between a number and its unit.</summary>
public sealed class UnitTextTests : MudContext
{
    private const string Text = "n3 sends 128 KiB to 5 spares in 319 ms, 1.5 s or 30 %.";

    private static readonly string[] Measures = ["128 KiB", "319 ms", "1.5 s", "30 %"];

    [Fact]
    public void A_caption_keeps_its_text_and_holds_numbers_and_units_together()
    {
        var view = new ClusterView { Sentence = new StageSentence("It took 2 s.", Tone.Plain, Text) };

        var caption = Render<CaptionLine>(parameters => parameters.Add(one => one.View, view));

        Assert.Equal(["2 s", .. Measures], caption.FindAll(".measure").Select(span => span.TextContent));
        Assert.Equal($"It took 2 s. {Text}", caption.Find("p").TextContent.Trim());
    }

    [Fact]
    public void The_text_of_a_lesson_holds_numbers_and_units_together() => Assert.Equal(Measures,
        Render<StoryWords>(parameters => parameters.Add(one => one.Text, Text))
            .FindAll(".measure").Select(span => span.TextContent));
}
