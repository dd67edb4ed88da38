namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Weighs the verdict that a member has failed against the other lines. A member that gets no gossip misses the
/// refutation, and its timer runs out while all others list the accused as alive.
/// </summary>
internal static class LoneVerdicts
{
    private const int MinPeers = 2;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxSkew = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MaxSuspicion = TimeSpan.FromSeconds(60);

    /// <summary>Returns whether the verdicts of an outage cannot show that its member is down.</summary>
    public static bool IsDoubtful(LogFacts facts, LogOutage outage) => facts.Log.Program.ReportsProbes && outage.IsOpen
        && (IsOutdated(facts, outage) || HasLaterContact(facts, outage) || HasOnlyImpairedWitnesses(facts, outage)
            || FindRefusalBehindCut(facts, outage) is not null);

    /// <summary>
    /// Returns the last refused connection to a member without a log, if only the other side of a cut has listed that
    /// member as failed. A new start then leaves no line on either side. Returns null otherwise.
    /// </summary>
    public static LogEvent? FindRefusalBehindCut(LogFacts facts, LogOutage outage)
    {
        if (outage is not { IsOpen: true, FirstFailure: { } verdict } || facts.Log.Members[outage.Member].HasFile)
        {
            return null;
        }

        var lines = facts.About(outage.Member, outage.From, facts.End).ToList();
        var refusals = lines.Where(found => found.Kind == LogEventKind.ConnectionRefused)
            .Concat(RaftPort.During(facts, outage)).OrderBy(found => found.At).ToList();
        return refusals.Count > 0 && refusals.TrueForAll(IsBehindCut) ? refusals[^1] : null;

        bool IsBehindCut(LogEvent refusal) => refusal.At > verdict.At
            && !lines.Exists(found => found.IsFailure && found.Author == refusal.Author)
            && facts.OutagesOf(refusal.Author).Any(own => own.IsOpen && own.Listers.Overlaps(outage.Listers));
    }

    /// <summary>
    /// Returns whether all accusers of a member lost another one at the same time, and that one can have run on. Their
    /// probes may then have ended at a cut, and tell nothing about the process.
    /// </summary>
    public static bool MayBeAcrossCut(LogFacts facts, LogOutage outage) => !outage.IsWithinSide
        && facts.AllOutages.Any(other => other is { IsOpen: true, First.IsSecondPool: false }
            && other.Member != outage.Member && (other.From - outage.From).Duration() <= MaxSkew
            && (facts.Log.Members[other.Member].Last > other.To + MaxSkew
                || (!facts.Log.Members[other.Member].HasFile && !IsConfirmed(facts, other)))
            && outage.Accusers.All(WitnessesOf(other).Contains));

    /// <summary>Returns whether the verdicts have no confirmation, and follow an answer of the accused.</summary>
    public static bool IsOutdated(LogFacts facts, LogOutage outage)
    {
        if (outage is not { IsOpen: true, Accusers.Count: 0, First.IsSecondPool: false })
        {
            return false;
        }

        var lines = facts.About(outage.Member, outage.From - MaxSuspicion, TimeSpan.MaxValue)
            .Where(found => !found.IsSecondPool).ToList();
        if (lines.Where(found => found.At < outage.From).LastOf(IsAnswer) is not { } answer)
        {
            return false;
        }

        var earlier = lines.FindAll(found => found.At < answer.At);
        var later = lines.FindAll(found => found.At >= answer.At);
        return outage.Listers.All(HasOwnTimeout) && !later.Exists(IsNewSign);

        bool HasOwnTimeout(int lister) =>
            earlier.Exists(found => found.Kind == LogEventKind.Suspicion && found.Author == lister)
            && later.Exists(one => one is { Kind: LogEventKind.DeclaredFailed, Number: 0 } && one.Author == lister);

        bool IsNewSign(LogEvent found) => found.Kind is LogEventKind.Suspicion or LogEventKind.Stopped
            || (found.Kind == LogEventKind.Left && !IsResultOfVerdict(facts, found));
    }

    /// <summary>
    /// Returns whether a leave is the result of its author's verdict. Serf writes that if somebody has asked to remove
    /// the member before.
    /// </summary>
    public static bool IsResultOfVerdict(LogFacts facts, LogEvent leave) => facts
        .By(leave.Author, leave.At - Moment, leave.At)
        .Any(found => found.Kind == LogEventKind.DeclaredFailed && found.Subject == leave.Subject);

