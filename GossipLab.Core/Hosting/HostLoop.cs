using System.Threading;
using System.Threading.Channels;
using System.Threading.Tasks;

namespace GossipLab.Core.Hosting;

/// <summary>
/// The only loop of a node in real time. It handles timers and queued inputs one at a time, in batches, so the state of
/// the node needs no lock.
/// </summary>
internal sealed class HostLoop : IAsyncDisposable
{
    /// <summary>Maximum number of inputs in a batch. It limits the time that timers and answers wait.</summary>
    public const int MaxPerBatch = 256;

    private readonly Channel<Action> _inputs;
    private readonly CancellationTokenSource _stop = new();
    private readonly TaskCompletionSource _ended = new();

    /// <param name="maxWaiting">Maximum number of queued inputs.</param>
    /// <param name="time">The clock.</param>
    public HostLoop(int maxWaiting, TimeProvider time)
    {
        _inputs = Channel.CreateBounded<Action>(new BoundedChannelOptions(maxWaiting) { SingleReader = true });
        Timers = new TimerQueue(time, Wake);
    }

    /// <summary>Handles a timer that is due.</summary>
    public required Action<Protocol.Timer> Fire { get; init; }

    /// <summary>Called after the start and after each batch, to publish what has happened.</summary>
    public required Action EndBatch { get; init; }

    /// <summary>Returns an input that has waited outside of the queue and comes first now, or null.</summary>
    public Func<Action?>? TakeDeferred { get; init; }

    /// <summary>Called when the loop ends.</summary>
    public Action? Ended { get; init; }

    /// <summary>
    /// For virtual time: calls an action later, on the only thread of a test. Waiting callers then continue on that
    /// thread too. Null for a loop on the thread pool.
    /// </summary>
    public Action<Action>? Schedule { get; init; }

    /// <summary>The timers of the node. Only the loop may use them.</summary>
    public TimerQueue Timers { get; }

    /// <summary>Canceled when the loop ends.</summary>
    public CancellationToken Stopping => _stop.Token;

    /// <summary>Completes when the loop ends: after disposal, or with the exception of an input.</summary>
    public Task Completion { get; private set; } = Task.CompletedTask;

    /// <summary>Number of queued inputs.</summary>
    public int Waiting => _inputs.Reader.Count;

    /// <summary>Starts the loop with an action that comes before all queued inputs.</summary>
    public void Start(Action begin)
    {
        Completion = Schedule is null ? Task.Run(() => RunAsync(begin)) : _ended.Task;
        Schedule?.Invoke(() => Step(() => RunFirst(begin)));
    }

    /// <summary>Queues an input, and returns false if the queue is full.</summary>
    public bool TryPost(Action input)
    {
        var isQueued = _inputs.Writer.TryWrite(input);
        Schedule?.Invoke(() => Step(Waiting > 0 ? RunBatch : null));
        return isQueued;
    }

    /// <summary>Creates the source of a result that the loop gives to a waiting caller.</summary>
    public TaskCompletionSource<T> CreateSource<T>() =>
        new(Schedule is null ? TaskCreationOptions.RunContinuationsAsynchronously : TaskCreationOptions.None);

    /// <summary>Runs one more batch, also without an input.</summary>
    public void Wake() => TryPost(static () => { });

    /// <summary>Queues an input as soon as there is room.</summary>
    public async Task PostAsync(Action input, CancellationToken cancel)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancel, Stopping);
        await _inputs.Writer.WriteAsync(input, either.Token).ConfigureAwait(false);
        Schedule?.Invoke(() => Step(Waiting > 0 ? RunBatch : null));
    }

    /// <summary>Calls a function in the loop and returns its result.</summary>
    public async Task<T> AskAsync<T>(Func<T> ask, CancellationToken cancel)
    {
        var answer = CreateSource<T>();
        await PostAsync(() => answer.TrySetResult(ask()), cancel).ConfigureAwait(false);
        return await WaitAsync(answer, cancel).ConfigureAwait(false);
    }

    /// <summary>Calls an action in the loop and waits until it is done.</summary>
    public Task DoAsync(Action act, CancellationToken cancel) => AskAsync(() =>
    {
        act();
        return true;
    }, cancel);

    /// <summary>Waits for an answer that the loop gives; it is canceled if the loop ends first.</summary>
    public async Task<T> WaitAsync<T>(TaskCompletionSource<T> answer, CancellationToken cancel)
    {
        var stopping = Stopping;
        using var stopped = stopping.Register(() => answer.TrySetCanceled(stopping));
        return await answer.Task.WaitAsync(cancel).ConfigureAwait(false);
    }

    /// <summary>Ends the loop. Its error, if it had one, is in <see cref="Completion"/>.</summary>
    public async ValueTask DisposeAsync()
    {
        if (Schedule is not null)
        {
            End(error: null);
        }

        await _stop.CancelAsync().ConfigureAwait(false);
        await Timers.DisposeAsync().ConfigureAwait(false);
        await Completion.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
    }

    private async Task RunAsync(Action begin)
    {
        try
        {
            RunFirst(begin);
            while (await _inputs.Reader.WaitToReadAsync(Stopping).ConfigureAwait(false))
            {
                RunBatch();
            }
        }
        catch (OperationCanceledException) when (_stop.IsCancellationRequested)
        {
            // Expected at disposal.
        }
        finally
        {
            await _stop.CancelAsync().ConfigureAwait(false); // Cancels all callers that still wait.
            Ended?.Invoke();
        }
    }

    private void RunFirst(Action begin)
    {
        begin();
        EndBatch();
        Timers.SetAlarm();
    }

    private void RunBatch()
    {
        FireDue();
        for (var count = 0; count < MaxPerBatch && TakeInput() is { } input; count++)
        {
            input();
        }

        FireDue();
        EndBatch();
        Timers.SetAlarm();
    }

    private void Step(Action? run)
    {
        try
        {
            (_ended.Task.IsCompleted ? null : run)?.Invoke();
        }
        catch (Exception error) when (!_ended.Task.IsCompleted)
        {
            End(error);
        }
    }

    private void End(Exception? error)
    {
        if (error is null ? _ended.TrySetResult() : _ended.TrySetException(error))
        {
            _stop.Cancel();
            Ended?.Invoke();
        }
    }

    private Action? TakeInput() => TakeDeferred?.Invoke() ?? (_inputs.Reader.TryRead(out var input) ? input : null);

    private void FireDue()
    {
        while (Timers.TryTakeDue(out var timer))
        {
            Fire(timer);
        }
    }
}
