using GossipLab.Labs.Visitors;

namespace GossipLab.Labs.Scheduling;

/// <summary>A visitor's request to measure a set of runs, as the pages see it.</summary>
public interface IRunJob
{
    /// <summary>The visitor who submitted the job; only this visitor may cancel it.</summary>
    VisitorId Owner { get; }

    /// <summary>The source of the runs.</summary>
    IRunSource Source { get; }

    /// <summary>Completes when the job has ended. It never fails.</summary>
    Task Ended { get; }

    /// <summary>Whether the job has not ended yet.</summary>
    bool IsRunning { get; }

    /// <summary>
    /// The exception of the run that ended the job, or a <see cref="RunLimitException"/>; null if there was none.
    /// </summary>
    Exception? Failure { get; }

    /// <summary>Total time of the turns that the job has had.</summary>
    TimeSpan UsedTime { get; }

    /// <summary>The position of the job in the queue; 0 while its runs are being measured.</summary>
    int Position { get; }

    /// <summary>Whether the job continues without an open page. Default false.</summary>
    bool KeepsRunning { get; set; }

    /// <summary>
    /// Registers a page that shows the results. Jobs with an open page have priority over jobs without one.
    /// </summary>
    /// <param name="visitor">The visitor on the page. The page counts only while their browser is connected.</param>
    /// <returns>An object to dispose when the page is closed.</returns>
    IDisposable RegisterPage(Visitor visitor);

    /// <summary>Cancels the job. Its source keeps the results so far.</summary>
    void Cancel();
}
