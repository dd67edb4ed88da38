namespace GossipLab.Analysis.Diagnosis;

/// <summary>Puts the members that take no part at the end of the logs into words.</summary>
internal static class AbsenceSentences
{
    private const int MaxDated = 6;
    private const string MayBeBack = "may be back after a leave or removal, or may still be away";
    private static readonly TimeSpan MaxDetection = TimeSpan.FromSeconds(30);

    // Members that one fault hits are noticed within this time, so a time for each would only crowd the sentence.
    private static readonly TimeSpan Together = TimeSpan.FromSeconds(10);

    /// <summary>Returns a part of a sentence for each group of members of which the same is known.</summary>
    /// <param name="facts">The log.</param>
    /// <param name="some">The members to describe.</param>
    /// <param name="absent">All members that take no part.</param>
    /// <param name="mayRun">Whether a member that counts as down may run.</param>
    public static IEnumerable<string> Describe(
        LogFacts facts, List<AbsentMember> some, List<AbsentMember> absent, Func<AbsentMember, bool> mayRun)
    {
        var present = some.Where(one => one.AsOf is null)
            .GroupBy(one => (one.Kind, MayRun: mayRun(one), By: ByWhom(facts, one)))
            .OrderBy(same => (same.Key.Kind, same.Key.MayRun))
            .Select(same => Describe(facts, [.. same], same.Key.MayRun, same.Key.By) + IdsOf(same, same.Key.By));
        var earlier = some.Where(one => one.AsOf is not null)
            .GroupBy(one => (SecondOf(one.AsOf), SecondOf(one.RanUntil)))
            .Select(same => DescribeEarlier(facts, [.. same]) + IdsOf(same, ""));
        return present.Concat(earlier);

        static long? SecondOf(TimeSpan? time) => time?.Ticks / TimeSpan.TicksPerSecond;

        // After the names of further nodes, the words must say whom they are about.
        string IdsOf(IEnumerable<AbsentMember> same, string byWhom)
        {
            var ids = absent.Where(id => id.Kind <= Absence.ListedAsFailed
                && same.Any(log => CanBeSame(facts, log, id.Member)));
            var subject = byWhom.Length == 0 ? "" : $"{facts.NamesOf([.. same.Select(one => one.Member)])}: ";
            return facts.Log.Program.ReportsProbes ? "" : DescribeSame(facts, ids, subject);
        }
    }

    /// <summary>Returns whether a log can be that of a node that has only an id, which this log never names.</summary>
    public static bool CanBeSame(LogFacts facts, AbsentMember log, int id) => !facts.Log.Program.ReportsProbes
        && (facts.Log.Members[log.Member].IsAnonymous || log.Kind == Absence.NotRejoined)
        && !facts.Log.Members[log.Member].IsRenamed
        && !facts.Log.Members[id].HasFile && facts.By(log.Member).All(found => found.Subject != id)
        && !HasOtherAddress(facts, log, id);

    /// <summary>Returns the words that tie a name to other names that the same node can have; empty if none.</summary>
    public static string DescribeSame(LogFacts facts, IEnumerable<AbsentMember> others, string subject = "")
    {
        var names = others.Select(one => facts.NameOf(one.Member).Split(' ')[0]).ToList();
        return names.Count == 0 ? "" : $" ({subject}perhaps the same as {LogFacts.List(names, "or")})";
    }

    /// <summary>Says which members ran after the last line against them, unless another sentence does.</summary>
    public static IEnumerable<string> DescribeRunning(LogFacts facts, List<AbsentMember> absent)
    {
        AbsentMember[] running =
        [
            .. absent.Where(one => one is { AsOf: null, RanUntil: not null })
                .Where(one => one.Kind == Absence.FailedEarlier
                    || (one.Kind == Absence.ListedAsFailed && !facts.Log.Program.ReportsProbes))
                .OrderBy(one => one.Member),
        ];
        foreach (var same in running.GroupBy(HasRestarted, one => one.Member))
        {
            var ran = same.Key ? "ran again" : "still ran";
            yield return $"{facts.NamesOf([.. same])} {ran} after being {facts.Log.Program.FailedWord}"
                + $"{LastLines.AsOf(facts, [.. same])}.";
        }

        // The flag can then be about the end of the old process.
        bool HasRestarted(AbsentMember one) => facts.Next(one.Member, LogEventKind.Started, one.Since.At) is { } start
            && !facts.By(one.Member, one.Since.At, start.At).Any(found => found.IsFailure);
    }

