namespace GossipLab.Analysis.Diagnosis;

/// <summary>Decides whether logs show a healthy cluster. The absence of problems is not enough for that.</summary>
internal static class LogHealth
{
    private const string OfDskit = "These programs write nothing when others join them: look at the page /memberlist "
        + "of that member, or at the metric memberlist_client_cluster_members_count.";

    private const string Election = "The members saw each other, and the gossip shows no fault. But the cluster had "
        + "to elect a new leader, and writes wait or fail during an election.";

    // A healthy cluster loses one ping of a hundred, and has a false suspicion now and then.
    private const double MaxLostPings = 0.01;
    private const int PingsByChance = 2;
    private const double MaxAlarmsPerLogHour = 1;
    private const int MaxAlarmsPerMinute = 2;

    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan MinSpan = TimeSpan.FromSeconds(10);

    // A small cluster needs that long to declare a member failed.
    private static readonly TimeSpan MinWatch = TimeSpan.FromSeconds(5);

    /// <summary>Returns whether the rate of problems is that of a healthy cluster, in every minute.</summary>
    public static bool IsQuiet(LogFacts facts)
    {
        if (facts.Problems.Exists(found => found.Kind != LogEventKind.FailedPing && !IsOfProbe(found)))
        {
            return false; // Most logs with a fault end here, without a look at all their events.
        }

        var pings = facts.Problems.Where(found => found.Kind == LogEventKind.FailedPing).ToList();
        var alarms = facts.Problems.Where(found => found.Kind != LogEventKind.FailedPing)
            .Concat(facts.Log.Events.Where(found => IsSymptom(facts, found) && !facts.IsOfLeave(found)
                && !IsOfRestart(facts, found)))
            .OrderBy(found => found.At).ToList();
        var hours = facts.Log.Members.Sum(member => (member.Last - member.First)?.TotalHours ?? 0);
        var probes = facts.Authors.Count * (Minute / facts.ProbeInterval);
        return !alarms.Exists(found => found.IsJoin || !IsOfProbe(found))
            && alarms.Count <= MaxAlarmsPerLogHour * hours && PerMinute(alarms) <= MaxAlarmsPerMinute
            && PerMinute(pings) <= PingsByChance + MaxLostPings * probes;
    }

    /// <summary>Returns why logs without problems do not prove health; null if they do.</summary>
    public static string? FindDoubt(LogFacts facts)
    {
        var log = facts.Log;
        var inCompany = log.Events.Where(FailedJoins.IsCompany)
            .SelectMany(found => new[] { found.Author, found.Subject })
            .ToHashSet();
        int[] alone = [.. facts.Authors.Where(member => !inCompany.Contains(member) || WasAloneLast(facts, member))];
        var http = log.Events.Where(found => found.Kind == LogEventKind.HttpRequest).Select(found => found.Subject)
            .ToHashSet();
        int[] plain = [.. Subjects(LogEventKind.Unencrypted).Where(sender => !http.Contains(sender))];
        int[] removed = Subjects(LogEventKind.Removed);
        if ((FindOtherTrouble(facts) ?? JoinDelays.FindDoubt(facts)) is { } trouble)
        {
            return trouble;
        }

        if (plain.Length > 0)
        {
            return OpenQuestions.Unencrypted(facts, plain);
        }

        if (IsBlind(facts))
        {
            return $"These logs cannot show whether the cluster is healthy. {log.Program.QuietLevel}";
        }

        if (!log.Program.ReportsProbes && FindDoubtOfReplicas(facts) is { } doubt)
        {
            return doubt;
        }

        if (LastEvidence.DescribeSuspicion(facts) is { } suspicion)
        {
            return suspicion;
        }

        if (DescribeEmpty(facts) is { } empty)
        {
            return $"No fault was found, but {empty}. Use logs that begin with the start.";
        }

        if (removed.Length > 0)
        {
            return $"{facts.NamesOf(removed)} left or failed; these logs do not tell which. Add the logs "
                + "of the other members from the same time.";
        }

        if (alone.Length > 0)
        {
            return $"No fault was found, but no known line shows that {facts.NamesOf(alone)} saw another "
                + "member. " + (log.Program.SendsOverTcp ? OfDskit
                    : "Use logs that begin with the start, at level INFO or DEBUG, and check the list of contacts.");
        }

        if (DescribeUnread(log) is { } unread)
        {
            return unread;
        }

        if (log.Events[^1].At - log.Events[0].At < MinSpan
            && !log.Events.Any(found => found.Kind == LogEventKind.Started))
        {
            return "No fault was found, but these lines cover only some seconds. Use a longer part of the log.";
        }

        if (FindDoubtAfterRestarts(facts) is { } restarted)
        {
            return restarted;
        }

        return CountGroups(facts) > 1
            ? "No fault was found, but the members form groups that never saw each other. "
                + "If they should be one cluster, check the lists of contacts."
            : FindUncovered(facts) ?? FindUnwatched(facts) ?? FindLastMiss(facts);

        int[] Subjects(LogEventKind kind) =>
            [.. log.Events.Where(found => found.Kind == kind).Select(found => found.Subject).Distinct().Order()];
    }

