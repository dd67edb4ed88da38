namespace GossipLab.Analysis.Diagnosis;

/// <summary>Helps to find the log of a member that the others report.</summary>
internal static class MissingLogs
{
    /// <summary>Asks for the log of a member, and names the given files that can be that log.</summary>
    /// <remarks>No member accuses itself. A file server1.log beside a member server2 has its member's name.</remarks>
    public static string AskFor(LogFacts facts, int member)
    {
        var name = facts.NameOf(member);
        var accusers = facts.About(member).Where(found => found.Kind == LogEventKind.Suspicion || found.IsFailure)
            .Select(found => found.Author);
        var request = $"Add the log of {name} from the same time.";
        if (NewIdentities.FindOutside(facts).Find(log => AbsenceSentences.CanBeSame(facts, log, member)) is { } same)
        {
            return $"It can be the old id of {facts.NameOf(same.Member)}, which started under a new one. {request}";
        }

        if (facts.Log.Program.UnknownNode is not null)
        {
            int[] unnamed =
            [
                .. Enumerable.Range(0, facts.MemberCount).Except(facts.About(member).Select(found => found.Author))
                    .Where(other => facts.Log.Members[other] is { HasFile: true, IsAnonymous: true })
                    .Where(other => !IsElectedDuring(facts, other, member) && !Follows(facts, other, member)),
            ];
            var oneOf = unnamed.Length > 1 ? "one of " : "";
            return unnamed.Length == 0 ? request
                : $"No known line tells which file is the log of {name}. It can be {oneOf}{facts.NamesOf(unnamed)}: if "
                    + "so, put the first 8 letters of the id into the name of that file. If not, add its log.";
        }

        var stems = facts.Log.Members.Where(one => !one.IsAnonymous && !one.IsAddress).Select(StemOf).ToHashSet();
        int[] candidates =
        [
            .. facts.Authors.Except(accusers).Where(author =>
                facts.Log.Members[author] is { IsAnonymous: true } log && !stems.Contains(StemOf(log))),
        ];
        return candidates.Length == 0 || facts.OnlyAuthor >= 0 ? request
            : $"{request} No known line tells who wrote {facts.NamesOf(candidates)}: if {name} did, name the file "
                + "after it.";

        static string StemOf(LogMember one) => one.Name.AsSpan().TrimEnd("0123456789").ToString();
    }

    // The others do not vote for a node that they keep flagged.
    private static bool IsElectedDuring(LogFacts facts, int candidate, int failed) => facts.OutagesOf(failed)
        .Any(outage => outage.IsOpen
            && facts.Next(candidate, LogEventKind.Promoted, outage.From) is { IsForced: false });

    private static bool Follows(LogFacts facts, int candidate, int failed) => facts.By(candidate)
        .Any(found => found.Kind == LogEventKind.Following && ReplicationPeers.Names(facts, found, failed));
}
