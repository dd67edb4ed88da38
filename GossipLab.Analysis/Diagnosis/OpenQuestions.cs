namespace GossipLab.Analysis.Diagnosis;

/// <summary>Says what logs show if they do not tell the cause, and what would help to find it.</summary>
internal static class OpenQuestions
{
    private const string ShortRefusal = "A primary refused commands for less than half a second. After a cut it would "
        + "have waited longer, so a slot seems to have had no owner, as can happen while slots are moved.";

    public const string LongerLogs = "A longer part of the logs, from before the first problem on, may tell it.";

    private const int MinRepeats = 2;
    private const int MaxProblemsOfWork = 1_000;
    private static readonly TimeSpan MaxPauseOfTrouble = TimeSpan.FromHours(1);
    private static readonly TimeSpan UsualSuspicion = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan MaxWork = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan MinSteady = TimeSpan.FromMinutes(10);

    /// <summary>Explains very short refusals beside the removal of nodes, whose slots are moved before.</summary>
    public static IEnumerable<string> DescribeBesideRemoval(LogFacts facts, List<LikelyCause> incidents) =>
        incidents.Exists(one => one.Kind == FaultKind.NodeReset)
        && facts.Problems.Exists(found => found.Kind == LogEventKind.LostMajority && IsTooShortForCut(facts, found))
            ? [ShortRefusal] : [];

    /// <summary>Returns the result for a text that has no known message with a time.</summary>
    public static (DiagnosisVerdict Verdict, string Summary) WithoutEvents(ClusterLog log)
    {
        if (log is { Lines: 0, Omissions.Count: > 0 })
        {
            return (DiagnosisVerdict.NoLog, "No log could be read.");
        }

        if (!log.Program.HasCluster)
        {
            return (DiagnosisVerdict.NoLog, $"This is a log of {log.OtherProgram ?? log.Program.Name}, or a part in "
                + "which no known line tells the state of the cluster. Use the logs of its nodes from their start.");
        }

        if (log.OtherProgram is { } other && log.KnownLines == 0)
        {
            return (DiagnosisVerdict.NoLog, $"This is a log of {other}, which has another protocol and is not read. "
                + "GossipLab reads the logs of Redis Cluster, of Cassandra, and of programs with memberlist.");
        }

        if (log is { Configuration: not null, KnownLines: 0, Messages.Count: 0 })
        {
            return (DiagnosisVerdict.NoLog, "This is a configuration. Add the logs of the members to find a cause.");
        }

        if (DescribeMissingLeader(log) is { } missing)
        {
            return (DiagnosisVerdict.Unclear, $"{missing} No cause was found. Use longer parts of the logs, "
                + "of all servers.");
        }

        var empty = log.Members.Where(member => member is { HasFile: true, HasLog: false }).ToList();
        var steady = log.Members.Count(member => member.Last - member.First > MinSteady);
        if (log.KnownLines > 0 && empty.Count > 0 && steady > empty.Count && steady + empty.Count == log.Members.Count)
        {
            return (DiagnosisVerdict.Unclear, "These lines alone do not tell the state of the cluster. Nothing was "
                + $"written by {LogFacts.List(empty.ConvertAll(member => member.Name))} while the others wrote, which "
                + "can mean an earlier failure. Add the logs from before their rotation, or the list of the members.");
        }

        if (log.Messages.Count > 0 || log.UnknownWarnings is not null || log.KnownLines > 0
            || !log.Program.ReportsProbes)
        {
            return (DiagnosisVerdict.Unclear, "These lines alone do not tell the state of the cluster. To find a "
                + "cause, use some minutes of the logs of several members, with the time of each line.");
        }

        return (DiagnosisVerdict.NoLog, "The text has no line with a time and a message about gossip. Use the "
            + "log of Serf, Consul, Nomad or another program with memberlist, of Redis Cluster, or of Cassandra.");
    }

