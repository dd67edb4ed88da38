using System.Globalization;
using Bunit;
using GossipLab.Analysis.Runs;
using GossipLab.Labs.Playback;
using GossipLab.Tests.Services.Labs;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Features.Curve;

namespace GossipLab.Tests.Web.Features;

/// <summary>The band of runs with other seeds under the curve, and the percentile of this run.</summary>
public sealed class BandChipTests : MudContext
{
    private const string Module = "./js/lab/choices.mjs";

    [Fact]
    public async Task The_band_is_drawn_under_the_curve_with_its_number_of_runs()
    {
        Kept(isOn: true);
        using var service = new BandService(Server.Runs, new() { Runs = 20 });
        await using var lab = LabRig.Open();
        await lab.SendAsync(new StepForward(StepKind.Round));

        var curve = Show(lab, service);

        curve.WaitForAssertion(
            () => Assert.Equal(
                "90 % of 20 other random runs, with median", Find(curve, "curve-band-word").TextContent.Trim()));
        curve.WaitForAssertion(() =>
            Assert.StartsWith("M0 100H", curve.Find(".band-area").GetAttribute("d"), StringComparison.Ordinal));
        Assert.Empty(curve.FindAll("[data-testid=percentile]"));
        Assert.Contains("band of 20 runs", curve.Find("[role=status]").TextContent, StringComparison.Ordinal);
        var now = service.Band!.At(lab.View.Now);
        Assert.Contains(
            $"In 90 % of 20 other random runs, {now.Low} to {now.High} nodes are informed at this time.",
            curve.Find("svg").GetAttribute("aria-label"), StringComparison.Ordinal);

        await curve.InvokeAsync(() => Find(curve, "curve-table-toggle").ClickAsync(new()));
        Assert.Equal($"{now.Low}–{now.High}", curve.Find("tbody tr:last-child td:last-child").TextContent);
    }

    [Fact]
    public async Task Once_all_are_informed_the_run_has_a_percentile()
    {
        Kept(isOn: true);
        using var service = new BandService(Server.Runs, new() { Runs = 20 });
        await using var lab = LabRig.Open();
        while (lab.View.InformedAt is null)
        {
            await lab.SendAsync(new StepForward(StepKind.Round));
        }

        var curve = Show(lab, service);

        curve.WaitForElement("[data-testid=percentile]", Patience.Max);
        var percentile = service.Percentile(lab.View)!.Value.ToString(CultureInfo.InvariantCulture);
        Assert.Equal($"this run: percentile {percentile}", Find(curve, "percentile").TextContent);
        Assert.Contains(
            $"percentile {percentile}. All", curve.Find("[role=status]").TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_choice_of_the_visitor_is_read_and_stored()
    {
        var module = Kept(isOn: false);
        using var service = new BandService(Server.Runs, new() { Runs = 20 });
        await using var lab = LabRig.Open();
        await lab.SendAsync(new StepForward(StepKind.Round));
        var curve = Show(lab, service);

        Assert.Equal("false", Find(curve, "curve-band-toggle").GetAttribute("aria-pressed"));
        Assert.Equal(0, service.CompletedRuns);

        await curve.InvokeAsync(() => Find(curve, "curve-band-toggle").ClickAsync(new()));
        curve.WaitForElement("[data-runs='20']", Patience.Max);

        Assert.Equal(true, module.Invocations["keep"].Single().Arguments[1]);
        await curve.InvokeAsync(() => Find(curve, "curve-band-toggle").ClickAsync(new()));
        Assert.Equal("", curve.Find(".band-area").GetAttribute("d"));
        Assert.Equal(false, module.Invocations["keep"][^1].Arguments[1]);
    }

    private IRenderedComponent<CurvePanel> Show(Lab lab, BandService service) => Render<CurvePanel>(
        parameters => parameters.Add(one => one.View, lab.View).Add(one => one.Band, service));

    private BunitJSModuleInterop Kept(bool isOn)
    {
        var module = JSInterop.SetupModule(Module);
        module.Mode = JSRuntimeMode.Loose;
        module.Setup<bool?>("isOn", _ => true).SetResult(isOn);
        return module;
    }
}
