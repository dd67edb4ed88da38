using System.ComponentModel.DataAnnotations;
using System.Globalization;
using System.Net;
using GossipLab.Core.Dissemination;
using GossipLab.Core.Nodes;
using GossipLab.Core.Values;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Visitors;
using GossipLab.Node.Settings;
using GossipLab.Operations.RealClusters.Nodes;

namespace GossipLab.Operations.RealClusters;

/// <summary>The places where real nodes run.</summary>
public enum NodeKind
{
    /// <summary>Each node runs in its own process, which can be killed and paused.</summary>
    Processes,

    /// <summary>All nodes run inside the dashboard process, each with its own server and port.</summary>
    InProcess,

    /// <summary>The nodes were started elsewhere, and can only be watched.</summary>
    Watched,
}

/// <summary>The settings of a real cluster.</summary>
public sealed record RealClusterOptions
{
    /// <summary>Shortest time between two rounds.</summary>
    public static readonly TimeSpan MinInterval = TimeSpan.FromMilliseconds(10);

    /// <summary>Longest time between two rounds.</summary>
    public static readonly TimeSpan MaxInterval = TimeSpan.FromSeconds(60);

    // The longest interval of a node that was started elsewhere; GossipLab.Node does not allow a longer one.
    private static readonly TimeSpan MaxWatchedInterval = TimeSpan.FromHours(1);

    private static readonly NodeActionKind[] Always =
    [
        NodeActionKind.SetValue, NodeActionKind.Kill, NodeActionKind.Restart, NodeActionKind.RestartEmpty,
        NodeActionKind.Lossy, NodeActionKind.Leave,
    ];

    /// <summary>The place where the nodes run.</summary>
    public NodeKind Kind { get; init; } = NodeKind.Processes;

    /// <summary>The visitor who started the cluster. See <see cref="RealCluster.CanBeControlledBy"/>.</summary>
    public VisitorId Owner { get; init; }

    /// <summary>The cluster to watch; null if its nodes are started here.</summary>
    public WatchedCluster? Watched { get; init; }

    /// <summary>Number of nodes. Default 5.</summary>
    public int Nodes { get; init; } = 5;

    /// <summary>Number of nodes that can be added later. Their ports are reserved at the start. Default 0.</summary>
    public int SpareNodes { get; init; }

    /// <summary>Number of nodes after all spare ones were added.</summary>
    public int MaxNodes => Nodes + SpareNodes;

