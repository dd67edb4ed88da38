namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds the times in which all members were down at once. No process is left then to report that.</summary>
internal static class TotalOutages
{
    private const int MinMembers = 3;
    private const int MaxRestarts = 200;
    private const int MaxListed = 10;
    private const int MaxSteps = 4;

    // A process writes some lines before the one that is known as its start.
    private static readonly TimeSpan Starting = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxUnnoticed = TimeSpan.FromSeconds(30);

    /// <summary>Returns the starts that end such a time: for each, the first start of every member.</summary>
    public static IEnumerable<List<LogEvent>> FindStarts(LogFacts facts)
    {
        var restarts = facts.Restarts.TakeLast(MaxRestarts).ToList();
        var told = new HashSet<LogEvent>();
        foreach (var first in restarts.Where(start => !told.Contains(start)))
        {
            var starts = restarts.Where(start => start.At >= first.At).DistinctBy(start => start.Author)
                .Where(start => !HasRun(facts, start, first.At)).ToList();
            var others = facts.Authors.Except(starts.Select(start => start.Author))
                .Where(member => !LogCoverage.JoinsAfter(facts, member, first.At + MaxUnnoticed));
            if (starts.Count >= MinMembers && others.All(member => facts.Log.Members[member].Last < first.At))
            {
                told.UnionWith(starts);
                yield return starts;
            }
        }
    }

    /// <summary>Returns the further members that have written nothing since all crashed, and are not named.</summary>
    /// <remarks>The others miss them only after a timeout, or never.</remarks>
    public static List<AbsentMember> FindUnstarted(LogFacts facts, List<AbsentMember> known)
    {
        if (facts.StartsAfterTotalOutages is not [.., [var first, ..]] || FindCrashedWith(facts, first).Count == 0
            || facts.End - first.At > MaxUnnoticed)
        {
            return [];
        }

        var silent = facts.Authors.Except(known.Select(one => one.Member))
            .Where(member => facts.Log.Members[member].Last < first.At - Starting);
        return [.. silent.Select(member => SilentMembers.Of(facts, member))];
    }

    /// <summary>Returns the latest of these times as effects.</summary>
    public static IEnumerable<Interruption> Find(LogFacts facts) =>
        facts.StartsAfterTotalOutages.TakeLast(MaxListed).Select(starts => Describe(facts, starts));

    /// <summary>Returns the effect if every member with a log is shut down at its end; otherwise none.</summary>
    public static IEnumerable<Interruption> FindLasting(LogFacts facts)
    {
        if (FindFinalShutdowns(facts) is not [.., var last])
        {
            yield break;
        }

        var rescue = !facts.Log.Program.HasReplicas ? ""
            : " Copy the data files of all first: a primary that has not saved its keys empties its replica.";
        yield return new Interruption([.. facts.Authors.Order()], last.At, Until: null, IsOngoing: true)
        {
            Basis = TimeBasis.Exact,
            Text = $"All {facts.Authors.Count} members of these logs are shut down, the last since "
                + $"{facts.TimeOf(last.At)}. Unless other members run, the cluster is unavailable. Start those "
                + $"that still belong to it, with their data.{rescue}",
        };
    }

    /// <summary>Returns the shutdowns with which all logs end, by time; empty if one ends otherwise.</summary>
    public static List<LogEvent> FindFinalShutdowns(LogFacts facts)
    {
        var stops = facts.Authors.Select(member => OwnLines.FindFinalShutdown(facts, member))
            .TakeWhile(stop => stop is not null).OfType<LogEvent>().OrderBy(stop => stop.At).ToList();
        return stops.Count >= MinMembers && stops.Count == facts.Authors.Count ? stops : [];
    }

    /// <summary>
    /// Returns the starts of all that had crashed together with the author of a start; none if it ended apart. A member
    /// that had been missed before has an incident of its own.
    /// </summary>
    public static List<LogEvent> FindCrashedWith(LogFacts facts, LogEvent restart)
    {
        if (facts.StartsAfterTotalOutages.Find(starts => starts.Contains(restart)) is not [var first, ..] all)
        {
            return [];
        }

        var crashed = all.FindAll(start => facts.Starts.IsAfterCrash(start) && !facts.Starts.MayHideShutdown(start)
            && (IsShownDown(facts, start, first.At) || HadReplication(facts, start))
            && !WasMissedBefore(facts, start, first.At));
        return crashed.Count >= MinMembers && crashed.Contains(restart) ? crashed : [];
    }

