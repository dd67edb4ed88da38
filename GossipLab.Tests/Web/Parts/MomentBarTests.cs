using Bunit;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Lessons;
using GossipLab.Tests.Services.Labs;
using GossipLab.Tests.TestKit;
using GossipLab.Views.Stage;
using GossipLab.Web.Pages.Learn;
using GossipLab.Web.Parts;

namespace GossipLab.Tests.Web.Parts;

/// <summary>The bar of moments and the running rule, which accompany the stage.</summary>
public sealed class MomentBarTests : MudContext
{
    private static readonly Scenario Crash = ScenarioLibrary.Find("crash-detection")!.Scenario; // In the library.

    [Fact]
    public async Task The_slider_stops_exactly_at_a_moment_and_not_after_the_end()
    {
        await using var lab = LabRig.Open(new Scene(Crash) { End = Instant.FromMilliseconds(7_000) });
        await lab.SendAsync(new JumpTo(Instant.FromMilliseconds(20_000)) { ExtendsBranch = true });
        var bar = Render<MomentBar>(parameters => parameters
            .Add(one => one.Lab, lab).Add(one => one.View, lab.View));

        await bar.InvokeAsync(() => Find(bar, "moment-slider").InputAsync(new() { Value = "43" }));
        var atKill = lab.View;
        await bar.InvokeAsync(() => Find(bar, "moment-slider").InputAsync(new() { Value = "250" }));

        Assert.Equal((3.0, "n3 is killed. Nobody is told about a crash."), (atKill.Now.Seconds, atKill.Caption));
        Assert.Equal(7, lab.View.Now.Seconds);
        Assert.Equal(2, bar.FindAll("button, input, a").Count);
    }

    [Fact]
    public async Task False_verdicts_that_have_become_routine_do_not_leave_the_bar_empty()
    {
        var lossy = new LessonCatalog().Find("ask-a-friend")!.Steps[0].Scenario; // From the catalog.
        await using var lab = LabRig.Open(new Scene(lossy) { End = Instant.FromMilliseconds(20_000) });
        await lab.SendAsync(new JumpTo(Instant.FromMilliseconds(20_000)) { ExtendsBranch = true });
        await lab.SendAsync(new JumpTo(Instant.FromMilliseconds(10_000)));

        var bar = Render<MomentBar>(parameters => parameters.Add(one => one.Lab, lab).Add(one => one.View, lab.View));

        var stretch = MomentLabels.Place(lab.View.Moments, 0, 20)[^1];
        Assert.InRange(stretch.Share - stretch.Reach, 0, 0.5);
        Assert.InRange(stretch.Share + stretch.Reach, 0.75, 1);
        Assert.Single(bar.FindAll("[data-testid=moment-stretch]"));
    }

    [Fact]
    public void The_end_of_a_cut_has_no_label_while_the_cut_has_none()
    {
        Moment[] moments =
        [
            new(Instant.FromMilliseconds(1_000), "kill n3", Tone.Plain),
            new(Instant.FromMilliseconds(2_000), "cut link", Tone.Plain) { Network = NetworkChange.Cut },
            new(Instant.FromMilliseconds(9_000), "heal", Tone.Plain) { Network = NetworkChange.Heal },
        ];

        var places = MomentLabels.Place(moments, 0, 10);

        Assert.True(places[1].Fits > 0);
        Assert.Equal(places[1].Fits, places[2].Fits);
    }

    [Fact]
    public void A_verdict_that_is_taken_back_at_once_is_drawn_above_the_next_point()
    {
        Moment[] moments =
        [
            new(Instant.FromMilliseconds(1_000), "declared dead", Tone.Dead),
            new(Instant.FromMilliseconds(5_000), "declared dead", Tone.Dead),
            new(Instant.FromMilliseconds(5_020), "cleared", Tone.Alive),
        ];

        Assert.Equal([false, true, false], MomentLabels.Place(moments, 0, 10).Select(place => place.IsRaised));
    }

    [Fact]
    public void Labels_never_overlap_and_rounds_give_way()
    {
        var moments = Enumerable.Range(0, 40).Select(
            count => new Moment(Instant.FromMilliseconds(250 * count), $"label {count}", Tone.Plain, count != 1));

        var places = MomentLabels.Place(moments, 0, 10);

        Assert.Equal((null, 0), (places[0].Fits, places[1].Fits));
        Assert.All(Enumerable.Range(14, 120), bar =>
        {
            var shown = places.Where(place => place.Fits is { } size && MomentLabels.Widths[size] <= bar).ToList();
            Assert.All(shown.Zip(shown.Skip(1)), pair => Assert.True(
                pair.Second.CenterOn(bar) - pair.First.CenterOn(bar) >= (pair.First.Width + pair.Second.Width) / 2));
        });
    }

    [Fact]
    public void A_round_on_a_narrow_bar_does_not_take_the_place_of_a_kill_on_a_wide_one()
    {
        Moment[] moments =
        [
            new(Instant.FromMilliseconds(2_000), "set 7", Tone.Value),
            new(Instant.FromMilliseconds(4_000), "kill n15", Tone.Dead),
            new(Instant.FromMilliseconds(4_500), "round 4", Tone.Value, IsMinor: true),
        ];

        var places = MomentLabels.Place(moments, 0, 10);

        Assert.Equal([0, 2, null], places.Select(place => place.Fits));
    }

    [Fact]
    public async Task The_rule_box_marks_the_running_lines_and_links_to_their_section()
    {
        await using var before = LabRig.Open();
        await using var after = await LabRig.OpenAtAsync(LabRig.Rumour(), Instant.FromMilliseconds(3_000));

        var empty = Render<RuleBox>(parameters => parameters.Add(one => one.View, before.View));
        var box = Render<RuleBox>(parameters => parameters.Add(one => one.View, after.View));

        Assert.Equal("", empty.Markup.Trim());
        Assert.Equal(
            ["  if generation > mine:", "    take v and generation"],
            box.FindAll("mark").Select(one => one.TextContent));
        Assert.Equal("/about/protocol#the-value", box.Find("a").GetAttribute("href"));
        Assert.Contains("<h2 id=\"the-value\">", ProtocolDocument.Html, StringComparison.Ordinal);
    }
}
