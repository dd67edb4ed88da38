using GossipLab.Analysis.Detectors;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Views.Game;

/// <summary>How a lab plays the game "You are the detector".</summary>
internal static class GamePlay
{
    private const int SeedCount = 1_000_000;

    private static readonly TimeSpan FullBar = TimeSpan.FromSeconds(15);

    /// <summary>The pace at which the game is shown again after its end.</summary>
    public static Pace ReplayPace { get; } = Pace.Narrated(4);

    /// <summary>Returns the seed of a new game.</summary>
    public static ulong DrawSeed() => (ulong)Random.Shared.Next(SeedCount);

    /// <summary>Returns the game with the faults of a seed, as the player sees it.</summary>
    public static Scene SceneOf(ulong seed) => new(new DetectorGame(seed).Scenario)
    {
        End = DetectorGame.End,
        Pace = Pace.At(1),
        Lens = DetectorGame.Player,
    };

    /// <summary>Returns whether the game is over. The replay goes back in time, but the branch keeps its end.</summary>
    public static bool HasEnded(LabView view) => view.HasEnded || view.Timeline.Branch.Edge >= DetectorGame.End;

    /// <summary>Returns the score of the player, and then those of the rivals with the same faults.</summary>
    public static GameScore[] Score(Scenario played)
    {
        var game = new DetectorGame(played.Seed);
        return [game.Score(played), .. DetectorGame.Rivals.Select(game.Score)];
    }

    /// <summary>Returns how much of its bar a silence fills, 0 to 1.</summary>
    public static double ShareOf(TimeSpan silence) => Math.Min(1, silence / FullBar);
}
