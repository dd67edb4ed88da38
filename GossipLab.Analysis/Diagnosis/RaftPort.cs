namespace GossipLab.Analysis.Diagnosis;

/// <summary>What refused connections to the port of Raft tell about a server: no process listens there.</summary>
internal static class RaftPort
{
    private const int MaxCited = 2;

    // A leader tries a server again after 10 s at the latest.
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(20);

    /// <summary>Returns the refusals of a member. The port tells the member only if no other has that host.</summary>
    public static IEnumerable<LogEvent> RefusalsOf(LogFacts facts, int member)
    {
        if (facts.Log.RaftRefusals.Count == 0)
        {
            return [];
        }

        var others = Enumerable.Range(0, facts.MemberCount).Where(other => other != member).SelectMany(HostsOf);
        var own = HostsOf(member).Except(others).ToHashSet();
        return facts.Log.RaftRefusals.Where(found =>
            found.Subject == member || own.Contains(LogAddress.Host(facts.AddressOf(found))));

        IEnumerable<string> HostsOf(int one) => facts.Log.Members[one].Addresses.Select(LogAddress.Host);
    }

    /// <summary>Returns the refusals of a member that is missed, from the end of its log on.</summary>
    public static IEnumerable<LogEvent> During(LogFacts facts, LogOutage outage) => AfterLog(facts, outage.Member)
        .Where(found => found.At >= outage.From - MaxPause && (outage.IsOpen || found.At <= outage.End));

    /// <summary>Returns an incident for each member that nobody misses, but that is silent and refuses.</summary>
    public static IEnumerable<LikelyCause> FindStopped(LogFacts facts, EndState state)
    {
        foreach (var (member, _, last) in state.Absent.Where(one => one.Kind == Absence.Silent))
        {
            var refusals = AfterLog(facts, member).ToList();
            if (refusals.Count == 0 || facts.End - refusals[^1].At > MaxPause)
            {
                continue;
            }

            var first = refusals[0].At;
            yield return new LikelyCause(FaultKind.StoppedProcess, [member])
            {
                Title = $"{facts.NameOf(member)} stopped between {LogTime.Write(last)}, when its log ends, and "
                    + $"{LogTime.Write(first)}.",
                Advice = StoppedProcesses.Advice,
                IsStated = true,
                From = first,
                To = refusals[^1].At,
                Period = new IncidentPeriod(first, Until: null),
                For = [Cite(facts, refusals)],
            };
        }
    }

    /// <summary>Returns refusals as evidence.</summary>
    public static LogEvidence Cite(LogFacts facts, List<LogEvent> refusals) => new(
        $"At least {LogFacts.Count(refusals.Count, "connection")} to the port of Raft refused: no process listened.",
        [
            .. refusals.Where(found => found.Line >= 0).Take(MaxCited)
                .Select(found => $"{facts.NameOf(found.Author)}: {facts.Log.Texts[found.Line]}"),
        ]);

    private static IEnumerable<LogEvent> AfterLog(LogFacts facts, int member) =>
        RefusalsOf(facts, member).Where(found => !(found.At <= facts.Log.Members[member].Last));
}