    /// <summary>
    /// Returns the only one of several authors that accuses a member, if it is alone with another accusation at about
    /// that time too, and nothing else speaks for either. It can be the one that is cut off. Returns null otherwise.
    /// </summary>
    public static int? FindLoneAccuser(LogFacts facts, int member)
    {
        var own = facts.AllOutages.Where(outage => outage.Member == member).ToList();
        if (!facts.Log.Program.ReportsProbes || facts.OnlyAuthor >= 0
            || own.SelectMany(WitnessesOf).Distinct().ToList() is not [var accuser]
            || !own.Exists(outage => CastsDoubt(facts, outage, accuser)))
        {
            return null;
        }

        var hasOther = facts.AllOutages.Any(other => other.Member != member && CastsDoubt(facts, other, accuser)
            && WitnessesOf(other).SequenceEqual([accuser]) && (other.From - own[^1].From).Duration() <= MaxSuspicion);
        return hasOther ? accuser : null;
    }

    /// <summary>Returns whether a member has no line at all, and its only witness misses others too.</summary>
    /// <remarks>If that witness was cut off before the logs begin, the others have nothing to write.</remarks>
    public static bool IsQuietBesideLoneWitness(LogFacts facts, LogOutage outage) => facts.Log.Program.ReportsProbes
        && !facts.Log.Members[outage.Member].HasLog && WitnessesOf(outage).ToList() is [var witness]
        && facts.AllOutages.Any(other => other.Member != outage.Member && other.IsOpen && !IsConfirmed(facts, other)
            && !facts.Log.Members[other.Member].HasFile && WitnessesOf(other).SequenceEqual([witness]));

    /// <summary>Says what such an accuser means, and what to do; null if there is none.</summary>
    public static string? DescribeLoneAccuser(LogFacts facts, int member)
    {
        if (FindLoneAccuser(facts, member) is not { } accuser)
        {
            return null;
        }

        var name = facts.NameOf(accuser);
        var last = facts.OutagesOf(member).Last().To;
        var others = facts.Authors.Where(other => other != accuser && !facts.OutagesOf(other).Any())
            .Where(other => !LogCoverage.JoinsAfter(facts, other, last)).ToList();
        if (others.Count > 0 && others.TrueForAll(other => LogCoverage.BeginsAfter(facts.Log.Members[other], last)))
        {
            return $"{name} accuses several members, and the logs of further witnesses begin later. So nothing tells "
                + "whether it was right, or was cut off itself. Look at the processes, and give longer logs.";
        }

        return $"{name} alone accuses several members within a minute, as far as these logs show. They may have "
            + "failed, or the accuser may have been cut off or slow. Look at their processes, and add longer logs or "
            + "those of further members.";
    }

    // In the second pool, only other servers that run could have agreed.
    private static bool CastsDoubt(LogFacts facts, LogOutage outage, int accuser) => !IsConfirmed(facts, outage)
        && (!outage.First.IsSecondPool || facts.Authors.Any(other => other != accuser && !facts.OutagesOf(other).Any()
            && facts.By(other).Any(found => found.IsSecondPool)));

    /// <summary>Returns whether more than accusations shows that the process of an outage had ended.</summary>
    /// <remarks>An empty log does not: a healthy member can be silent for long.</remarks>
    public static bool IsConfirmed(LogFacts facts, LogOutage outage) => outage.IsRefusing
        || RaftPort.During(facts, outage).Any()
        || facts.Restarts.Any(start => start.Author == outage.Member && start.At >= outage.From - MaxSkew
            && start.At <= outage.End + MaxSkew);

    private static IEnumerable<int> WitnessesOf(LogOutage outage) => outage.Listers.Union(outage.Accusers);

    private static bool IsAnswer(LogEvent found) => found.Author != found.Subject
        && found.Kind is LogEventKind.Joined or LogEventKind.OnlyTcpAnswered;

    private static bool HasLaterContact(LogFacts facts, LogOutage outage) =>
        facts.By(outage.Member, outage.To + MaxSkew, TimeSpan.MaxValue).Any(IsAnswer);

    /// <summary>Returns whether each witness of an outage loses packets itself.</summary>
    /// <remarks>A refused connection shows the end of a process, whatever else is wrong with the witness.</remarks>
    public static bool HasOnlyImpairedWitnesses(LogFacts facts, LogOutage outage) => !outage.IsRefusing
        && WitnessesOf(outage).All(witness => IsImpaired(facts, witness, outage));

    private static bool IsImpaired(LogFacts facts, int witness, LogOutage outage)
    {
        var own = facts.By(witness, outage.From - MaxSkew, outage.To + MaxSkew).ToList();
        var withoutUdp = own.Where(found => found.Kind == LogEventKind.OnlyTcpAnswered).DistinctBy(one => one.Subject);
        var isSuspected = own.Exists(found => found.Kind == LogEventKind.Refutation && found.Subject != outage.Member);
        return withoutUdp.Count() >= (isSuspected ? 1 : MinPeers)
            || own.Exists(found => found.Kind == LogEventKind.SendRefused);
    }
}
