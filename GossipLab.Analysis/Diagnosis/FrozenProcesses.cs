namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds processes that stood still and then continued without a restart.</summary>
internal static class FrozenProcesses
{
    public const string Advice = "Look at this time for a pause of the virtual machine (snapshot, live migration), for "
        + "swapping, for a full disk, or for a debugger or a signal that stopped the process.";

    private const int MaxFreezes = 20;
    private static readonly TimeSpan Settling = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1); // Many logs have only whole seconds.
    private static readonly TimeSpan MinDistance = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan MinFreeze = TimeSpan.FromSeconds(2);

    /// <summary>Returns the member that was frozen for the longest time, with all its freezes.</summary>
    public static Explanation? Find(LogFacts facts) => FindAmong(facts, facts.Outages);

    /// <summary>As <see cref="Find"/>, but only what the member's log and its machine both show.</summary>
    public static Explanation? FindStated(LogFacts facts) => FindAmong(facts,
        facts.Outages.Where(outage => IsStated(facts, outage)));

    /// <summary>Returns when a frozen member that is still missed refuted and ran on; null if it did not.</summary>
    public static TimeSpan? FindWaking(LogFacts facts, LikelyCause cause) =>
        cause is { Kind: FaultKind.FrozenProcess, Members: [var member] }
        && facts.By(member, cause.From + MinFreeze, facts.End)
            .LastOf(found => found.Kind == LogEventKind.Refutation) is { } refutation
        && cause.Outages.All(outage => outage.Member != member || outage.From < refutation.At)
            ? refutation.At : null;

    /// <summary>Adds to a freeze a failure without a cause that began earlier in the same silence of its log.</summary>
    /// <remarks>A witness with a fault of its own can miss the member much later than the others.</remarks>
    public static LikelyCause WithEarlierFailure(LogFacts facts, List<LikelyCause> causes, LikelyCause cause)
    {
        if (cause is not { Kind: FaultKind.FrozenProcess, Members: [var member], Period.Until: { } until }
            || facts.Log.Members[member].FindSilenceBefore(cause.Period.From) is not { } silence)
        {
            return cause;
        }

        var earlier = facts.OutagesOf(member).Except(causes.SelectMany(one => one.Outages)).FirstOrDefault(outage =>
            outage is { IsFailed: true, IsOpen: false } && outage.From > silence.From
            && outage.Contains(cause.Period.From) && outage.End <= until + Settling);
        return earlier is null ? cause
            : cause with { Outages = [earlier, .. cause.Outages], Period = cause.Period with { From = earlier.From } };
    }

    /// <summary>Returns whether a member hung when it was first missed, and woke up behind a cut.</summary>
    public static bool HungBeforeCut(LogFacts facts, LikelyCause cut) =>
        cut is { Kind: FaultKind.Partition, Members: [var member] }
        && cut.Outages.FirstOrDefault(outage => outage.Member == member) is { FirstFailure: { } verdict } first
        && !facts.By(member, cut.Period.From, verdict.At + Settling).Any()
        && (PartitionSides.HangsAcross(facts, member, [.. first.Accusers], first.From, first.To)
            || PausedMachines.FindSilence(facts, first) is not null);

    /// <summary>Adds such a freeze to the title of its cut.</summary>
    public static LikelyCause WithFreezeBeforeCut(LogFacts facts, LikelyCause cut) => !HungBeforeCut(facts, cut) ? cut
        : cut with { Title = $"{cut.Title} When it was first missed, it seems to have hung: the cut began later." };

    /// <summary>Returns whether a frozen server refused at its port of Raft while another still accepted.</summary>
    /// <remarks>A process that has ended refuses at all its ports, and a firewall at some.</remarks>
    public static bool IsBehindFirewall(LogFacts facts, LikelyCause freeze, int member)
    {
        var accepted = facts.About(member, freeze.From, facts.End)
            .LastOf(found => found.Kind == LogEventKind.ConnectionSilent)?.At;
        return RaftPort.RefusalsOf(facts, member)
            .Any(found => found.At >= freeze.From - Settling && found.At < accepted - Moment
                && facts.Next(member, LogEventKind.Started, found.At) is null);
    }

    private static Explanation? FindAmong(LogFacts facts, IEnumerable<LogOutage> all)
    {
        var minAccusers = facts.Authors.Count > 2 ? 2 : 1; // One could be wrong.
        var left = facts.Accused();
        var freezes = all
            .Where(outage => left.Contains(outage.Member))
            .Where(outage => outage.Accusers.Count >= minAccusers
                || (IsStated(facts, outage)
                    && (outage.IsWithinSide || HasFrozenWitness(facts, outage) || HasOnlyWitness(facts, outage))))
            .GroupBy(outage => outage.Member)
            .Where(outages => IsRare([.. outages]) || facts.OutagesOf(outages.Key)
                .Where(one => one is { IsOpen: false, First.IsSecondPool: false } && MayBeOfSlowProcess(one))
                .All(one => IsProved(facts, one) || EndsWithStart(facts, one)))
            .Select(outages => (Count: outages.Count(), Frozen: outages.Where(one => IsFrozen(facts, one)).ToList()))
            .Where(one => 2 * one.Frozen.Count > one.Count).Select(one => one.Frozen)
            .Where(frozen => frozen.Count == 1 || facts.Log.Members[frozen[0].Member].HasLog)
            .MaxBy(frozen => frozen.Max(outage => outage.End - outage.From));
        if (freezes is null)
        {
            return null;
        }

        // A freeze that lasts is an incident of its own, since the earlier ones are over.
        if (freezes.Exists(outage => !outage.IsOpen))
        {
            freezes.RemoveAll(outage => outage.IsOpen);
        }

        LogOutage[] longest = [.. freezes.OrderByDescending(outage => outage.End - outage.From).Take(MaxFreezes)];
        return new Explanation(
            Describe(facts, longest), found => Array.Exists(longest, one => IsOf(facts, found, one)));
    }

    // If most members stand still together, one may be left to miss them.
    private static bool HasFrozenWitness(LogFacts facts, LogOutage outage) => !outage.IsOpen
        && facts.Within(outage.End - Moment, outage.End + Moment)
            .Where(found => found.Kind == LogEventKind.Refutation && found.Author != outage.Member)
            .Any(found => facts.Log.Members[found.Author].FindSilenceBefore(outage.From)?.To >= outage.End - Moment);

    // A member that fails again and again within minutes is slow, and silent by chance.
    private static bool IsRare(LogOutage[] outages) => outages.Length <= 2
        || (outages[^1].From - outages[0].From) / (outages.Length - 1) > MinDistance;

    // The machine of a slow process accepts connections. A verdict without that sign has another cause.
    private static bool MayBeOfSlowProcess(LogOutage outage) => outage.IsListening || !outage.IsFailed;

    // The logs of the other members begin later.
    private static bool HasOnlyWitness(LogFacts facts, LogOutage outage) => !outage.First.IsSecondPool
        && facts.Authors.All(other => other == outage.Member || outage.Accusers.Contains(other)
            || LogCoverage.BeginsAfter(facts.Log.Members[other], outage.From));

    private static bool EndsWithStart(LogFacts facts, LogOutage outage) =>
        facts.Next(outage.Member, LogEventKind.Started, outage.From)?.At <= outage.End;

    private static bool IsProved(LogFacts facts, LogOutage outage) =>
        outage.IsFailed && IsStated(facts, outage) && IsFrozen(facts, outage);

    /// <summary>Returns whether a line is a result of the freeze that an outage shows.</summary>
    /// <remarks>What it reports before, or about one that others suspect too, belongs to other incidents.</remarks>
    public static bool IsOf(LogFacts facts, LogEvent found, LogOutage outage) => found.Kind != LogEventKind.Started
        && found.Concerns(outage.Member) && found.At >= outage.From - Settling
        && (found.At >= outage.From || (found.Subject == outage.Member && found.Kind != LogEventKind.OnlyTcpAnswered))
        && (outage.IsOpen || (found.At <= outage.End + Settling && !IsOfNextFailure(facts, found, outage)))
        && (found.Subject == outage.Member || !facts.About(found.Subject, found.At - Settling, found.At + Settling)
            .Any(other => other.Kind == LogEventKind.Suspicion && other.Author != outage.Member));

    // A member can wake up behind a cut, or freeze again at once.
    private static bool IsOfNextFailure(LogFacts facts, LogEvent found, LogOutage freeze) =>
        found.Subject == freeze.Member && !found.IsSecondPool && facts.OutagesOf(freeze.Member)
            .Any(next => next is { IsOpen: true, First.IsSecondPool: false } && next.From > freeze.End
                && next.Contains(found.At));

    // On a lossy network a connection can stay silent once by chance.
    private static bool IsStated(LogFacts facts, LogOutage outage) => outage.IsListening
        && facts.Log.Members[outage.Member].HasFile && (outage.IsFailed || outage.End - outage.From >= 2 * MinFreeze);

    /// <summary>Returns whether an outage is that of a frozen process.</summary>
    /// <remarks>
    /// The member wrote nothing until it was back, and then at once; one that is only slow writes on. Without its log,
    /// an accepted connection without an answer shows that the machine runs and the process does not. One witness
    /// cannot tell that from a slow process. A process that accuses others is not frozen.
    /// </remarks>
    public static bool IsFrozen(LogFacts facts, LogOutage outage)
    {
        var member = facts.Log.Members[outage.Member];
        if (outage.IsRefusing || facts.About(outage.Member, outage.From, outage.End).Any(found =>
            found.Kind == LogEventKind.Started
            || (found.Kind == LogEventKind.Joined && found.Author == found.Subject) // Only a new process lists itself.
            || (found.Kind == LogEventKind.Refutation && found.At < outage.To - Moment && !found.IsSecondPool)))
        {
            return false;
        }

        // A healthy member has no reason to write while one that loses packets misses it.
        if (LoneVerdicts.HasOnlyImpairedWitnesses(facts, outage))
        {
            return false;
        }

        if (SilenceAround(member, outage) is not { } silence)
        {
            return outage is { IsFailed: true, IsListening: true } && !(member.Last > outage.From)
                && facts.OnlyAuthor < 0;
        }

        // One that writes on and is still missed has another fault. For a moment, every member is silent by chance.
        if (outage.IsOpen || outage.ReturnedAt is null || outage.End - outage.From < MinFreeze)
        {
            return false;
        }

        // So is one that loses packets, and a connection to it can stay silent too.
        if (!outage.IsFailed && HadTrouble(facts, outage))
        {
            return false;
        }

        // The end of a cut looks the same to one witness whose connection was not accepted.
        if (outage is { IsListening: false, Accusers.Count: 1 }
            && facts.Log.Program is { ReportsProbes: true, Options.UseStreamPing: true })
        {
            return false;
        }

        return outage.IsListening || (!outage.IsUnreachable && silence.To <= outage.End + Settling
            && facts.By(outage.Member, silence.To, silence.To + Settling).Any(IsWaking)
            && !HadLostAccuser(facts, outage, silence) && !HasMissedAccuser(facts, outage));
    }

    private static bool HadTrouble(LogFacts facts, LogOutage outage) => facts
        .By(outage.Member, outage.From - Settling, outage.From)
        .Any(found => found.Kind is LogEventKind.Refutation or LogEventKind.OnlyTcpAnswered);

    // Two members whose probes of each other fail at the same time both run.
    private static bool HasMissedAccuser(LogFacts facts, LogOutage outage) => facts
        .By(outage.Member, outage.From - facts.ProbeInterval, outage.From)
        .Any(found => found.Kind == LogEventKind.Suspicion && outage.Accusers.Contains(found.Subject));

    // A member that has given up the other side of a cut is silent too, until it tries that side again.
    private static bool HadLostAccuser(LogFacts facts, LogOutage outage, LogSilence silence) => facts
        .By(outage.Member, silence.To, silence.To + Moment).TakeWhile(found => !found.IsFailure)
        .Any(found => found.Kind == LogEventKind.Reconnecting && outage.Accusers.Contains(found.Subject));

    private static bool IsWaking(LogEvent found) =>
        found.Kind is LogEventKind.Refutation or LogEventKind.LateWrite or LogEventKind.FailedPing;

    private static LogSilence? SilenceAround(LogMember member, LogOutage outage)
    {
        // A log that begins when the member returns fits a freeze. LogCoverage decides whether that is enough.
        if (member.First is { } first && !outage.IsOpen && (first - outage.End).Duration() <= 2 * Moment)
        {
            return new LogSilence(outage.From, first);
        }

        if (member.FindSilenceBefore(outage.From) is not { } silence || silence.Duration < MinFreeze)
        {
            return null;
        }

        // Libraries of Consul write whole seconds, between lines that have milliseconds.
        var latest = silence.To.Milliseconds == 0 && outage.IsListening ? silence.To + Moment : silence.To;
        return latest >= outage.End - Moment ? silence : null;
    }

    private static LikelyCause Describe(LogFacts facts, LogOutage[] freezes)
    {
        var outage = freezes[0];
        var member = outage.Member;
        var name = facts.NameOf(outage.Member);
        var end = LogCoverage.FindWatchedEnd(facts, outage);
        var accusers = outage.Accusers.Count(accuser => !LogCoverage.BeginsAfter(facts.Log.Members[accuser], end));
        var shown = FindShownEnd(facts, outage, end) - Onsets.Of(facts, outage, isFreeze: true);
        var duration = LogFacts.WholeSeconds(shown);
        var evidence = new List<LogEvidence>
        {
            facts.Cite($"{LogFacts.Count(accusers, "member")} got no answer from {name} "
                + $"{facts.Between(outage.From, end)}.",
                found => found.Subject == member && outage.Contains(found.At) && found.Kind == LogEventKind.Suspicion),
        };
        if (!LogCoverage.BeginsLate(facts, outage) && SilenceAround(facts.Log.Members[member], outage) is { } silence)
        {
            evidence.Insert(0, facts.Cite($"{name} wrote nothing to its log until {facts.TimeOf(silence.To)}, and "
                + "then continued without a restart.",
                found => found.Author == member && found.At >= silence.To && found.At <= silence.To + Settling));
        }

        if (outage.IsListening)
        {
            evidence.Add(facts.Cite("Its machine accepted connections, but the process did not answer.",
                found => found.Subject == member && found.Kind == LogEventKind.ConnectionSilent
                    && outage.Contains(found.At)));
        }

        return new LikelyCause(FaultKind.FrozenProcess, [member])
        {
            Title = freezes switch
            {
                _ when Array.Exists(freezes, one => one.IsOpen) => $"The process of {name} is frozen or hangs.",
                [var only] when MayBeCut(facts, only) => $"The process of {name} was frozen for at least {duration}. "
                    + "A cut of the network that was as short can cause the same lines.",
                _ when !Episodes.AreCountable(facts, freezes) =>
                    $"The process of {name} was frozen for at least {duration}.",
                _ => $"The process of {name} was frozen {freezes.Length} times or more, once for at least {duration}.",
            },
            Advice = Advice,
            For = evidence,
            Rivals = facts.Log.Members[member].HasFile ? [] : [FaultKind.OverloadedMember],
            IsStated = IsStated(facts, outage),
            Against = [.. FindDoubts(facts, outage)],
        };
    }

    // A member that is cut off can take some seconds to write its first suspicion.
    private static bool MayBeCut(LogFacts facts, LogOutage outage) => !outage.IsListening
        && outage.End - outage.From < Settling
        && !facts.By(outage.Member, outage.From, outage.End + Settling)
            .Any(found => found.Kind == LogEventKind.LateWrite);

    // Nobody probes a failed member. Without its log, it can have woken up or ended at any time before its return.
    private static TimeSpan FindShownEnd(LogFacts facts, LogOutage outage, TimeSpan end)
    {
        var isCovered = facts.Log.Members[outage.Member].Last > outage.From && !LogCoverage.BeginsLate(facts, outage);
        if (isCovered || outage.IsOpen || !outage.IsFailed)
        {
            return end;
        }

        return facts.About(outage.Member, outage.From, end).Concat(EventIndex.Within(facts.Echoes, outage.From, end))
            .Where(found => found.Subject == outage.Member && found.Kind == LogEventKind.ConnectionSilent)
            .Max(found => (TimeSpan?)found.At) ?? outage.From;
    }

    private static IEnumerable<LogEvidence> FindDoubts(LogFacts facts, LogOutage outage)
    {
        var member = facts.Log.Members[outage.Member];
        var slow = $"If it has lines from this time, {member.Name} was slow, not frozen.";
        if (!member.HasFile)
        {
            yield return new LogEvidence($"The log of {member.Name} is missing. {slow}", []);
        }
        else if (!outage.IsOpen && member.Last <= outage.From)
        {
            yield return new LogEvidence($"The log of {member.Name} ends before its return, so it cannot show whether "
                + "a restart ended that. Copy it again.", []);
        }
        else if (LogCoverage.BeginsLate(facts, outage))
        {
            var first = facts.TimeOf(member.First.GetValueOrDefault());
            yield return new LogEvidence($"The log of {member.Name} begins only at {first}, so it cannot show whether "
                + $"a restart ended that. Read the earlier part. {slow}", []);
        }
    }
}
