using GossipLab.Analysis.Runs;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Checkpoints;

namespace GossipLab.Web.Features.Compare;

/// <summary>
/// The first difference between two runs and the results of both. The runs are played apart from the labs that show
/// them.
/// </summary>
/// <param name="Pair">The compared runs.</param>
public sealed record Comparison(ComparePair Pair)
{
    /// <summary>The first difference between the runs; null until it is known.</summary>
    public RunDifference? Difference { get; private init; }

    /// <summary>The results of the first run; null until they are measured.</summary>
    public RunResult? First { get; private init; }

    /// <summary>The results of the second run; null until they are measured.</summary>
    public RunResult? Second { get; private init; }

    /// <summary>Plays both runs and returns the complete comparison.</summary>
    /// <param name="isCancelled">Returns whether the comparison is no longer needed; called regularly.</param>
    public Comparison Measure(Func<bool> isCancelled) => this with
    {
        Difference = RunDifference.Find(
            Pair.First.Scenario, Pair.Second.Scenario, new Instant(-1), Pair.Until, () => !isCancelled()),
        First = Measure(Pair.First, isCancelled),
        Second = Measure(Pair.Second, isCancelled),
    };

    private RunResult Measure(ComparedSide side, Func<bool> isCancelled)
    {
        var run = new MeasuredRun(side.Scenario);
        run.Play(Pair.Until, () => !isCancelled());
        return run.Read(Pair.Until);
    }
}