    /// <summary>Returns the summary for logs with problems, before any cause has explained them.</summary>
    public static string Describe(LogFacts facts)
    {
        var accused = facts.Problems.Where(found => found.Subject < facts.MemberCount && found.Subject != found.Author)
            .CountBy(found => found.Subject).OrderByDescending(one => one.Value).ThenBy(one => one.Key)
            .Select(one => one.Key).ToList();
        if (accused is [var first, ..] && HasRecovered(facts, first))
        {
            accused = [.. accused.OrderByDescending(member => StaysFailed(facts, member))];
            if (!StaysFailed(facts, accused[0]) && FindSuspectsSince(facts, first) is [_, ..] suspects)
            {
                return $"The logs report problems, but no cause was found. {OfSuspects(facts, suspects)}"
                    + "Look whether they run, and add their logs.";
            }
        }

        if (LogCoverage.DescribeGap(facts) is null && DescribePossibleWork(facts, accused) is { } work)
        {
            return work;
        }

        if (UnjoinedMembers.DescribePending(facts) is { } pending)
        {
            return pending;
        }

        var hasDoubt = accused is [var most, ..] && GossipTrouble.FindDoubtOfAuthors(facts, most) is not null;
        if (LogCoverage.DescribeGap(facts) is null && !hasDoubt && !ScatteredLosses.IsEverywhere(facts)
            && (ImpairedObservers.Describe(facts) ?? ImpairedObservers.DescribeCommonEnd(facts)) is { } observer)
        {
            return $"The logs report problems, but no cause was found. {observer}";
        }

        var signs = LogCoverage.DescribeGap(facts) ?? accused switch
        {
            _ when ScatteredLosses.IsEverywhere(facts) => ScatteredLosses.Description,
            [var member, ..] when GossipTrouble.FindDoubtOfAuthors(facts, member) is not null => "",
            [var member, ..] when LoneVerdicts.FindLoneAccuser(facts, member) is not null => "",
            [var member, ..] when HasRecovered(facts, member) && LacksLeaderSince(facts, member) => "",
            [var member, ..] when !facts.Problems.TrueForAll(found => found.IsJoin) => OfMember(facts, member),
            _ => OfJoins(facts),
        };
        return $"The logs report problems, but no cause was found. {signs}{NextStep(facts, accused)}";
    }

    /// <summary>Returns the summary for addresses that send unencrypted data.</summary>
    public static string Unencrypted(LogFacts facts, int[] senders) =>
        $"{facts.NamesOf(senders)} is no known member and sends unencrypted data. If it should be a member, give it "
        + "the encryption key. If it is a health check or a scanner, this is harmless.";

    private static string? DescribeMissingLeader(ClusterLog log)
    {
        var misses = log.Elections.LatestFirst().TakeWhile(found => !found.IsElection)
            .Where(found => found.Kind == LogEventKind.LeaderMissing).ToList();
        if (misses.Count < MinRepeats)
        {
            return null;
        }

        string[] names = [.. misses.Select(found => found.Author).Distinct().Order().Select(NameOf)];
        var others = log.Elections.LastOf(RaftServers.IsOfLeader) is { Kind: LogEventKind.LeadershipAcquired } won
            ? $" {NameOf(won.Author)} was elected at {log.Times.Write(won.At)}, and may still lead the others." : "";
        var refused = log.RaftRefusals.LastOrNull() is { Address: >= 0 } last
            ? $" Connections of {NameOf(last.Author)} to {log.Addresses[last.Address]} were refused, last at "
                + $"{log.Times.Write(last.At)}." : "";
        var blocked = log.RaftTimeouts.LastOrNull() is { Address: >= 0 } late && late.At >= misses[^1].At
            ? $" Connections of {NameOf(late.Author)} to {log.Addresses[late.Address]} timed out, last at "
                + $"{log.Times.Write(late.At)}: that port may be blocked, or its server down or cut off." : "";
        var sequel = log.IsFiltered || log.LacksLevels
            ? " among these lines. They may be only the warnings, which never show one: use all lines."
            : ". Writes fail there while that lasts.";
        return $"{LogFacts.List(names)} found no leader {log.Times.Between(misses[^1].At, misses[0].At)}, and no "
            + $"election follows{sequel}{others}{refused}{blocked}";

        string NameOf(int member) => log.Members[member].Name;
    }

    private static bool HasRecovered(LogFacts facts, int member) =>
        facts.OutagesOf(member).LastOrDefault() is { IsFailed: true, IsOpen: false };

