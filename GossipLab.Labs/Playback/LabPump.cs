using System.Threading.Channels;

namespace GossipLab.Labs.Playback;

/// <summary>
/// The only loop of a lab that touches its run. It executes requests from a bounded queue and, between them, advances
/// the run as often as the server's drawing rate allows. This is one of the three top-level loops that may catch any
/// exception; the lab then reports that it is closed.
/// </summary>
public sealed partial class LabPump : IAsyncDisposable
{
    /// <summary>The message for a request after the loop has ended.</summary>
    public const string ClosedText = "This lab is closed. Reload the page to start the run again.";

    // The resolution of timers: a shorter wait would return immediately.
    private static readonly TimeSpan TimerResolution = TimeSpan.FromMilliseconds(1);

    private const int MaxIntents = 256;

    private readonly Channel<Intent> _intents = Channel.CreateBounded<Intent>(MaxIntents);
    private readonly CancellationTokenSource _stop = new();
    private readonly Action<TimeSpan> _tick;
    private readonly Func<bool> _isRunning;
    private readonly DrawingRate _rate;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private readonly long _bornAt;
    private readonly Task _loop;
    private Task _nextIntent = Task.CompletedTask;
    private int _isWoken;

    /// <summary>Starts the loop.</summary>
    /// <param name="tick">Advances the run by the given wall-clock time.</param>
    /// <param name="isRunning">Returns whether the run advances without requests.</param>
    /// <param name="rate">The frame rate of the server. It is adjusted by the lateness of ticks.</param>
    /// <param name="time">The wall clock.</param>
    /// <param name="logger">The logger for runs that failed.</param>
    public LabPump(Action<TimeSpan> tick, Func<bool> isRunning, DrawingRate rate, TimeProvider time, ILogger logger)
    {
        _tick = tick;
        _isRunning = isRunning;
        _rate = rate;
        _time = time;
        _logger = logger;
        _bornAt = time.GetTimestamp();
        _loop = LoopAsync();
    }

    /// <summary>Completes when the loop has ended, because the lab was closed or its run failed.</summary>
    public Task Completion => _loop;

    /// <summary>Executes a function on the pump's thread and returns its result.</summary>
    /// <exception cref="LabLimitException">The lab was closed or its run failed; the message says so.</exception>
    public async ValueTask<T> AskAsync<T>(Func<T> intent)
    {
        var answer = new TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously);
        try
        {
            await _intents.Writer.WriteAsync(
                new Intent(() => Answer(intent, answer), () => answer.TrySetException(Closed()))).ConfigureAwait(false);
        }
        catch (ChannelClosedException)
        {
            throw Closed();
        }

        return await answer.Task.ConfigureAwait(false);
    }

    /// <summary>Wakes the loop, because a viewer or a page needs data.</summary>
    public void Wake()
    {
        // If the queue is full, the loop is awake.
        if (Interlocked.Exchange(ref _isWoken, 1) == 0
            && !_intents.Writer.TryWrite(new Intent(() => Volatile.Write(ref _isWoken, 0), static () => { })))
        {
            Volatile.Write(ref _isWoken, 0);
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        await _loop.ConfigureAwait(false);
        _stop.Dispose();
    }

    private static LabLimitException Closed() => new(ClosedText);

    private static void Answer<T>(Func<T> intent, TaskCompletionSource<T> answer)
    {
        try
        {
            answer.SetResult(intent());
        }
        catch (Exception fault) when (fault is ArgumentException or InvalidOperationException)
        {
            answer.SetException(fault);
        }
    }

    private async Task LoopAsync()
    {
        // The first tick comes in a later turn of the host, when the owner of the pump is complete.
        await Task.CompletedTask.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        try
        {
            await RunAsync().ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            // The lab was closed.
        }
#pragma warning disable CA1031 // A top-level loop: any failure of a run is logged, and its lab is closed.
        catch (Exception fault)
#pragma warning restore CA1031
        {
            LogBroken(_logger, fault);
        }
        finally
        {
            _intents.Writer.TryComplete();
            while (_intents.Reader.TryRead(out var intent))
            {
                intent.Refuse();
            }
        }
    }

    private TimeSpan Now => _time.GetElapsedTime(_bornAt);

    private async Task RunAsync()
    {
        var last = TimeSpan.Zero;
        var due = TimeSpan.Zero;
        var ended = TimeSpan.Zero;
        while (!_stop.IsCancellationRequested)
        {
            while (_intents.Reader.TryRead(out var intent))
            {
                intent.Run();
            }

            var now = Now;
            if (due - now >= TimerResolution)
            {
                await WaitAsync(due - now).ConfigureAwait(false);
                continue;
            }

            var interval = _rate.FrameInterval;

            // A long tick of this lab, such as one with a large checkpoint, does not show that the server is busy.
            _rate.RecordLateness(now - (ended > due ? ended : due));
            _tick(now - last < 3 * interval ? now - last : 3 * interval);
            last = now;
            due = due + interval > now ? due + interval : now;
            ended = Now;
            if (!_isRunning())
            {
                await _intents.Reader.WaitToReadAsync(_stop.Token).ConfigureAwait(false);
                due = Now;
                last = due;
            }
            else if (due <= now)
            {
                await Task.Yield(); // The run cannot keep up; other work of the thread pool still gets its turn.
            }
        }
    }

    // Waits until the next tick is due or a request arrives.
    private async Task WaitAsync(TimeSpan rest)
    {
        if (_nextIntent.IsCompleted)
        {
            _nextIntent = _intents.Reader.WaitToReadAsync(_stop.Token).AsTask();
        }

        await Task.WhenAny(_nextIntent, Task.Delay(rest, _time, _stop.Token)).ConfigureAwait(false);
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "the run of a lab failed")]
    private static partial void LogBroken(ILogger logger, Exception fault);

    private sealed record Intent(Action Run, Action Refuse);
}
