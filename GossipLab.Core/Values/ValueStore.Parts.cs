using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Values;

/// <content>The parts of a sum: the total change by each writer, with its number of changes.</content>
public partial struct ValueStore
{
    /// <summary>Maximum number of writers of a sum (<see cref="TieBreak.Sum"/>).</summary>
    public const int MaxWriters = 64;

    private Rule SetPart(long value, Instant now)
    {
        var place = PlaceOf(_self);
        var own = place < 0 ? new VersionedValue(0, Generation.Zero, _self) : _siblings.Values[place];
        var part = new VersionedValue(unchecked(own.Value + value - _current.Value), own.Generation.Next, _self);
        return PutPart(part, _self, now) ? Rule.ValueSet : Rule.ValueSetRefused;
    }

    private Rule OfferPart(in VersionedValue offered, NodeId from, Instant now)
    {
        var place = PlaceOf(offered.Writer);
        if (offered.Generation == Generation.Zero)
        {
            return Rule.ValueKnown;
        }

        // The generation of the sum is the total number of changes and has the same limit.
        var others = _current.Generation.Number - (place < 0 ? 0 : _siblings.Values[place].Generation.Number);
        if (_options.BoundGenerations && offered.Generation.Number > Generation.MaxNumber - others)
        {
            return Rule.ValueOutOfBounds;
        }

        // A writer that lost its disk restarts its counter, so two parts can have the same number.
        var order = place < 0 ? 1 : OrderOfParts(offered, _siblings.Values[place]);
        return order switch
        {
            < 0 => Rule.ValueOlder,
            0 => Rule.ValueKnown,
            _ => PutPart(offered, from, now) ? Rule.ValueAccepted : Rule.ValueTieLost,
        };
    }

    private static int OrderOfParts(in VersionedValue left, in VersionedValue right) =>
        left.Generation == right.Generation
            ? left.Value.CompareTo(right.Value) : left.Generation.CompareTo(right.Generation);

    private readonly int PlaceOf(NodeId writer)
    {
        var parts = _siblings.Values;
        for (var place = 0; place < parts.Length; place++)
        {
            if (parts[place].Writer == writer)
            {
                return place;
            }
        }

        return -1;
    }

    private bool PutPart(in VersionedValue part, NodeId from, Instant now)
    {
        var place = PlaceOf(part.Writer);
        if (place < 0 && _siblings.Values.Length == MaxWriters)
        {
            return false;
        }

        Remember(from, now);
        if (place < 0)
        {
            AddPart(part);
        }
        else
        {
            _siblings.Values[place] = part;
        }

        var parts = _siblings.Values;
        var sum = _options.InitialValue;
        var changes = 0L;
        foreach (ref readonly var each in parts)
        {
            sum = unchecked(sum + each.Value);
            changes += each.Generation.Number;
        }

        _current = new VersionedValue(sum, new Generation(changes), parts[0].Writer);
        return true;
    }

    // Parts are sorted by writer, the highest first. The initial part, which has no writer, is replaced by the first
    // part with a writer.
    private void AddPart(in VersionedValue part)
    {
        if (_siblings.Values[0].Generation == Generation.Zero)
        {
            _siblings.Truncate(0);
        }

        var place = _siblings.Values.Length;
        while (place > 0 && _siblings.Values[place - 1].Writer.Index < part.Writer.Index)
        {
            place--;
        }

        _siblings.Insert(place, part);
    }
}
