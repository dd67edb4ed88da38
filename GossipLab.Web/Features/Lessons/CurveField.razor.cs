using System.Globalization;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Questions;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.Lessons;

/// <summary>
/// The field in which a learner draws a curve: in one stroke of a mouse, pen or finger, or point by point with the
/// arrow keys.
/// </summary>
public sealed partial class CurveField(IJSRuntime js) : IAsyncDisposable
{
    private const double Steps = 100;

    private LessonCurvePlot _plot = null!; // Set before the first render.
    private double[] _heights = [];
    private bool _isDrawn;
    private bool _isGone;
    private ElementReference _field;
    private IJSObjectReference? _module;

    /// <inheritdoc/>
    public override LessonAnswer? Answer => _isDrawn ? new LessonAnswer([.. _heights]) : null;

    // A hundredth of the maximum, rounded to a whole number if the maximum is above 1.
    private double Step => _plot.Max > 1 ? Math.Max(1, Math.Round(_plot.Max / Steps)) : _plot.Max / Steps;

    public async ValueTask DisposeAsync()
    {
        _isGone = true;
        await BrowserObjects.ReleaseAsync(_module);
    }

    protected override void OnInitialized()
    {
        _plot = Attempt.Plot!; // A question about a curve has a plot.
        _heights = new double[_plot.Names.Count];
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            try
            {
                _module = await js.InvokeAsync<IJSObjectReference>("import", "./js/lab/curve-drawing.mjs");
                if (!_isGone)
                {
                    await _module.InvokeVoidAsync("attach", _field);
                }
            }
            catch (Exception error) when (BrowserObjects.IsPageClosed(error))
            {
                // The visitor left the page before the module was loaded.
            }
        }
    }

    private static string Format(double number) => number.ToString(CultureInfo.InvariantCulture);

    private string ValueTextOf(int point) => $"{Phrase.FormatNumber(_heights[point])} {_plot.Unit}".TrimEnd();

    private void Draw(int point, ChangeEventArgs change)
    {
        if (double.TryParse($"{change.Value}", NumberStyles.Float, CultureInfo.InvariantCulture, out var height)
            && double.IsFinite(height))
        {
            _heights[point] = Math.Clamp(height, 0, _plot.Max);
            _isDrawn = true;
        }
    }
}
