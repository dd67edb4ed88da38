namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds processes that start again and again without a shutdown, also if nobody misses them.</summary>
internal static class CrashLoops
{
    private const string HangAdvice =
        "Look first whether the process exists. If it does, let it continue or restart it, and stop no other member.";

    private const int MinCrashes = 2;
    private const int ManyMembers = 3;
    private const int ProbesToNotice = 10;
    private static readonly TimeSpan Together = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxPauseOfTwo = TimeSpan.FromSeconds(45);
    private static readonly TimeSpan MaxPause = TimeSpan.FromMinutes(6); // Kubernetes waits for up to 5 minutes.

    /// <summary>Returns the first member with such starts.</summary>
    public static Explanation? Find(LogFacts facts)
    {
        var loop = facts.Problems.Where(found => found.Kind == LogEventKind.Started).GroupBy(found => found.Author)
            .SelectMany(starts => LogFacts.Split([.. starts], MaxPause))
            .Select(starts => WithoutSingleOutageOfAll(facts, starts))
            .Where(starts => IsLoop(facts, starts.FindAll(IsShown)))
            .MinBy(starts => starts[0].At);
        if (loop is not [var first, .., var last])
        {
            return null;
        }

        var member = first.Author;
        var crashes = loop.Where(IsShown).ToHashSet();
        var earlier = IsShown(first) ? "" : $" It also started at {facts.TimeOf(first.At)}, early in its log.";
        var notice = ProbesToNotice * facts.ProbeInterval;
        var outages = facts.Outages.Where(outage => outage.Member == member
            && outage.End >= first.At - notice && outage.From <= last.At + notice
            && !StoppedProcesses.IsUnrelated(facts, outage, first)
            && !facts.Starts.RanDuring(outage, first)).ToList();

        // A verdict that outlasts a later return is that of another side of a cut.
        if (outages is [.., { IsOpen: false, ReturnedAt: not null }])
        {
            outages.RemoveAll(outage => outage.IsOpen);
        }

        outages.RemoveAll(outage => IsOfOtherSide(facts, outage));
        var from = outages.Select(outage => outage.From).Append(first.At).Min();
        var isTooFast = outages.Count == 0 && facts.Events.Any(found => found.Kind == LogEventKind.PrimaryLost
            && found.At >= first.At - notice && found.At <= last.At
            && ReplicationPeers.CanBeAbout(facts, found, member));
        var emptied = Consequences.FindEmptied(facts, [member], first.At, last.At);
        var isOver = !outages.Exists(outage => outage.IsOpen) && facts.End - last.At > (last.At - first.At) / 2;
        var what = crashes.Count > MinCrashes ? "it crashes or is killed again and again"
            : "it crashed or was killed twice";
        var hang = outages.Exists(outage => outage.IsOpen) ? FindHang(facts, last) : null;
        return new Explanation(new LikelyCause(FaultKind.CrashLoop, [member])
        {
            Title = $"{facts.NameOf(member)} started {crashes.Count} times without a shutdown"
                + (isTooFast ? ", too fast for a failover." : $": {what}.")
                + earlier + DescribeHangs(facts, outages, hang)
                + (hang is null ? DescribeEnd(facts, outages, last) : "")
                + (emptied is { } loss ? $" {Consequences.LossOf(facts, loss)}" : ""),
            Advice = hang is null ? StoppedProcesses.Advice : $"{HangAdvice}\n{StoppedProcesses.Advice}",
            IsStated = true,
            Period = new IncidentPeriod(from, isOver ? last.At : null)
            {
                LastSeen = outages.Exists(outage => outage.IsOpen) ? null : last.At,
            },
            For =
            [
                facts.Cite("No shutdown comes before these starts.", crashes.Contains),
                .. OwnReports.CiteCrashes(facts, member, from - notice, last.At),
                .. emptied is null ? [] : new[] { facts.Cite("Its primary had no keys.", found => found == emptied) },
            ],
        }, found => found.Subject == member && found.At >= from - notice && found.At <= last.At + notice
            && found.Kind != LogEventKind.OnlyTcpAnswered);

        bool IsShown(LogEvent start) => !facts.Starts.MayHideShutdown(start);
    }

    /// <summary>Returns whether an incident is such a loop, and its process says that the disk is the reason.</summary>
    public static bool IsOfDisk(LogFacts facts, LikelyCause cause) =>
        cause.Kind == FaultKind.CrashLoop && CannotWrite(facts, cause.Members[0], cause.From, cause.To);

    // A loss of power of all members is an incident of its own, and does not continue the crashes of one.
    private static List<LogEvent> WithoutSingleOutageOfAll(LogFacts facts, List<LogEvent> starts) =>
        starts.FindAll(start => TotalOutages.FindCrashedWith(facts, start).Count > 0) is [var common]
            ? [.. starts.Except([common])] : starts;

    // The last process outlives the verdict of a few, whom the others list as failed.
    private static bool IsOfOtherSide(LogFacts facts, LogOutage outage) => outage.IsOpen
        && facts.Log.Members[outage.Member].Last - outage.FirstFailure?.At > StoppedProcesses.Ending
        && facts.Authors.Except(outage.Listers).Count() > outage.Listers.Count
        && outage.Listers.All(lister => facts.OutagesOf(lister).Any(own => own.IsOpen));

    // A process that accepts connections has not ended again.
    private static LogEvent? FindHang(LogFacts facts, LogEvent start) => facts.About(start.Author, start.At, facts.End)
        .LastOf(found => found.Kind is LogEventKind.ConnectionSilent or LogEventKind.ConnectionRefused)
        is { Kind: LogEventKind.ConnectionSilent } silent ? silent : null;

    private static string DescribeHangs(LogFacts facts, List<LogOutage> outages, LogEvent? last)
    {
        var hang = outages.FindLast(outage => outage is { IsListening: true, IsFailed: true, IsOpen: false });
        var before = hang is null ? "" : $" It hung at {facts.TimeOf(hang.From)}, and may have been killed for that.";
        return last is not { } silent ? before : $"{before} Its last process was frozen or hung at "
            + $"{facts.TimeOf(silent.At)}; it may have ended since.";
    }

    // The starts count only the ends before them.
    private static string DescribeEnd(LogFacts facts, List<LogOutage> outages, LogEvent last) =>
        outages.LastOrDefault() is { IsOpen: true, FirstFailure: { } verdict }
        && verdict.At > last.At + StoppedProcesses.Ending && facts.Log.Members[last.Author].Last < verdict.At
            ? $" After its last start, at {facts.TimeOf(last.At)}, it was missed again, and seems to be down." : "";

    private static bool CannotWrite(LogFacts facts, int member, TimeSpan from, TimeSpan to) =>
        facts.By(member, from, to).Any(found => found.Kind == LogEventKind.WriteFailed);

    // Two crashes with a long run between them are two incidents. A start together with several other members belongs
    // to an incident of all of them.
    private static bool IsLoop(LogFacts facts, List<LogEvent> starts) => starts.Count > MinCrashes
        || (starts is [var first, var second] && second.At - first.At <= MaxPauseOfTwo
            && !CannotWrite(facts, first.Author, first.At, second.At) && !starts.Exists(start =>
                facts.Restarts.Count(other => (other.At - start.At).Duration() <= Together) >= ManyMembers));
}
