using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Labs.Clusters;

/// <summary>The state of a node's process.</summary>
public enum ProcessState : byte
{
    /// <summary>The process was never started.</summary>
    NotStarted,

    /// <summary>The process was started, and the node has not replied yet.</summary>
    Starting,

    /// <summary>The process is running.</summary>
    Running,

    /// <summary>The process is paused: it keeps its memory but does nothing.</summary>
    Paused,

    /// <summary>The process was killed or exited unexpectedly.</summary>
    Ended,

    /// <summary>The node left the cluster and its process exited.</summary>
    Left,

    /// <summary>The node was started elsewhere and has not replied yet.</summary>
    Unknown,
}

/// <summary>Number of other nodes with each belief about a node.</summary>
public readonly record struct BeliefCounts(int Alive, int Suspect, int Dead, int Left, int Absent, int Unknown);

/// <summary>
/// A node as far as it is known. What nobody observed or reported is null or <see cref="ProcessState.Unknown"/>.
/// </summary>
public sealed record ClusterNode(NodeId Id)
{
    /// <summary>The actual state of the process. No other node can see it.</summary>
    public ProcessState Process { get; init; } = ProcessState.NotStarted;

    /// <summary>The reason why the node ended or does not reply; null if there is no problem.</summary>
    public string? Problem { get; init; }

    /// <summary>Whether the node has begun to leave the cluster, and its process still runs.</summary>
    public bool IsLeaving { get; init; }

    /// <summary>Number of starts of the node.</summary>
    public int Starts { get; init; }

    /// <summary>Extra time that the node needs per message; normally zero.</summary>
    public TimeSpan Slowness { get; init; }

    /// <summary>The name that the cluster gives the node; null if it has only a number.</summary>
    public string? Name { get; init; }

    /// <summary>The host and port at which the node listens.</summary>
    public string? Address { get; init; }

    /// <summary>The data center or rack of the node; null if it is unknown.</summary>
    public string? Zone { get; init; }

    /// <summary>The process id; null for nodes without a process of their own.</summary>
    public int? ProcessId { get; init; }

    /// <summary>Whether the state and the beliefs of the node are being received.</summary>
    public bool IsObserved { get; init; }

    /// <summary>The moment of the last report of the node.</summary>
    public Instant? LastObservedAt { get; init; }

    /// <summary>The value that the node holds.</summary>
    public VersionedValue? Value { get; init; }

    /// <summary>The numbers that a simulated node keeps beside <see cref="Value"/> as siblings; mostly none.</summary>
    public IReadOnlyList<long> OtherNumbers { get; init; } = [];

    /// <summary>Number of the color of the value, 1 to 3; 0 if it is not a newest value.</summary>
    public int Slot { get; init; }

    /// <summary>The number of keys for which it is not up to date; null with the one value.</summary>
    public int? StaleKeys { get; init; }

    /// <summary>What it has of the shown message of a broadcast; null if there is no such message.</summary>
    public NodeReceipt? Receipt { get; init; }

    /// <summary>Its part of an aggregate; null if it does not run, or the run has no aggregate.</summary>
    public NodeEstimate? Estimate { get; init; }

    /// <summary>Its place in the partial views; null for any other membership.</summary>
    public NodeDegrees? Degrees { get; init; }

    /// <summary>The clock of a simulated machine minus the true time; normally zero.</summary>
    public TimeSpan ClockOffset { get; init; }

    /// <summary>The node from which it learned the value; the node itself if the value was set there.</summary>
    public NodeId? LearnedFrom { get; init; }

    /// <summary>The node's own incarnation.</summary>
    public uint? Incarnation { get; init; }

    /// <summary>The node's local health score; 0 is healthy.</summary>
    public int? Health { get; init; }

    /// <summary>Number of other nodes that suspect the node.</summary>
    public int Suspecting { get; init; }

    /// <summary>Number of other nodes that believe the node dead.</summary>
    public int BelievingDead { get; init; }

    /// <summary>Of these, the one that has believed so for longest; null for none, and for real nodes.</summary>
    public NodeId? FirstBelievingDead { get; init; }

    /// <summary>Number of other nodes that removed the node from their member lists.</summary>
    public int NotListing { get; init; }

    /// <summary>Number of other nodes with each belief about the node; null if they were not counted.</summary>
    public BeliefCounts? Others { get; init; }

    /// <summary>The belief of the selected observer; null if the actual state is shown.</summary>
    public ObservedBelief? Believed { get; init; }

    /// <summary>Whether the process of the node exists.</summary>
    public bool IsUp => Process is ProcessState.Starting or ProcessState.Running or ProcessState.Paused;

    /// <summary>Whether the node is known to hold a newest value.</summary>
    public bool IsInformed => Slot > 0;
}
