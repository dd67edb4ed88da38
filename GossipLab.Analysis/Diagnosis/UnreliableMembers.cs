namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds a member whose probes fail now and then in both directions, beside the incidents. No verdict follows, so it
/// is not among the failures that each get an incident, and a louder fault would hide it.
/// </summary>
internal static class UnreliableMembers
{
    private const int MinLines = 5;
    private const int MinPeers = 3;
    private const double MinShare = 0.8;
    private static readonly TimeSpan Recent = TimeSpan.FromMinutes(2);

    // A cut of some seconds gives the same lines, but all at once.
    private static readonly TimeSpan MinSpan = TimeSpan.FromSeconds(15);

    // Suspicions go around for a while after a repair.
    private static readonly TimeSpan Aftermath = TimeSpan.FromSeconds(30);

    /// <summary>Returns an incident without a cause if the last unexplained problems have such a member.</summary>
    public static List<LikelyCause> Find(LogFacts facts, List<LikelyCause> incidents)
    {
        // Without another incident, the summary tells these problems.
        if (incidents.Count == 0)
        {
            return [];
        }

        var misses = facts.Within(facts.End - Recent, facts.End)
            .Where(found => found.Kind is LogEventKind.Suspicion or LogEventKind.OnlyTcpAnswered
                || found is { Kind: LogEventKind.ConnectionSilent, IsSync: false })
            .Where(found => !found.IsSecondPool && !facts.IsOfLeave(found))
            .Where(found => !incidents.Exists(one => CanCause(one, found))).ToList();
        if (misses.Count < MinLines || misses[^1].At - misses[0].At < MinSpan)
        {
            return [];
        }

        var counts = misses.SelectMany(found => new[] { found.Author, found.Subject }).CountBy(one => one);
        var member = counts.MaxBy(one => one.Value).Key;

        // The failure of another member is not where the trouble of this one begins.
        // Before its own log begins, it may have been restarting.
        var own = misses.Where(found => found.Concerns(member))
            .Where(found => !LogCoverage.BeginsAfter(facts.Log.Members[member], found.At))
            .SkipWhile(found => found.Subject != member
                && facts.OutagesOf(found.Subject).Any(outage => outage.IsFailed && outage.Contains(found.At))).ToList();
        int[] peers = [.. own.Select(one => one.Author == member ? one.Subject : one.Author).Distinct().Order()];
        var isMutual = own.Exists(found => found.Author == member) && own.Exists(found => found.Subject == member);
        return isMutual && peers.Length >= MinPeers && own.Count >= MinShare * misses.Count
            ? [Describe(facts, member, peers, own)] : [];
    }

    // A short failure without a cause can be a result of these probes. Connections that the gossip does not miss,
    // as to the port for requests, cause none.
    private static bool CanCause(LikelyCause incident, LogEvent miss) =>
        (incident.Members.Count == 0 || incident.Members.Any(miss.Concerns))
        && incident is not { Kind: FaultKind.Unknown, IsStated: false, Outages: [], Period.LastSeen: not null }
        && miss.At >= incident.Period.From - LeadOf(incident) && !(incident.Period.Until < miss.At - Aftermath)
        && !(incident is { Problems: [], Outages: [] } && incident.Period.LastSeen < miss.At - MinSpan)
        && !(incident.Kind == FaultKind.Unknown && incident.Period.Until - incident.Period.From < Aftermath / 2);

    // Several members miss a frozen process within seconds, and that dates its incident.
    private static TimeSpan LeadOf(LikelyCause incident) =>
        incident.Kind == FaultKind.FrozenProcess ? StoppedProcesses.Ending : Aftermath;

    private static LikelyCause Describe(LogFacts facts, int member, int[] peers, List<LogEvent> misses) =>
        new(FaultKind.Unknown, [member])
        {
            Title = $"Probes between {facts.NameOf(member)} and other members ({facts.NamesOf(peers)}) failed in both "
                + "directions. No cause was found.",
            Advice = $"Look for lost packets on the network of {facts.NameOf(member)}, and at its load.",
            IsStated = true,
            From = misses[0].At,
            To = misses[^1].At,
            Period = new IncidentPeriod(misses[0].At, Until: null) { LastSeen = misses[^1].At },
            For = [new($"{LogFacts.Count(misses.Count, "probe")} failed.", facts.LinesOf(misses))],
        };
}
