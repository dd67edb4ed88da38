using GossipLab.Analysis.Detectors;

namespace GossipLab.Views.Race;

/// <summary>The texts of the comparison of failure detectors.</summary>
internal static class DetectorText
{
    public const string Title = "A node dies. Who calls it dead first?";

    public const string Question = "Simulated clusters of six nodes get the same fault.";
    public const string AskForBet = "Bet: who marks n3 as failed first?";
    public const string Bet = "Bet";
    public const string YourBet = "your bet";
    public const string SeeChart = "See the chart";
    public const string Results = "Results";
    public const string Alive = "alive";
    public const string Suspect = "suspected";
    public const string Dead = "believed dead";
    public const string Removed = "removed";
    public const string Gauge = "timer, votes or phi: acts at the next check when full";

    public const string TradeOff = "A detector that notices a crash quickly also takes a short pause for one. Move the "
        + "slider to choose how long n3 pauses.";

    public const string Axis = "Chance that a paused node is believed dead";
    public const string Dots = "measured on the real program";
    public const string Slider = "Length of the pause (s)";
    public const string Clusters = "Clusters";
    public const string Limit = "compare 2 to 4";
    public const string Pause = "Pause";
    public const string Killed = "n3 is killed";
    public const string Kill = "kill";
    public const string Tune = "Size matters: find the timeout for your cluster";
    public const string BadPause = "The parameter \"pause\" must be \"kill\", or 0.5 to 30 in steps of 0.5.";
    public const string BadSeed = "The parameter \"seed\" must be a whole number from 0 on.";
    public const string Measuring = "measuring…";

    public static string BadClusters => "The parameter \"clusters\" must name two to four of "
        + $"{string.Join(", ", ComparedDetector.All.Select(detector => detector.Key))}.";

    public static string Fault(TimeSpan? pause) => pause is { } length ? $"n3 pauses for {Seconds(length)}" : Killed;

    public static string BetOn(ComparedDetector detector) => $"Bet on {detector.Name}";

    public static string Stopwatch(TimeSpan elapsed) => Tenths(elapsed > TimeSpan.Zero ? elapsed : TimeSpan.Zero);

    public static string SinceFault(TimeSpan elapsed, TimeSpan? pause) => pause switch
    {
        null when elapsed < TimeSpan.Zero => "n3 will be killed",
        null => "since n3 was killed",
        { } length when elapsed < TimeSpan.Zero => $"n3 will pause for {Seconds(length)}",
        { } length => $"since a pause of {Seconds(length)} began",
    };

    public static string Suspected(TimeSpan after) => $"suspected at {Tenths(after)}";

    // Each detector has its own word, because Akka's "unreachable" removes nobody yet.
    public static string First(ComparedDetector detector, TimeSpan after) =>
        $"\"{detector.Words.Dead.Label}\" at {Tenths(after)}";

    public static string FirstAndLast(ComparedDetector detector, TimeSpan first, TimeSpan last) =>
        $"{First(detector, first)}, all at {Tenths(last)}";

    public static string FalseVerdict(ComparedDetector detector, TimeSpan after) => $"wrongly {First(detector, after)}";

    /// <summary>Tells who has noticed the kill first; empty while nobody has.</summary>
    /// <param name="winner">The first detector that has noticed it; null for none.</param>
    /// <param name="bet">The visitor's choice; null for none.</param>
    public static string Verdict(ComparedDetector? winner, ComparedDetector? bet) => winner switch
    {
        null => "",
        _ when winner == bet => $"You win: in this run {winner.Name} was first, with \"{winner.Words.Dead.Label}\".",
        _ => $"In this run {winner.Name} was first, with \"{winner.Words.Dead.Label}\".",
    };

    public static string Runs(int done) => done < PauseCurve.Seeds
        ? $"{done} of {PauseCurve.Seeds} simulated runs per point" : $"{done} simulated runs per point";

    public static string Source(ComparedDetector detector) =>
        (detector.Cluster is { } cluster ? $"{cluster}; " : "") + $"checked against {detector.Program}";

    public static string Reading(PauseCurve curve, int place) => curve.Failover switch
    {
        _ when place < PauseCurve.Lengths.Count => $"dead in {curve.DeathsAt(place)} of {curve.BySeed.Count} runs",
        { } failover => $"noticed after {Seconds(curve.Detection)}, writes work after {Seconds(failover)} (medians)",
        null => $"noticed after {Seconds(curve.Detection)} (median)",
    };

    public static string Point(ComparedDetector detector, PauseCurve curve, int place) =>
        $"{detector.Name}, pause of {Seconds(TimeSpan.FromSeconds(PauseCurve.Lengths[place]))}: "
        + $"{Reading(curve, place)}. Open a run.";

    public static string Real(MeasuredPause pause) => $"real: {pause.Deaths} of {pause.Runs}";

    /// <summary>Tells what the users of a cluster noticed in one run.</summary>
    /// <param name="run">The outcome.</param>
    /// <param name="trial">The run.</param>
    public static string Outcome(DetectorOutcome run, DetectorTrial trial)
    {
        var words = trial.Scenario.Protocol?.Words ?? Simulation.Protocols.MemberWords.Default;
        string?[] sentences =
        [
            run switch
            {
                { FirstDeath: { } death } => $"\"{words.Dead.Label}\" after {Seconds(death)} at the first node.",
                { FirstSuspicion: not null } => $"only \"{words.Suspect.Label}\", without harm.",
                _ => "nobody notices.",
            },
            run switch
            {
                { Failover: { } failover } => $"Its replica takes over: writes work again after {Seconds(failover)}.",
                { WritesRefusedFor: { } refused } => $"Writes refused for {Seconds(refused)}.",
                { RefusesWrites: true } => "Writes refused until it returns.",
                _ => null,
            },
            run switch
            {
                { Downed: { } downed } => $"Downed for good after {Seconds(downed)}.",
                { FirstDeath: not null, Back: { } back, RefusesWrites: false } =>
                    back.TotalSeconds < 0.1 ? "Back at once." : $"Back {Seconds(back)} after it resumes.",
                _ => null,
            },
            run.HasAccused ? "It accuses healthy nodes." : null,
        ];
        return $"{(trial.Pause is { } pause ? $"Pause of {Seconds(pause)}" : "Kill")}, this run: "
            + string.Join(' ', sentences.OfType<string>());
    }

    private static string Tenths(TimeSpan span) => FormattableString.Invariant($"{span.TotalSeconds:0.0}\u00A0s");

    private static string Seconds(TimeSpan span) => FormattableString.Invariant($"{span.TotalSeconds:0.#}\u00A0s");
}

/// <summary>The test ids of the comparison of failure detectors.</summary>
internal static class DetectorTestIds
{
    public const string Page = "detectors";
    public const string Race = "race";
    public const string Stopwatch = "stopwatch";
    public const string Verdict = "race-verdict";
    public const string SeeChart = "see-chart";
    public const string EntryPrefix = "entry-";
    public const string StatusPrefix = "entry-status-";
    public const string BetPrefix = "bet-";
    public const string Chart = "pause-chart";
    public const string Slider = "pause-length";
    public const string Table = "pause-table";
    public const string TableToggle = "pause-table-toggle";
    public const string Error = "detectors-error";
    public const string ChoicePrefix = "detector-";
    public const string ReadingPrefix = "reading-";
    public const string OutcomePrefix = "outcome-";
}