    /// <summary>Names the members of an earlier run that no log lists; null if there are none.</summary>
    public static string? DescribeFormer(LogFacts facts)
    {
        var listed = facts.Log.Members.Where(member => member.HasLog || member is { IsAddress: false, HasFile: false })
            .Select(member => member.Name);
        string[] former = [.. facts.Log.FormerNames.Values.Except(listed).Order(StringComparer.Ordinal)];
        return former.Length == 0 ? null : $"A process that started has tried {LogFacts.List(former)} from its last "
            + "run, and no join follows. Members that failed while it was down are not listed as failed.";
    }

    /// <summary>Says which logs are empty, as part of a sentence; null if none is.</summary>
    public static string? DescribeEmpty(LogFacts facts)
    {
        var empty = Enumerable.Range(0, facts.MemberCount)
            .Where(member => facts.Log.Members[member] is { HasFile: true, HasLog: false });
        return empty.ToArray() switch
        {
            [] => null,
            [var only] => $"the log of {facts.NameOf(only)} is empty",
            var members => $"the logs of {facts.NamesOf(members)} are empty",
        };
    }

    /// <summary>Returns whether logs have warnings that are not among the events or known to be harmless.</summary>
    public static bool HasWarnings(ClusterLog log) =>
        log.UnknownWarnings is not null || log.ReplicationDrops.Count > 0
        || log.Messages.Any(seen => !seen.Note.IsHarmless && seen.Unused > 0 && !IsOfStart(seen.Note));

    /// <summary>Returns whether the level of the logs hides failed probes.</summary>
    public static bool IsBlind(LogFacts facts) => facts.Log.Program.QuietLevel is not null
        && !facts.Log.Members.Any(member => member.IsVerbose);

    /// <summary>Returns the summary for a healthy cluster.</summary>
    public static string Describe(LogFacts facts) =>
        (HadElection(facts) ? Election
            : "The members saw each other, and the logs report no more problems than a healthy cluster has.")
        + LimitOf(facts)
        + (facts.Log.Members.Any(member => member.IsVerbose) || !facts.Log.Program.ReportsProbes ? ""
            : " Single lost pings and faulty links appear only at level DEBUG: in these logs, a cut link between "
                + "two members can leave no line at all.");

    private static string? FindDoubtAfterRestarts(LogFacts facts)
    {
        if (facts.Authors.Count < facts.MemberCount
            && (UnseenFailures.HaveAllReturned(facts) || HasJustReturned(facts)))
        {
            return $"{(HadElection(facts) ? Election : "No fault was found.")} After a restart, a member lists only "
                + "those that it reaches. Add the log of a member that has run all the time, or compare the list of "
                + $"members with what you expect.{NewClusters.DescribeUnsure(facts)}";
        }

        var haveAllResumed = facts.Authors.Count > 1 && facts.Authors
            .All(member => facts.Starts.BeginsLog(facts.Next(member, LogEventKind.Resumed, TimeSpan.MinValue)));
        return !haveAllResumed ? null : "No fault was found, but every log begins with a restart. Add the older logs, "
            + "which tell whether the nodes had crashed.";
    }

