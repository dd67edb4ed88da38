using GossipLab.Analysis.Runs;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Scheduling;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Texts;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Design;

/// <summary>Shows when each zone of the drawn cluster knows of the first crash, over several seeds.</summary>
public sealed partial class CrashForecast(VisitorRuns runs) : IDisposable
{
    // The seed of the scenario and the following ones. An odd number has one median.
    private const int Seeds = 21;

    // A large cluster needs seconds for all seeds, so the first ones are shown earlier.
    private const int FirstSeeds = 3;

    private CancellationTokenSource _measuring = new();
    private string? _text;
    private Scenario? _measured;

    /// <summary>The drawn cluster.</summary>
    [Parameter, EditorRequired]
    public TopologyEditor Editor { get; set; } = null!;

    /// <inheritdoc/>
    public void Dispose()
    {
        _measuring.Cancel();
        _measuring.Dispose();
    }

    /// <inheritdoc/>
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        var scenario = Editor.Scenario;
        if (ReferenceEquals(_measured, scenario))
        {
            return;
        }

        _measured = scenario;
        Dispose();
        _measuring = new CancellationTokenSource();
        try
        {
            // The last result stays until the next one is known.
            if (Editor.Problems.Count == 0 && CrashMeasurement.IsPossible(scenario))
            {
                await MeasureAsync(scenario, _measuring.Token);
            }
            else
            {
                Show(null);
            }
        }
        catch (OperationCanceledException)
        {
            // The visitor has changed the cluster or left the page.
        }
    }

    private async Task MeasureAsync(Scenario scenario, CancellationToken cancel)
    {
        var results = new List<CrashMeasurement>();
        while (results.Count < Seeds)
        {
            var other = scenario with { Seed = scenario.Seed + (ulong)results.Count };
            results.Add(await runs.AnswerAsync(isCancelled => CrashMeasurement.Measure(other, isCancelled), cancel));
            cancel.ThrowIfCancellationRequested();
            if (results.Count is FirstSeeds or Seeds)
            {
                Show(Describe(scenario, results));
            }
        }
    }

    private void Show(string? text)
    {
        _text = text;
        StateHasChanged();
    }

    private static string Describe(Scenario scenario, List<CrashMeasurement> results)
    {
        var (node, at, _) = results[0];
        var crash = DesignText.Crash(scenario.NameOf(node), TimeText.Of(at - Instant.Zero), results.Count);
        var zones = DetectionRange.Of(results)
            .Select(zone => DesignText.KnownIn(zone.Zone, Format(zone.Median), Format(zone.Min), Format(zone.Max)));
        return $"{crash} {string.Join(", ", zones)}.";
    }

    private static string? Format(TimeSpan? time) => time is { } known ? TimeText.Of(known) : null;
}
