namespace GossipLab.Analysis.Diagnosis;

/// <summary>The reservations that belong to the title of an incident in which processes ended.</summary>
internal static class EndRemarks
{
    private const string SharedStart =
        "They were missed only when the majority was lost, and may have failed at different times.";

    // A replica tries its primary every second.
    private static readonly TimeSpan MaxDetection = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MaxRetry = TimeSpan.FromSeconds(1.5);

    /// <summary>Returns a probe that the port of a member accepted after its last refusal; null without one.</summary>
    public static LogEvent? FindReopening(LogFacts facts, LogOutage outage)
    {
        var lines = facts.About(outage.Member, outage.From, outage.IsOpen ? facts.End : outage.End);
        var closed = lines.Where(found => found.Kind == LogEventKind.ConnectionRefused)
            .Concat(RaftPort.During(facts, outage)).Max(found => (TimeSpan?)found.At);
        return lines.FirstOf(found => found.At > closed + StoppedProcesses.Ending
            && found is { Kind: LogEventKind.ConnectionSilent, IsSync: false, IsSecondPool: false });
    }

    /// <summary>Returns whether a port of a member can have accepted a connection while it was missed.</summary>
    public static bool MayBeListening(LogFacts facts, LogOutage outage)
    {
        // If members share a machine, no line tells whose port it was.
        var ofMachine = outage.Accusers
            .SelectMany(accuser => facts.By(accuser, outage.From - facts.ProbeInterval, outage.To))
            .Where(found => found.Subject >= facts.MemberCount);

        // The second pool still probes it after the verdict, when a cut that hid the hang can be over.
        var late = EventIndex.Within(facts.Echoes, outage.From, outage.IsOpen ? facts.End : outage.End)
            .Where(found => found.Subject == outage.Member && !found.IsSync);
        return ofMachine.Concat(late).Any(found => found.Kind == LogEventKind.ConnectionSilent);
    }

    /// <summary>Returns them as sentences.</summary>
    public static IEnumerable<string> Find(LogFacts facts, List<ProcessEnd> ends, LostConnections lost)
    {
        if (ends.TrueForAll(end => end is { MayHang: true, Outage: { } one } && LoneRefusals.MayBeRemovals(facts, one)))
        {
            yield return LoneRefusals.Reservation;
        }

        if (ends.TrueForAll(end => end is { IsUnheard: true, MayHang: true, Until: null })
            && UnassignedSlots.CanExplain(facts, ends[0].From))
        {
            yield return "A running primary that the others were told to forget looks the same.";
        }

        if (!facts.Log.Program.ReportsProbes && ends.TrueForAll(end => MayHaveFlaggedItsListers(facts, end)))
        {
            yield return "The ids that were flagged from there can be of the nodes that still write. Then the network "
                + "is divided, and both sides run: check that first.";
        }

        if (ends is [{ MayHang: true, Outage: { } outage }] && FindReopening(facts, outage) is { } probe)
        {
            yield return $"Its port was closed, and open again at {facts.TimeOf(probe.At)}: a new process seems to "
                + "have started, and gave no answer.";
        }

        // A process that hangs accepts connections, but not if its machine stands still, or if it is cut off too.
        if (facts.Log.Program.ReportsProbes
            && ends.TrueForAll(end => end is { Kind: EndKind.Stopped, IsRefusing: false, EndedAt: null }))
        {
            yield return "A machine that is down or paused leaves the same lines, and so does a hang behind a cut.";
        }

        // A node reports a cut only once, so an excerpt that begins just after that line is empty too.
        if (!facts.Log.Program.ReportsProbes
            && ends.Exists(end => end.MayHang && facts.Log.Members[end.Member].Last is null))
        {
            yield return "An empty log shows that only if it was collected from well before "
                + $"{facts.TimeOf(ends[0].From)}; otherwise its node can be cut off.";
        }

        if (ends.Exists(end => !end.MayHang && facts.Log.Members[end.Member] is { IsInferred: true, HasLog: false }))
        {
            // The title has that condition for nodes that only a lost majority shows.
            var isTold = ends is [{ Kind: EndKind.Stopped }, _] && ends.Exists(end => end.IsUnheard);
            var condition = isTold ? "" : "That holds only if these are the logs of all nodes. ";
            yield return $"{condition}CLUSTER NODES shows which has failed.";
        }

        foreach (var hang in FindSignsOfHang(facts, ends, lost))
        {
            yield return hang;
        }

        if (ends is [{ Kind: EndKind.Restarted, Restart: { } again }]
            && UnjoinedMembers.DescribeUnnoticedEnd(facts, again) is { } unnoticed)
        {
            yield return unnoticed;
        }

        if (ends.DistinctBy(end => end.Member).Count() > 1
            && ends.Exists(end => end is { IsUnheard: true, EndedAt: null, Shutdown: null }
                && lost.FindFirstLoss(end) is null))
        {
            yield return SharedStart;
        }
        else if (ends.Select(lost.FindFirstLoss).OfType<LogEvent>().Select(loss => loss.At).ToList() is [_, _, ..] times
            && times.Max() - times.Min() > StoppedProcesses.Ending && !EndGroups.AreInTurn(facts, ends))
        {
            yield return "Their replication connections were lost at different times, "
                + $"{facts.Between(times.Min(), times.Max())}.";
        }
    }