    private static string DescribeEarlier(LogFacts facts, List<AbsentMember> same)
    {
        var names = facts.NamesOf(same.ConvertAll(one => one.Member));
        int[] witnesses = [.. same.SelectMany(one => Witnesses.Of(facts, one.Member)).Distinct().Order()];
        var who = same.Count == 1 ? "it was" : "they were";
        var what = same.TrueForAll(one => one.Kind == Absence.Down) ? "down" : facts.Log.Program.FailedWord;
        var logs = witnesses.Length == 1 ? "log" : "logs";
        var text = $"the logs do not tell the state of {names}: {who} {what} as of "
            + $"{facts.TimeOf(same[0].AsOf.GetValueOrDefault())}, the end of the {logs} of {facts.NamesOf(witnesses)}";
        return same[0].RanUntil is { } last ? $"{text}, but ran at {facts.TimeOf(last)}" : text;
    }

    private static string ByWhom(LogFacts facts, AbsentMember absent)
    {
        if (absent.Kind == Absence.FailedEarlier)
        {
            return DividedViews.WhoTries(facts, absent);
        }

        if (absent.Kind == Absence.Silent && SilentMembers.FindUncleared(facts, absent.Member) is [_, ..] flagged)
        {
            return $", or cut off from {facts.NamesOf(flagged)}, whose return the others report";
        }

        if (absent.Kind == Absence.StillFlagged && CutLinks.FindHolders(facts, absent.Member) is [_, ..] holders)
        {
            return $" by {facts.NamesOf(holders)}";
        }

        if (absent.Kind == Absence.Suspected && facts.OnlyAuthor < 0
            && facts.OutagesOf(absent.Member).LastOrDefault()?.Accusers.ToList() is [var only])
        {
            return $" by {facts.NameOf(only)}";
        }

        if (absent.IsOnlyUnlisted)
        {
            return ", or may run apart from the servers";
        }

        if (absent.Kind != Absence.ListedAsFailed)
        {
            return "";
        }

        if (LoneVerdicts.FindLoneAccuser(facts, absent.Member) is { } accuser)
        {
            return $" by {facts.NameOf(accuser)}";
        }

        // The time in the sentence can be that of an earlier failure, which has other witnesses.
        var lasting = DividedViews.LastingOf(facts, absent.Member);
        var hasOtherWitnesses = lasting is [var first, .., var last] && absent.Since.At < last.From
            && first.FindEndOfWitnesses(facts.Log) is not null;
        return hasOtherWitnesses ? "" : DividedViews.ByWhom(facts, lasting);
    }