    // A failure that was over before the leader went missing would point away from the present problem.
    private static bool LacksLeaderSince(LogFacts facts, int member) =>
        facts.Log.Elections is [.., { Kind: LogEventKind.LeaderMissing } miss]
        && facts.OutagesOf(member).All(outage => miss.At - outage.End > UsualSuspicion);

    // A failure that was over before the majority was lost would point away from the present problem.
    private static int[] FindSuspectsSince(LogFacts facts, int recovered)
    {
        var later = facts.Within(facts.OutagesOf(recovered).Last().End, facts.End).ToList();
        var isLost = later.Exists(found => found.Kind == LogEventKind.LostMajority
            && facts.Next(found.Author, LogEventKind.Available, found.At) is null);
        var suspicions = later.Where(found => isLost && found.Kind == LogEventKind.PossiblyFailing);
        return [.. suspicions.Select(found => found.Subject).Distinct().Order()];
    }

    private static string OfSuspects(LogFacts facts, int[] suspects) =>
        "Nodes refused commands, because they could not reach a majority of the primaries. They called "
        + $"{facts.NamesOf(suspects)} \"possibly failing\", which a cut of the network causes too. ";

    private static bool StaysFailed(LogFacts facts, int member) => facts.OutagesOf(member).Any(outage =>
        outage is { IsOpen: true, First.IsSecondPool: false } && Onsets.HasCredibleWitness(facts, outage)
        && !StaleVerdicts.IsStale(facts, outage));

    // No line tells whether somebody meant it. So the answer calls it neither a problem nor harmless.
    private static string? DescribePossibleWork(LogFacts facts, List<int> accused)
    {
        if (facts.Problems.Count == 0 || facts.Problems.Count > MaxProblemsOfWork)
        {
            return null;
        }

        if (facts.Problems.TrueForAll(found => IsRemovalAndShutdown(facts, found)))
        {
            int[] removed = [.. facts.Problems.Select(found => found.Author).Distinct().Order()];
            return $"{facts.NamesOf(removed)} refused commands just before a shutdown, and no known line takes a node "
                + "for failed. A planned removal (del-node) causes these lines. If you planned none, check the "
                + "network.";
        }

        var outages = facts.AllOutages.Where(outage => !outage.First.IsSecondPool).ToList();
        var areInTurn = outages is [{ ReturnedAt: not null }] or [_, _, ..]
            && outages.DistinctBy(outage => outage.Member).Count() == outages.Count
            && outages.Zip(outages.Skip(1)).All(pair => EndOf(pair.First) < pair.Second.From);
        if (!areInTurn || !facts.Log.Program.ReportsProbes || !outages.TrueForAll(one => MayBeRestart(facts, one))
            || !facts.Problems.TrueForAll(found => outages.Exists(outage => IsAccusationIn(found, outage))))
        {
            return null;
        }

        var names = facts.NamesOf([.. outages.Select(outage => outage.Member)]);
        var what = outages.Count == 1 ? "did not answer for a while, and returned" : "missed pings one after the other";
        return $"{names} {what}. A planned restart causes these lines, and so does a fault. {NextStep(facts, accused)}";
    }

    private static bool IsRemovalAndShutdown(LogFacts facts, LogEvent found) =>
        found is { Kind: LogEventKind.LostMajority, IsUnconfirmed: true }
        && OwnLines.FindFinalShutdown(facts, found.Author)?.At - found.At <= MaxWork;

    private static bool MayBeRestart(LogFacts facts, LogOutage outage) =>
        outage is { IsOpen: false, IsListening: false } && EndOf(outage) - outage.From <= MaxWork
        && !facts.Log.Members[outage.Member].HasFile;

    // No line tells when a suspicion was refuted, so the next one about that member can come much later.
    private static TimeSpan EndOf(LogOutage outage) => outage.IsFailed ? outage.End : outage.To;

    private static bool IsAccusationIn(LogEvent found, LogOutage outage) => found.Subject == outage.Member
        && outage.Contains(found.At)
        && (found.IsFailure || found.Kind is LogEventKind.Suspicion or LogEventKind.FailedPing);

