using GossipLab.Core.Dissemination;
using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Simulation.Engine;
using GossipLab.Core.Simulation.Engine.Tables;
using GossipLab.Core.Simulation.Topology;

namespace GossipLab.Core.Simulation;

/// <summary>
/// Runs real nodes in virtual time over a simulated network. The scenario determines the run: equal scenarios give
/// equal events. Not thread-safe: one owner calls it.
/// </summary>
public sealed partial class SimulatedCluster
{
    private readonly Scenario _scenario;
    private readonly IClusterObserver[] _observers;
    private readonly IMessageObserver[] _messageObservers;
    private readonly NodeArray _nodes;
    private List<TimedCommand> _commands;
    private StaticRoster _roster;
    private SharedTables? _tables;
    private ClusterCounters _counters = new();
    private int _nextCommand;
    private long _lastEvent;

    /// <summary>Starts the nodes of a scenario at time zero.</summary>
    /// <param name="scenario">The scenario to run; <see cref="ScenarioValidator"/> finds its errors.</param>
    /// <param name="observers">The observers, which are called from the first event on.</param>
    /// <exception cref="ArgumentException">The scenario is invalid.</exception>
    public SimulatedCluster(Scenario scenario, params IClusterObserver[] observers)
        : this(scenario, EngineOptimizations.All, observers)
    {
    }

    internal SimulatedCluster(Scenario scenario, EngineOptimizations switches, params IClusterObserver[] observers)
        : this(scenario, switches, observers, finished: null)
    {
    }

    // Takes over the memory of a finished cluster, if there is one.
    internal SimulatedCluster(
        Scenario scenario, EngineOptimizations switches, IClusterObserver[] observers, SimulatedCluster? finished)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        if (ScenarioValidator.Validate(scenario) is [var error, ..])
        {
            throw new ArgumentException(error.ToString(), nameof(scenario));
        }

        _scenario = scenario;
        finished?.RecycleMessages();
        (_queue, _messages) = (finished?._queue ?? new(slotBits: 0), finished?._messages ?? new());
        (_nodes, _redundant) = (finished?._nodes ?? new(), finished?._redundant ?? new());
        (_pings, _pingedAt, _pingedBy) = (finished?._pings ?? [], finished?._pingedAt ?? [], finished?._pingedBy ?? []);
        _observers = observers;
        _messageObservers = [.. observers.OfType<IMessageObserver>().Where(observer => observer.WatchesMessages)];
        _commands = [.. scenario.Commands];
        NotePlanned();
        Network = new SimulatedNetwork(scenario.Seed, scenario.Nodes, scenario.Network);
        _roster = new StaticRoster(
            scenario.Nodes, OverlayGraph.Create(scenario.Overlay, scenario.Nodes, scenario.Seed));
        _skipsTimers = switches.SkipTimers;
        _wire = switches.OverTheWire ? new WireRoundTrip() : null;
        _mayPrefetch = switches.Prefetch;
        ChooseWhatToSkip(switches);
        ChooseWhetherToQueuePings(switches);
        _recyclesUpdates = _messageObservers.Length == 0 && scenario.Network.Duplicate.IsZero;
        _tables = switches.ShareTables && scenario.Node.MembershipKind == MembershipKind.Swim
            ? new SharedTables(scenario.Node.Membership, finished?._tables) : null;
        _maxOldUpdates = switches.MaxOldUpdates;
        UseTables();
        _randomKey = KeyedRandom.KeyOf(scenario.Seed);
        ResetEngine();
        ChooseWhetherToPrefetch();

        // A single run does not keep the memory for sorting a timer of each node.
        StartFirstNodes(finished is null ? new EventSorter() : _queue.Wheel.Open.Sorter);
    }

    /// <summary>The current virtual time of the run.</summary>
    public Instant Now { get; private set; }

    /// <summary>Number of events so far, including commands.</summary>
    public long EventCount
    {
        get
        {
            Settle();
            return _lastEvent;
        }
    }

    /// <summary>Number of nodes, running or not.</summary>
    public int NodeCount => _nodes.Count;

    /// <summary>The simulated network between the nodes.</summary>
    public SimulatedNetwork Network { get; private set; }

    /// <summary>The neighbors of each node; null if every node may contact every other.</summary>
    public Overlay? Overlay => _roster.Overlay;

    /// <summary>Counts which nodes hold the newest value.</summary>
    public ValueCensus Census { get; private set; } = new();

    /// <summary>Counters of messages sent, delivered and lost.</summary>
    public ClusterCounters Counters
    {
        get
        {
            Settle();
            return _counters;
        }
    }

    /// <summary>Time of the next event; <see cref="Instant.Max"/> if no event is left.</summary>
    public Instant NextDue
    {
        get
        {
            var planned = NextPlannedAt;
            var queued = new Instant(SkipStaleTimers(planned.Microseconds));
            if (planned == Instant.Max && queued == Instant.Max)
            {
                Settle();
                queued = _queue.NextDue;
            }

            return planned < queued ? planned : queued;
        }
    }

    private Instant NextCommandAt => _nextCommand < _commands.Count ? _commands[_nextCommand].At : Instant.Max;

    // The earlier of the next command and the next follow-up.
    private Instant NextPlannedAt { get; set; }

    private Instant NextFollowUpAt => _followUps.Count > 0 ? _followUps[0].At : Instant.Max;

    /// <summary>The scenario with all commands that were posted. Running it again gives the same events.</summary>
    public Scenario Scenario => _scenario with { Commands = [.. _commands] };

    /// <summary>Returns the state of a node for an inspector.</summary>
    /// <param name="id">The node's identifier.</param>
    public NodeView View(NodeId id) => Node(id).View();

    /// <summary>Returns the node itself, for reading at frame rate. Only the cluster may give it input.</summary>
    /// <param name="id">The node's identifier.</param>
    public GossipNode Node(NodeId id)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual((uint)id.Index, (uint)NodeCount, nameof(id));
        SettlePing(id.Index, Now);
        return _nodes.Processes[id.Index];
    }

    /// <summary>Returns the actual condition of a node's machine, which no node can see.</summary>
    /// <param name="id">The node's identifier.</param>
    public NodeCondition Condition(NodeId id)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual((uint)id.Index, (uint)NodeCount, nameof(id));
        return _nodes.FindMachine(id.Index) is { } node
            ? new NodeCondition(node.IsUp, node.HasLeft, node.IsPaused, node.ProcessingDelay, node.Life)
            : new NodeCondition { IsUp = true };
    }

    private void NotePlanned() => NextPlannedAt = NextCommandAt < NextFollowUpAt ? NextCommandAt : NextFollowUpAt;

    private SimulatedNode AddNode(NodeId id)
    {
        _nodes.Resize(id.Index + 1);
        GrowPings(SkipsAnsweredPings ? Math.Max(id.Index + 1, _pings.Length) : 0);
        var node = _nodes[id.Index];
        BeginLife(id, null);
        Census.Change(id, node.Process.Store);
        return node;
    }

    private void BeginLife(NodeId id, NodeDisk? disk) => CreateProcess(id, disk, _tables?.Add(id.Index));

    private void CreateProcess(NodeId id, NodeDisk? disk, SharedTable? table)
    {
        var process = _nodes.ProcessOf(id.Index) = new GossipNode(id, _scenario.Node, _roster, disk, table);
        process.Swim?.Address = NodeAddress.Of(id, _nodes.FindMachine(id.Index)?.Moves ?? 0);
    }

    private static SharedTable? TableOf(GossipNode? process) => process?.Roster as SharedTable;
}
