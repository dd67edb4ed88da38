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

    /// <summary>Returns how to repair a member that is rejected for its id.</summary>
    public static string Advise(LogFacts facts, Exclusion exclusion)
    {
        var member = exclusion.Member;
        var name = facts.NameOf(member);
        var repair = $"Give {name} an id of its own: {NewId} If it had the id first, do that to its copy instead.";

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
}
