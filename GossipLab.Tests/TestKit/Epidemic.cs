using GossipLab.Analysis.Papers;
using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;

namespace GossipLab.Tests.TestKit;

/// <summary>Runs the synchronous model of the papers many times. Run number i has seed i.</summary>
internal static class Epidemic
{
    /// <summary>Returns the number of rounds until all nodes were informed, for each run.</summary>
    public static Sample RoundsUntilAllKnow(int nodes, DisseminationOptions spread, int runs, Ratio loss = default)
    {
        var sample = new Sample();
        for (ulong seed = 1; seed <= (ulong)runs; seed++)
        {
            sample.Add(SynchronousRun.RunUntilAllInformed(SynchronousRun.Start(nodes, spread, seed, loss)));
        }

        return sample;
    }

    /// <summary>Returns the results of spreading a rumor until its stop rule ends it.</summary>
    public static Outcome RunToTheEnd(int nodes, DisseminationOptions spread, int rounds, int runs)
    {
        var outcome = new Outcome();
        for (ulong seed = 1; seed <= (ulong)runs; seed++)
        {
            var end = RumorOutcome.Of(nodes, spread, rounds, seed);
            outcome.Residue.Add(end.Residue);
            outcome.Traffic.Add(end.Traffic);
            outcome.LastRound.Add(end.LastRound);
        }

        return outcome;
    }

    /// <summary>The measurements in Demers' tables.</summary>
    internal sealed class Outcome
    {
        /// <summary>The share of nodes that were never informed (s).</summary>
        public Sample Residue { get; } = new();

        /// <summary>Number of messages with the value per node (m). Feedback is not counted.</summary>
        public Sample Traffic { get; } = new();

        /// <summary>The round in which the last informed node learned the value (t_last).</summary>
        public Sample LastRound { get; } = new();
    }
}
