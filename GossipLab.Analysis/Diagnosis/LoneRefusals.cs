namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// A node that is removed from its cluster writes the same line as one that has lost the majority. Unless other lines
/// confirm the loss, it is evidence only about that node.
/// </summary>
internal sealed class LoneRefusals(ClusterLog log)
{
    public const string Reservation = "That does not hold if the nodes that refuse commands were removed (del-node, "
        + "CLUSTER RESET) or are only cut off from each other, which causes the same lines.";

    private const int MaxLosses = 200;
    private const int MinCluster = 3;
    private const int MinRestarts = 2;
    private static readonly TimeSpan Together = MajorityLosses.Together;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan SameCommand = TimeSpan.FromMilliseconds(20);

    private readonly EventIndex _written = new(log, found => found.Author);
    private readonly EventIndex _verdicts = new(log, _ => 0, found => found.IsFailure);
    private readonly IReadOnlyList<LogOutage> _outages = LogOutage.Find(log);
    private readonly HashSet<LogEvent> _lone = [];

    /// <summary>Returns the refusal that a member is in at the end, if no other log confirms it.</summary>
    public static LogEvent? FindLasting(LogFacts facts, int member) => facts.By(member).LastOrDefault(found =>
        found.Kind == LogEventKind.Available || MajorityLosses.IsRefusal(found)) is { IsUnconfirmed: true } loss
        ? loss : null;

    /// <summary>Returns what such a refusal can mean.</summary>
    public static string Describe(LogFacts facts, LogEvent loss)
    {
        var name = facts.NameOf(loss.Author);
        var at = facts.TimeOf(loss.At);
        if (StrandedNodes.IsStranded(EventIndex.AsArray(facts.Log.Events), loss))
        {
            return $"No known line shows that {name} has reached another node since its start.";
        }

        var mayBeEarlier = facts.Log.Events.Any(found => found.Kind == LogEventKind.PrimaryRefused
            && (found.At <= loss.At || facts.Log.Members[found.Author].First > loss.At));
        if (mayBeEarlier && LastEvidence.HasRefusingAddress(facts, []))
        {
            return $"The nodes that refuse connections can have taken the majority from {name} at {at}. It may also "
                + "have been removed or cut off.";
        }

        // The others can have cleared its flag while it still refuses for another reason.
        var outages = facts.AllOutages.Where(outage => (outage.From - loss.At).Duration() <= Together)
            .Where(outage => !facts.Log.Members[outage.Member].HasFile)
            .Where(outage => facts.By(loss.Author).All(found => found.Subject != outage.Member)).ToList();
        var hasOpen = outages.Exists(outage => outage.IsOpen);
        var flagged = outages.Where(one => one.IsOpen == hasOpen).Select(one => facts.NameOf(one.Member)).ToList();
        if (flagged.Count > 0 && facts.Log.Members[loss.Author].IsAnonymous
            && Resets.FindLast(facts, loss.Author) is null)
        {
            return $"If {name} is {LogFacts.List(flagged, "or")}, it was cut off by {at}. Otherwise it may also have "
                + "been removed or reset.";
        }

        var haveWritten = facts.Authors.Any(
            other => other != loss.Author && facts.Log.Members[other].Last > loss.At + Moment);
        return $"No other log confirms what {name} lost at {at}: it may have been removed or reset (del-node, CLUSTER "
            + "RESET), or cut off, or may know no owner of a slot (DELSLOTS)."
            + (haveWritten ? "" : " If not, check whether the others still run.");
    }

    /// <summary>
    /// Returns whether a member is missed only through the refusals of nodes that may have been removed: no line shows
    /// that any of them had a replica or a primary.
    /// </summary>
    public static bool MayBeRemovals(LogFacts facts, LogOutage outage) =>
        outage is { IsOpen: true, First.Kind: LogEventKind.Unheard } && outage.To == outage.From
        && facts.Within(outage.From, outage.From + Together).Where(found => found.Kind == LogEventKind.LostMajority)
            .SelectMany(loss => facts.By(loss.Author)).All(found => found.Kind is not (LogEventKind.Following
                or LogEventKind.Synchronized or LogEventKind.ReplicaConnected or LogEventKind.ReplicaLost));

