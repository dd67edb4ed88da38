using Bunit;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.Services.Labs;
using GossipLab.Tests.TestKit;
using GossipLab.Views.Stage;
using GossipLab.Web.Features.Curve;
using GossipLab.Web.Features.Scenarios;
using GossipLab.Web.Features.Stage;
using GossipLab.Web.Features.Traffic;
using Microsoft.Extensions.DependencyInjection;

namespace GossipLab.Tests.Web.Features;

/// <summary>The texts of the screen: caption, curve, traffic, legend, and the errors of a link.</summary>
public sealed class ReadingTests : MudContext
{
    public ReadingTests() => Services.AddSingleton(TimeProvider.System);

    [Fact]
    public async Task The_caption_is_shown_and_read_aloud()
    {
        await using var lab = LabRig.Open();
        await lab.SendAsync(new StepForward(StepKind.Belief));

        var line = Render<CaptionLine>(parameters => parameters.Add(one => one.View, lab.View));

        Assert.Equal("A client sets 7 at n0.", line.Find("b.word-value").TextContent);
        Assert.Contains("The generation rises to 1.", Find(line, "caption").TextContent, StringComparison.Ordinal);
        Assert.Equal(lab.View.Caption, Find(line, "live-region").TextContent);
        Assert.Equal("polite", Find(line, "live-region").GetAttribute("aria-live"));
    }

    [Fact]
    public async Task The_caption_of_an_earlier_event_begins_with_its_time()
    {
        await using var lab = LabRig.Open();
        var view = lab.View with
        {
            Now = Instant.FromMilliseconds(130_000),
            Sentence = new StageSentence("Partition p1 ends.", Tone.Plain) { At = Instant.FromMilliseconds(70_000) },
        };

        var line = Render<CaptionLine>(parameters => parameters.Add(one => one.View, view));

        Assert.Contains("At 1:10.000: Partition p1 ends.", Find(line, "caption").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_curve_can_be_read_as_a_table()
    {
        await using var lab = LabRig.Open();
        await lab.SendAsync(new StepForward(StepKind.Round));
        var curve = Render<CurvePanel>(parameters => parameters.Add(one => one.View, lab.View));

        await curve.InvokeAsync(() => Find(curve, "curve-table-toggle").ClickAsync(new()));

        var cells = curve.FindAll("[data-testid=curve-table] tbody tr:last-child td");
        Assert.Equal("3", cells[1].TextContent);
        Assert.Equal("16", cells[2].TextContent);
    }

    [Fact]
    public async Task The_drawn_curve_has_a_description()
    {
        await using var lab = LabRig.Open();
        await lab.SendAsync(new StepForward(StepKind.Belief));

        var curve = Render<CurvePanel>(parameters => parameters.Add(one => one.View, lab.View));

        Assert.Equal("At 0.400 s: 1 of 16 informed.", curve.Find("svg").GetAttribute("aria-label"));
    }

    [Fact]
    public async Task Traffic_is_listed_by_kind_of_message()
    {
        await using var lab = LabRig.Open();
        await lab.SendAsync(new StepForward(StepKind.Round));

        var traffic = Render<TrafficPanel>(parameters => parameters.Add(one => one.View, lab.View));

        var row = Assert.Single(traffic.FindAll("tbody tr"));
        Assert.StartsWith("push", row.TextContent.Trim(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Traffic_counts_a_dead_node_once_and_includes_full_exchanges_before_the_first_one()
    {
        var crash = new Scenario
        {
            Nodes = 32, Node = GossipNodeOptions.Swim, Commands = [new(Instant.Zero, new KillNode(new NodeId(3)))],
        };
        await using var lab = await LabRig.OpenAtAsync(crash, Instant.FromMilliseconds(20_000));

        var figures = TrafficFigures.Of(lab.View).ToDictionary(figure => figure.Name);

        Assert.Equal(("1", "1"), (figures["Believed dead"].Text, figures["Not running"].Text));
        Assert.Matches(@"^2\d\d.B/s$", figures["Node bandwidth"].Text); // About half of it are exchanges.
        Assert.Contains("uncompressed", figures["Node bandwidth"].Hint, StringComparison.Ordinal);
    }

    [Fact]
    public void The_legend_lists_only_visible_elements()
    {
        var view = new LabView
        {
            Newest = new Generation(1),
            Values = [new ValueCensus.HeldValue(5, new(0), 3, 1, 1), new ValueCensus.HeldValue(7, new(8), 2, 2, 2)],
        };

        var entries = LegendEntries.Of(view, ["b", "a", "kind-3", "down"]).Select(entry => entry.Text);

        Assert.Equal(["has 5", "has 7", "value", "not running"], entries);
    }

    [Fact]
    public void The_legend_explains_rings_that_show_the_share_of_believers()
    {
        var view = new LabView { Scenario = new Scenario { Node = GossipNodeOptions.Swim } };

        var entries = LegendEntries.Of(view).Select(entry => entry.Text).ToArray();
        var seen = LegendEntries.Of(view with { Lens = new NodeId(1) }).Select(entry => entry.Text);

        Assert.Contains("share that believes it dead or forgot it", entries);
        Assert.DoesNotContain("believed dead", entries);
        Assert.Contains("believed dead", seen);
    }

    [Fact]
    public void The_legend_explains_every_kind_of_message()
    {
        var explained = ProtocolCatalog.Kinds.Select(kind => new GossipNodeOptions { MembershipKind = kind })
            .Select(options => new LabView { Newest = new Generation(1), Scenario = new Scenario { Node = options } })
            .SelectMany(view => LegendEntries.Of(view)).SelectMany(entry => entry.Filter?.Kinds ?? []);

        var own = ProtocolCatalog.All.SelectMany(protocol => protocol.Messages, (_, type) => type.Kind);
        Assert.Empty(Enum.GetValues<MessageKind>().Concat(own).Select(kind => (int)kind).Except(explained));
    }

    [Fact]
    public void The_view_of_a_node_needs_a_selected_node()
    {
        var lens = Render<LensSwitch>(parameters => parameters.Add(one => one.View, new LabView()));

        Assert.Empty(lens.FindAll("[data-testid=lens-node]"));
    }

    [Fact]
    public async Task The_errors_of_a_link_are_shown_until_they_are_dismissed()
    {
        var notice = Render<LinkNotice>(parameters => parameters.Add(one => one.Errors, ["n is \"many\"."]));
        Assert.Contains("n is \"many\".", Find(notice, "link-faults").TextContent, StringComparison.Ordinal);

        await notice.Find("button").ClickAsync();

        Assert.Empty(notice.FindAll("[data-testid=link-faults]"));
    }
}
