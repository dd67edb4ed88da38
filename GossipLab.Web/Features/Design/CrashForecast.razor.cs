using GossipLab.Core.Simulation;
using GossipLab.Web.Scheduling;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Design;

/// <summary>Shows when each zone of the drawn cluster knows of the first crash.</summary>
public sealed partial class CrashForecast(VisitorRuns runs) : IDisposable
{
    private CancellationTokenSource _measuring = new();
    private CrashMeasurement? _result;
    private Scenario? _measured;

    /// <summary>The drawn cluster.</summary>
    [Parameter, EditorRequired]
    public TopologyEditor Editor { get; set; } = null!; // Required parameter.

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
            _result = Editor.Problems.Count == 0 && CrashMeasurement.IsPossible(scenario)
                ? await runs.AnswerAsync(
                    isCancelled => CrashMeasurement.Measure(scenario, isCancelled), _measuring.Token)
                : null;
            StateHasChanged();
        }
        catch (OperationCanceledException)
        {
            // The visitor has changed the cluster or left the page.
        }
    }
}
