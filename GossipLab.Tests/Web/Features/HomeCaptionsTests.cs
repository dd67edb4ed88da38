using GossipLab.Services.Labs;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.Services.Labs;
using GossipLab.Web.Features.Home;

namespace GossipLab.Tests.Web.Features;

/// <summary>The captions of the start page are derived from the run.</summary>
public sealed class HomeCaptionsTests
{
    [Fact]
    public async Task The_captions_follow_the_run_round_by_round()
    {
        await using var lab = LabRig.Open(ScenarioLibrary.All[0].Scenario);
        var said = new List<string> { HomeCaptions.CaptionOf(lab.View) };

        await lab.StepAsync(StepKind.Belief);
        said.Add(HomeCaptions.CaptionOf(lab.View));
        for (var round = 0; round < 3; round++)
        {
            await lab.StepAsync(StepKind.Round);
            said.Add(HomeCaptions.CaptionOf(lab.View));
        }

        Assert.Equal(
            [
                "16 nodes. One of them is about to receive a new value.",
                "n0 receives a new value.",
                "Each informed node sends the value to two more.",
                "No node coordinates the others.",
                "Most messages are redundant now. The last node takes the longest.",
            ],
            said);
    }

    [Fact]
    public async Task The_last_caption_contains_the_numbers_of_rounds_and_messages()
    {
        await using var lab = LabRig.Open(ScenarioLibrary.All[0].Scenario);

        await lab.RunUntilInformedAsync();
        while (lab.View.Status == LabStatus.Seeking)
        {
            await lab.SelectAsync(null); // Waits until the run has continued.
        }

        var (rounds, messages) = (lab.View.RoundsToInformed, lab.View.MessagesToInformed);
        Assert.Equal(
            $"All informed in {rounds} rounds with {messages} messages. Kill n5 and try again?",
            HomeCaptions.CaptionOf(lab.View));
    }
}
