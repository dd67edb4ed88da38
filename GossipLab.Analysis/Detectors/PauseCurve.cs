using GossipLab.Analysis.Runs;
using GossipLab.Simulation.Protocols;

namespace GossipLab.Analysis.Detectors;

/// <summary>The runs of one failure detector with one seed.</summary>
/// <param name="Deaths">For each of <see cref="PauseCurve.Lengths"/>, whether that pause ended in a death.</param>
/// <param name="Detection">Time from a kill until the first node believes the killed one dead.</param>
public sealed record PauseRuns(IReadOnlyList<bool> Deaths, TimeSpan Detection)
{
    /// <summary>Time from a kill until a replica has taken over; null without replicas.</summary>
    public TimeSpan? Failover { get; init; }
}

/// <summary>The chance of a false death over the length of a pause.</summary>
/// <param name="BySeed">The runs with the seeds 1, 2, 3 and so on; at least one.</param>
public sealed record PauseCurve(IReadOnlyList<PauseRuns> BySeed)
{
    /// <summary>Number of seeds of a complete curve.</summary>
    public const int Seeds = 40;

    /// <summary>The lengths of the pauses, in seconds: 0.5 to 30 in steps of 0.5.</summary>
    public static IReadOnlyList<double> Lengths { get; } = [.. Enumerable.Range(1, 60).Select(halves => halves / 2.0)];

    /// <summary>The median time from a kill until the first node believes the killed one dead.</summary>
    public TimeSpan Detection =>
        TimeSpan.FromSeconds(Band.Of([.. BySeed.Select(runs => runs.Detection.TotalSeconds)]).Median);

    /// <summary>The median time from a kill until writes work again; null without replicas.</summary>
    public TimeSpan? Failover => DetectorOutcome.MedianOf(BySeed.Select(runs => runs.Failover));

    /// <summary>Plays the pauses of all lengths, and a kill.</summary>
    /// <param name="detector">The failure detector.</param>
    /// <param name="seed">The seed of the runs.</param>
    public static PauseRuns Measure(ComparedDetector detector, ulong seed)
    {
        var trial = new DetectorTrial(detector.Node, Pause: null) { Seed = seed };
        var play = trial.Prepare();

        // Runs with the same seed are identical until the node resumes, so the longest pause tells of all long ones.
        var death = play(TimeSpan.FromSeconds(Lengths[^1])).FirstDeath;
        var deaths = Lengths.Select(TimeSpan.FromSeconds)
            .Select(pause => pause > death || play(pause).FirstDeath is not null).ToList();
        var kill = play(null);
        return new([.. deaths], kill.FirstDeath ?? TimeSpan.MaxValue) { Failover = kill.Failover };
    }

    /// <summary>Returns the number of runs that ended in a death.</summary>
    /// <param name="place">The place of the length in <see cref="Lengths"/>.</param>
    public int DeathsAt(int place) => BySeed.Count(runs => runs.Deaths[place]);

    /// <summary>Returns the seed of the first run that ended in a death; 1 if none did.</summary>
    /// <param name="place">The place of the length in <see cref="Lengths"/>.</param>
    public ulong FindSeed(int place) =>
        (ulong)(BySeed.TakeWhile(runs => !runs.Deaths[place]).Count() % BySeed.Count + 1);
}
