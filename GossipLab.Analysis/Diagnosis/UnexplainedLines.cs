using GossipLab.Analysis.Programs;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>A warning or error that no rule reads, and that healthy clusters are not known to write.</summary>
/// <param name="Text">The line.</param>
/// <param name="At">Its time; null if it has none.</param>
/// <param name="IsError">Whether it has the level of an error.</param>
internal readonly record struct UnexplainedLine(string Text, TimeSpan? At, bool IsError);

/// <summary>
/// Keeps such lines of one log. Health has to be proved, so one error at any time rules it out, and so does one
/// warning near the end, unless a planned shutdown explains them.
/// </summary>
internal sealed class UnexplainedLines
{
    private const int MaxLength = 300;
    private const int MaxKept = 32;
    private const int MaxQuoted = 3;
    private const int MinErrors = 3;
    private const int MaxShutdowns = 200;
    private static readonly TimeSpan Leaving = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan NearEnd = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan StartDuration = TimeSpan.FromSeconds(15);
    private static readonly PhraseSearch Levels = new(MessageCounter.LevelMarks);
    private static readonly PhraseSearch Errors = new(MessageCounter.ErrorMarks);
    private static readonly PhraseSearch Closed = new(ProgramCatalog.Logs.SelectMany(log => log.ClosedConnections));
    private static readonly PhraseSearch Routine =
        new(ProgramCatalog.Logs.SelectMany(log => log.RoutineWarnings.Concat(log.UnrelatedWarnings)));

    private readonly List<UnexplainedLine> _errors = [];
    private readonly List<UnexplainedLine> _warnings = [];

    /// <summary>The lines that were kept.</summary>
    public IEnumerable<UnexplainedLine> All => _errors.Concat(_warnings);

    /// <summary>Quotes the latest lines that rule out health; null if there are none.</summary>
    public static string? Describe(LogFacts facts)
    {
        var shutdowns = FindShutdowns(facts);
        var quotes = facts.Log.Members
            .SelectMany((member, author) => member.Unexplained.Select(line => (author, line)))
            .Where(one => one.line.IsError || IsRecent(facts, one.author, one.line))
            .Where(one => !shutdowns.Exists(shutdown => shutdown.Explains(one.author, one.line.At)))
            .OrderByDescending(one => one.line.IsError).ThenByDescending(one => one.line.At)
            .DistinctBy(one => one.author).Take(MaxQuoted)
            .Select(one => $"{facts.NameOf(one.author)} wrote \"{one.line.Text}\".").ToList();
        if (quotes.Count == 0)
        {
            return null;
        }

        return "The gossip shows no fault, but the logs have errors or warnings that the diagnosis cannot explain. "
            + $"{string.Join(' ', quotes)} Look whether such lines still appear.";
    }

    /// <summary>Quotes one of some members with several errors near the end, well after a time; or null.</summary>
    public static string? DescribeLatestErrors(LogFacts facts, List<int> authors, TimeSpan? after)
    {
        foreach (var author in authors)
        {
            var errors = facts.Log.Members[author].Unexplained.Where(line => line.IsError)
                .Where(line => IsRecent(facts, author, line) && !(line.At <= after + Settling)).ToList();
            if (errors.Count >= MinErrors)
            {
                return $"{facts.NameOf(author)} has written errors that no incident explains. The last of these lines: "
                    + $"\"{errors[^1].Text}\".";
            }
        }

        return null;
    }

    /// <summary>Returns whether a warning is about closed connections, at most one for each planned shutdown.</summary>
    public static bool IsOfShutdowns(LogFacts facts, int author, RepeatedWarning warning)
    {
        if (!Closed.IsIn(warning.Text))
        {
            return false;
        }

        var shutdowns = FindShutdowns(facts);
        return warning.Count <= shutdowns.Count && IsExplained(warning.First) && IsExplained(warning.Last);

        bool IsExplained(TimeSpan at) => shutdowns.Exists(shutdown => shutdown.Explains(author, at));
    }

    /// <summary>Keeps a line if it is a warning or an error, and no routine.</summary>
    public void Add(ReadOnlySpan<char> line, TimeSpan? at)
    {
        if (!Levels.IsIn(line) || Routine.IsIn(line))
        {
            return;
        }

        var text = line[..Math.Min(line.Length, MaxLength)].Trim().ToString();
        Keep(new UnexplainedLine(text, at, Errors.IsIn(line)));
    }

    /// <summary>Takes over the lines of a log that continues this one.</summary>
    public void Append(UnexplainedLines later)
    {
        foreach (var line in later.All)
        {
            Keep(line);
        }

        later._errors.Clear();
        later._warnings.Clear();
    }

    // Of very many, the first and the latest are kept.
    private void Keep(UnexplainedLine line)
    {
        var lines = line.IsError ? _errors : _warnings;
        if (lines.Count == MaxKept)
        {
            lines.RemoveAt(1);
        }

        lines.Add(line);
    }

    // Only servers report their start early, or are in a second pool.
    private static List<Shutdown> FindShutdowns(LogFacts facts)
    {
        var servers = facts.Log.Events
            .Where(found => found.IsSecondPool || found is { Kind: LogEventKind.Started, IsLateStart: false })
            .Select(found => found.Subject).ToHashSet();
        var stops = facts.Log.Events.Where(found => found.Kind is LogEventKind.Stopped or LogEventKind.Left
            && found.Author == found.Subject);
        return
        [
            .. from stop in stops.TakeLast(MaxShutdowns)
               let back = facts.Next(stop.Author, LogEventKind.Started, stop.At)?.At ?? stop.At
               select new Shutdown(stop.Author, servers.Contains(stop.Author), stop.At - Leaving, back + Settling),
        ];
    }

    // A process that starts warns of its configuration.
    private static bool IsRecent(LogFacts facts, int author, UnexplainedLine warning) =>
        warning.At is { } at && facts.End - at <= NearEnd
        && !facts.By(author, at - StartDuration, at + StartDuration).Any(found => found.Kind == LogEventKind.Started);

    /// <summary>The time of a planned shutdown. That of a server also breaks the connections of the others.</summary>
    private sealed record Shutdown(int Member, bool IsServer, TimeSpan From, TimeSpan Until)
    {
        public bool Explains(int author, TimeSpan? at) => (IsServer || author == Member) && at >= From && at <= Until;
    }
}
