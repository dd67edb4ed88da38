using GossipLab.Analysis.Programs;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Notices logs that have only their lines about trouble, as after "grep" or at level WARN. They can lack starts,
/// suspicions and returns, so nothing follows from a line that is missing.
/// </summary>
internal sealed class FilteredLogs
{
    /// <summary>The line that grep writes between two matches and their context.</summary>
    public const string Separator = "--";

    private const string Gaps = "The lines \"--\" suggest that grep has left out parts of these logs. They can then "
        + "lack starts, failures and returns, and the real state can be another. Use all lines.";

    private const string Reservation = "Every line is a warning or has a word such as \"fail\", so these logs may "
        + "be filtered. They can then lack starts, failures and returns, and the real state can be another. Use all "
        + "lines, at level INFO. Logs that were just rotated can look the same: then add the older files.";

    // A single log can have a few such lines in a row by chance.
    private const int MinLinesOfOne = 20;

    private static readonly string[] Words = ["fail", "err", "warn", " # "];
    private static readonly PhraseSearch Levels =
        new([.. MessageCounter.LevelMarks, "[INFO]", "[DEBUG]", "level=", "level\":"]);

    // Syslog drops the level of a line.
    private static readonly PhraseSearch KnownWarnings = new(ProgramCatalog.Logs.SelectMany(log => log.PassingWarnings)
        .Concat(KnownPhrases.All.Where(phrase => phrase.Kind == LogEventKind.Exited).Select(phrase => phrase.Text)));

    private long _lines;
    private bool _hasLevels;

    /// <summary>Whether there is a line that a filter for trouble would have dropped.</summary>
    public bool HasOtherLine { get; set; }

    /// <summary>Whether a file has the <see cref="Separator"/>.</summary>
    public bool HasGaps { get; set; }

    /// <summary>Returns the reservation for logs that count as filtered.</summary>
    public static string Describe(ClusterLog log) => log.HasGaps ? Gaps : Reservation;

    /// <summary>Returns whether a cause rests on a missing line of a kind that such logs can lack.</summary>
    public static bool RulesOut(LogFacts facts, LikelyCause cause) => facts.Log.IsFiltered && cause.Kind
        is FaultKind.FrozenProcess or FaultKind.StoppedProcess or FaultKind.StoppedOrHung or FaultKind.MassRestart
        or FaultKind.Partition or FaultKind.BlockedTcp or FaultKind.LargePackets or FaultKind.BlockedRaft
        or FaultKind.SecondPool or FaultKind.PartialPartition;

    /// <summary>Returns an incident that is not said to last, because the line with its end can be missing.</summary>
    public static LikelyCause Amend(LogFacts facts, LikelyCause incident) =>
        facts.Log.IsFiltered && incident.Period is { Until: null, LastSeen: null }
            ? incident with { Period = incident.Period with { LastSeen = incident.To } } : incident;

    /// <summary>Returns the state with the nodes that refuse commands, unless a filter has dropped the end.</summary>
    /// <remarks>After a rotation, the first lines of an outage are all that a log has.</remarks>
    public static EndState WithRefusals(LogFacts facts, EndState state, int[] refusing)
    {
        var repair = facts.Log.Events.LastOf(found => found.Kind is LogEventKind.Promoted or LogEventKind.Joined);
        int[] members =
            [.. refusing.Where(member => !(facts.By(member).LastOf(MajorityLosses.IsRefusal)?.At < repair?.At))];
        var refuse = members.Length == 1 ? "refuses" : "refuse";
        return members.Length == 0 ? state : state.WithHeadline(
            $"Unless a filter or the log level hides a recovery, {facts.NamesOf(members)} still {refuse} commands.");
    }

    /// <summary>Returns whether a filter for trouble can have kept a line.</summary>
    private static bool PassesFilter(ReadOnlySpan<char> line)
    {
        foreach (var word in Words)
        {
            if (line.Contains(word, StringComparison.OrdinalIgnoreCase))
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Looks at a line that has a time.</summary>
    public void Add(ReadOnlySpan<char> line)
    {
        if (HasOtherLine && _hasLevels)
        {
            return;
        }

        // A greeting has no level, and is written at each. Only a collector gives it a time.
        var hasLevel = Levels.IsIn(line) || LogForms.IsKnown(line);
        if (hasLevel && !_hasLevels)
        {
            _hasLevels = true;
            _lines = 0;
            HasOtherLine = false;
        }

        if (hasLevel == _hasLevels && !HasOtherLine)
        {
            _lines++;
            HasOtherLine = !PassesFilter(line) && (hasLevel || !KnownWarnings.IsIn(line));
        }
    }

    /// <summary>Returns whether the lines of some logs seem to be filtered.</summary>
    /// <remarks>A member that misses others can write only accusations, which have the word "failed".</remarks>
    public bool AreFiltered(int logCount, long accusations) =>
        HasGaps || (!HasOtherLine && _lines > accusations && (logCount > 1 || _lines >= MinLinesOfOne));
}
