using GossipLab.Analysis.Runs;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback;
using GossipLab.Views.Texts;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.Curve;

/// <summary>The progress of the runs with other seeds, and the percentile of this run among them.</summary>
public sealed partial class BandChip(IJSRuntime js) : IDisposable
{
    private const string Module = "./js/lab/choices.mjs";

    private bool? _stored; // Null until the browser has returned the stored choice.
    private bool _isDisposed;
    private (SpreadBand?, Instant, Instant?) _judged;
    private int? _percentile;

    [Parameter, EditorRequired]
    public LabView View { get; set; } = null!;

    [Parameter, EditorRequired]
    public BandService Service { get; set; } = null!;

    private string Runs => Numbers.Of(Service.Band?.Runs ?? 0);

    private string Progress => CurveText.BandRuns(Numbers.Of(Service.CompletedRuns), Numbers.Of(Service.TotalRuns));

    private string Said
    {
        get
        {
            if (!Service.IsComplete || Service.Band is null)
            {
                return Service.UnavailableReason ?? "";
            }

            return _percentile is { } percentile
                ? CurveText.PercentileAnnouncement(percentile, Runs)
                : CurveText.BandAnnouncement(Runs);
        }
    }

    public void Dispose() => _isDisposed = true;

    protected override void OnParametersSet()
    {
        var judged = (Service.IsComplete ? Service.Band : null, View.SetAt, View.InformedAt);
        if (judged != _judged)
        {
            _judged = judged;
            _percentile = Service.Percentile(View);
        }
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            if (await js.CallModuleAsync<bool?>(Module, "isOn", BrowserKeys.Band, true) is { } isOn && !_isDisposed)
            {
                _stored = isOn;
                Service.SetOn(isOn);
            }
        }
        else if (_stored is { } kept && kept != Service.IsOn && !_isDisposed)
        {
            _stored = Service.IsOn;
            await js.CallModuleAsync(Module, "keep", BrowserKeys.Band, Service.IsOn);
        }
    }

    private void StopOrResume()
    {
        if (Service.IsBusy)
        {
            Service.Stop();
        }
        else
        {
            Service.Resume();
        }
    }
}