    /// <summary>Returns the incident of the starts that <see cref="FindCrashedWith"/> has found.</summary>
    public static LikelyCause DescribeCrash(LogFacts facts, List<LogEvent> starts)
    {
        var steps = LogFacts.Split(starts, Starting).ConvertAll(step =>
            $"{facts.NamesOf([.. step.Select(start => start.Author).Order()])} at {facts.TimeOf(step[0].At)}");
        var again = steps.Count <= MaxSteps ? $": {string.Join("; ", steps)}"
            : $" {facts.Between(starts[0].At, starts[^1].At)}";
        var were = starts.TrueForAll(start => IsShownDown(facts, start, starts[0].At)) ? "were" : "were probably";
        return new LikelyCause(FaultKind.MassRestart, [.. starts.Select(start => start.Author).Order()])
        {
            Title = $"{starts.Count} members {were} down at the same time, with no shutdown in the logs: a crash, a "
                + $"kill or a loss of power. They were started again{again}.",
            Advice = MassRestarts.Common,
        };
    }

    private static bool HasRun(LogFacts facts, LogEvent start, TimeSpan since)
    {
        if (facts.By(start.Author, since - Starting, start.At - Starting).Any()
            || facts.Starts.ShutdownBefore(start)?.At > since)
        {
            return true;
        }

        // A member that starts lists all that run, unless its program hides that.
        return facts.Log.Program switch
        {
            { ReportsProbes: false } => false,
            { HidesJoinSuccess: true } => !IsShownDown(facts, start, since),
            _ => facts.About(start.Author, since, start.At - Starting).Any(found => found.Kind == LogEventKind.Joined),
        };
    }

    // A quiet log alone does not show that its member was down until a later start.
    private static bool IsShownDown(LogFacts facts, LogEvent start, TimeSpan since) => start.At - since <= Starting
        || facts.Log.Program is { ReportsProbes: true, HidesJoinSuccess: false }
        || facts.OutagesOf(start.Author).Any(outage => outage.From >= since && outage.From < start.At);

    // If a primary and its replica restart in turn, the one that runs reports the loss and the return of the other.
    private static bool HadReplication(LogFacts facts, LogEvent start) => facts
        .By(start.Author, TimeSpan.MinValue, start.At - Starting).LatestFirst()
        .TakeWhile(found => found.Kind is not (LogEventKind.Promoted or LogEventKind.Started))
        .Any(found => found.Kind is LogEventKind.Synchronized or LogEventKind.ReplicaConnected
            or LogEventKind.PrimaryLost or LogEventKind.ReplicaLost);

    private static bool WasMissedBefore(LogFacts facts, LogEvent start, TimeSpan time) => facts.OutagesOf(start.Author)
        .Where(outage => outage.IsFailed && outage.From < time - Starting && (outage.IsOpen || outage.End >= time))
        .Any(outage => !(facts.Next(start.Author, LogEventKind.Available, outage.To)?.At < time - Starting));

    /// <summary>Says that all trouble came with a shutdown and start of all members; null if it did not.</summary>
    public static string? DescribePlanned(LogFacts facts)
    {
        if (FindStarts(facts).LastOrDefault() is not { } starts || starts.Count < facts.Authors.Count
            || starts.Exists(start => facts.Starts.ShutdownBefore(start) is null)
            || facts.AllOutages.Any(outage => outage.IsOpen))
        {
            return null;
        }

        var from = starts.Min(start => facts.Starts.ShutdownBefore(start)?.At);
        var until = starts[^1].At + MaxUnnoticed;
        var first = facts.Log.Elections.FirstOf(found => found.IsElection)?.At + MaxUnnoticed;
        var misses = facts.Log.Elections.Where(found => found.Kind == LogEventKind.LeaderMissing && found.At > first);
        var isLeading = facts.Log.Elections is [] or [.., { IsElection: true }];
        var isServing = !facts.Authors.Any(one => MajorityLosses.WasUnavailable(facts.By(one), TimeSpan.MaxValue));
        return isLeading && isServing && facts.Problems.Concat(misses).All(one => one.At >= from && one.At <= until)
            ? "All members were shut down and started again, as far as their logs were given, and all problems are "
                + "from that time. That can explain them: members miss each other until most are back. If you did "
                + "not plan it, find out who did."
            : null;
    }

