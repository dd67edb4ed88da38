using GossipLab.Labs.Scheduling;
using GossipLab.Web.Features.Diagnose;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Pages.Operate;

/// <summary>Reads logs and shows why members were declared failed.</summary>
public sealed partial class DiagnosePage(TimeProvider time, VisitorRuns runs, DiagnosisPlaces places) : IDisposable
{
    private static readonly TimeSpan RefreshInterval = TimeSpan.FromMilliseconds(250);

    private CancellationTokenSource? _reading;
    private LogResult? _result;
    private ElementReference _answer;
    private string? _progress;
    private string? _error;
    private long _shownAt;
    private bool _isNew;

    private double Share { get; set; }

    /// <inheritdoc/>
    public void Dispose()
    {
        _reading?.Cancel();
        _reading?.Dispose();
    }

    // On a small screen the form fills the page; the focus scrolls to the answer.
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (_isNew)
        {
            _isNew = false;
            await _answer.FocusAsync();
        }
    }

    private async Task ReadAsync(IReadOnlyList<LogUpload> logs)
    {
        _error = logs.Count == 0 ? DiagnoseText.NothingChosen : null;
        _progress = null;
        if (logs.Count == 0 || _reading is not null)
        {
            return;
        }

        _reading = new CancellationTokenSource();
        _result = null;
        Share = 0;
        try
        {
            _result = await LogUpload.DiagnoseAsync(logs, runs, places, Report, _reading.Token);
            _error = _result.IsTruncated ? DiagnoseText.TooLong(LogUpload.MaxSize) : null;
            _progress = DiagnoseText.Read(_result.Diagnosis.Log);
            _isNew = true;
        }
        catch (OperationCanceledException)
        {
            _progress = DiagnoseText.Canceled;
        }
        catch (Exception broken) when (broken is IOException or InvalidDataException or JSException
            or TimeoutException or ArgumentOutOfRangeException)
        {
            _progress = null;
            _error = DiagnoseText.Broken;
        }
        finally
        {
            _reading?.Dispose();
            _reading = null;
        }
    }

    private void Report(double share, long lines)
    {
        if (time.GetElapsedTime(_shownAt) >= RefreshInterval)
        {
            _shownAt = time.GetTimestamp();
            Share = share;
            _progress = DiagnoseText.Reading(share, lines);
            StateHasChanged();
        }
    }
}
