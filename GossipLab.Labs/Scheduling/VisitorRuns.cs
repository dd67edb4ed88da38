using System.Diagnostics.CodeAnalysis;
using System.Runtime.ExceptionServices;
using GossipLab.Labs.Visitors;

namespace GossipLab.Labs.Scheduling;

/// <summary>
/// Measures runs for which the visitor of this circuit waits. All work has this visitor as its owner, a token that ends
/// it, and the budget of the scheduler. It pauses while the visitor's browser is disconnected.
/// </summary>
/// <param name="scheduler">The scheduler of the server.</param>
/// <param name="visitor">The visitor.</param>
/// <param name="time">The clock for turns.</param>
public sealed class VisitorRuns(IRunScheduler scheduler, Visitor visitor, TimeProvider time)
{
    private static readonly TimeSpan Turn = TimeSpan.FromMilliseconds(200);

    /// <summary>Raised when work was stopped because it had used up its budget.</summary>
    public event EventHandler<StoppedEventArgs>? Stopped;

    /// <summary>The visitor who waits.</summary>
    public VisitorId Owner => visitor.Id;

    /// <summary>Computes a result on a thread of the scheduler.</summary>
    /// <param name="compute">
    /// Computes the result. When its argument returns true, the result is not needed, and any value can be returned. A
    /// simulation needs no such check: it is ended by an exception.
    /// </param>
    /// <param name="cancel">Cancels the work; at the latest when the page is closed.</param>
    /// <exception cref="OperationCanceledException">The work was canceled, or has used up its budget.</exception>
    public async Task<T> AnswerAsync<T>(Func<Func<bool>, T> compute, CancellationToken cancel)
    {
        var (result, _) = await MeasureAsync(compute, cancel);
        return result;
    }

    /// <summary>Plays a run that can be interrupted, and shows its progress every 200 ms.</summary>
    /// <param name="play">
    /// Continues the run while its argument returns true. Returns whether the run has reached its end.
    /// </param>
    /// <param name="turnEnded">Called after each turn but the last one, to show the progress.</param>
    /// <param name="cancel">Cancels the work; at the latest when the page is closed.</param>
    /// <exception cref="OperationCanceledException">The work was canceled, or has used up its budget.</exception>
    public async Task PlayAsync(Func<Func<bool>, bool> play, Action turnEnded, CancellationToken cancel)
    {
        var used = TimeSpan.Zero;
        while (await MeasureAsync(PlayTurn, cancel) is (false, var took))
        {
            used += took;
            if (used > scheduler.MaxAnswerTime)
            {
                Fail(RunLimitException.OfTime(scheduler.MaxAnswerTime));
            }

            turnEnded();
        }

        bool PlayTurn(Func<bool> isCancelled)
        {
            var start = time.GetTimestamp();
            return play(() => !isCancelled() && time.GetElapsedTime(start) < Turn);
        }
    }

    /// <summary>Starts or continues runs, and watches them.</summary>
    /// <param name="source">The runs, which several visitors can share.</param>
    /// <param name="look">
    /// Refreshes the page: called every 400 ms while runs are measured, and once after the last one.
    /// </param>
    /// <returns>The watch, to be disposed when the page is closed.</returns>
    public JobWatch Start(IRunSource source, Func<Task> look)
    {
        var watch = CreateWatch();
        watch.Start(source, look);
        return watch;
    }

    /// <summary>Creates a watch for one job after another, to be disposed when the page is closed.</summary>
    public JobWatch CreateWatch() => new(scheduler, visitor, time);

    private async Task<(T Result, TimeSpan Took)> MeasureAsync<T>(Func<Func<bool>, T> compute, CancellationToken cancel)
    {
        await WaitForBrowserAsync(cancel);
        var answer = new RunSeries<Tuple<T>, T>(
            1, (_, isCancelled) => Tuple.Create(compute(isCancelled)), static results => results[0].Item1);
        var job = scheduler.SubmitAnswer(visitor.Id, answer);
        using var page = job.RegisterPage(visitor);
        await using var cancellation = cancel.Register(job.Cancel);
        await job.Ended;
        if (job.Failure is { } failure)
        {
            Fail(failure);
        }

        return answer.IsComplete
            ? (answer.Summary!, job.UsedTime) // It has one result.
            : throw new OperationCanceledException(cancel);
    }

    // The scheduler pauses a long job. A series of short ones would go on.
    private async Task WaitForBrowserAsync(CancellationToken cancel)
    {
        cancel.ThrowIfCancellationRequested();
        while (!visitor.IsConnected)
        {
            await Task.Delay(Turn, time, cancel);
        }
    }

    [DoesNotReturn]
    private void Fail(Exception failure)
    {
        if (failure is RunLimitException)
        {
            Stopped?.Invoke(this, new StoppedEventArgs(failure.Message));
        }

        ExceptionDispatchInfo.Throw(failure);
    }
}