    // A member goes on for seconds after its leave.
    private static TimeSpan? FindEndOfShutdown(LogFacts facts, LogEvent start) =>
        facts.Starts.ShutdownBefore(start) is { } begin
            ? facts.By(start.Author, begin.At, start.At).LastOf(found => found.Kind == LogEventKind.Stopped)?.At
                ?? begin.At
            : null;

    private static Interruption Describe(LogFacts facts, List<LogEvent> starts)
    {
        int[] members = [.. starts.Select(start => start.Author).Order()];
        var names = facts.NamesOf(members);
        var back = starts[0].At;
        var again = $"were started again {facts.Between(back, starts[^1].At)}";
        var stops = starts.ConvertAll(start => FindEndOfShutdown(facts, start));
        if (stops.TrueForAll(stop => stop < back) && stops.Max() is { } from)
        {
            return new Interruption(members, from, back, IsOngoing: false)
            {
                Basis = TimeBasis.Exact,
                Text = $"{names} were all shut down for {LogFacts.AtLeast(back - from)}, from "
                    + $"{facts.TimeOf(from)} on, and {again}. {DescribeOthers(facts, members, from)}"
                    + DescribeTimeWithoutPrimary(facts, starts, from),
            };
        }

        var guess = starts.Exists(start => WasMissedBefore(facts, start, back))
            ? "been down at once, although some were missed earlier"
            : "stopped together, and stayed down until their own start. A kill leaves no line with its time";
        return new Interruption(members, back, back, IsOngoing: false)
        {
            Basis = TimeBasis.Open,
            Text = $"{names} {again}. No log shows a running member just before the first start, so all may have "
                + $"{guess}.",
        };
    }

    // Members that were not started again can have outlived those that were, or can run on without a line.
    private static string DescribeOthers(LogFacts facts, int[] restarted, TimeSpan from)
    {
        int[] others = [.. facts.Authors.Except(restarted).Order()];
        var quiet = Array.FindAll(others, one => OwnLines.FindFinalShutdown(facts, one) is null
            && facts.Log.Members[one].First < from && !facts.OutagesOf(one).Any(outage => outage.IsOpen));
        if (quiet.Length > 0)
        {
            return $"No known line shows an end of {facts.NamesOf(quiet)}, so the rest of the cluster may have run.";
        }

        var later = Array.FindAll(others, one => facts.Log.Members[one].Last > from + Starting);
        return later.Max(one => facts.Log.Members[one].Last) is not { } last
            ? "Unless other members ran, the cluster was unavailable."
            : $"{facts.NamesOf(later)} ran on, the last until {facts.TimeOf(last)}. From then on, the cluster was "
                + "unavailable, unless members without a log ran.";
    }

    // Replicas that start first serve no writes, and do not take over.
    private static string DescribeTimeWithoutPrimary(LogFacts facts, List<LogEvent> starts, TimeSpan from)
    {
        var primaries = starts.FindAll(one =>
            !(facts.Next(one.Author, LogEventKind.Following, one.At)?.At <= one.At + Starting));
        if (primaries is not [var first, ..] || first.At - starts[0].At <= Starting || HasFailover(first))
        {
            return "";
        }

        var last = primaries[^1];
        var rest = last.At - first.At <= Starting || HasFailover(last) ? ""
            : $" The last primary, {facts.AuthorOf(last)}, was away for {LogFacts.AtLeast(last.At - from)}.";
        var (who, writes) = starts.Count < facts.Authors.Count
            ? ("Of those that restarted, only", "writes to their slots") : ("Only", "writes");
        return $" {who} replicas ran until {facts.TimeOf(first.At)}, so {writes} failed for "
            + $"{LogFacts.AtLeast(first.At - from)}.{rest}";

        bool HasFailover(LogEvent start) => facts.Within(from, start.At).Any(one => one.Kind == LogEventKind.Promoted);
    }
}