    private static string OfFormerMember(LogFacts facts) =>
        facts.Log.Events.Where(found => found.IsReconnect).Reverse().DistinctBy(found => found.Subject).Reverse()
            .Where(found => !facts.About(found.Subject, found.At, facts.End)
                .Any(later => later.Kind is LogEventKind.Joined or LogEventKind.Started or LogEventKind.Left
                    or LogEventKind.Removed))
            .Select(found => $"In the view of {facts.NameOf(found.Author)}, {facts.NameOf(found.Subject)} failed or "
                + "left before, and is still tried at its last address. ")
            .FirstOrDefault("");

    private static string OfJoins(LogFacts facts)
    {
        var losses = facts.Problems.Where(found => found.Kind == LogEventKind.LostMajority).ToList();
        if (losses is [.., var last] && losses.TrueForAll(found => found.IsUnconfirmed))
        {
            var isTold = LoneRefusals.FindLasting(facts, last.Author) is not null; // With the state at the end.
            return $"{facts.NameOf(last.Author)} refused commands, but named no failed node. "
                + (isTold ? "" : $"{LoneRefusals.Describe(facts, last)} ");
        }

        int[] suspects =
        [
            .. losses.Take(1).SelectMany(loss => facts.Within(loss.At - MajorityLosses.Together, facts.End))
                .Where(found => found.Kind == LogEventKind.PossiblyFailing)
                .Select(found => found.Subject).Distinct().Order(),
        ];
        if (suspects.Length > 0)
        {
            return OfSuspects(facts, suspects);
        }

        if (losses.Count > 0 && ReplicaCauses.DescribeRefused(facts) is not null)
        {
            return "Nodes refused commands, but named no failed node. Those that refuse connections can be the "
                + "reason: without a majority of the primaries, no node is flagged. ";
        }

        if (losses.Count > 0 && losses.Exists(loss => IsTooShortForCut(facts, loss))
            && losses.TrueForAll(loss => IsTooShortForCut(facts, loss) || IsBeforeShutdown(facts, loss)))
        {
            return UnseenPromotions.DescribeAt(facts, losses) ?? $"{ShortRefusal} ";
        }

        if (losses.Count > 0)
        {
            return UnseenPromotions.DescribeAt(facts, losses) ?? "Nodes refused commands, but named no failed node. So "
                + "they could not reach a majority of the primaries, or some slots had no owner. If these are the logs "
                + "of all primaries, they all ran, and no slots were removed (CLUSTER FORGET, DELSLOTS), the network "
                + "was divided. ";
        }

        int[] replicas =
        [
            .. facts.Problems.Where(found => found.Kind == LogEventKind.PrimaryUnreachable
                    && facts.Next(found.Author, LogEventKind.Synchronized, found.At) is null)
                .Select(found => found.Author).Distinct().Order(),
        ];
        if (replicas.Length > 0)
        {
            return $"{facts.NamesOf(replicas)} got no connection to the primary: check the way to its client port. ";
        }

        if (facts.Joins.All is not [var first, ..])
        {
            return OfFormerMember(facts);
        }

        return $"{facts.AuthorOf(first.Last)} did not reach {facts.AddressOf(first.Last)} at "
            + $"{facts.TimeOf(first.Last.At)}: {FailedJoins.Reason(first.Last.Kind)}. " + (first.IsFromStart == false
                ? "It was reached before, so it is down or cut off. "
                : "That is normal while members start; if it lasts, check the address and the port. ");
    }

