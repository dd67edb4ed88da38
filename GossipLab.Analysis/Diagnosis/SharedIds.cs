namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Tells agents that share a node id from a newcomer that only suffers from them. Once the servers list both, every
/// join fails, as the newcomer refuses their list. Seen with Consul 1.7.3.
/// </summary>
internal static class SharedIds
{
    /// <summary>The number of a line that is about an id of two listed members, not about its author's.</summary>
    public const byte ListedTwice = 2;

    private const string NewId = "delete the file node-id in its data folder, and in the image that it was copied "
        + "from, and restart it.";

    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(2);

    // A member passes on its whole list every 30 s.
    private static readonly TimeSpan MaxAgeOfMessage = TimeSpan.FromMinutes(1);

    /// <summary>Returns whether a join has failed because of two members of which its author is neither.</summary>
    public static bool IsOfBystander(LogFacts facts, LogEvent line) =>
        line is { Kind: LogEventKind.SameId, IsJoin: true, Number: ListedTwice } && line.Subject != line.Author
        && !(line.Line >= 0 && facts.Log.Texts[line.Line]
            .Contains($"'{facts.NameOf(line.Author)}'", StringComparison.Ordinal));

    /// <summary>Returns whether a line names two members with one id as its author merges another list.</summary>
    public static bool IsOfThirdParty(LogEvent line) =>
        line is { Kind: LogEventKind.SameId, IsJoin: false, Number: ListedTwice };

    /// <summary>Returns whether a line is about an old message of a member that has another id by now.</summary>
    /// <remarks>No process lists the member whose id it has.</remarks>
    public static bool IsOutdated(LogFacts facts, LogEvent line)
    {
        var recent = facts.By(line.Subject, line.At - MaxAgeOfMessage, line.At);
        if (line.Number == ListedTwice || line.Subject == line.Author
            || recent.LastOf(found => found.Kind == LogEventKind.Started) is not { } start)
        {
            return false;
        }

        var join = recent.FirstOf(found => found is { Kind: LogEventKind.Joined, IsSecondPool: false }
            && found.Subject == line.Author && found.At >= start.At);
        return join is { } met && !(facts.Next(line.Author, LogEventKind.Started, met.At)?.At <= line.At + Moment);
    }

    /// <summary>Returns whether two servers have had one id. The data of one can then be an old copy too.</summary>
    /// <remarks>Its vote let a server win that had been frozen, and 18 of 38 keys were lost.</remarks>
    public static bool IsAnyOfServer(LogFacts facts) => facts.Log.Events.Any(found =>
        found.Kind == LogEventKind.SameId && found.Author != found.Subject && found.Number != ListedTwice
        && facts.Servers.Contains(found.Author) && facts.Servers.Contains(found.Subject));

    /// <summary>Returns the lasting incident of a server with a first step, if a copy has taken its place.</summary>
    /// <remarks>Its return took that place back, and left one voter.</remarks>
    public static LikelyCause WithCopy(LogFacts facts, LikelyCause incident, EndState state)
    {
        if (incident is not { Period.Until: null, Members: [var server] }
            || incident.Kind is FaultKind.Rejected or FaultKind.NameConflict
            || !facts.Servers.Contains(server) || state.Absent.All(one => one.Member != server)
            || FindCopy(facts, server) is not { } copy || state.Absent.Any(one => one.Member == copy))
        {
            return incident;
        }

        var name = facts.NameOf(server);
        var step = $"{facts.NameOf(copy)} has the node id of {name}, and its place in Raft. The two "
            + $"replace each other if {name} returns with that id. So if the others have a leader, stop {name}, move "
            + "its data folder aside, and start it empty, whatever other steps say. If not, copy all data folders.";
        return incident with { Advice = AdviceSteps.Join(step, incident.Advice) };
    }

