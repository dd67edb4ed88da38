using GossipLab.Analysis.Programs;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds the repeated warnings that no missing member is known to cause, such as those of a missing token. An
/// incident of the gossip must not hide them.
/// </summary>
internal static class OwnFaults
{
    private const int MinLines = 5;
    private const int MaxQuoted = 2;

    // The errors of Go about a connection whose other end is away.
    private static readonly string[] OfConnections =
    [
        "connection refused", "i/o timeout", "deadline exceeded", "broken pipe", "connection reset", "no route to host",
        "network is unreachable", "closed network connection", "operation not permitted",
    ];

    private static readonly PhraseSearch Results = new(OfConnections.Concat(ProgramCatalog.Logs
        .SelectMany(log => log.ResultsOfOutages.Concat(log.RoutineWarnings).Concat(log.PassingWarnings))));

    private static readonly PhraseSearch NameRefusals = new(ProgramCatalog.Logs.SelectMany(log => log.NameRefusals));

    private static readonly PhraseSearch StoreErrors = new(ProgramCatalog.Logs.SelectMany(log => log.StoreErrorMarks));
    private static readonly PhraseSearch TlsErrors = new(ProgramCatalog.Logs.SelectMany(log => log.TlsErrorMarks));

    private static readonly PhraseSearch Rejections =
        new(ProgramCatalog.Logs.SelectMany(log => log.RejectedEntryMarks));

    /// <summary>Returns whether a warning follows from a fault that other lines state, and an incident tells.</summary>
    public static bool IsTold(LogFacts facts, RepeatedWarning warning) =>
        (NameRefusals.IsIn(warning.Text) && ReservedNames.Find(facts).Any())
        || (StoreErrors.IsIn(warning.Text) && facts.Log.StoreErrors.Count > 0)
        || (TlsErrors.IsIn(warning.Text) && TlsFailures.AreAt(facts, warning.Last));

    /// <summary>Returns whether a warning is routine, or can follow from a missing member.</summary>
    public static bool IsResultOrRoutine(ReadOnlySpan<char> warning) =>
        Results.IsIn(warning) || warning.Contains("EOF", StringComparison.Ordinal);

    /// <summary>Returns a sentence for the headline if members still repeat such a warning; otherwise null.</summary>
    public static string? DescribeAuthors(LogFacts facts, EndState state)
    {
        int[] authors = [.. Find(facts, state, isLasting: true).Select(one => one.Author).Order()];
        return authors.Length == 0 ? null : $"Repeated warnings of {facts.NamesOf(authors)} may show a further fault.";
    }

    /// <summary>Quotes such warnings, either those that last or those that have stopped.</summary>
    public static IEnumerable<string> Describe(LogFacts facts, EndState state, bool isLasting) =>
        from one in Find(facts, state, isLasting).Take(MaxQuoted)
        let lines = FormattableString.Invariant($"{one.Warning.Count:N0} lines")
        let when = facts.Between(one.Warning.First, one.Warning.Last)
        let doubt = isLasting ? "" : ", which may show a further fault"
        select $"{facts.NameOf(one.Author)} wrote {lines} like this {when}{doubt}: \"{one.Warning.Text}\".";

    // Without the log of a follower whose disk is full, only its leader shows that.
    private static bool IsOfFollower(LogFacts facts, RepeatedWarning warning) =>
        warning.Count >= 2 * MinLines && Rejections.IsIn(warning.Text) && facts.Log.StoreErrors.Count == 0;

    // The most frequent warning of each member.
    private static IEnumerable<(int Author, RepeatedWarning Warning)> Find(
        LogFacts facts, EndState state, bool isLasting)
    {
        var down = state.Absent.Where(one => one.Kind is Absence.Down or Absence.Left).Select(one => one.Member);
        var running = facts.Authors.Except(down).ToHashSet();
        var all =
            from author in facts.Authors
            from warning in facts.Log.Members[author].Warnings
            where warning is { IsOwnFault: true, Count: >= MinLines } || (isLasting && IsOfFollower(facts, warning))
            where !IsTold(facts, warning)
            where (running.Contains(author) && RepeatedWarnings.IsLasting(facts, author, warning)) == isLasting
            orderby warning.Count descending, author, warning.First
            select (author, warning);
        return all.DistinctBy(one => one.author);
    }
}
