using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Simulation.Engine;

namespace GossipLab.Core.Simulation;

/// <content>Creates and starts the nodes that exist at time zero.</content>
public sealed partial class SimulatedCluster
{
    // Nodes that start together schedule their first ticks out of order. The fixed-delay queues are sorted after the
    // last node has started.
    private bool _isFounding;

    // Without contacts, the nodes form a cluster from the start. Otherwise each starts alone and asks its contacts.
    private void StartFirstNodes(EventSorter sorter)
    {
        var isStatic = _scenario.Node.MembershipKind == MembershipKind.Static;
        var isFormed = _scenario.Contacts.Count == 0 || isStatic;
        _nodes.Resize(_scenario.Nodes);
        foreach (var queue in _queues.Where(queue => queue.IsPeriodic))
        {
            queue.MakeRoomFor(_nodes.Count);
        }

        if (isStatic && _prefetches && _nodes.ProcessOf(_nodes.Count - 1) is null)
        {
            StartInOrderOfTicks(sorter);
        }
        else
        {
            StartTogether(isFormed && !isStatic ? _scenario.FirstNodes() : [], isFormed, sorter);
        }

        foreach (var (node, contact) in isFormed ? [] : _scenario.Contacts)
        {
            Join(_nodes[node.Index], [contact]);
        }
    }

    private void StartTogether(NodeId[] known, bool isFormed, EventSorter sorter)
    {
        for (var node = 0; node < _nodes.Count; node++)
        {
            CreateFirstProcess(node);
        }

        Census.Begin(_nodes.Count, _nodes.ProcessOf(0).Store);
        _isFounding = true;
        for (var node = 0; node < _nodes.Count; node++)
        {
            Start(new NodeId(node), known, isFormed);
        }

        SortFirstTicks(sorter);
    }

    // Nodes tick in the same order in every round. If that is their order in memory, a round reads it in sequence.
    // With a static list, the start only sets the first tick, so one process can do it for all.
    private void StartInOrderOfTicks(EventSorter sorter)
    {
        var first = new GossipNode(new NodeId(0), _scenario.Node, _roster);
        var ticks = FindQueue(TimerKind.ValueTick)!; // Every membership has one.
        Census.Begin(_nodes.Count, first.Store);
        _isFounding = true;
        for (var node = 0; node < _nodes.Count; node++)
        {
            var effects = new SimulationEffects(this, node);
            first.Start(new Turn<SimulationEffects>(new NodeId(node), Now, RandomOf(node), ref effects), [], true);
            ticks.SetTimerActive(node, first.ContactsPeers);
        }

        SortFirstTicks(sorter);
        for (var place = 0; place < _nodes.Count; place++)
        {
            CreateFirstProcess(ticks.PeekAt(place).Target);
        }
    }

    private void CreateFirstProcess(int node)
    {
        ref var process = ref _nodes.ProcessOf(node);
        var table = _tables?.Add(node, TableOf(process));
        process?.Reset(new NodeId(node), _scenario.Node, _roster, null, table);
        process ??= new GossipNode(new NodeId(node), _scenario.Node, _roster, null, table);
    }

    private void SortFirstTicks(EventSorter sorter)
    {
        _isFounding = false;
        Array.ForEach(_queues, queue => queue.Sort(sorter));
        _queue.RefreshQueues();
    }
}
