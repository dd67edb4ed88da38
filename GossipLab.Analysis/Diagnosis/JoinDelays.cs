namespace GossipLab.Analysis.Diagnosis;

/// <summary>Reports failed attempts to join that give no cause: there are too few, or a later one succeeded.</summary>
internal static class JoinDelays
{
    private const int MaxMembers = 8;
    private const string Advice = "Check that the contacts run, that their addresses are right, and that nothing "
        + "blocks the gossip port for TCP. A cut of the network can cause the same lines.";

    // Members that start together meet within this time.
    private static readonly TimeSpan MinDelay = TimeSpan.FromSeconds(20);

    // An attempt waits 10 s for each of its contacts, and then reports all errors.
    private static readonly TimeSpan MaxAttempt = TimeSpan.FromSeconds(45);

    /// <summary>Returns an incident for each member that stayed alone although a contact had been started.</summary>
    public static IEnumerable<LikelyCause> FindIncidents(LogFacts facts, List<LikelyCause> causes) =>
        from delay in Find(facts)
        where delay.HasRunningContact && !IsExplained(delay, causes)
        select new LikelyCause(FaultKind.Unknown, [delay.Last.Author])
        {
            Title = $"{facts.AuthorOf(delay.Last)} {DescribeAttempts(facts, delay)} No cause was found.",
            Advice = Advice,
            From = delay.Attempts[0].At,
            To = delay.Last.At,
            Period = new IncidentPeriod(delay.Attempts[0].At, delay.MetAt) { LastSeen = delay.Last.At },
            For = [facts.Cite("Its attempts failed.", delay.Attempts.ToHashSet().Contains)],
        };

    /// <summary>Returns the delays that a contact which started late can explain.</summary>
    public static IEnumerable<string> FindNotes(LogFacts facts, List<LikelyCause> causes) =>
        from delay in Find(facts)
        where delay is { HasRunningContact: false, MetAt: not null } && !IsExplained(delay, causes)
        group facts.AuthorOf(delay.Last) by DescribeAttempts(facts, delay) into same
        select $"{LogFacts.List([.. same])} {same.Key} That is normal if the contacts started later.";

    /// <summary>Returns why logs without other problems are not those of a healthy cluster; null if they are.</summary>
    public static string? FindDoubt(LogFacts facts) => Find(facts).Find(delay => delay.HasRunningContact) is { } first
        ? $"{facts.NameOf(first.Last.Author)} could not join a contact that had been started before it." : null;

    // The end of a contact is noticed only some seconds after it has begun to refuse.
    private static bool IsExplained(Delay delay, List<LikelyCause> causes) => causes.Exists(cause =>
        cause.Problems.Contains(delay.Last) || (cause.Period.From <= delay.Last.At + StoppedProcesses.Ending
            && !(cause.Period.Until < delay.Attempts[0].At) && cause.Members.Any(delay.Last.Concerns)));

    private static string DescribeAttempts(LogFacts facts, Delay delay)
    {
        var contacts = delay.Attempts.Select(facts.AddressOf).Distinct().Order(StringComparer.Ordinal);
        var end = delay.MetAt is { } at
            ? $"The first contact with another member was at {facts.TimeOf(at)}."
            : "No known line reports a later success.";
        return $"could not join {LogFacts.List([.. contacts])}. The last error, at "
            + $"{facts.TimeOf(delay.Last.At)}: {FailedJoins.Reason(delay.Last.Kind)}. {end}";
    }

    private static List<Delay> Find(LogFacts facts) =>
        [.. facts.Authors.Select(author => Of(facts, author)).OfType<Delay>().Take(MaxMembers)];

    private static Delay? Of(LogFacts facts, int author)
    {
        if (facts.By(author).LastOf(found => found.Kind == LogEventKind.Started) is not { } start)
        {
            return null;
        }

        var met = facts.By(author, start.At, facts.End)
            .FirstOf(found => FailedJoins.IsCompany(found) || found.Kind == LogEventKind.JoinSucceeded);
        var end = met?.At ?? facts.Log.Members[author].Last ?? start.At;
        var attempts = facts.By(author, start.At, end).Where(found => found.IsJoin && found.Subject != author
            && (found.IsConnectionError || found.Kind == LogEventKind.Unresolved)).ToList();
        if (attempts.Count == 0 || end - start.At < MinDelay)
        {
            return null;
        }

        var since = new[] { start.At - MinDelay / 4, attempts[^1].At - MaxAttempt }.Max();
        return new Delay(attempts, met?.At, attempts.Select(found => found.Subject).Distinct().Any(WasRunning));

        bool WasRunning(int contact) => facts.Log.Members[contact].First < since
            && !facts.By(contact, since, end).Any(OwnLines.IsStartOrStop) && !facts.HasLeft(contact);
    }

    private sealed record Delay(List<LogEvent> Attempts, TimeSpan? MetAt, bool HasRunningContact)
    {
        public LogEvent Last => Attempts[^1];
    }
}
