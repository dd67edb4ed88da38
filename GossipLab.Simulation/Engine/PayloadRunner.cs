using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Engine;

/// <summary>Gives the processes of a run their payload, and gives the payload the writes of clients.</summary>
internal sealed class PayloadRunner
{
    private readonly SimulatedCluster _cluster;
    private readonly PayloadDefinition _payload;
    private readonly IInitialItems? _initial;

    public PayloadRunner(SimulatedCluster cluster, PayloadDefinition payload)
    {
        _cluster = cluster;
        _payload = payload;
        _initial = payload.Initial(cluster.Options);
        Census = new ItemCensus(cluster.Options.Nodes, payload.ItemCount(cluster.Options.Node), _initial);
    }

    public ItemCensus Census { get; set; }

    /// <summary>Gives the payload to a process that exists at time zero.</summary>
    public void AttachFirst(GossipNode process) => process.AttachPayload(
        peers => _payload.CreateNode(ContextOf(process.Id, peers) with { Initial = _initial }));

    /// <summary>Gives the payload to a process that starts later, or is read from a checkpoint.</summary>
    public void Attach(GossipNode process, NodeDisk? disk) => process.AttachPayload(
        peers => _payload.CreateNode(ContextOf(process.Id, peers) with { Stored = disk?.Payload }));

    /// <summary>Gives a write to a running node.</summary>
    public void Write(KeyCommand command)
    {
        var (operation, argument) = command switch
        {
            PutKey put => (ItemOperation.Put, put.Value),
            AddToKey add => (ItemOperation.Add, add.Amount),
            _ => (ItemOperation.Delete, 0),
        };
        var node = command.Node.Index;
        var process = _cluster.Nodes.ProcessOf(node);
        var write = new ItemWrite(
            Census.Writes.Count + 1, command.Key, command.Node, _cluster.Now, operation, argument);
        var version = ((IPayloadNode)process.Payload!).CreateVersion(write); // Every process has been given one.
        Census.NoteWrite(version);
        var effects = new SimulationEffects(_cluster, node);
        process.CallPayload(_cluster.TurnOf(node, ref effects), new WriteRequest(version));
    }

    /// <summary>Returns a write of a load, which is due now.</summary>
    /// <param name="load">The load.</param>
    /// <param name="index">The number of the write, from 0.</param>
    public PutKey WriteOf(ApplyLoad load, int index)
    {
        var effects = new SimulationEffects(_cluster, NodeId.None.Index);
        var rng = _cluster.TurnOf(NodeId.None.Index, ref effects).Draw(DrawPurpose.Scenario, (ulong)index + 1);
        return new PutKey(new NodeId(rng.Below(load.Writers)), index % load.Keys, index + 1) { IsOfLoad = true };
    }

    private PayloadContext ContextOf(NodeId node, IRoster peers) =>
        new(node, _cluster.Options.Node, peers, () => _cluster.Now - Instant.Zero + _cluster.ClockOffsetOf(node))
        {
            Life = _cluster.Nodes.LifeOf(node.Index),
        };
}
