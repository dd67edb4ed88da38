namespace GossipLab.Analysis.Diagnosis;

/// <summary>Decides which ends of processes are one incident. Its heading must hold for each member.</summary>
internal static class EndGroups
{
    private const int ManyMembers = 3;
    private const int MaxCompared = 8;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2.5);

    // Of a few members that are down together for longer, each is missed.
    private static readonly TimeSpan MaxUnnoticed = TimeSpan.FromSeconds(20);

    // The members of one rolling restart are away for similar times.
    private static readonly TimeSpan MaxDifference = TimeSpan.FromSeconds(30);

    /// <summary>Returns a space and a sentence if only some of the members refuse connections; else nothing.</summary>
    public static string DescribeUnproved(LogFacts facts, List<ProcessEnd> ends)
    {
        int[] refusing = [.. ends.Where(end => end.IsRefusing).Select(end => end.Member).Distinct().Order()];
        int[] others = [.. ends.Select(end => end.Member).Except(refusing).Order()];
        return refusing.Length == 0 || others.Length == 0 || !facts.Log.Program.ReportsProbes ? ""
            : $" Only {facts.NamesOf(refusing)} refused connections, so {facts.NamesOf(others)} may be paused instead.";
    }

    /// <summary>Returns the first end, and those that came together with it or in turn after it.</summary>
    public static List<ProcessEnd> Narrow(LogFacts facts, List<ProcessEnd> group)
    {
        // In a large cluster, it takes long until all are missed.
        var ends = Distinct(group);
        var members = ends.DistinctBy(end => end.Member).Count();
        if (ends.Count < 2 || (facts.Log.Program.ReportsProbes && members > MaxCompared))
        {
            return group;
        }

        var missed = ends.FindAll(end => AreTogether(facts, ends[0], end));
        var together = ends.FindAll(end => missed.Contains(end)
            || (IsQuick(end) && missed.Exists(one => !IsQuick(one) && AreTogether(facts, one, end))));
        if (together.Count > 1)
        {
            return together;
        }

        var turns = ends.TakeWhile((end, place) => IsBack(end) && !WasMissedBefore(facts, end)
            && ends.Count(other => AreTogether(facts, end, other)) == 1 && IsSequence(facts, ends[..(place + 1)])
            && !((end.Until - end.Start - (ends[0].Until - ends[0].Start))?.Duration() > MaxDifference)).ToList();
        return turns.Count >= ManyMembers ? turns : together;
    }

    /// <summary>Returns whether each process was back before the next one ended.</summary>
    public static bool AreInTurn(LogFacts facts, List<ProcessEnd> group)
    {
        var ends = Distinct(group);
        return IsSequence(facts, ends) && !AreTogether(facts, ends[0], ends[^1]);
    }

    /// <summary>Returns whether lines show that several members were not all down at once.</summary>
    /// <remarks>A start does not date the end before it, but another line of the old process does.</remarks>
    public static bool ShowOrder(LogFacts facts, List<ProcessEnd> ends)
    {
        var firsts = ends.OrderBy(end => end.From).DistinctBy(end => end.Member).ToList();
        var back = ends.Min(end => end.Restart?.At);
        return firsts.Count > 1 && (back is not { } at || firsts.Exists(end => end.Start > at
            && (end is not { Outage: null, Shutdown: null } || facts.By(end.Member, at, end.From - Moment).Any())));
    }

    /// <summary>Says when members that came back at different times were all down; empty if never.</summary>
    public static string DescribeOverlap(LogFacts facts, List<ProcessEnd> ends)
    {
        var from = ends.Max(end => end.Start);
        return ends.Count > 1 && ends.TrueForAll(end => end.Kind == EndKind.ShutDownAndRestarted)
            && ends.Min(end => end.Until) is { } until && until - from > Moment
            && ends.Max(end => end.Until) - until > Moment
            ? $" They were down together from {facts.TimeOf(from)} to {facts.TimeOf(until)}." : "";
    }

    /// <summary>Says when each of a few members that crashed together started; empty if at about one time.</summary>
    public static string DescribeStarts(LogFacts facts, List<ProcessEnd> ends)
    {
        var starts = Distinct(ends).Select(end => end.Restart).OfType<LogEvent>().OrderBy(start => start.At).ToList();
        return ends[0].Kind == EndKind.Restarted && starts.Count is > 1 and <= ManyMembers
            && starts[^1].At - starts[0].At > MaxUnnoticed && !AreInTurn(facts, ends)
            ? $" Started: {DataLosses.ListWithTimes(facts, starts)}." : "";
    }

    /// <summary>Returns the names of the members in the order of their ends, as a list in a sentence.</summary>
    public static string NameInOrder(LogFacts facts, List<ProcessEnd> ends) =>
        LogFacts.List([.. ends.OrderBy(end => end.Start).Select(end => end.Member).Distinct().Select(facts.NameOf)]);

    private static List<ProcessEnd> Distinct(List<ProcessEnd> ends) =>
        [.. ends.DistinctBy(end => (end.Member, end.Restart?.At ?? end.From))];

    private static bool AreTogether(LogFacts facts, ProcessEnd one, ProcessEnd other)
    {
        if (one.Start > other.Until + Moment || other.Start > one.Until + Moment)
        {
            return false;
        }

        if ((one.Shutdown?.At - other.Shutdown?.At)?.Duration() is { } apart)
        {
            return apart <= 2 * Moment;
        }

        var distance = (one.From - other.From).Duration();
        if (!facts.Log.Program.ReportsProbes)
        {
            return distance <= Moment && !HasFlagged(facts, one, other) && !HasFlagged(facts, other, one);
        }

        // With probes, it is chance when a member is first missed, and whether it is missed before its restart.
        var isBackTogether = (one.Restart?.At - other.Restart?.At)?.Duration() <= Moment;
        var maxDistance = IsQuick(one) || IsQuick(other) ? MaxUnnoticed : 4 * Moment;
        return distance <= 2 * Moment
            || (isBackTogether && distance <= maxDistance && !RanOn(facts, one, other) && !RanOn(facts, other, one));
    }

    // It ended during another incident, so its restart tells nothing about the time that it was away.
    private static bool WasMissedBefore(LogFacts facts, ProcessEnd end) => end is { Outage: null, Shutdown: null }
        && facts.OutagesOf(end.Member).Any(outage => outage.IsFailed && outage.Contains(end.From));

    // A verdict takes a timeout, so its author has outlived the other one by that much.
    private static bool HasFlagged(LogFacts facts, ProcessEnd one, ProcessEnd other) => one.Restart is { } start
        && facts.By(one.Member, other.From, start.At).Any(found => found.IsFailure && found.Subject == other.Member);

    // It wrote well after the other one was missed.
    private static bool RanOn(LogFacts facts, ProcessEnd one, ProcessEnd other) =>
        one.Restart is { } start && facts.By(one.Member, other.From + Moment, start.At - Moment).Any();

    private static bool IsBack(ProcessEnd end) =>
        end is { Restart: not null, Outage: not { IsListed: true, IsOpen: true } };

    private static bool IsQuick(ProcessEnd end) => end.Restart?.At - end.From <= Moment;

    // Without a majority, a process that has ended is missed only after the return of another.
    private static bool IsSequence(LogFacts facts, List<ProcessEnd> ends) =>
        ends.DistinctBy(end => end.Member).Count() == ends.Count
        && ends.Zip(ends.Skip(1)).All(pair => pair.Second.Start > pair.First.Until
            && !facts.Within(pair.First.Start, pair.Second.Start).Any(one => one.Kind == LogEventKind.LostMajority));
}