    /// <summary>Returns the log in which such losses are marked.</summary>
    public ClusterLog Mark()
    {
        var losses = log.Events.Where(found => found.Kind == LogEventKind.LostMajority).TakeLast(MaxLosses);
        foreach (var loss in losses.Where(IsLone))
        {
            _lone.Add(loss);
        }

        return _lone.Count == 0 ? log : log with { Events = [.. log.Events.Select(Marked)] };

        LogEvent Marked(LogEvent found) => _lone.Contains(found) ? found with { IsUnconfirmed = true } : found;
    }

    private bool IsLone(LogEvent loss)
    {
        if (Writes(loss.Author, LogEventKind.Reset, loss.At - Moment, loss.At + Moment) || HasDroppedPrimary(loss)
            || StrandedNodes.IsStranded(EventIndex.AsArray(log.Events), loss))
        {
            return true;
        }

        if (_outages.Any(outage => outage.Member == loss.Author
            && outage.From <= loss.At + Together
            && (outage.IsOpen || outage.End >= loss.At - Together / 4 || outage.From >= loss.At - Together)))
        {
            return false;
        }

        int[] others =
        [
            .. Enumerable.Range(0, log.MemberCount)
                .Where(one => one != loss.Author && log.Members[one].HasFile && !IsMissed(one, loss.At)),
        ];

        // A replica that is reset drops its primary in the same step. A timeout would lie between the two otherwise.
        return Writes(loss.Author, LogEventKind.PrimaryLost, loss.At - SameCommand, loss.At) || OthersRunOn(loss)
            || (others.Length >= MinCluster && !IsConfirmed(loss, others));
    }

    // A replica that is reset is a primary by the time it reports the lost connection, but has won no election.
    private bool HasDroppedPrimary(LogEvent loss) =>
        _written.Of(loss.Author, loss.At - Moment, loss.At).Any(found => found.Kind == LogEventKind.PrimaryLost
            && found.Line >= 0 && !StaysReplica(found))
        && !Writes(loss.Author, LogEventKind.Promoted, loss.At - 2 * Moment, loss.At + Moment);

    // Lines in syslog have no role, but a replica connects again at once.
    private bool StaysReplica(LogEvent lost) => log.Program.IsOfReplica?.Invoke(log.Texts[lost.Line])
        ?? Writes(lost.Author, LogEventKind.Following, lost.At, lost.At + 2 * Moment);

    private bool IsConfirmed(LogEvent loss, int[] others) => others.Any(other => Shares(other, loss.At))
        || others.Append(loss.Author).Any(member => WasRefusedLately(member, loss.At))
        || others.Count(other => _written.Of(other, loss.At, TimeSpan.MaxValue).Take(1)
            .Any(found => found.Kind == LogEventKind.Started)) >= MinRestarts;

    // A primary that has been replaced no longer counts for the majority.
    private bool WasRefusedLately(int member, TimeSpan at) => _written.Of(member, at - 2 * Together, at)
        .LastOf(found => found.Kind is LogEventKind.PrimaryRefused or LogEventKind.Promoted)
        is { Kind: LogEventKind.PrimaryRefused };

    private bool Shares(int member, TimeSpan at)
    {
        var own = _written.Of(member, TimeSpan.MinValue, at + Together).Where(found => !_lone.Contains(found)).ToList();
        return MajorityLosses.WasUnavailable(own, at + Moment)
            || own.Exists(found => found.Kind == LogEventKind.LostMajority && found.At >= at - Together / 2);
    }

    // A new verdict needs a majority, and reaches every member. This one came while the node still refused commands.
    private bool OthersRunOn(LogEvent loss)
    {
        var until = _written.Of(loss.Author, loss.At, TimeSpan.MaxValue)
            .Where(found => found.IsFailure || found.Kind is LogEventKind.Available or LogEventKind.Started)
            .Select(found => found.At - Together / 2).FirstOrDefault(TimeSpan.MaxValue);
        var failed = _verdicts.Of(0, loss.At, until).Take(MaxLosses).Select(found => found.Subject).ToHashSet();
        return !failed.Contains(loss.Author) && _verdicts.Of(0, loss.At, until).Take(MaxLosses).Any(verdict =>
            !IsMissed(verdict.Subject, loss.At) && !Shares(verdict.Author, loss.At)
            && !Writes(verdict.Author, LogEventKind.Started, loss.At, verdict.At));
    }

    private bool IsMissed(int member, TimeSpan at) =>
        _outages.Any(outage => outage.Member == member && outage.Contains(at));

    private bool Writes(int member, LogEventKind kind, TimeSpan from, TimeSpan to) =>
        _written.Of(member, from, to).Any(found => found.Kind == kind);
}