    private static string DescribeWarnings(LogFacts facts)
    {
        var warnings = GossipTrouble.HasAccusation(facts) ? "The logs have warnings that need attention."
            : "No known line shows a suspicion, but the logs have warnings that need attention.";
        var breaks = ReplicaCauses.DescribeLostPrimaries(facts)
            .DefaultIfEmpty(ReplicationPeers.DescribeRepaired(facts)).OfType<string>();
        return string.Join(' ', breaks.Prepend(warnings));
    }

    // That is usual just after a start, but only a later line shows that it has passed.
    private static string? FindLastMiss(LogFacts facts) =>
        facts.Log.Elections is [.., { Kind: LogEventKind.LeaderMissing } miss] && facts.End - miss.At < MinWatch
        && !OwnLines.IsLeaving(facts, miss) && !RaftServers.HasRegainedContact(facts, miss.Author, miss.At)
            ? $"{facts.AuthorOf(miss)} found no leader at the end of the logs. Add newer logs of the servers." : null;

    private static string? FindOtherTrouble(LogFacts facts)
    {
        if (HasWarnings(facts.Log))
        {
            return DescribeWarnings(facts);
        }

        if (GossipTrouble.FindAccusedInEchoes(facts) is [_, ..] accused)
        {
            return $"The WAN pool suspected {facts.NamesOf(accused)}, and no cause was found. "
                + OpenQuestions.AskForMore(facts);
        }

        if (GossipTrouble.FindRemoved(facts) is [_, ..] removed)
        {
            return $"The logs have the removal of {facts.NamesOf(removed)}, but not the failure before it. "
                + OpenQuestions.AskForMore(facts);
        }

        if (InterruptionSearch.HasLongGap(facts))
        {
            return TotalOutages.DescribePlanned(facts) ?? RaftServers.DescribeRemovedPeer(facts)
                ?? "A member found no leader, and no cause was found. Check that the servers run and reach each "
                + "other, also at the port of Raft.";
        }

        if (InterruptionSearch.LacksServer(facts))
        {
            return "A client knew no server. Check the servers, and its contacts.";
        }

        if (FindTroubleOfData(facts) is { } ofData)
        {
            return $"{DescribeQuiet(facts)}, but {ofData}.";
        }

        if (DroppedEntries.DescribeUnsure(facts) is not null)
        {
            return "The gossip shows no fault, but a server has dropped entries of its Raft log.";
        }

        if (UnreachedVoters.FindOthers(facts, []).Any())
        {
            return "The gossip shows no fault, but connections to a peer of Raft have failed.";
        }

        if (FailedRequests.Find(facts, []).Count > 0)
        {
            return "The gossip shows no fault, but requests got no connection to a server.";
        }

        if (FailedStarts.FindNotes(facts, []).Any())
        {
            return $"{DescribeQuiet(facts)}, but a log ends with a start that failed.";
        }

        if (RepeatedWarnings.Describe(facts) is { } repeated)
        {
            return $"These logs leave open whether the cluster is healthy. {repeated}";
        }

        if (DescribeFormer(facts) is { } former)
        {
            return $"These logs leave open whether the cluster is healthy. {former}";
        }

        return facts.Log.Listed.Any(row => row.Trouble is not null)
            ? "The logs report no problem, but the list of members does. Use logs from the time of the failure." : null;
    }

    // Returns a part of a sentence.
    private static string? FindTroubleOfData(LogFacts facts)
    {
        if (DataLosses.Find(facts).Any())
        {
            return "a node has replaced its data by an empty copy";
        }

        if (facts.DataWarnings.Count > 0)
        {
            return "a node may have lost data";
        }

        if (DataLosses.FindCopiesOfUnseen(facts).Any())
        {
            return "a primary was replaced, and dropped its keys";
        }

        if (facts.Log.Side.Of(LogEventKind.AppendFailed).Length > 0)
        {
            return "a node could not write its append-only file";
        }

        if (FailedHandovers.FindLastTimeout(facts) is { } timeout)
        {
            return $"a requested failover timed out at {facts.TimeOf(timeout.At)}";
        }

        return FailedHandovers.FindLastingLags(facts).Any() ? "a primary was shut down without a failover" : null;
    }

