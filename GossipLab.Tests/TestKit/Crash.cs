using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.TestKit;

/// <summary>
/// A SWIM cluster in which some nodes are killed at the same moment, and the events reported since then.
/// </summary>
internal sealed class Crash
{
    private readonly List<TraceEntry> _since;

    /// <summary>Runs a cluster, kills its last nodes, and continues for a time.</summary>
    public Crash(int nodes, int killed = 1, ulong seed = 1, double runFor = 30, MembershipOptions? options = null)
    {
        var scenario = ClusterRig.Swim(nodes, seed);
        var trace = new Trace(1_000_000, TraceFilter.ReportsOnly);
        Victim = new NodeId(nodes - 1);

        // The phases of the nodes and the moment of the crash differ in each run.
        KilledAt = Instant.FromMilliseconds(
            5_000 + new KeyedRandom(seed, -2).Draw(DrawPurpose.Scenario, default).Below(1_000));
        var cluster = new SimulatedCluster(scenario with
        {
            Node = scenario.Node with { Membership = options ?? MembershipOptions.Lan },
            Commands = [.. Enumerable.Range(0, killed).Select(Kill)],
        }, trace);
        cluster.RunUntil(KilledAt + TimeSpan.FromSeconds(runFor));
        _since = [.. trace.Entries.Where(entry => entry.Stamp.At >= KilledAt)];

        TimedCommand Kill(int place) => new(KilledAt, new KillNode(new NodeId(nodes - 1 - place)));
    }

    public Instant KilledAt { get; }

    public NodeId Victim { get; }

    /// <summary>
    /// Returns the events about the victim that were reported under a rule since its crash, in order.
    /// </summary>
    public IEnumerable<TraceEntry> AboutVictim(Rule rule) =>
        _since.Where(entry => entry.What.Rule == rule && entry.What.Subject == Victim);

    /// <summary>The moment when a node first believed the victim dead.</summary>
    public Instant FirstBurial => _since.First(entry => entry.What is
        { Kind: NodeEventKind.BeliefChanged, State: MemberState.Dead } && entry.What.Subject == Victim).Stamp.At;

    /// <summary>The moment when the last of the other nodes believed the victim dead.</summary>
    public Instant LastBurial => _since.Where(entry => entry.What is
        { Kind: NodeEventKind.BeliefChanged, State: MemberState.Dead, Rule: not Rule.MemberReaped }
        && entry.What.Subject == Victim).Max(entry => entry.Stamp.At);
}
