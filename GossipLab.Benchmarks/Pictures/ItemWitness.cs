using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Benchmarks.Pictures;

/// <summary>
/// Repeats a run with a payload, and notes what its nodes report and send. It compares versions by itself, so it shares
/// no verdict with the census that the stage and the narrator read.
/// </summary>
internal sealed class ItemWitness : IMessageObserver
{
    private readonly SimulatedCluster _replay;
    private readonly Dictionary<(int Node, int Key), ItemVersion[]> _held = [];
    private readonly List<(int Node, int Key, ItemVersion Tombstone, bool IsOfThisDisk)> _purged = [];
    private readonly HashSet<int> _wiped = [];
    private readonly int _firstNodes;

    private ItemWitness(Scenario scenario)
    {
        _firstNodes = scenario.Nodes;
        _replay = new SimulatedCluster(scenario, this);
    }

    /// <summary>The messages of the payload, with the number of versions that the sender held.</summary>
    public List<(Flight Flight, ItemMessage Body, int Bytes, int Held)> Sent { get; } = [];

    /// <summary>The commands that had an effect.</summary>
    public List<TimedCommand> Commands { get; } = [];

    /// <summary>The events that nodes reported of themselves, with the names of their rules.</summary>
    public List<(TraceStamp Stamp, NodeEvent What, string Rule)> Reports { get; } = [];

    /// <summary>The times at which a node began or ceased to hold a version.</summary>
    public List<Instant> ChangeTimes { get; } = [];

    public IEnumerable<int> Keys => Enumerable.Range(0, Versions.Count);

    public IEnumerable<int> Nodes => Enumerable.Range(0, _replay.NodeCount);

    public IEnumerable<int> Up => Nodes.Where(node => _replay.Condition(new NodeId(node)).IsUp);

    public IReadOnlyList<ItemVersion> Writes => Versions.Writes;

    // Only to look up writes by their numbers.
    private ItemCensus Versions => _replay.Items!; // The run has a payload.

    /// <summary>Returns a witness of the present moment: an earlier one if it can go on, or a new one.</summary>
    public static ItemWitness Of(LabRun run, ItemWitness? earlier = null)
    {
        var cluster = run.Cluster;
        var witness = earlier is not null && earlier._replay.EventCount <= cluster.EventCount
            && earlier._replay.Scenario.Commands.SequenceEqual(cluster.Scenario.Commands)
                ? earlier : new ItemWitness(cluster.Scenario);
        while (witness._replay.EventCount < cluster.EventCount && witness._replay.Step())
        {
            // The witness listens.
        }

        return witness;
    }

    public ItemVersion[] HeldBy(int node, int key)
    {
        if (_held.TryGetValue((node, key), out var held))
        {
            return held;
        }

        return node < _firstNodes && !_wiped.Contains(node) && Versions.FindVersion(key, 0) is { } first ? [first] : [];
    }

    /// <summary>Returns the values of a key that no version on any disk, and no purged tombstone, supersedes.</summary>
    public ItemVersion[] NewestValues(int key) => ValuesIn(Newest(key));

    public ItemVersion[] Newest(int key)
    {
        var all = Nodes.SelectMany(node => HeldBy(node, key))
            .Concat(_purged.Where(one => one.Key == key).Select(one => one.Tombstone)).Distinct().ToList();
        return [.. all.Where(version => !all.Exists(other => other != version && other.Supersedes(version)))];
    }

    public ItemVersion[] ValuesAt(int node, int key) => ValuesIn(HeldBy(node, key));

    public bool IsUpToDate(int node, int key) => ValuesAt(node, key).SequenceEqual(NewestValues(key));

    public bool IsUpToDate(int node) => Keys.All(key => IsUpToDate(node, key));

    public bool HasPurged(int node, int key) => _purged.Exists(one => (one.Node, one.Key) == (node, key));

    public bool LacksTombstone(int node, int key) => Newest(key).Except(HeldBy(node, key)).Any(version =>
        version.IsTombstone && Nodes.Any(other => HeldBy(other, key).Contains(version))
        && !_purged.Exists(one => (one.Node, one.Tombstone, one.IsOfThisDisk) == (node, version, true)));

    public bool HasReturned(int node, int key) => ValuesAt(node, key).Any(value => _purged.Exists(
        one => (one.Node, one.Key, one.IsOfThisDisk) == (node, key, true) && one.Tombstone.Supersedes(value)));

    public void OnCommand(in TraceStamp stamp, ClusterCommand command)
    {
        if (_replay.ErrorOf(command) is not null)
        {
            return;
        }

        Commands.Add(new(stamp.At, command is SetValue set ? new PutKey(set.Node, 0, set.Value) : command));
        if (command is RestartNode { KeepDisk: false, Node.Index: var node })
        {
            _wiped.Add(node);
            _held.Keys.Where(place => place.Node == node).ToList().ForEach(place => _held.Remove(place));
            var purged = _purged.ConvertAll(one => one with { IsOfThisDisk = one.IsOfThisDisk && one.Node != node });
            _purged.Clear();
            _purged.AddRange(purged);
        }
    }

    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        if (what.Kind == NodeEventKind.Self)
        {
            Reports.Add((stamp, what, stamp.NameOf(what.Rule)));
        }

        if (what.Kind != NodeEventKind.ItemChanged || Versions.FindVersion(what.Item, what.Number) is not { } version)
        {
            return;
        }

        var node = stamp.Node.Index;
        var held = HeldBy(node, what.Item);
        ChangeTimes.Add(stamp.At);
        _held[(node, what.Item)] = what.ItemState == ItemState.Gone
            ? [.. held.Except([version])]
            : [.. held.Where(old => !version.Supersedes(old)), version];
        if (what.ItemState == ItemState.Gone && version.IsTombstone)
        {
            _purged.Add((node, what.Item, version, true));
        }
    }

    public void OnSent(in TraceStamp stamp, in Flight flight, in Message message)
    {
        if (message.Body is ItemMessage body)
        {
            var sender = flight.From;
            var held = body.Versions.Count == 0 && body.Label is not null
                ? 0 : Keys.Sum(key => HeldBy(sender.Index, key).Length);
            Sent.Add((flight, body, MessageSize.Of(message, sender), held));
        }
    }

    public void OnArrived(in TraceStamp stamp, in Flight flight, in Message message)
    {
    }

    public void OnLost(in TraceStamp stamp, in Flight flight, in Message message, LossReason reason, Instant lostAt)
    {
    }

    private static ItemVersion[] ValuesIn(ItemVersion[] versions) =>
        [.. versions.Where(version => !version.IsTombstone).OrderBy(version => version.Write.Number)];
}