    // A filter can drop the line of a start, and keep the one in which the new process lists itself.
    private static bool WasAloneLast(LogFacts facts, int member) =>
        facts.By(member).LastOf(found => found is { Kind: LogEventKind.Joined, IsSecondPool: false }) is { } last
        && last.Subject == member && facts.Log.Members[member].Last - last.At > MinSpan
        && !facts.By(member, last.At - MinWatch, facts.End).Concat(facts.About(member, last.At - MinWatch, facts.End))
            .Any(FailedJoins.IsCompany);

    private static string? FindDoubtOfReplicas(LogFacts facts) =>
        ReplicaCauses.FindDoubt(facts) ?? ReplicationPeers.DescribeRepaired(facts) ?? FindTooFew(facts)
        ?? DataLosses.FindDoubt(facts) ?? UnassignedSlots.FindLastingMismatch(facts);

    private static string DescribeQuiet(LogFacts facts) =>
        GossipTrouble.HasAccusation(facts) ? "Nobody was declared failed" : "No known line shows a suspicion";

    private static bool HadElection(LogFacts facts) =>
        facts.Vacancies.Exists(vacancy => vacancy.Election is not null);

    // A process that has to refute at its start was a member before.
    private static bool HasJustReturned(LogFacts facts) => facts.Within(facts.End - Minute, facts.End)
        .Where(found => found.Kind == LogEventKind.Refutation && IsOfRestart(facts, found))
        .Any(found => facts.Authors.All(other => other == found.Author || facts.Log.Members[other].Last < found.At));

    // A failure is reported once, so it can lie between the end of one log and the first line of all others.
    private static string? FindUncovered(LogFacts facts)
    {
        TimeSpan? until = null;
        foreach (var author in facts.Authors.OrderBy(member => facts.Log.Members[member].First))
        {
            var log = facts.Log.Members[author];
            if (until is { } from && log.First is { } to && to - from > MinSpan)
            {
                return LogCoverage.JoinsAfter(facts, author, from)
                    ? $"No fault was found, but no log has a line {facts.Between(from, to)}, when {log.Name} starts. "
                        + "That is normal if it was added to a quiet cluster. Otherwise use logs of the same time."
                    : $"No fault was found, but no log covers the time {facts.Between(from, to)}. Use logs of the "
                        + "same time.";
            }

            if (until is null || log.Last > until)
            {
                until = log.Last;
            }
        }

        return null;
    }

    // The members without a log count as healthy only because a running member has had the time to probe them.
    private static string? FindUnwatched(LogFacts facts)
    {
        const string Advice = "Add the logs of members that have run all the time.";
        if (facts.Authors.Count == facts.MemberCount)
        {
            return null;
        }

        if (facts.Authors.All(member => OwnLines.FindFinalShutdown(facts, member) is not null))
        {
            return $"No fault was found up to the shutdown of {facts.NamesOf(facts.Authors)}, and no log tells what "
                + $"followed. {Advice}";
        }

        var met = facts.Log.Events.FirstOf(found => found.Kind == LogEventKind.Joined && FailedJoins.IsCompany(found));
        var isBrief = facts.OnlyAuthor >= 0 && facts.End - met?.At < MinWatch;
        return !isBrief ? null : $"No fault was found, but the log of {facts.NameOf(facts.OnlyAuthor)} ends within "
            + $"seconds of its first meeting with another member. {Advice}";
    }

