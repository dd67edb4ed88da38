namespace GossipLab.Analysis.Diagnosis;

/// <summary>What the log of one node last shows of its place in a cluster with replicas.</summary>
/// <param name="Member">Index of the node.</param>
/// <param name="Role">Its role in words, such as "replica of n1"; "unknown" if no line tells.</param>
/// <param name="State">What the state at the end says of it, in a few words, such as "may be down".</param>
/// <param name="LastLine">Time of its last line. The role holds for that time.</param>
public sealed record ShardMember(int Member, string Role, string State, TimeSpan LastLine)
{
    /// <summary>Whether a line speaks against its health. If not, its health is still not proved.</summary>
    public bool HasTrouble => State is not (ShardMembers.NotFlagged or ShardMembers.Unknown);
}

/// <summary>Lists who is a primary and who follows whom. Each node is the only source for its own role.</summary>
internal static class ShardMembers
{
    /// <summary>Returns the line with which another node next serves the shard of the author of a line.</summary>
    /// <remarks>That is the takeover by another replica of its primary, or the return of that primary.</remarks>
    public static LogEvent? FindNextPrimary(LogFacts facts, LogEvent line)
    {
        var address = FollowedBefore(line);
        var primary = StaleReplicas.FindPrimary(facts, line.Author, line.At);
        var next = facts.Within(line.At, facts.End).FirstOf(found => found.Kind switch
        {
            LogEventKind.Joined => found.Subject == primary && !found.IsInferred,
            LogEventKind.Promoted => found.Author != line.Author && address >= 0 && FollowedBefore(found) == address,
            LogEventKind.Available => found.Author == primary && StaleReplicas.IsOfPrimary(facts, found)
                && facts.By(found.Author, line.At, found.At).Any(one => one.Kind == LogEventKind.Started),
            _ => false,
        });

        // A primary that wakes up writes no line. The others clear its flag.
        return next is { Kind: LogEventKind.Joined } cleared ? cleared with { Author = cleared.Subject } : next;

        int? FollowedBefore(LogEvent own) => facts.By(own.Author, TimeSpan.MinValue, own.At)
            .LastOf(found => found.Kind == LogEventKind.Following)?.Address;
    }

    /// <summary>The role or the state of a node for which no line tells it.</summary>
    public const string Unknown = "unknown";

    /// <summary>The state of a node that nobody misses.</summary>
    public const string NotFlagged = "not flagged";

    private const string MayBeDown = "may be down";
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    /// <summary>Returns a row for each log, those of one shard together; empty if under two tell a role.</summary>
    public static List<ShardMember> Of(LogFacts facts, IReadOnlyList<LikelyCause> causes, EndState state)
    {
        if (!facts.Log.Program.HasCluster || !facts.Log.Program.HasReplicas || facts.Log.IsFiltered)
        {
            return [];
        }

        var places = facts.Authors.ToDictionary(member => member, member => PlaceOf(facts, member));
        if (places.Values.Count(place => place.IsReplica is not null) < 2)
        {
            return [];
        }

        var shards = new DisjointSets(facts.Log.Members.Count);
        foreach (var (member, place) in places)
        {
            shards.Unite(member, place.Primary ?? member);
        }

        var refused = LastEvidence.FindRefusing(facts).ToHashSet();
        var ordered = facts.Authors.GroupBy(shards.RootOf).SelectMany(shard => shard
            .OrderBy(member => places[member].IsReplica != false)
            .ThenByDescending(member => places[member].Takeover));
        return
        [
            .. ordered.Select(member => new ShardMember(member, Describe(facts, places, member), StateOf(member),
                facts.Log.Members[member].Last.GetValueOrDefault())),
        ];

        string StateOf(int member) => state.Absent.FirstOrDefault(one => one.Member == member) is { } absent
            ? DescribeAbsent(facts, causes, absent, refused) : DescribePresent(facts, state, places, member, refused);
    }

    /// <summary>Returns the primary that a node follows in its last line; null if none is known.</summary>
    public static int? FindPrimaryAtEnd(LogFacts facts, int member) =>
        PlaceOf(facts, member) is { IsReplica: true } place ? place.Primary : null;

    // Every process starts as a primary, and reads its role only then. With a new id, a node has lost its old role.
    private static Place PlaceOf(LogFacts facts, int member)
    {
        var last = facts.By(member).LastOf(found =>
            found is { Line: >= 0, IsLoadFailure: false, IsInferred: false }
            && found.Kind is not (LogEventKind.Started or LogEventKind.Identified or LogEventKind.StartFailed));
        var turn = facts.By(member).LastOf(found => found.Kind is LogEventKind.Following or LogEventKind.Promoted
            || Resets.IsReset(facts, found) || found.Kind == LogEventKind.Identified);
        if (turn is { Kind: LogEventKind.Identified } start && !(last?.At > start.At))
        {
            return new Place(IsReplica: null, Primary: null, Takeover: null, start.At);
        }

        if (turn is { Kind: LogEventKind.Promoted } won)
        {
            return new Place(false, StaleReplicas.FindReplaced(facts, won), won.At, won.At);
        }

        var isReplica = last is { } line ? facts.IsOfReplica(line) : null;
        if (turn is { Kind: LogEventKind.Following } request && request.At > last?.At)
        {
            isReplica = true; // The text of a line that repeats a recent one is not kept.
        }

        // A replica that writes as a primary without a takeover was reset, or has just started.
        if (isReplica == false && turn is not (null or { Kind: LogEventKind.Identified }))
        {
            return new Place(IsReplica: null, Primary: null, Takeover: null, turn.Value.At);
        }

        var primary = isReplica == true ? StaleReplicas.FindPrimary(facts, member, facts.End) : null;
        return new Place(isReplica, primary == member ? null : primary, Takeover: null, turn?.At);
    }

