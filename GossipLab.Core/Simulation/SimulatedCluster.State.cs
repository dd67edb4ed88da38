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
        (_toHold, _held) = (state.ToHold, state.Held);
        (Network, Census, _counters) = (state.Network, state.Census, state.Counters);
        (_roster, _tables, _tidyAt) = (state.Roster, state.Tables, state.TidyAt);
        NotePlanned();
        UseTables();
        ResetEngine();
        SyncNodes(state.Nodes.CreateReader());
        _redundant.Clear();
        _uncountedPushes = _uncountedGossip = _uncountedGossipBytes = 0;
        _redundantVersion = 0;
        RestartPings();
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
        ToHold = _toHold,
        Held = _held,
        Network = Network,
        Census = Census,
        Counters = Counters,
        Roster = _roster,
        Tables = _tables,
        Nodes = SerializeNodes(),
    };

    private StateSerializer SerializeNodes()
    {
        var state = new StateSerializer();
        SyncNodes(state);
        return state;
    }

    private void SyncNodes(StateSerializer state)
    {
        _nodes.Resize(state.Sync(_nodes.Count));
        _hasMovedNodes = state.Sync(_hasMovedNodes);
        _tables?.SyncState(state);
        for (var node = 0; node < _nodes.Count; node++)
        {
            if (state.Sync(_nodes.HasChanged(node)))
            {
                _nodes[node].SyncState(state);
            }

            var table = _tables?.SyncTable(state, state.IsReading ? null : TableOf(_nodes.ProcessOf(node)), node);
            if (state.IsReading)
            {
                CreateProcess(new NodeId(node), null, table);
            }

            _nodes.ProcessOf(node).SyncState(state, withTable: table is null);
        }

        _messages.SyncState(state);
        _queue.SyncState(state, IsNeeded);
    }
}
