namespace GossipLab.Operations.RealClusters.Verdicts;

/// <summary>Finds the member that is cut off or rejected. It doubts all others, so they are all disputed.</summary>
internal static class LoneMembers
{
    /// <summary>Returns the only member that all others that answer doubt; null if there is no such member.</summary>
    public static MemberReading? Find(IReadOnlyList<MemberReading> members)
    {
        var others = members.Count(member => member.Answers) - 1;
        var disputed = members.Where(member => member.Condition == MemberCondition.Disputed).ToList();
        return disputed.Count >= 2 && disputed.FindAll(member => member.Doubters > 1) is [var only]
            && only.Doubters == others ? only : null;
    }

    /// <summary>Returns the member that alone doubts all others, and that nobody doubts; otherwise null.</summary>
    /// <remarks>After a quick restart with a wrong setting, it answers their pings, so nobody doubts it.</remarks>
    public static MemberReading? FindUnnoticed(IReadOnlyList<MemberReading> members)
    {
        var answering = members.Where(member => member.Answers).ToList();
        var doubtedOnce = answering.FindAll(member => member is { Condition: MemberCondition.Disputed, Doubters: 1 });

        // Two members that doubt each other give the same counts.
        return doubtedOnce.Count >= 2
            && answering.Except(doubtedOnce).ToList() is [{ Doubters: 0, DoubtsAllOthers: true } only] ? only : null;
    }

    /// <summary>Returns the one zone of all others that answer, if a member announces another; else null.</summary>
    public static string? FindZoneOfOthers(IReadOnlyList<MemberReading> members, MemberReading lone)
    {
        var zones = members.Where(member => member.Answers && member != lone).Select(member => member.Zone).Distinct();
        return zones.ToList() is [{ } zone] && lone.Zone is { } own && own != zone ? zone : null;
    }

    /// <summary>
    /// Returns the members with their numbers, without such a member if it is the only one of its zone. That is a wrong
    /// setting, and no datacenter whose other servers are missing.
    /// </summary>
    public static IEnumerable<(int Index, MemberReading Item)> WithoutStray(IReadOnlyList<MemberReading> members)
    {
        var stray = (Find(members) ?? FindUnnoticed(members)) is { } lone && FindZoneOfOthers(members, lone) is not null
            && members.Count(member => member.Zone == lone.Zone) == 1 ? lone : null;
        return members.Index().Where(one => one.Item != stray);
    }

    /// <summary>Returns the member that all others doubt if it is loading its data; otherwise null.</summary>
    /// <remarks>Redis 8.8.0 answers its clients while it loads, but not the pings of the cluster.</remarks>
    public static MemberReading? FindLoader(IReadOnlyList<MemberReading> members, ClusterFacts facts) =>
        Find(members) is { } only && facts.Loading.Contains(only.Name) ? only : null;
}