    /// <summary>Time between two rounds. Default 1 s.</summary>
    public TimeSpan Interval { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>Number of nodes to which a node sends the value in each round. Default 2.</summary>
    public int FanOut { get; init; } = 2;

    /// <summary>The rule that decides between two values of the same generation.</summary>
    public TieBreak TieBreak { get; init; } = TieBreak.HighestWriter;

    /// <summary>The preset of the failure detector.</summary>
    public MembershipPreset Membership { get; init; } = MembershipPreset.Lan;

    /// <summary>Whether nodes store their value on disk, so that it survives a crash. Default true.</summary>
    public bool KeepsData { get; init; } = true;

    /// <summary>What the dashboard knows about the nodes and can do with them.</summary>
    public ClusterCapabilities Capabilities => new()
    {
        HasValues = Watched is null or { HasValues: true },
        NodeActions = Kind switch
        {
            NodeKind.Processes => [.. Always, NodeActionKind.Pause, NodeActionKind.Resume],
            NodeKind.InProcess => Always,
            _ => [],
        },
    };

    /// <summary>The settings for a real node, without its name, port and secret.</summary>
    public NodeSettings ForNode => new()
    {
        Bind = IPAddress.Loopback,
        Interval = Interval,
        FanOut = FanOut,
        TieBreak = TieBreak,
        Membership = Membership,
        AllowsFaults = true,
        EndsWithInput = true,
        Log = LogFormat.Off,
    };

    /// <summary>The settings for a simulated node.</summary>
    public GossipNodeOptions Simulated => ForNode.Protocol;

    /// <summary>
    /// Returns null, or a message that names the setting that this server does not allow, with its range.
    /// </summary>
    public string? FindError(RealClusterLimits limits)
    {
        if (Kind == NodeKind.Watched)
        {
            return null; // The nodes are already running with these settings.
        }

        var most = limits.MaxNodesOf(Kind);
        if (Nodes < 1 || SpareNodes < 0 || MaxNodes > most)
        {
            return string.Create(CultureInfo.InvariantCulture,
                $"Nodes: {MaxNodes:N0} is out of range. This server allows 1 to {most:N0} nodes {WhereOf(Kind)}.");
        }

        return FindProtocolError();
    }

    /// <summary>Returns null, or a message that names the protocol setting that is out of range.</summary>
    public string? FindProtocolError()
    {
        var longest = Kind == NodeKind.Watched ? MaxWatchedInterval : MaxInterval;
        if (Interval < MinInterval || Interval > longest)
        {
            return string.Create(CultureInfo.InvariantCulture,
                $"Interval: {Interval.TotalMilliseconds:N0} ms is out of range. "
                + $"Enter 10 to {longest.TotalMilliseconds:N0} ms.");
        }

        return FanOut is < 1 or > DisseminationOptions.MaxFanOut
            ? string.Create(CultureInfo.InvariantCulture, $"Fan-out: {FanOut} is out of range. Enter 1 to 16.") : null;
    }

    private static string WhereOf(NodeKind kind) =>
        kind == NodeKind.Processes ? "as processes" : "in the dashboard process";
}

/// <summary>
/// Limits of the real clusters on this server. A visitor who reaches a limit gets a message that explains it.
/// </summary>
public sealed record RealClusterLimits
{
    /// <summary>Limits for a public server: real nodes are disabled.</summary>
    public static RealClusterLimits Public => new() { MaxClusters = 0 };

    /// <summary>Maximum number of clusters; 0 disables real nodes. Default 4.</summary>
    [Range(0, 100)]
    public int MaxClusters { get; init; } = 4;

    /// <summary>Maximum number of processes of one cluster; each takes up to 90 MB. Default 50.</summary>
    [Range(1, 1_000)]
    public int MaxProcesses { get; init; } = 50;

    /// <summary>Maximum number of nodes of one cluster inside the dashboard process. Default 1,000.</summary>
    [Range(1, 5_000)]
    public int MaxInProcess { get; init; } = 1000;

    /// <summary>Maximum number of processes of all clusters together. Default 60.</summary>
    [Range(1, 1_000)]
    public int MaxProcessesInAll { get; init; } = 60;

    /// <summary>Maximum number of nodes of all clusters together inside the dashboard process. Default 1,200.</summary>
    [Range(1, 5_000)]
    public int MaxInProcessInAll { get; init; } = 1200;

    /// <summary>Free memory that each process needs before it is started, in bytes. Default 60 MB.</summary>
    [Range(typeof(long), "0", "1000000000000")]
    public long FreeBytesPerProcess { get; init; } = 60_000_000;

    /// <summary>Maximum number of viewers of one cluster. Default 50.</summary>
    [Range(1, 10_000)]
    public int MaxViewers { get; init; } = 50;

    /// <summary>
    /// Networks in which nodes may be watched, in addition to this machine's loopback, such as 10.0.0.0/8; separated by
    /// commas. Default none.
    /// </summary>
    [AllowedNetworks.List]
    public string Networks { get; init; } = "";

    /// <summary>Time after which a cluster that nobody watches is stopped. Default 10 min.</summary>
    [Range(typeof(TimeSpan), "00:00:10", "7.00:00:00")]
    public TimeSpan StopAfter { get; init; } = TimeSpan.FromMinutes(10);

    /// <summary>Returns the maximum number of nodes of a cluster for a kind of node.</summary>
    public int MaxNodesOf(NodeKind kind) => kind == NodeKind.Processes ? MaxProcesses : MaxInProcess;
}