    // The id that it has flagged can be that of a node which flags it in turn.
    private static bool MayHaveFlaggedItsListers(LogFacts facts, ProcessEnd end) =>
        end is { MayHang: true, Until: null, Outage: { Listers.Count: > 0 } own }
        && own.Listers.All(lister => facts.Log.Members[lister].IsAnonymous)
        && facts.AllOutages.Any(other => other.IsOpen && !facts.Log.Members[other.Member].HasFile
            && other.Listers.Contains(end.Member) && !own.Listers.Overlaps(other.Listers));

    private static IEnumerable<string> FindSignsOfHang(LogFacts facts, List<ProcessEnd> ends, LostConnections lost)
    {
        // The title says that of a single member.
        var hung = ends.FindAll(end => end is { Kind: EndKind.Restarted, HasHung: true }).ConvertAll(end => end.Member);
        if (hung.Count > 0 && ends.Exists(end => end.Member != ends[0].Member))
        {
            yield return $"{facts.NamesOf([.. hung.Distinct().Order()])} hung first: connections were accepted, and "
                + "got no answer. A kill may have been the repair.";
        }

        if (ends is [{ Kind: EndKind.Stopped } late]
            && RefusingPrimaries.FindLateClose(facts, late.Member, late.From) is { } refusal)
        {
            yield return $"It was missed before its port refused at {facts.TimeOf(refusal.At)}, and may have hung "
                + "first.";
        }

        if (ends is [{ Kind: EndKind.Stopped, IsRefusing: true } refusing]
            && RefusingPrimaries.FindRefusals(facts, refusing.Member) is [var first, ..]
            && first.At - facts.Log.Members[first.Author].First <= MaxRetry)
        {
            yield return "Its refusals began before these lines. If a firewall causes them, it may only hang.";
        }

        if (ends is [{ Kind: EndKind.Stopped } early]
            && RefusingPrimaries.DescribeLateFlag(facts, early, lost) is { } flag)
        {
            yield return flag;
        }

        if (ends.TrueForAll(end => end.Kind == EndKind.Restarted && end.Member == ends[0].Member)
            && ends[0].Outage is { } before && WasReplacedWhileConnected(facts, before))
        {
            yield return "Its replica had lost no connection when it took over. So it first hung or was cut off, or "
                + "its machine was down, or only their link was blocked. A kill may have been the repair.";
        }
    }

    // The end of a process closes the connection of its replica at once. An election follows a verdict within moments.
    private static bool WasReplacedWhileConnected(LogFacts facts, LogOutage outage)
    {
        if (outage.FirstFailure is not { Kind: not LogEventKind.Unheard } verdict)
        {
            return false;
        }

        var near = facts.Within(verdict.At - MaxRetry, verdict.At + 2 * MaxRetry).ToList();
        return near.FindAll(found => found.Kind == LogEventKind.Promoted) is [{ IsForced: false } won]
            && near.TrueForAll(found => !found.IsFailure || found.Subject == outage.Member)
            && facts.By(won.Author, TimeSpan.MinValue, verdict.At).LastOf(IsOfLink)?.Kind
                is LogEventKind.Synchronized
            && !facts.By(won.Author, verdict.At - MaxDetection, verdict.At)
                .Any(found => found.Kind == LogEventKind.PrimaryLost);

        static bool IsOfLink(LogEvent found) => found.Kind is LogEventKind.Synchronized or LogEventKind.Following
            or LogEventKind.PrimaryLost or LogEventKind.PrimaryRefused or LogEventKind.Started;
    }
}
