using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Challenges;

/// <summary>Runs that do not depend on each other, so that a player may play several of them at once.</summary>
/// <param name="challenge">The challenge that judges them.</param>
/// <param name="scenarios">The runs, in order; possibly without an end.</param>
/// <param name="take">Receives each judged run, in that order. Returns whether the next one is needed.</param>
public sealed class RunBatch(Challenge challenge, IEnumerable<Scenario> scenarios, Func<ChallengeRun, bool> take)
{
    /// <summary>The challenge that judges the runs.</summary>
    public Challenge Challenge => challenge;

    /// <summary>The runs, in order; possibly without an end.</summary>
    public IEnumerable<Scenario> Scenarios => scenarios;

    /// <summary>Whether the nodes run in real time. Default false.</summary>
    public bool IsRealTime { get; init; }

    /// <summary>Delivers the next judged run.</summary>
    /// <param name="run">The run of the next scenario.</param>
    /// <returns>Whether the run after it is needed.</returns>
    public bool Take(ChallengeRun run) => take(run);
}
