namespace GossipLab.Simulation.Checkpoints;

/// <summary>A copy of a cluster and of its observers at one position of a branch.</summary>
internal sealed record Checkpoint
{
    /// <summary>The branch in which it was created.</summary>
    public required Branch Branch { get; init; }

    /// <summary>The position in the branch.</summary>
    public required RunPosition Position { get; init; }

    /// <summary>Number of events up to the position.</summary>
    public required long Events { get; init; }

    /// <summary>Cost of running from the start to the position: the number of steps and events.</summary>
    public required long Cost { get; init; }

    /// <summary>The copy of the cluster, made by <see cref="ClusterCopier"/>.</summary>
    public required object Cluster { get; init; }

    /// <summary>The states of the observers, in their order.</summary>
    public required IReadOnlyList<ObserverState> Observers { get; init; }

    /// <summary>Approximate memory use in bytes.</summary>
    public required long Bytes { get; init; }
}