    private static string OfMember(LogFacts facts, int member)
    {
        var name = facts.NameOf(member);
        if (!facts.Log.Program.ReportsProbes)
        {
            var node = LogName.IsNodeId(name) ? $"Node {name}" : name;
            var isFlagged = facts.About(member).Any(found => found.IsFailure && found.Kind != LogEventKind.Unheard);
            var what = isFlagged ? facts.Log.Program.FailedWord : $"missing {UnheardNodes.DescribeTime(facts)}";
            if (facts.Log.Members[member].HasLog)
            {
                return $"{node} was {what}, and its own log does not show why. ";
            }

            return $"{node} was {what}, but only its own log tells whether it crashed, stood still or was cut off. ";
        }

        // What happened to it hours before tells nothing about the last trouble.
        var reports = facts.About(member).Where(found => found.Author != member);
        var about = LogFacts.Split(reports, MaxPauseOfTrouble).LastOrDefault() ?? [];
        var isFlapping = about.Where(found => !found.IsSecondPool).GroupBy(found => found.Author)
            .Any(own => Count(own.SkipWhile(found => !found.IsFailure), LogEventKind.Joined) >= MinRepeats);
        var isSuspected = about.Exists(found => found.Kind == LogEventKind.Suspicion || found.IsFailure);
        var isOnlyOutbound = Count(facts.By(member), LogEventKind.OnlyTcpAnswered) >= MinRepeats
            && Count(about, LogEventKind.OnlyTcpAnswered) == 0;
        if (WrongAddresses.IsNeverReached(facts, member) || (isSuspected && isOnlyOutbound))
        {
            return $"{name} ran, but the others did not reach it. Check the address and port that it announces, then "
                + "its inbound firewall, and look for lost packets. ";
        }

        if (isSuspected && Count(facts.By(member), LogEventKind.Refutation) >= MinRepeats
            && !about.Exists(found => found.At > facts.Log.Members[member].Last + UsualSuspicion))
        {
            return OfRefuting(facts, member, about);
        }

        if (isFlapping)
        {
            return $"{name} failed and returned again and again. Check UDP to its announced address, its CPU, and "
                + "whether it restarts. ";
        }

        if (about.Exists(found => found.IsFailure))
        {
            return $"{name} was declared failed. {OfConnections(about)}";
        }

        if (isSuspected)
        {
            var last = about.FindLast(found => found.Kind == LogEventKind.Suspicion);
            var hasPassed = facts.Log.Members[last.Author].Last - last.At > UsualSuspicion
                && !HasVerdict(facts, member, about.Find(found => found.Kind == LogEventKind.Suspicion).At);
            return hasPassed ? $"{name} was suspected. These lines have no verdict, as after a quick restart or a "
                + "short pause. " : $"{name} was suspected. ";
        }

        if (Count(about, LogEventKind.UnexpectedPing) > 0)
        {
            return $"Pings for {name} arrive at another member, which has its old address or announces the same. ";
        }

        if (Count(about, LogEventKind.OnlyTcpAnswered) > 0)
        {
            return $"At times {name} answers over TCP only: UDP is lost, or a pause or a cut ended during a probe. ";
        }

        var sign = Count(about, LogEventKind.FailedPing) > 0 ? $"Pings to {name} are lost" : $"{name} was not reached";
        return facts.OnlyAuthor >= 0
            ? $"{sign}. One log cannot tell whether {name}, "
                + $"{facts.NameOf(facts.OnlyAuthor)} or the way between them is at fault. " : "";
    }

    // A log can lack the verdict itself, and still show what follows from it.
    private static bool HasVerdict(LogFacts facts, int member, TimeSpan since) =>
        facts.About(member).Concat(facts.Echoes.Where(found => found.Subject == member))
            .Any(found => found.At >= since
                && (found.IsFailure || found.IsReconnect || found.Kind is LogEventKind.Left or LogEventKind.Removed));

    // A single accuser can have the fault just as well.
    private static string OfRefuting(LogFacts facts, int member, List<LogEvent> about)
    {
        var name = facts.NameOf(member);
        var refutations = facts.By(member).Where(found => found.Kind == LogEventKind.Refutation).ToList();
        var last = facts.TimeOf(refutations[^1].At);
        var accusers = about.Where(found => found.Kind is LogEventKind.Suspicion or LogEventKind.OnlyTcpAnswered)
            .Select(found => found.Author).Union(refutations.Select(one => one.Subject));
        if (accusers.Where(accuser => accuser != member).ToList() is [var only])
        {
            var ownFault = facts.By(only).Any(found => found.Kind == LogEventKind.Refutation && found.Subject != member)
                ? $"But others accused {facts.NameOf(only)} too, so look at that one first. " : "";
            return $"{name} refuted the accusations of {facts.NameOf(only)}, the last at {last}; no known line shows "
                + "another accuser. Check the way between the two in both directions, their announced addresses, and "
                + $"their CPU. {ownFault}";
        }

        return $"{name} refuted accusations, the last at {last}. So it ran, but its answers did not arrive in time, or "
            + "it could not be reached. Check its announced address, its firewall and its CPU. ";
    }

