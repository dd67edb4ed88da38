using System.Globalization;
using System.Text.Json.Serialization;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Tuning;

/// <summary>The cluster that is tuned: its size, network and overloaded nodes.</summary>
public sealed record TuningCluster
{
    /// <summary>Minimum number of nodes.</summary>
    public const int MinNodes = 3;

    /// <summary>Maximum number of nodes.</summary>
    public const int MaxNodes = 10_000;

    /// <summary>Maximum number of nodes in the runs that compare settings; see <see cref="Sample"/>.</summary>
    public const int MaxSample = 150;

    /// <summary>Maximum number of overloaded nodes.</summary>
    public const int MaxSlow = 20;

    /// <summary>Maximum number of zones.</summary>
    public const int MaxZones = 8;

    private static readonly TimeSpan MinStall = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan MaxCycle = TimeSpan.FromMinutes(5);

    /// <summary>The cluster of page and command: 150 nodes, 2 % loss, one overloaded, 30 ms between zones.</summary>
    public static TuningCluster Default { get; } = new()
    {
        Loss = Ratio.Percent(2),
        SlowNodes = 1,
        LatencyBetweenZones = TimeSpan.FromMilliseconds(30),
    };

    /// <summary>Number of nodes; 3 to 10,000, default 150.</summary>
    public int Nodes { get; init; } = 150;

    /// <summary>Share of lost packets, of UDP and TCP alike; 0 to 1, default 0.</summary>
    public Ratio Loss { get; init; } = Ratio.Zero;

    /// <summary>Latency of messages; default 0.5 ms to 2 ms, as in a data center.</summary>
    public LatencyOptions Latency { get; init; } = new()
    {
        Base = TimeSpan.FromMilliseconds(0.5),
        Spread = TimeSpan.FromMilliseconds(1.5),
    };

    /// <summary>Number of zones that the nodes are divided into; 1 to 8, default 1.</summary>
    public int Zones { get; init; } = 1;

    /// <summary>Additional latency between two zones; 0 to 60 s, default 0.</summary>
    public TimeSpan LatencyBetweenZones { get; init; }

    /// <summary>Number of overloaded nodes; 0 to 20 and at most a third of all nodes, default 0.</summary>
    public int SlowNodes { get; init; }

    /// <summary>
    /// Time that an overloaded node needs to handle one message, while its timers stay on time; 0 to 60 s, default 500
    /// ms. Such a node accuses others because it has not read their answers yet.
    /// </summary>
    public TimeSpan TimePerMessage { get; init; } = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// Duration of the regular pauses of an overloaded node's process; 10 ms up to 10 ms less than the cycle, or 0
    /// (default) for no pauses.
    /// </summary>
    public TimeSpan PauseDuration { get; init; }

    /// <summary>Time from the start of one pause to the start of the next; up to 5 minutes, default 10 s.</summary>
    public TimeSpan PauseCycle { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Whether the cluster is larger than its <see cref="Sample"/>.</summary>
    [JsonIgnore]
    public bool IsSampled => Nodes > MaxSample;

    /// <summary>Whether the cluster is so small that formulas are rough, and long runs cheap.</summary>
    internal bool IsTiny => Nodes <= 4;

    internal bool HasPauses => SlowNodes > 0 && PauseDuration > TimeSpan.Zero;

    internal TimeSpan MaxLatency => Latency.Base + Latency.Spread + (Zones > 1 ? LatencyBetweenZones : TimeSpan.Zero);

    /// <summary>
    /// Returns the cluster on which settings are compared: at most 150 nodes, with the same share of overloaded nodes,
    /// but at least one if there are any. Its nodes use the limits and timeouts of the whole cluster.
    /// </summary>
    public TuningCluster Sample() => !IsSampled ? this : this with
    {
        Nodes = MaxSample,
        SlowNodes = Math.Max(Math.Min(1, SlowNodes), SlowNodes * MaxSample / Nodes),
    };

    /// <summary>
    /// Returns the first error, with the name and range of the field; null if the settings are valid.
    /// </summary>
    public string? FindError()
    {
        if (Nodes is < MinNodes or > MaxNodes)
        {
            return string.Create(
                CultureInfo.InvariantCulture, $"nodes: {Nodes} is not within {MinNodes} to {MaxNodes}");
        }

        if (Zones is < 1 or > MaxZones)
        {
            return string.Create(CultureInfo.InvariantCulture, $"zones: {Zones} is not within 1 to {MaxZones}");
        }

        var mostSlow = Math.Min(MaxSlow, Nodes / 3);
        if (SlowNodes < 0 || SlowNodes > mostSlow)
        {
            return string.Create(CultureInfo.InvariantCulture,
                $"overloaded nodes: {SlowNodes} is not within 0 to {mostSlow} (a third of all, at most {MaxSlow})");
        }

        return ErrorOfOverload() ?? (ScenarioValidator.Validate(Begin(1)) is [var error, ..] ? error.ToString() : null);
    }

    /// <summary>
    /// Returns whether a node is overloaded. Overloaded nodes are spread evenly, and so over different zones.
    /// </summary>
    /// <param name="node">Index of the node.</param>
    public bool IsSlow(int node)
    {
        for (var slow = 0; slow < SlowNodes; slow++)
        {
            if (SlowNode(slow) == node)
            {
                return true;
            }
        }

        return false;
    }

    /// <summary>Returns the index of an overloaded node.</summary>
    /// <param name="slow">Number of the overloaded node; 0 for the first.</param>
    public int SlowNode(int slow) => (int)((2L * slow + 1) * Nodes / (2L * SlowNodes));

    private string? ErrorOfOverload()
    {
        if (TimePerMessage < TimeSpan.Zero || TimePerMessage > LatencyOptions.Max)
        {
            return "overloaded nodes: the time per message is not within 0 to 60 s";
        }

        if (PauseDuration != TimeSpan.Zero
            && (PauseCycle > MaxCycle || PauseDuration < MinStall || PauseDuration > PauseCycle - MinStall))
        {
            return "overloaded nodes: the pause must be at least 10 ms, and the cycle at least 10 ms longer than the "
                + "pause and at most 5 minutes";
        }

        return SlowNodes > 0 && PauseDuration == TimeSpan.Zero && TimePerMessage == TimeSpan.Zero
            ? "overloaded nodes: set the time per message or the duration of the pauses" : null;
    }

    /// <summary>Returns the scenario without commands, with memberlist's LAN settings.</summary>
    internal Scenario Begin(ulong seed) => new()
    {
        Name = "tune",
        Seed = seed,
        Nodes = Nodes,
        Node = Core.Nodes.GossipNodeOptions.Swim,
        Network = new NetworkOptions
        {
            Latency = Latency,
            Loss = Loss,
            LossDelaysStreams = true,
            Zones = Zones,
            ZoneLatency = Zones < 2 || LatencyBetweenZones == TimeSpan.Zero ? [] :
            [
                .. Enumerable.Range(0, Zones * Zones).Select(
                    pair => pair / Zones == pair % Zones ? TimeSpan.Zero : LatencyBetweenZones),
            ],
        },
    };
}
