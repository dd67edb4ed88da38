using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Simulation.Engine;

namespace GossipLab.Core.Simulation;

/// <content>Copies of the whole state, to which the cluster can return.</content>
public sealed partial class SimulatedCluster
{
    /// <summary>
    /// Returns a copy of all state except that of the observers. Can be called between any two events.
    /// </summary>
    internal ClusterState Save()
    {
        Settle();
        QueueSkippedTimeouts();
        return State().Copy();
    }

    /// <summary>Restores all state except that of the observers. The copy can be used again.</summary>
    /// <param name="saved">A copy of this cluster, or of another one with the same scenario.</param>
    internal void Restore(ClusterState saved)
    {
        var state = saved.Copy();
        (Now, _lastEvent, _lastFlight, _lastOrdinal) =
            (state.Now, state.LastEvent, state.LastFlight, state.LastOrdinal);
        (_nextCommand, _commands, _followUps) = (state.NextCommand, state.Commands, state.FollowUps);
        (_removedMessages, _toHold, _held) = (state.RemovedMessages, state.ToHold, state.Held);
        (Network, Census, _counters) = (state.Network, state.Census, state.Counters);
        (_roster, _tables, _tidyAt) = (state.Roster, state.Tables, state.TidyAt);
        UseTables();
        DeserializeNodes(state.Nodes.CreateReader());
        _queues = state.Waiting.Queues;
        _queue = NewQueue();
        _queue.Add(state.Waiting);
        _changedAt = Now;
        _redundant.Clear();
        RestartPings();
        _redundantUpdates.Clear();
    }

    /// <summary>
    /// Uses another seed for all random draws from now on. Earlier draws keep their results: messages in flight, the
    /// phases of timers, lists already shuffled. The run no longer follows its scenario afterwards.
    /// </summary>
    /// <param name="seed">The seed of all draws that are still to come.</param>
    internal void Reseed(ulong seed)
    {
        Settle();
        _randomKey = KeyedRandom.KeyOf(seed);
        Network.Reseed(seed);
    }

    private ClusterState State() => new()
    {
        Now = Now,
        LastEvent = _lastEvent,
        LastFlight = _lastFlight,
        LastOrdinal = _lastOrdinal,
        NextCommand = _nextCommand,
        TidyAt = _tidyAt,
        Commands = _commands,
        FollowUps = _followUps,
        RemovedMessages = _removedMessages,
        ToHold = _toHold,
        Held = _held,
        Network = Network,
        Census = Census,
        Counters = Counters,
        Roster = _roster,
        Tables = _tables,
        Nodes = SerializeNodes(),
        Waiting = _queue.ToWaiting(IsTimerActive),
    };

    private StateSerializer SerializeNodes()
    {
        var state = new StateSerializer();
        state.Sync(_nodes.Count);
        _tables?.SyncState(state);
        foreach (var node in _nodes)
        {
            node.SyncState(state);
            node.Table = node.Table is { } table // SharedTables creates all tables.
                ? _tables!.SyncTable(state, table, node.Id.Index) : null;
            node.Process.SyncState(state, withTable: node.Table is null);
        }

        state.TrimExcess();
        return state;
    }

    private void DeserializeNodes(StateSerializer state)
    {
        var count = state.Sync(0);
        (_nodeArray, _nodes, _hasMovedNodes) = (new NodeArray(), new List<SimulatedNode>(count), false);

        _nodeArray.Grow(count);
        _tables?.SyncState(state);
        for (var index = 0; index < count; index++)
        {
            var node = new SimulatedNode(new NodeId(index), _nodeArray);
            _nodes.Add(node);
            node.SyncState(state);
            node.Table = _tables?.SyncTable(state, null, index);
            node.Process = new GossipNode(node.Id, _scenario.Node, _roster, null, node.Table);
            _hasMovedNodes |= node.Moves > 0;
            node.Process.SyncState(state, withTable: node.Table is null);
        }
    }
}
