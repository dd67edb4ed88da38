namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds nodes that announce a loopback address to other machines. Each other node then connects to itself, and reports
/// that address for its own id too. It keeps it after the correction and after a restart. Nobody is flagged. Seen with
/// Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
internal static class LoopbackAddresses
{
    private const string Repair = "Look at the line \"myself\" in CLUSTER NODES on each node. If it has that address, "
        + "run CLUSTER MEET with the right one on another node: a restart does not help.";

    private const int MaxIncidents = 8;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    /// <summary>Returns the log in which such a report on the own id is one about the announcing node.</summary>
    public static ClusterLog Mark(ClusterLog log)
    {
        var changes = log.Events.Where(found => found is { Kind: LogEventKind.AddressChanged, Address: >= 0 }
            && LogAddress.IsLocal(log.Addresses[found.Address]));
        var announcers = new Dictionary<LogEvent, int>();
        foreach (var own in changes.GroupBy(found => found.Author))
        {
            foreach (var (change, next) in own.Zip(own.Skip(1)))
            {
                if (next.Address == change.Address && next.At - change.At <= Moment && IsOwnId(next, change)
                    && !announcers.ContainsKey(change))
                {
                    announcers[next] = change.Subject;
                }
            }
        }

        return announcers.Count == 0 ? log : log with { Events = log.Events.Select(WithAnnouncer).ToArray() };

        LogEvent WithAnnouncer(LogEvent found) => announcers.TryGetValue(found, out var announcer)
            ? found with { Kind = LogEventKind.ReachedItself, Subject = announcer } : found;

        // A log without its start does not tell its id.
        bool IsOwnId(LogEvent next, LogEvent change) => next.Subject != change.Subject
            && (next.Subject == next.Author || !log.Members[next.Subject].HasFile);
    }

    /// <summary>Returns an incident for each such node.</summary>
    public static IEnumerable<LikelyCause> Find(LogFacts facts) => facts.Log.Side.Of(LogEventKind.ReachedItself)
        .GroupBy(found => found.Subject).TakeLast(MaxIncidents)
        .Select(lines => Describe(facts, LogFacts.Split(lines, ProblemPeriod.Pause)[^1]));

    private static LikelyCause Describe(LogFacts facts, List<LogEvent> lines)
    {
        var member = lines[0].Subject;
        var what = $"{facts.AddressOf(lines[0])}, which leads every other machine to itself.";
        var cause = new LikelyCause(FaultKind.WrongAddress, [member])
        {
            Title = $"{facts.NameOf(member)} announces {what} Neither its replicas nor clients find it there.",
            Advice = $"Correct its cluster-announce-ip. {Repair}",
            IsStated = true,
            From = lines[0].At,
            To = lines[^1].At,
            Period = new IncidentPeriod(lines[0].At, Until: null),
            For = [new("Other nodes then report that address for their own id.", facts.LinesOf(lines))],
        };
        if (facts.About(member, lines[^1].At, facts.End).FirstOf(IsCorrection) is not { } correction)
        {
            return cause;
        }

        var names = facts.NamesOf([.. lines.Select(found => found.Author).Distinct().Order()]);
        return cause with
        {
            Title = $"{facts.NameOf(member)} announced {what} That was corrected at {facts.TimeOf(correction.At)}, but "
                + $"{names} can still give that address to clients as their own.",
            Advice = Repair,
            Period = cause.Period with { LastSeen = correction.At },
        };

        bool IsCorrection(LogEvent found) =>
            found.Kind == LogEventKind.AddressChanged && !LogAddress.IsLocal(facts.AddressOf(found));
    }
}
