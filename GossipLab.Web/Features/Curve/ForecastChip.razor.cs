using GossipLab.Analysis.Runs;
using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Views.Texts;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Curve;

/// <summary>
/// The estimated time until all nodes are informed. Updated every round and after every action of the visitor. The
/// estimate uses separate engines and does not affect the lab.
/// </summary>
public sealed partial class ForecastChip(VisitorRuns runs) : IDisposable
{
    private (int Epoch, int Commands, long Round, bool IsOpen) _estimated = (-1, 0, 0, false);
    private CancellationTokenSource _cancellation = new();
    private string _text = "";
    private bool _isBusy;

    [Parameter, EditorRequired]
    public LabView View { get; set; } = null!;

    public void Dispose()
    {
        _cancellation.Cancel();
        _cancellation.Dispose();
    }

    protected override void OnParametersSet()
    {
        var interval = View.Scenario.Node.Dissemination.Interval;
        var isOpen = View.Newest != Generation.Zero && !View.IsConverged;
        var asked = (View.Epoch, Commands: View.Scenario.Commands.Count,
            Round: View.Now.Microseconds / Math.Max(1, (long)interval.TotalMicroseconds), IsOpen: isOpen);
        if (asked == _estimated)
        {
            return;
        }

        // An estimate for another run is cleared at once. For the same run the previous estimate stays visible, and an
        // estimate that takes longer than a round is allowed to finish.
        if (!isOpen || (asked.Epoch, asked.Commands) != (_estimated.Epoch, _estimated.Commands)
            || asked.Round < _estimated.Round)
        {
            _text = "";
            CancelEstimate();
        }
        else if (_isBusy)
        {
            return;
        }

        _estimated = asked;
        if (isOpen)
        {
            _isBusy = true;
            EstimateAsync(View, _cancellation.Token).Observe();
        }
    }

    private static string TextOf(Forecast forecast) => forecast switch
    {
        { Rounds: null } => forecast.UnavailableReason ?? "",
        { MinRounds: double.PositiveInfinity } => CurveText.ForecastNever,
        { MaxRounds: double.PositiveInfinity } => CurveText.ForecastOpen(Numbers.Of((long)forecast.MinRounds)),
        _ => CurveText.Forecast(
            Numbers.Of((long)forecast.MinRounds), Numbers.Of((long)forecast.MaxRounds)),
    };

    private void CancelEstimate()
    {
        _cancellation.Cancel();
        _cancellation.Dispose();
        _cancellation = new CancellationTokenSource();
        _isBusy = false;
    }

    private async Task EstimateAsync(LabView view, CancellationToken cancel)
    {
        try
        {
            var forecast = await runs.AnswerAsync(
                isCancelled => Forecaster.Of(view.Scenario, view.Now, new(), isCancelled), cancel);
            await InvokeAsync(() => Show(forecast, cancel));
        }
        catch (OperationCanceledException)
        {
            // The visitor acted or left the page. A new estimate has started, or none is needed.
        }
    }

    private void Show(Forecast? forecast, CancellationToken cancel)
    {
        if (!cancel.IsCancellationRequested)
        {
            _isBusy = false;
            _text = forecast is null ? "" : TextOf(forecast);
            StateHasChanged();
        }
    }
}