    private static string Describe(LogFacts facts, List<AbsentMember> same, bool mayRun, string byWhom)
    {
        var isOne = same.Count == 1;
        var names = facts.NamesOf([.. same.Select(absent => absent.Member)]);
        if (same[0].Kind == Absence.Silent
            && Recoveries.HaveRestoredMajority(facts, [.. same.Select(absent => absent.Member)]))
        {
            var who = isOne ? $"{names} seems to run" : $"at least one of {names} runs";
            return $"the majority is back, so {who} again, if these are the logs of all nodes";
        }

        if (same[0].Kind == Absence.Silent)
        {
            return DescribeSilent(facts, same, byWhom);
        }

        if (same[0].Kind == Absence.Disputed)
        {
            var listers = facts.AllOutages.Where(outage => same.Exists(absent => absent.Member == outage.Member))
                .Where(outage => LoneVerdicts.IsOutdated(facts, outage)).SelectMany(outage => outage.Listers);
            return $"{names} had answered again, but {facts.NamesOf([.. listers.Distinct().Order()])} still took "
                + $"{(isOne ? "it" : "them")} for failed, which no other member confirmed";
        }

        var word = facts.Log.Program.FailedWord;
        var (one, several) = same[0].Kind switch
        {
            Absence.Down when mayRun => ("seems to be down", "seem to be down"),
            Absence.Down => ("is down", "are down"),
            Absence.Unreached when !same.TrueForAll(absent => WritesOn(absent.Member)) =>
                ("is not reached", "are not reached"),
            Absence.Unreached => ("runs, but is not reached", "run, but are not reached"),
            Absence.ListedAsFailed => ($"is {word}{byWhom}", $"are {word}{byWhom}"),
            Absence.LeftEarlier when same.TrueForAll(absent => HasReplicated(facts, absent)) =>
                ("seems to be back", "seem to be back"),
            Absence.LeftEarlier when same.TrueForAll(absent => LastLines.MissesOthers(facts, absent.Member)) =>
                ("left or was removed, and still missed others afterward",
                    "left or were removed, and still missed others afterward"),
            Absence.LeftEarlier => (MayBeBack, MayBeBack),
            Absence.StillFlagged when same.Exists(absent =>
                Recoveries.WasForgotten(facts, absent) || UnassignedSlots.IsLeftOut(facts, absent.Member)) =>
                ($"was back, but is forgotten or still {word}", $"were back, but are forgotten or still {word}"),
            Absence.StillFlagged when same.Exists(absent => Recoveries.IsQuiet(facts, absent.Member)) =>
                byWhom.Length > 0 ? ($"is still {word}{byWhom}", $"are still {word}{byWhom}")
                    : ($"was back, but is still {word}", $"were back, but are still {word}"),
            Absence.StillFlagged => ($"runs, but is still {word}{byWhom}", $"run, but are still {word}{byWhom}"),
            Absence.Reset when same.All(one => Resets.HasMetOthers(facts, one.Member)) =>
                ("was reset, and is back without slots", "were reset, and are back without slots"),
            Absence.Reset => ("was reset, and is outside the cluster", "were reset, and are outside the cluster"),
            Absence.Retired => ("was replaced by a new server", "were replaced by new servers"),
            Absence.Replaced when same.TrueForAll(one => DuplicateIds.FindOriginal(facts, one.Member) is not null) =>
                ("has left its own id behind", "have left their own ids behind"),
            Absence.Replaced => ("is back under a new id", "are back under new ids"),
            Absence.NotRejoined => DescribeOutside(facts, same),
            Absence.Suspected => ($"may still be suspected{byWhom}", $"may still be suspected{byWhom}"),
            Absence.Removed => ("was taken for failed and removed", "were taken for failed and removed"),
            Absence.FailedEarlier => ($"is still {word}{byWhom}", $"are still {word}{byWhom}"),
            Absence.FailedInSecondPool => ($"is {DescribePool(facts, same)}", $"are {DescribePool(facts, same)}"),
            Absence.GoneFromSecondPool => ("is no longer in the WAN pool", "are no longer in the WAN pool"),
            Absence.LeftOrRemoved =>
                ($"has left, or has failed and was removed{byWhom}",
                    $"have left, or have failed and were removed{byWhom}"),
            _ when same.TrueForAll(absent => FailedHandovers.IsAwaitingReplicas(facts, absent.Member)) =>
                ("is shutting down", "are shutting down"),
            _ => ("has left or was shut down", "have left or were shut down"),
        };
        return WithTimes(facts, same, isOne ? one : several);

        bool WritesOn(int member) => facts.Log.Members[member].HasLog && !EndState.HasFallenSilent(facts, member);
    }

    private static string WithTimes(LogFacts facts, List<AbsentMember> same, string state)
    {
        var names = facts.NamesOf([.. same.Select(absent => absent.Member)]);
        var times = same.ConvertAll(absent => DescribeStart(facts, absent));
        if (times.Distinct().Count() == 1)
        {
            return $"{names} {state} ({times[0]})";
        }

        var earliest = same.Min(absent => absent.Since.At);
        var latest = same.Max(absent => absent.Since.At);
        var areOnlyNoticed = times.SequenceEqual(
            same.Select(absent => new StatedTime(absent.Since.At, TimeBasis.Noticed).Write(facts.Log.Times)));
        if (same.Count > 2 && areOnlyNoticed && latest - earliest <= Together)
        {
            return $"{names} {state} (noticed {facts.Between(earliest, latest)})";
        }

        if (same.Count > MaxDated)
        {
            var first = same.Select(absent => absent.Since).MinBy(since => since.At);
            return $"{names} {state} (the first {first.Write(facts.Log.Times)})";
        }

        var dated = same.Zip(times, (absent, time) => $"{facts.NameOf(absent.Member)} ({time})");
        return $"{LogFacts.List([.. dated])} {state}";
    }

