namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Tells members that fail together as one incident, if only the logs of others show it. Of a large cluster, operators
/// give the logs of the servers. With Consul 1.7.3 and 60 members, the verdicts on a lost zone came within 20 s.
/// </summary>
internal static class MassFailures
{
    /// <summary>The smallest number of members of such an incident.</summary>
    public const int MinMembers = 5;

    private const int MaxAtOnce = 8;
    private static readonly TimeSpan MaxGap = TimeSpan.FromSeconds(15);

    /// <summary>Returns these incidents among some failures that no cause explains.</summary>
    public static List<LikelyCause> Find(LogFacts facts, List<LogOutage> unexplained)
    {
        var groups = new List<Group>();
        foreach (var outage in unexplained.Where(outage => IsPlain(facts, outage)).OrderBy(outage => outage.From))
        {
            // Each side of a cut lists the other, so the witnesses have to be the same.
            var group = groups.TakeLast(MaxAtOnce).LastOrDefault(one => one.Accepts(outage));
            if (group is null)
            {
                group = new Group();
                groups.Add(group);
            }

            group.Outages.Add(outage);
            group.Listers.UnionWith(outage.Listers);
        }

        return [.. groups.Where(group => group.Members.Length >= MinMembers).Select(group => Describe(facts, group))];
    }

    /// <summary>Returns whether lines are about so many members that probes and verdicts take long for all.</summary>
    public static bool AreMany(IEnumerable<LogEvent> lines) =>
        lines.DistinctBy(found => found.Subject).Skip(2 * MinMembers).Any();

    // The end of a server, a removal and a member's own lines each need words of their own.
    private static bool IsPlain(LogFacts facts, LogOutage outage) => facts.Log.Program.ReportsProbes
        && outage is { First.IsSecondPool: false, IsEndUnreported: false }
        && (outage.IsOpen || outage.ReturnedAt is not null)
        && !facts.Log.Members[outage.Member].HasLog && !facts.AllServers.Contains(outage.Member)
        && Removals.FindForced(facts, outage) is null;

    private static LikelyCause Describe(LogFacts facts, Group group)
    {
        var outages = group.Outages;
        var members = group.Members;
        var from = outages[0].From;
        var to = outages.Max(outage => outage.To);
        var isOpen = outages[0].IsOpen;
        var witnessEnds = outages.ConvertAll(outage => outage.FindEndOfWitnesses(facts.Log));
        var listers = facts.NamesOf([.. group.Listers.Order()]);
        var verdicts = outages.Select(outage => outage.FirstFailure).OfType<LogEvent>().ToList();
        var when = facts.Between(verdicts.Min(found => found.At), verdicts.Max(found => found.At));
        return new LikelyCause(FaultKind.Unknown, members)
        {
            Title = $"{LogFacts.Count(members.Length, "member")} were listed as failed by {listers} {when}: "
                + $"{facts.NamesOf(members)}. No cause was found.",
            Advice = AdviceSteps.Join(
                "Look for what they have in common: a zone, a machine, a switch, or a deployment at that time.",
                $"Add the log of one of them. It tells whether it ended, or was cut off from {listers}."),
            From = from,
            To = to,
            Period = new IncidentPeriod(from, isOpen ? null : outages.Max(outage => outage.End))
            {
                LastSeen = isOpen && !witnessEnds.Contains(null) ? witnessEnds.Max() : null,
            },
            Outages = outages,
            For = [facts.Cite($"That is in the log of {listers}.", verdicts, _ => true)],
        };
    }

    private sealed class Group
    {
        public List<LogOutage> Outages { get; } = [];

        public HashSet<int> Listers { get; } = [];

        public int[] Members => [.. Outages.Select(outage => outage.Member).Distinct().Order()];

        public bool Accepts(LogOutage outage) => outage.IsOpen == Outages[0].IsOpen
            && outage.From - Outages[^1].From <= MaxGap && Listers.Overlaps(outage.Listers);
    }
}
