using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <summary>What happened to an item at a node.</summary>
internal enum ItemStepKind : byte
{
    /// <summary>The node wrote or received a version, and kept it.</summary>
    Kept,

    /// <summary>The node wrote or received a version, and kept a better one.</summary>
    Refused,

    /// <summary>The node removed a tombstone.</summary>
    Purged,

    /// <summary>The node removed a value without a replacement.</summary>
    Dropped,

    /// <summary>The node restarted with a new disk.</summary>
    Wiped,
}

/// <summary>An event of one item at one node.</summary>
/// <param name="Kind">What happened.</param>
/// <param name="Entry">The event; for a new disk, the command.</param>
/// <param name="Version">The version that the event is about; null for a new disk.</param>
/// <param name="Before">What the node held before, as far as the record shows.</param>
/// <param name="After">What it held afterwards.</param>
internal sealed record ItemStep(
    ItemStepKind Kind, TraceEntry Entry, ItemVersion? Version, ItemVersion[] Before, ItemVersion[] After)
{
    public long Id => Entry.Stamp.Id;

    public NodeId Node => Entry.Stamp.Node;

    public Instant At => Entry.Stamp.At;

    /// <summary>Whether a client's write created the version in this step.</summary>
    public bool IsWrite => Kind is ItemStepKind.Kept or ItemStepKind.Refused && Entry.What.From == Node;

    /// <summary>Returns whether the node held a version before the step, and not after it.</summary>
    public bool Removes(ItemVersion version) => Before.Contains(version) && !After.Contains(version);
}

/// <summary>The recorded steps of one item at all nodes.</summary>
internal sealed class ItemHistory
{
    private readonly List<ItemStep> _steps = [];
    private readonly Dictionary<NodeId, List<ItemStep>> _byNode = [];
    private readonly RunRecord _record;
    private readonly int _firstNodes;
    private readonly ItemVersion[] _initial;

    public ItemHistory(Inquiry inquiry, ItemCensus census, MachineFaultHistory machines, int item)
    {
        _record = inquiry.Record;
        _firstNodes = inquiry.Scenario.Nodes;
        _initial = IsComplete && census.FindVersion(item, 0) is { } initial ? [initial] : [];
        var wipes = machines.Periods.Select(period => period.End).OfType<TraceEntry>()
            .Where(end => end.Command is RestartNode { KeepDisk: false }).Select(end => end.Stamp.Id).ToHashSet();
        foreach (var entry in _record.Entries)
        {
            if (wipes.Contains(entry.Stamp.Id))
            {
                Add(new ItemStep(ItemStepKind.Wiped, entry, null, HeldBy(entry.Stamp.Node), []));
            }
            else if (entry.Kind == TraceKind.Reported && entry.What.IsAboutItem && entry.What.Item == item
                && census.FindVersion(item, entry.What.Number) is { } version)
            {
                Add(StepOf(entry, version));
            }
        }
    }

    /// <summary>Whether the record begins with the run, so that what it lacks has not happened.</summary>
    public bool IsComplete => _record.DroppedCount == 0;

    /// <summary>All steps, oldest first.</summary>
    public IReadOnlyList<ItemStep> Steps => _steps;

    /// <summary>Returns the last matching step of a node before an event, or null.</summary>
    public ItemStep? Last(NodeId node, long before, Predicate<ItemStep> match) =>
        _byNode.GetValueOrDefault(node)?.FindLast(step => step.Id < before && match(step));

    /// <summary>Returns the last step before an event in which a node's versions changed, or null.</summary>
    public ItemStep? LastChange(NodeId node, long before) =>
        Last(node, before, step => !step.Before.SequenceEqual(step.After));

    /// <summary>Returns the last step before an event in which a node began to hold a version, or null.</summary>
    public ItemStep? Gain(NodeId node, ItemVersion version, long before) =>
        Last(node, before, step => step.Kind == ItemStepKind.Kept && step.Version == version);

    /// <summary>Returns the step in which a version was written; null if it is not recorded.</summary>
    public ItemStep? WriteOf(ItemVersion version) =>
        Last(version.Write.Node, long.MaxValue, step => step.IsWrite && step.Version == version);

    /// <summary>Returns the purge of a tombstone that would have made a node refuse a version, or null.</summary>
    public ItemStep? PurgeBefore(ItemStep gain)
    {
        var found = Last(gain.Node, gain.Id, step => step.Kind == ItemStepKind.Wiped
            || (step is { Kind: ItemStepKind.Purged, Version: { } tombstone } && gain.Version is { } version
                && (tombstone == version || tombstone.Supersedes(version))));
        return found is { Kind: ItemStepKind.Purged } ? found : null;
    }

    /// <summary>Returns the step in which the sender of a step's version had got it, or null.</summary>
    public ItemStep? SourceOf(ItemStep step) =>
        step.Version is { } version && _record.FindMessage(step.Entry) is { } way
            ? Gain(way.Sent.Flight.From, version, way.Sent.Stamp.Id) : null;

    /// <summary>Returns the nodes that have held a version at any time up to a given one, in their order.</summary>
    public List<NodeId> HoldersUntil(ItemVersion version, Instant at)
    {
        var first = Enumerable.Range(0, _initial.Contains(version) ? _firstNodes : 0).Select(node => new NodeId(node));
        var later = _steps.Where(step => step.Kind == ItemStepKind.Kept && step.Version == version && step.At <= at);
        return [.. first.Union(later.Select(step => step.Node)).OrderBy(node => node.Index)];
    }

    /// <summary>Returns the command that added a node; null for the first nodes.</summary>
    public TraceEntry? JoinOf(NodeId node) =>
        _record.Commands.Where(entry => entry.Command is AddNode).ElementAtOrDefault(node.Index - _firstNodes);

    private ItemStep StepOf(TraceEntry entry, ItemVersion version)
    {
        var held = HeldBy(entry.Stamp.Node);
        if (entry.What.Kind == NodeEventKind.ItemIgnored)
        {
            return new ItemStep(ItemStepKind.Refused, entry, version, held, held);
        }

        if (entry.What.ItemState == ItemState.Gone)
        {
            var kind = version.IsTombstone ? ItemStepKind.Purged : ItemStepKind.Dropped;
            ItemVersion[] before = held.Contains(version) ? held : [.. held, version];
            return new ItemStep(kind, entry, version, before, Array.FindAll(held, other => other != version));
        }

        return new ItemStep(
            ItemStepKind.Kept, entry, version, held, [.. held.Where(other => !version.Supersedes(other)), version]);
    }

    private ItemVersion[] HeldBy(NodeId node)
    {
        if (_byNode.TryGetValue(node, out var steps))
        {
            return steps[^1].After;
        }

        return node.Index < _firstNodes ? _initial : [];
    }

    private void Add(ItemStep step)
    {
        _steps.Add(step);
        _byNode.TryAdd(step.Node, []);
        _byNode[step.Node].Add(step);
    }
}