    // Redis writes no line for CLUSTER MEET.
    private static (string One, string Several) DescribeOutside(LogFacts facts, List<AbsentMember> same)
    {
        var isFirstStart = same.Exists(absent => facts.Restarts.All(one => one.Author != absent.Member));
        return (isFirstStart, facts.Log.Program.ReportsProbes) switch
        {
            (true, true) => ("has started, but has not joined", "have started, but have not joined"),
            (true, false) => ("has started, but may not have joined", "have started, but may not have joined"),
            (false, true) => ("was started again, but has not rejoined", "were started again, but have not rejoined"),
            _ => ("was started again, but may not have rejoined", "were started again, but may not have rejoined"),
        };
    }

    private static string DescribePool(LogFacts facts, List<AbsentMember> same) =>
        same.Exists(absent => MayHaveFailedInBoth(facts, absent))
            ? "listed as failed in the WAN pool, and may be down: the logs begin too late for the LAN pool"
            : "listed as failed in the WAN pool";

    // The first pool probes five times as often, so its verdict comes up to a minute earlier.
    private static bool MayHaveFailedInBoth(LogFacts facts, AbsentMember absent) =>
        facts.Log.Members[absent.Member] is { HasFile: true } log && !(log.Last > absent.Since.At)
        && facts.OutagesOf(absent.Member).Any(outage => outage is { IsOpen: true, IsListening: true })
        && facts.Authors.Except([absent.Member]).All(author =>
            LogCoverage.BeginsAfter(facts.Log.Members[author], absent.Since.At - 2 * MaxDetection));

    private static bool HasReplicated(LogFacts facts, AbsentMember absent) =>
        absent.Kind == Absence.LeftEarlier && ReplicationPeers.FindAfterLog(facts, absent.Member) is not null;

    private static string DescribeStart(LogFacts facts, AbsentMember absent)
    {
        if (HasReplicated(facts, absent))
        {
            return $"shut down at {facts.TimeOf(absent.Since.At)}";
        }

        if (absent.Kind is Absence.Removed or Absence.Retired)
        {
            return $"by {facts.TimeOf(absent.Since.At)}";
        }

        if (absent.Kind is Absence.Replaced or Absence.NotRejoined or Absence.LeftEarlier
            || Onsets.FindEarlierMiss(facts, absent.Member, absent.Since.At) is not { } missed)
        {
            return absent.Since.Write(facts.Log.Times);
        }

        var earlier = DividedViews.LastingOf(facts, absent.Member).Where(outage => outage.From <= missed);
        var byWhom = absent.EarlyAccusers.Count > 0
            ? $" by {facts.NamesOf(absent.EarlyAccusers)}" : DividedViews.ByWhom(facts, [.. earlier]);
        var since = absent.Since.Write(facts.Log.Times);
        return byWhom.Length > 0 ? $"{since}; missed since {facts.TimeOf(missed)}{byWhom}"
            : $"{since}; missed already at {facts.TimeOf(missed)}, and not back since";
    }

    // A node that comes back elsewhere has a new address, but its old id is then missed within a timeout.
    private static bool HasOtherAddress(LogFacts facts, AbsentMember log, int id)
    {
        var latest = log.Since.At + MaxDetection;
        var mayHaveMoved = log.Kind == Absence.NotRejoined && facts.About(id, TimeSpan.MinValue, latest).Any();
        return !mayHaveMoved && facts.Addresses.Of(id) is { } address
            && ReplicationPeers.HasOtherHost(facts.Log, facts.By(log.Member), address);
    }

    private static string DescribeSilent(LogFacts facts, List<AbsentMember> same, string byWhom)
    {
        var names = facts.NamesOf([.. same.Select(absent => absent.Member)]);
        var last = same.Select(absent => absent.Since).MaxBy(since => since.At).Write(facts.Log.Times);
        if (SilentMembers.FindOnlyWitness(facts, same[0]) is { } witness)
        {
            return $"the state of {names} is unknown: only {facts.NameOf(witness)} has written anything {last}, and "
                + "its attempts fail, as they do if the others are down or a firewall rejects it";
        }

        return $"{names} {(same.Count == 1 ? "has" : "have")} written nothing {last}, and may be down{byWhom}";
    }
}
