using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Runs;

/// <summary>When the nodes of a zone know of a crash.</summary>
/// <param name="Index">The number of the zone, from 0.</param>
/// <param name="Zone">The name of the zone.</param>
/// <param name="After">The time from the crash until all running nodes know of it; null if some do not.</param>
public sealed record ZoneDetection(int Index, string Zone, TimeSpan? After);

/// <summary>When each zone of a cluster knows of the first crash, measured in one run.</summary>
/// <param name="Node">The node that crashes first.</param>
/// <param name="At">The time of the crash.</param>
/// <param name="Zones">The zones with running nodes.</param>
public sealed record CrashMeasurement(NodeId Node, Instant At, IReadOnlyList<ZoneDetection> Zones)
{
    // Larger clusters would take too long while somebody draws.
    private const int MaxNodes = 1_000;

    private static readonly TimeSpan MaxTime = TimeSpan.FromMinutes(2);

    /// <summary>Returns whether a node crashes in a scenario and others can notice it.</summary>
    /// <param name="scenario">The scenario of the run.</param>
    public static bool IsPossible(Scenario scenario) => FindCrash(scenario) is not null
        && scenario.Nodes <= MaxNodes && scenario.Node.MembershipKind.DetectsFailures;

    /// <summary>Simulates a scenario until all nodes know of the first crash, at most for 2 minutes.</summary>
    /// <param name="scenario">The scenario; it must be valid and have a crash.</param>
    /// <param name="isCancelled">Called often during the run. When it returns true, the run ends.</param>
    public static CrashMeasurement Measure(Scenario scenario, Func<bool> isCancelled)
    {
        var crash = FindCrash(scenario)!; // The caller has checked that there is one.
        var run = new MeasuredRun(scenario);
        run.Play(crash.At + MaxTime, () => !run.IsSettled && !isCancelled());
        return Read(run)!; // The run has reached the crash.
    }

    /// <summary>
    /// Returns when each zone noticed the first crash of a run; null if no node can have noticed one.
    /// </summary>
    public static CrashMeasurement? Read(MeasuredRun run)
    {
        var scenario = run.Cluster.Scenario;
        if (FindCrash(scenario) is not { } crash || run.Cluster.Now < crash.At || run.Beliefs is null)
        {
            return null;
        }

        var node = CommandValidator.NodeOf(crash.Command);
        var zones = new List<ZoneDetection>();
        for (var zone = 0; zone < scenario.Network.Zones; zone++)
        {
            if (Read(run, scenario.NodesOf(zone), node) is { } since)
            {
                TimeSpan? time = since == Instant.Max ? null : since - crash.At;
                zones.Add(new ZoneDetection(zone, scenario.Network.ZoneName(zone), time));
            }
        }

        return new CrashMeasurement(node, crash.At, [.. zones]);
    }

    private static TimedCommand? FindCrash(Scenario scenario) =>
        scenario.Commands.FirstOrDefault(timed => timed.Command is KillNode);

    // The time when the last running node noticed the crash; null if no node runs.
    private static Instant? Read(MeasuredRun run, IReadOnlyList<NodeId> nodes, NodeId crashed) => nodes
        .Where(node => run.Cluster.Condition(node).IsUp)
        .Max(node => (Instant?)(run.Beliefs?.MissingSince(node, crashed) ?? Instant.Max));
}