    private static int Count(IEnumerable<LogEvent> events, LogEventKind kind) =>
        events.Count(found => found.Kind == kind);

    private static string OfConnections(List<LogEvent> about)
    {
        // A probe from long before the verdict can have failed for another reason.
        var from = about.Find(found => found.IsFailure).At - UsualSuspicion;
        if (about.Exists(found => found.Kind == LogEventKind.ConnectionSilent && found.At >= from))
        {
            return "Its machine accepted connections, but the process did not answer: it was frozen or "
                + "overloaded, or a proxy accepts in its place. ";
        }

        return Count(about, LogEventKind.ConnectionTimeout) > 0
            ? "Its machine did not answer: it was down, it or its accusers were cut off, or the address is wrong. "
            : "";
    }

    /// <summary>Returns what would help. A log under another name may be the one that seems to be missing.</summary>
    public static string NextStep(LogFacts facts, List<int> accused)
    {
        int[] missing = [.. accused.Where(member => !facts.Log.Members[member].HasFile).Take(1)];
        var isOnlyPings = facts.Problems.Count > 0
            && facts.Problems.All(found => found.Kind == LogEventKind.FailedPing);
        if (LogHealth.IsBlind(facts) && facts.Log.Program.QuietLevel is { } level)
        {
            return level;
        }

        if (missing.Select(facts.NameOf).Any(LogName.IsNodeId) && facts.Log.Program.UnknownNode is { } how)
        {
            return how;
        }

        if (facts.OnlyAuthor >= 0 && isOnlyPings)
        {
            return "Add the log of a third member from the same time.";
        }

        if (accused is [var first, ..] && GossipTrouble.FindDoubtOfAuthors(facts, first) is { } doubt)
        {
            return $"{doubt} Add the logs of other members from the same time.";
        }

        if (accused is [var target, ..] && LoneVerdicts.DescribeLoneAccuser(facts, target) is { } lone)
        {
            return lone;
        }

        if (missing is [var wanted])
        {
            return MissingLogs.AskFor(facts, wanted);
        }

        if (facts.OnlyAuthor >= 0)
        {
            return "Add the log of another member from the same time.";
        }

        var isLate = facts.AllOutages.Any(one => accused.Contains(one.Member) && LogCoverage.BeginsLate(facts, one));
        return isLate || !facts.Log.Program.ReportsProbes
            || facts.Authors.All(member => facts.Log.Members[member].IsVerbose)
            ? AskForMore(facts)
            : "Logs at level DEBUG also have the pings without an answer, and may tell it.";
    }

    /// <summary>Asks for longer logs, unless they all begin with a start before any problem.</summary>
    public static string AskForMore(LogFacts facts)
    {
        var starts = facts.Authors.Select(member => facts.Next(member, LogEventKind.Started, TimeSpan.MinValue));
        var isWhole = starts.All(start => facts.Starts.BeginsLog(start) && !facts.Restarts.Any(one => one == start))
            && !facts.AllOutages.Any(outage => LogCoverage.BeginsLate(facts, outage))
            && facts.Log.Members.All(member => member.HasLog || !member.HasFile);
        return !isWhole ? LongerLogs : "The logs begin with the start of their processes. Add those of further "
            + "members, if there are any, and check the machines at that time: exits, pauses, kernel log and network.";
    }

    // A node that is removed from the cluster is reset, and refuses commands until it is shut down.
    private static bool IsBeforeShutdown(LogFacts facts, LogEvent loss) =>
        OwnLines.FindFinalShutdown(facts, loss.Author) is not null
        && facts.Next(loss.Author, LogEventKind.Available, loss.At) is null;

    // A primary that has missed the majority waits for at least 0.5 s before it serves again (Redis 8.8.0).
    private static bool IsTooShortForCut(LogFacts facts, LogEvent loss) => StaleReplicas.IsOfPrimary(facts, loss)
        && facts.Next(loss.Author, LogEventKind.Available, loss.At)?.At - loss.At < TimeSpan.FromSeconds(0.4);
}