    /// <summary>Returns a further sentence if the servers have admitted a member that others reject.</summary>
    /// <param name="facts">The log.</param>
    /// <param name="exclusion">The time in which it is rejected for its id.</param>
    /// <param name="others">The further members that the lines name.</param>
    /// <param name="last">The last of those lines.</param>
    public static string DescribeAdmission(LogFacts facts, Exclusion exclusion, int[] others, LogEvent last)
    {
        var isInRaft = facts.Log.VoteChanges.Any(found => found.Kind != LogEventKind.PeerRemoved
            && found.Subject == exclusion.Member && found.At >= exclusion.From - Moment && found.At <= last.At);
        if (isInRaft && others.Length > 0)
        {
            return " The leader has admitted it, so the two replace each other in Raft: at most one has a vote.";
        }

        return exclusion.IsAdmitted(facts, others, last)
            ? " A server has admitted it, so the two can replace each other in the catalog." : "";
    }

    /// <summary>Returns how to repair a member that is rejected for its id.</summary>
    public static string Advise(LogFacts facts, Exclusion exclusion)
    {
        var member = exclusion.Member;
        var name = facts.NameOf(member);
        var repair = $"Give {name} an id of its own: {NewId} If it had the id first, do that to its copy instead.";
        if (exclusion.AcceptedAt is null && facts.Servers.Contains(member) && IsAnyOfServer(facts))
        {
            repair = AdviceSteps.Join("Back up the data folders of all servers first: a cloned server votes with old "
                + "data, so a leader can be elected that lacks writes.", repair);
        }

        // The leader removed the original. Stopping the copy then left one of two voters, and all writes failed.
        var hasVote = exclusion.AcceptedAt is null
            && facts.Log.Side.Of(LogEventKind.VoterAdded)
                .Any(found => found.Subject == member && found.At >= exclusion.From)
            && !RaftMembers.FindTimesOutside(facts, member).Any(time => time.To >= facts.End);
        return !hasVote ? repair : AdviceSteps.Join(
            $"Raft has given {name} a vote all the same, and can have removed the server with that id for it. Save a "
            + $"snapshot, and look at \"consul operator raft list-peers\": if {name} is needed for the majority, "
            + "writes fail during the next step, so do not leave it stopped.", repair);
    }

    /// <summary>Returns the incident of a newcomer that has only such lines.</summary>
    public static Explanation ExplainBystander(LogFacts facts, int member, List<LogEvent> lines)
    {
        var name = facts.NameOf(member);

        // An agent that restarts also tries the members that it knew.
        var last = facts.About(member).LastOf(found => found.Author != member && !found.IsSecondPool
            && (found.IsFailure || found.Kind is LogEventKind.Joined or LogEventKind.Left));
        var own = facts.By(member).LastOf(found => found.Kind == LogEventKind.Started
            || (found is { Kind: LogEventKind.Joined, IsSecondPool: false } && found.Subject != member
                && facts.Servers.Contains(found.Subject)));
        var isListed = last?.Kind == LogEventKind.Joined && own?.Kind == LogEventKind.Joined;
        var cause = new LikelyCause(FaultKind.Rejected, [member])
        {
            Title = isListed
                ? $"The joins of {name} fail, because two other members are listed with the same node id. It has met "
                    + "the cluster in another way, and is listed as alive."
                : $"{name} cannot join, because two other members have the same node id.",
            Advice = $"Keep the id of {name}. Of the two members in the quoted lines, give the later one an id of its "
                + $"own: {NewId}",
            IsStated = true,
            For = [facts.Cite($"{LogFacts.Count(lines.Count, "line")} with this reason.", lines.ToHashSet().Contains)],
        };
        return new Explanation(cause, Exclusion.Of(facts, member, lines).Contains)
        {
            Recurrence = new(Recovery.Join, $"{name} could not join, because two other members had the same node id."),
        };
    }

    // The greetings tell the ids. Nobody reports a conflict while one of the two is away.
    private static int? FindCopy(LogFacts facts, int server)
    {
        var original = facts.Log.Members[server];
        var holder = facts.Log.VoteChanges.LastOf(found => found.Kind != LogEventKind.PeerRemoved
            && facts.Log.Members[found.Subject].NodeId is { } id && id == original.NodeId)?.Subject;

        // On the same machine, that is the server itself, also under a new name.
        var atHome = original.Addresses.SelectMany(facts.MembersAtHostOf).Append(server);
        return holder is { } copy && !atHome.Contains(copy) ? copy : null;
    }
}