    private static string Describe(LogFacts facts, Dictionary<int, Place> places, int member)
    {
        var place = places[member];
        var successor = places.Where(other => other.Value.Primary == member && other.Value.Takeover is not null)
            .FirstOrDefault(other => !(place.LastTurn > other.Value.Takeover));
        return place switch
        {
            { IsReplica: null } => Unknown,
            { IsReplica: true, Primary: { } primary } => $"replica of {facts.NameOf(primary)}",
            { IsReplica: true } => "replica",
            _ when successor.Value is not null && !facts.OutagesOf(member).Any(outage => outage.IsOpen)
                && OwnLines.FindFinalShutdown(facts, member) is null =>
                $"primary, although {facts.NameOf(successor.Key)} has taken over",
            _ when successor.Value is { Takeover: { } at } =>
                $"primary, replaced by {facts.NameOf(successor.Key)} at {facts.TimeOf(at)}",
            _ when FindUntiedTakeover(facts, places, member) is { } at =>
                $"primary, perhaps replaced at {facts.TimeOf(at)}",
            { Takeover: null } when facts.Log.Members[member].IsRenamed
                && DuplicateIds.FindOriginal(facts, member) is null => "primary with a new id",
            { Takeover: { } at } => $"primary since {facts.TimeOf(at)}",
            _ => "primary",
        };
    }

    // The log of the winner can be missing, or too short to name its primary.
    private static TimeSpan? FindUntiedTakeover(LogFacts facts, Dictionary<int, Place> places, int member) => (
        from outage in facts.OutagesOf(member)
        where outage.IsOpen
        from found in facts.Within(outage.From, facts.End)
        where found.Author != member && !(found.At < places[member].LastTurn)
        where Votes.IsForUnseenWinner(facts, found) || (found.Kind == LogEventKind.Promoted
            && StaleReplicas.FindReplaced(facts, found) is null)
        select (TimeSpan?)found.At).FirstOrDefault();

    private static string DescribeAbsent(
        LogFacts facts, IReadOnlyList<LikelyCause> causes, AbsentMember absent, HashSet<int> refused) =>
        absent.Kind switch
        {
            _ when absent.AsOf is not null => Unknown,
            Absence.Down when EndState.MayRun(facts, causes, absent) => MayBeDown,
            Absence.Down when causes.Any(cause => cause.Kind is FaultKind.FrozenProcess or FaultKind.StoppedOrHung
                && cause.Affected.Contains(absent.Member)) => "down or hung",
            Absence.Down => "down",
            Absence.Silent => MayBeDown,
            Absence.ListedAsFailed when refused.Contains(absent.Member) => MayBeDown,
            Absence.ListedAsFailed or Absence.FailedEarlier or Absence.StillFlagged => facts.Log.Program.FailedWord,
            Absence.Unreached => "not reached",
            Absence.Left when FailedHandovers.IsAwaitingReplicas(facts, absent.Member) => "shutting down",
            Absence.Left => "shut down",
            Absence.Replaced => DescribeCopy(facts, absent.Member) ?? "has a new id",
            Absence.Reset => "was reset",
            Absence.NotRejoined => "may not have rejoined",
            _ => Unknown,
        };

    private static string? DescribeCopy(LogFacts facts, int member) =>
        DuplicateIds.FindOriginal(facts, member) is { } original ? $"has the id of {facts.NameOf(original)}" : null;

    // A log without an id can be that of a node that is missed under its id.
    private static string DescribePresent(
        LogFacts facts, EndState state, Dictionary<int, Place> places, int member, HashSet<int> refused)
    {
        var mayBeMissed = facts.Log.Members[member].IsAnonymous && state.Absent.Any(one =>
            !facts.Log.Members[one.Member].HasFile && facts.By(member).All(found => found.Subject != one.Member));
        var last = facts.Log.Members[member].Last.GetValueOrDefault();
        return member switch
        {
            _ when LastEvidence.FindEnded(facts, state.Absent).Contains(member) => MayBeDown,
            _ when mayBeMissed || refused.Contains(member) => Unknown,
            _ when DescribeCopy(facts, member) is { } copy => copy,
            _ when state.Refusing.Contains(member) => "refused commands",
            _ when ReplicationPeers.AwaitsCopy(facts, member) => "waits for a copy",
            _ when ReplicaCauses.FindLastingLoss(facts, member) is not null => "lost its primary",
            _ when UnconfirmedStarts.Find(facts, member) is not null => "not known to serve",
            _ when state.MayLackMembers || facts.OutagesOf(member).Any(outage => outage.IsOpen) => Unknown,

            // A primary that runs reports its replacement. One that was forgotten gets no flag either.
            _ when places.Values.Any(other => other.Primary == member && other.Takeover > last + Moment) => Unknown,

            // Tails can all begin after the verdict on a node that has ended.
            _ when facts.Authors.All(other => other == member
                || LogCoverage.BeginsAfter(facts.Log.Members[other], last)) => Unknown,
            _ => NotFlagged,
        };
    }

    // The primary is the one that a replica follows, or that it has replaced by its takeover.
    private sealed record Place(bool? IsReplica, int? Primary, TimeSpan? Takeover, TimeSpan? LastTurn);
}
