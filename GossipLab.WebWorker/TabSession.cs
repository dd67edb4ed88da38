using System.Text.Json;
using GossipLab.Core.Hosting;
using GossipLab.Labs.Playback;
using GossipLab.Screens.Hosting;
using GossipLab.Screens.Pages;
using GossipLab.Screens.Routes;
using Microsoft.Extensions.Logging;

namespace GossipLab.WebWorker;

/// <summary>
/// The screen of one tab. It sends the page whenever that has changed, and the frames of the stages on that page.
/// </summary>
internal sealed class TabSession : ILogger
{
    private readonly ScreenHost _host;
    private readonly Dictionary<Lab, CancellationTokenSource> _streams = [];
    private SiteScreen? _screen;
    private Task _opening = Task.CompletedTask;
    private Task _publishing = Task.CompletedTask;
    private string _sent = "";
    private bool _isStale;

    public TabSession() => _host = new ScreenHost(WorkerPort.ReadAsync, TimeProvider.System, this)
    {
        Changed = () => PublishAsync().Observe(),
        Navigate = WorkerPort.Navigate,
    };

    public Task OpenAsync(string path, bool prefersStill)
    {
        _host.PrefersStill = prefersStill;
        _opening = ShowAsync(_opening, ScreenRouter.AddressOf(path));
        return _opening;
    }

    public async Task ActAsync(SiteRequest request)
    {
        // A screen can show its next step before its run has arrived there. A request for another screen is dropped.
        var screen = _screen;
        await _opening.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (screen is not null && screen == _screen)
        {
            await screen.ActAsync(request);
            await _publishing;
        }
    }

    public Task WatchAsync(bool isVisible)
    {
        _host.IsHidden = !isVisible;
        _sent = "";
        Stream([]);
        return PublishAsync();
    }

    void ILogger.Log<TState>(
        LogLevel logLevel, EventId eventId, TState state, Exception? exception,
        Func<TState, Exception?, string> formatter) => WorkerPort.Fail($"{formatter(state, exception)}: {exception}");

    bool ILogger.IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Error;

    IDisposable? ILogger.BeginScope<TState>(TState state) => null;

    private static async Task SendFramesAsync(Lab lab, CancellationToken cancel)
    {
        await foreach (var frame in lab.FramesAsync(cancel))
        {
            cancel.ThrowIfCancellationRequested();
            WorkerPort.SendFrame(lab.Id, frame);
        }
    }

    private async Task ShowAsync(Task earlier, Uri address)
    {
        await earlier.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var previous = _screen;
        if (previous is null || !await previous.TryShowAsync(address))
        {
            _screen = null;
            Stream([]);
            if (previous is not null)
            {
                await previous.DisposeAsync();
            }

            _screen = await ScreenRouter.OpenAsync(_host, address);
        }

        _sent = "";
        await PublishAsync();
    }

    private Task PublishAsync()
    {
        _isStale = true;
        if (_publishing.IsCompleted)
        {
            _publishing = PublishAllAsync();
        }

        return _publishing;
    }

    private async Task PublishAllAsync()
    {
        await Task.Yield(); // Several changes of one turn give one page.
        while (_isStale && _screen is { } screen)
        {
            _isStale = false;
            try
            {
                Send(screen, await screen.DescribeAsync());
            }
            catch (LabLimitException)
            {
                // The screen has closed the lab that it was reading.
            }
#pragma warning disable CA1031 // A top-level loop: the page tells the reader that the engine has failed.
            catch (Exception failure)
#pragma warning restore CA1031
            {
                WorkerPort.Fail(failure.ToString());
            }
        }
    }

    private void Send(SiteScreen screen, SitePage page)
    {
        if (screen != _screen)
        {
            return;
        }

        var json = JsonSerializer.Serialize(page, SiteJson.Default.SitePage);
        if (json != _sent)
        {
            _sent = json;
            WorkerPort.SendPage(json);
        }

        Stream(_host.IsHidden ? [] : screen.LabsOf(page));
    }

    private void Stream(IReadOnlyList<Lab> labs)
    {
        foreach (var (lab, stream) in _streams.Where(one => !labs.Contains(one.Key)).ToList())
        {
            _streams.Remove(lab);
            stream.Cancel();
            stream.Dispose();
        }

        foreach (var lab in labs.Where(lab => !_streams.ContainsKey(lab)))
        {
            _streams[lab] = new CancellationTokenSource();
            SendFramesAsync(lab, _streams[lab].Token).Observe();
        }
    }
}
