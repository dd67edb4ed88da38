namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds agents that the catalog refuses, because their name belongs to another node ID. The gossip accepts them, so
/// the old entry stays healthy and keeps the name.
/// </summary>
internal static class ReservedNames
{
    private const int MaxAgents = 8;

    /// <summary>Returns an incident for each such agent.</summary>
    public static IEnumerable<LikelyCause> Find(LogFacts facts) => facts.Log.Registrations
        .GroupBy(found => found.Author).Where(own => own.Any(found => found.Kind == LogEventKind.NameTaken))
        .Take(MaxAgents).Select(own => Describe(facts, [.. own]));

    private static LikelyCause Describe(LogFacts facts, List<LogEvent> own)
    {
        var refusals = own.FindAll(found => found.Kind == LogEventKind.NameTaken);
        var name = facts.NameOf(own[0].Author);
        var last = refusals[^1].At;
        var accepted = own.FirstOf(found => found.Kind == LogEventKind.Registered && found.At > last);
        var left = facts.About(own[0].Author, last, facts.End).FirstOf(found => found.Kind == LogEventKind.Left);
        var duplicate = facts.About(own[0].Author).Any(found => found.Kind == LogEventKind.AddressConflict)
            ? "If two agents run under this name, rename the newer one. Otherwise: " : "";
        return new LikelyCause(FaultKind.Rejected, [own[0].Author])
        {
            Title = $"The servers refused to register {name} and its services: the name is reserved for another node "
                + "ID, as after the loss of the data directory.",
            Advice = $"{duplicate}Let {name} leave (consul leave) and start it again; for a server, check first that "
                + "the others keep a majority. A client can also be started with the ID that has reserved the name "
                + "(-node-id).",
            IsStated = true,
            From = refusals[0].At,
            To = last,
            Period = new IncidentPeriod(refusals[0].At, (accepted ?? left)?.At) { LastSeen = last },
            For = [new($"{LogFacts.Count(refusals.Count, "attempt")} failed.", RaftPort.LinesOf(facts, refusals))],
        };
    }
}