    private static string LimitOf(LogFacts facts)
    {
        if (facts.OnlyAuthor >= 0)
        {
            return " Only one log was read. It shows neither members that never joined, nor what only the others "
                + "notice, nor whether its own process ended after the last line.";
        }

        var needsMajority = facts.Log.Events.Any(found => found.Kind == LogEventKind.Available);
        var link = needsMajority ? " A cut link between just two nodes can leave no line at all, and so can a pause "
            + "or a blocked port on which no majority agrees, a replica that announces a wrong address or was "
            + "forgotten, deleted keys, or a failure of all nodes at once." : "";

        // Without probes, the lines do not even tell how many nodes there are.
        return facts.Authors.Count == facts.MemberCount && facts.Log.Program.ReportsProbes ? ""
            : $" That holds for the {LogFacts.Count(facts.Authors.Count, "log")} that were read: some faults appear "
                + $"only in the log of one member.{link}";
    }

    // Without probes, a node writes nothing while all is well, so each must have said that it serves.
    private static string? FindTooFew(LogFacts facts)
    {
        var last = facts.Authors.ToLookup(member => facts.By(member).LastOrDefault(found => found.Kind
            is LogEventKind.Started or LogEventKind.Stopped or LogEventKind.Available or LogEventKind.Joined).Kind);
        var serving = last[LogEventKind.Available].Count() + last[LogEventKind.Joined].Count();
        int[] stopped = [.. last[LogEventKind.Stopped]];
        if (serving <= 1 || serving + stopped.Length < facts.Authors.Count)
        {
            return "No failure is reported, but these lines are too few to call it healthy. Use the logs of several "
                + "nodes that have started and still run.";
        }

        return stopped.Length == 0 ? null : $"No failure is reported, but no known line shows a start after the "
            + $"shutdown of {facts.NamesOf(stopped)}. The others flag a node only after cluster-node-timeout.";
    }

    // Of these, a healthy cluster has one now and then.
    private static bool IsOfProbe(LogEvent found) => found.IsConnectionError || found.IsReconnect || found.Kind
        is LogEventKind.Suspicion or LogEventKind.OnlyTcpAnswered or LogEventKind.Refutation or LogEventKind.QueueFull
        or LogEventKind.LateWrite or LogEventKind.UnexpectedPing or LogEventKind.SendRefused
        or LogEventKind.Unencrypted;

    private static bool IsSymptom(LogFacts facts, LogEvent found) => !found.IsJoin && (
        (found.IsConnectionError && (!found.IsSync || found.Kind == LogEventKind.ConnectionRefused))
        || (found.IsReconnect && !facts.HasLeft(found.Subject))
        || found.Kind is LogEventKind.Refutation or LogEventKind.QueueFull or LogEventKind.LateWrite
        || (found.Kind == LogEventKind.UnexpectedPing && found.Subject == found.Author));

    // A member that returns refutes its own leave, and gets pings for its earlier name.
    private static bool IsOfRestart(LogFacts facts, LogEvent found) =>
        found.Kind is LogEventKind.Refutation or LogEventKind.UnexpectedPing
        && facts.By(found.Author, found.At - MinSpan, found.At).Take(64).Any(one => one.Kind == LogEventKind.Started);

    // The attempts to join are judged by their results.
    private static bool IsOfStart(MessageNote note) =>
        note.Message is "unable to join gossip mesh"
            or "failed to fast-join the memberlist cluster" or "fast-join failed to reach minimum required seed nodes";

    private static int PerMinute(List<LogEvent> events) =>
        MemberActivity.MaxPerMinute([.. events.Select(found => found.At)]);

    // Returns the number of groups of members that list each other.
    private static int CountGroups(LogFacts facts)
    {
        var joins = facts.Log.Events.Where(found => found.Kind == LogEventKind.Joined).ToList();
        var groups = DisjointSets.Of(facts.Log, joins);
        return joins.Select(found => groups.RootOf(found.Author)).Distinct().Count();
    }

    private static string? DescribeUnread(ClusterLog log)
    {
        if (log.SkippedEvents + log.UntimedEvents + log.Omissions.Count > 0)
        {
            return "No problem was found, but not all lines were used.";
        }

        return !log.LacksLevels ? null : "No fault was found, but lines from syslog can lack their level, so errors "
            + "may have gone unnoticed. Look at the warnings there, or use the program's own log.";
    }
}
