namespace GossipLab.Operations.RealClusters.Verdicts;

/// <summary>A watched cluster at one moment, with its history. Immutable.</summary>
/// <param name="Verdict">The conclusion.</param>
/// <param name="Members">What is known of each member.</param>
public sealed record WatchReport(ClusterVerdict Verdict, IReadOnlyList<MemberReading> Members)
{
    /// <summary>The report before the first answer.</summary>
    public static WatchReport None { get; } = new(ClusterVerdict.None, []);

    /// <summary>The start of the history: that of watching, or an hour ago.</summary>
    public DateTimeOffset Since { get; init; }

    /// <summary>The moment of the report.</summary>
    public DateTimeOffset At { get; init; }

    /// <summary>The present roles by the names of the members; empty if the program has no roles.</summary>
    public IReadOnlyDictionary<string, string> Roles { get; init; } = new Dictionary<string, string>();

    /// <summary>What happened to members, in the order of the beginnings.</summary>
    public IReadOnlyList<MemberEpisode> History { get; init; } = [];

    /// <summary>Number of times that a member became suspected since watching began.</summary>
    public long Suspicions { get; init; }

    /// <summary>Number of times that a member raised its incarnation since watching began.</summary>
    public long Refutations { get; init; }

    /// <summary>Number of pairs of members that answer, in which the first does not believe the second alive.</summary>
    public int DisagreeingPairs => Members.Where(member => member.Answers).Sum(member => member.Doubters);
}

/// <summary>What can happen to a member of a watched cluster.</summary>
public enum EpisodeKind
{
    /// <summary>It did not answer GossipLab.</summary>
    Silent,

    /// <summary>Others suspected it.</summary>
    Suspected,

    /// <summary>Others had declared it dead.</summary>
    Failed,

    /// <summary>It joined, left, or changed its role.</summary>
    Changed,

    /// <summary>It raised its incarnation.</summary>
    Refuted,
}

/// <summary>A period or a moment in the history of a member.</summary>
/// <param name="Member">The name of the member.</param>
/// <param name="Kind">What happened.</param>
/// <param name="From">The beginning.</param>
/// <param name="To">The end; null while it lasts.</param>
/// <param name="Text">What changed, for <see cref="EpisodeKind.Changed"/>; otherwise empty.</param>
public sealed record MemberEpisode(
    string Member, EpisodeKind Kind, DateTimeOffset From, DateTimeOffset? To, string Text = "");
