using GossipLab.Labs.Visitors;

namespace GossipLab.Labs.Scheduling;

/// <summary>Measures runs apart from the labs. The host decides when, and on which threads.</summary>
public interface IRunScheduler
{
    /// <summary>Maximum processor time of something that a visitor waits for.</summary>
    TimeSpan MaxAnswerTime { get; }

    /// <summary>Submits runs for which a visitor waits.</summary>
    /// <param name="owner">The visitor who waits.</param>
    /// <param name="source">The source of the runs, which several visitors can share.</param>
    /// <returns>The job, which may have been submitted earlier.</returns>
    IRunJob SubmitAnswer(VisitorId owner, IRunSource source);

    /// <summary>
    /// Returns an unfinished job for a source, preferably the visitor's own one; null if there is none.
    /// </summary>
    /// <param name="source">The source.</param>
    /// <param name="visitor">The visitor.</param>
    IRunJob? Find(IRunSource source, VisitorId visitor);
}
