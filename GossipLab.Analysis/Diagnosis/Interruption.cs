namespace GossipLab.Analysis.Diagnosis;

/// <summary>A time in which members could not serve their clients. It is a consequence of incidents.</summary>
/// <param name="Members">The members that report it, by index.</param>
/// <param name="From">Time of the first line that shows it.</param>
/// <param name="Until">Time of the line that ends it; null if there is none.</param>
/// <param name="IsOngoing">Whether it lasts at the end of the logs. False also if the lines do not tell.</param>
public sealed record Interruption(IReadOnlyList<int> Members, TimeSpan From, TimeSpan? Until, bool IsOngoing)
{
    /// <summary>What <see cref="From"/> tells about the real start.</summary>
    public TimeBasis Basis { get; init; }

    /// <summary>Whether it tells only what its members saw, and not what held for the cluster.</summary>
    internal bool IsOwnView { get; init; }

    /// <summary>Whether some of its members were affected for only a part of its time.</summary>
    internal bool IsUneven { get; init; }

    /// <summary>The median of the times for which its members were affected; null if that is not known.</summary>
    internal TimeSpan? UsualLength { get; init; }

    /// <summary>Time of the last line in which a member finds no leader or no server; null if it has none.</summary>
    public TimeSpan? LastMiss { get; internal init; }

    /// <summary>The same as sentences.</summary>
    public string Text { get; init; } = "";

    /// <summary>Returns those that last, of them first what holds for the cluster, then the others by start.</summary>
    internal static List<Interruption> InOrder(IEnumerable<Interruption> interruptions) =>
    [
        .. interruptions.OrderByDescending(one => one.IsOngoing)
            .ThenBy(one => one is { IsOngoing: true, IsOwnView: true }).ThenBy(one => one.From),
    ];
}
