using GossipLab.Core.Dissemination;

namespace GossipLab.Analysis.Papers;

/// <summary>
/// Demers et al. 1987, section 1.4: results of rumor mongering, in which sites lose interest, at 1,000 sites.
/// </summary>
internal static class DemersTables
{
    private const int Sites = 1_000;
    private const string Title = "Demers et al.: ";
    private const string Source =
        "Demers et al., \"Epidemic algorithms for replicated database maintenance\", PODC 1987 (CSL-89-1, page 10), ";

    private static readonly string[] Quantities =
        ["residue s", "traffic m, messages a site", "t_last, rounds"];

    // k, then s, m and t_last as printed in the paper.
    private static readonly (int K, double Residue, double Traffic, double Last)[] Push =
    [
        (1, 0.18, 1.7, 16.8), (2, 0.037, 3.3, 16.9), (3, 0.011, 4.5, 17.4), (4, 0.0036, 5.6, 17.5),
        (5, 0.0012, 6.7, 17.7),
    ];

    private static readonly (int K, double Residue, double Traffic, double Last)[] Blind =
    [
        (1, 0.96, 0.04, 38), (2, 0.20, 1.6, 33), (3, 0.060, 2.8, 32), (4, 0.021, 3.9, 32), (5, 0.008, 4.9, 32),
    ];

    private static readonly (int K, double Residue, double Traffic, double Last)[] Pull =
    [
        (1, 0.031, 2.7, 17.63), (2, 0.00058, 4.49, 15.39), (3, 0.000004, 6.09, 14.00),
    ];

    /// <summary>Reproduces table 1: push with feedback and counter.</summary>
    /// <param name="runs">Number of runs per line.</param>
    public static PaperTable CounterTable(int runs) => new(
        Title + "push, feedback and counter", Source + "table 1.",
        Setup("pushes to one site per round and stops after k useless contacts in a row"), "k", Quantities,
        [.. Push.Select(line => Line(line, With(DisseminationMode.Push, StopRule.FeedbackCounter), 32, runs))], runs,
        "The results match only if \"already informed\" refers to the state at the start of the round, and if a useful "
        + "contact resets the counter. t_ave is omitted: no definition known to us gives the printed 11 to 12.8.");

    /// <summary>Reproduces table 2: push, blind and coin.</summary>
    /// <param name="runs">Number of runs per line.</param>
    public static PaperTable CoinTable(int runs) => new(
        Title + "push, blind and coin", Source + "table 2.",
        Setup("pushes to one site per round and stops after each contact with probability 1/k"), "k", Quantities,
        [.. Blind.Select(line => Line(line, With(DisseminationMode.Push, StopRule.BlindCoin), 90, runs))], runs,
        "With k = 1 the rumor reaches only a few sites; how long it lasts there is mostly random, so t_last differs.");

    /// <summary>Reproduces table 3: pull with feedback and counter.</summary>
    /// <param name="runs">Number of runs per line.</param>
    public static PaperTable PullTable(int runs) => new(
        Title + "pull, feedback and counter",
        "The same paper, table 3. Its numbers come from a secondary source; a separate simulator with the stated rules "
        + "gave 0.0314, 0.00058 and 0.0000045.",
        Setup("asks one site per round; a site that still spreads the rumor answers, and stops after k rounds in a row "
            + "in which no requesting site needed it"),
        "k", Quantities,
        [.. Pull.Select(line => Line(line, With(DisseminationMode.Pull, StopRule.FeedbackCounter), 40, runs))], runs,
        "At k = 3, four sites in a million remain uninformed: fewer than these runs can resolve.");

    private static string Setup(string rule) =>
        $"{Sites} sites in the engine, ticks in lockstep, messages arrive within the round, one site has the value "
        + $"before the first round. Each informed site {rule}.";

    private static DisseminationOptions With(DisseminationMode mode, StopRule stop) =>
        new() { Mode = mode, FanOut = 1, Stop = stop };

    private static PaperLine Line(
        (int K, double Residue, double Traffic, double Last) printed, DisseminationOptions spread, int rounds, int runs)
    {
        var stopping = spread with { StopAfter = printed.K };
        var ends = Seeds.Play(runs, seed => RumorOutcome.Of(Sites, stopping, rounds, seed));
        return new PaperLine($"{printed.K}",
        [
            PaperFigure.Of(printed.Residue, [.. ends.Select(end => end.Residue)]),
            PaperFigure.Of(printed.Traffic, [.. ends.Select(end => end.Traffic)]),
            PaperFigure.Of(printed.Last, [.. ends.Select(end => (double)end.LastRound)]),
        ]);
    }
}
