using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Observers;

namespace GossipLab.Operations.RealClusters.Watching;

/// <summary>
/// Counts the nodes that are known to hold the newest values. Each value keeps its color while it is one of them.
/// </summary>
public sealed class ObservedCensus
{
    private const int MaxValues = 64;

    private readonly List<ValueCensus.HeldValue> _newest = [];

    /// <summary>The newest generation that a running node is known to hold.</summary>
    public Generation Newest { get; private set; } = Generation.Zero;

    /// <summary>Number of running nodes that are known to hold a value of the newest generation.</summary>
    public int Informed { get; private set; }

    /// <inheritdoc cref="ValueCensus.Agreeing"/>
    public int Agreeing => _newest.Count > 1 ? _newest.Max(static held => held.Holders) : Informed;

    /// <summary>Number of running processes.</summary>
    public int Running { get; private set; }

    /// <summary>Number of running nodes whose value is unknown.</summary>
    public int Unknown { get; private set; }

    /// <summary>The newest values with their writers, number of holders and colors.</summary>
    public IReadOnlyList<ValueCensus.HeldValue> Values => _newest;

    /// <summary>Whether all running nodes are known to hold the same value, and it was set by a user.</summary>
    public bool IsConverged =>
        Newest > Generation.Zero && Running > 0 && Informed == Running && _newest.Count == 1;

    /// <summary>Returns the color slot of a value: 1 to 3, or 0 if it is not a newest value.</summary>
    public int SlotOf(VersionedValue? value)
    {
        if (value is { } held && held.Generation == Newest && Newest > Generation.Zero)
        {
            return _newest.Find(one => one.Value == held.Value && one.Writer == held.Writer).Slot;
        }

        return 0;
    }

    /// <summary>Counts again from the present state of the nodes.</summary>
    public void Count(IReadOnlyList<ClusterNode> nodes)
    {
        var generation = new Generation(
            nodes.Where(node => node.IsUp).Max(node => node.Value?.Generation.Number) ?? 0);
        ValueCensus.HeldValue[] before = generation == Newest ? [.. _newest] : [];
        _newest.Clear();
        Running = nodes.Count(node => node.IsUp);
        Unknown = nodes.Count(node => node.IsUp && node.Value is null);
        Newest = generation;
        Informed = 0;
        foreach (var node in nodes)
        {
            if (node.IsUp && node.Value is { } value && value.Generation == Newest && Newest > Generation.Zero)
            {
                Informed++;
                Hold(value, before);
            }
        }
    }

    private void Hold(in VersionedValue value, ValueCensus.HeldValue[] before)
    {
        var number = value.Value;
        var writer = value.Writer;
        var place = _newest.FindIndex(one => one.Value == number && one.Writer == writer);
        if (place >= 0)
        {
            _newest[place] = _newest[place] with { Holders = _newest[place].Holders + 1 };
        }
        else if (_newest.Count < MaxValues)
        {
            var known = Array.Find(before, one => one.Value == number && one.Writer == writer);
            var slot = known.Slot > 0 ? known.Slot : FreeSlot(before);
            _newest.Add(new ValueCensus.HeldValue(number, writer, Holders: 1, slot, Fingerprint: 0));
        }
    }

    private int FreeSlot(ValueCensus.HeldValue[] before)
    {
        for (var slot = 1; slot < 3; slot++)
        {
            if (!_newest.Exists(held => held.Slot == slot) && !Array.Exists(before, held => held.Slot == slot))
            {
                return slot;
            }
        }

        return 3;
    }
}
