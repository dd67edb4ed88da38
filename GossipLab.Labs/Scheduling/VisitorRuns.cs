using System.Runtime.ExceptionServices;
using GossipLab.Labs.Visitors;

namespace GossipLab.Labs.Scheduling;

/// <summary>Measures runs for which the visitor of this circuit waits.</summary>
/// <param name="scheduler">The scheduler of the server.</param>
/// <param name="visitor">The visitor.</param>
/// <param name="time">The clock for turns.</param>
public sealed class VisitorRuns(IRunScheduler scheduler, Visitor visitor, TimeProvider time)
{
    private static readonly TimeSpan Turn = TimeSpan.FromMilliseconds(200);

    /// <summary>Computes a result on a thread of the scheduler.</summary>
    /// <param name="compute">
    /// Computes the result. When its argument returns true, the result is not needed, and any value can be returned.
    /// </param>
    /// <param name="cancel">Cancels the work.</param>
    /// <exception cref="OperationCanceledException">The work was canceled.</exception>
    public async Task<T> AnswerAsync<T>(Func<Func<bool>, T> compute, CancellationToken cancel = default)
    {
        cancel.ThrowIfCancellationRequested();
        var answer = new RunSeries<Tuple<T>, T>(
            1, (_, isCancelled) => Tuple.Create(compute(isCancelled)), static results => results[0].Item1);
        var job = scheduler.SubmitAnswer(visitor.Id, answer);
        job.KeepsRunning = true; // The caller waits for the result or cancels.
        await using var cancellation = cancel.Register(job.Cancel);
        await job.Ended;
        if (job.Failure is { } failure)
        {
            ExceptionDispatchInfo.Throw(failure);
        }

        return answer.IsComplete ? answer.Summary! : throw new OperationCanceledException(cancel); // Has one result.
    }

    /// <summary>
    /// Plays a run that can be interrupted. It is played in turns of 200 ms, so that others have turns in between.
    /// </summary>
    /// <param name="play">
    /// Continues the run while its argument returns true. Returns whether the run has reached its end.
    /// </param>
    /// <param name="turnEnded">Called after each turn but the last one, to show the progress.</param>
    /// <param name="cancel">Cancels the work.</param>
    /// <exception cref="OperationCanceledException">The work was canceled.</exception>
    public async Task PlayAsync(Func<Func<bool>, bool> play, Action turnEnded, CancellationToken cancel = default)
    {
        while (!await AnswerAsync(PlayTurn, cancel))
        {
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
    public JobWatch CreateWatch() => new(scheduler, visitor.Id, time);
}
