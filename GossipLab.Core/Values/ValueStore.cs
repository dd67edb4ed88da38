using System.Diagnostics.CodeAnalysis;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Values;

/// <summary>
/// The value of the database as one node holds it. It compares and sets in one step. The race in the article's program,
/// which checks a generation outside the lock, cannot occur in a single-threaded state machine. A struct that is part
/// of its node. A copy is independent of the original.
/// </summary>
public partial struct ValueStore
{
    /// <summary>Maximum number of siblings that <see cref="TieBreak.KeepBoth"/> stores.</summary>
    public const int MaxSiblings = 8;

    private readonly ValueOptions _options;
    private VersionedValue _current;
    private VersionedValue _before;
    private readonly NodeId _self;
    private NodeId _learnedFrom = NodeId.None;

    // Only used with siblings, where the first one is the current value, and for the parts of a sum.
    private ValueRow _siblings;

    /// <summary>Creates a store with the initial value or with the value from the node's disk.</summary>
    /// <param name="self">The node that owns the store.</param>
    /// <param name="options">The settings for values.</param>
    /// <param name="kept">The value from the disk, or null.</param>
    public ValueStore(NodeId self, ValueOptions options, VersionedValue? kept = null)
    {
        _self = self;
        _options = options;
        _current = kept ?? new VersionedValue(options.InitialValue, Generation.Zero, NodeId.None);
        _before = _current;
        if (options.TieBreak == TieBreak.Sum)
        {
            // The parts of a sum are not stored on the disk.
            _current = new VersionedValue(options.InitialValue, Generation.Zero, NodeId.None);
            _before = _current;
        }

        if (options.TieBreak is TieBreak.KeepBoth or TieBreak.Sum)
        {
            _siblings = new ValueRow(MaxSiblings, _current);
        }
    }

    /// <summary>
    /// The value that a client reads. With siblings, the one of the highest writer. For a sum, the total; its
    /// generation is the number of changes in it.
    /// </summary>
    [UnscopedRef]
    public readonly ref readonly VersionedValue Current => ref _current;

    /// <summary>
    /// All values of the newest generation that the node holds, highest writer first. A single value unless siblings
    /// are kept. For a sum, its parts.
    /// </summary>
    [UnscopedRef]
    public readonly ReadOnlySpan<VersionedValue> Siblings =>
        _siblings.IsAllocated ? _siblings.Values : new ReadOnlySpan<VersionedValue>(in _current);

    /// <summary>
    /// Hash of the siblings: equal for stores with the same content, and different otherwise, except with a probability
    /// of 2^-64.
    /// </summary>
    public readonly ulong Fingerprint
    {
        get
        {
            ulong hash = 0;
            foreach (ref readonly var value in Siblings)
            {
                hash = KeyedRandom.Mix(hash ^ (ulong)value.Value);
                hash = KeyedRandom.Mix(hash ^ (ulong)value.Generation.Number);
                hash = KeyedRandom.Mix(hash ^ (uint)value.Writer.Index);
            }

            return hash;
        }
    }

    /// <summary>Returns the numbers that the node keeps beside that of <see cref="Current"/>; mostly none.</summary>
    public readonly long[] OtherNumbers()
    {
        if (_options.TieBreak != TieBreak.KeepBoth || Siblings.Length < 2)
        {
            return [];
        }

        return [.. Siblings.ToArray().Select(sibling => sibling.Value).Distinct().Skip(1)];
    }

    /// <summary>Whether the store keeps siblings or the parts of a sum.</summary>
    internal readonly bool HasSiblings => _siblings.IsAllocated;

    /// <summary>The node that owns the store.</summary>
    internal readonly NodeId Self => _self;

    /// <summary>Whether any client has ever set the value, as far as this node knows.</summary>
    public readonly bool IsWritten => Current.Generation != Generation.Zero;

    /// <summary>Time at which the current value arrived; the start of the run for the initial value.</summary>
    public Instant LearnedAt { readonly get; private set; }

    /// <summary>
    /// The node that sent the current value: the node itself after a write, <see cref="NodeId.None"/> for the initial
    /// value.
    /// </summary>
    public readonly NodeId LearnedFrom => _learnedFrom;

    /// <summary>
    /// Returns the value as it was just before the given time. Answers use it, so that messages that arrive at the same
    /// time see the same state in any order. This is the state at the start of the cycle in the synchronous models of
    /// the papers.
    /// </summary>
    /// <param name="now">The current time.</param>
    [UnscopedRef]
    public readonly ref readonly VersionedValue Before(Instant now) =>
        ref LearnedAt == now && LearnedFrom.IsValid ? ref _before : ref _current;

    /// <summary>Sets the value for a client and increments the generation.</summary>
    /// <param name="value">The new value.</param>
    /// <param name="now">The current time.</param>
    /// <returns>
    /// <see cref="Rule.ValueSet"/>, or <see cref="Rule.ValueSetRefused"/> if the generation is at its limit; then
    /// nothing changed.
    /// </returns>
    public Rule Set(long value, Instant now)
    {
        var generation = Current.Generation;
        if (_options.BoundGenerations && generation.Number >= Generation.MaxNumber)
        {
            return Rule.ValueSetRefused;
        }

        if (_options.TieBreak == TieBreak.Sum)
        {
            return SetPart(value, now);
        }

        // Without limits, the overflow of the article's program is reproduced: 2^63-1 is followed by -2^63.
        Replace(new VersionedValue(value, new Generation(unchecked(generation.Number + 1)), _self), _self, now);
        return Rule.ValueSet;
    }

    /// <summary>Handles a value that another node offers. A value that is far ahead is not accepted.</summary>
    /// <param name="offered">The offered value.</param>
    /// <param name="from">The node that offers the value.</param>
    /// <param name="now">The current time.</param>
    /// <returns>The rule that decided; see <see cref="Changes"/> for whether the store changed.</returns>
    public Rule Offer(in VersionedValue offered, NodeId from, Instant now) =>
        IsFarAhead(offered.Generation) ? Rule.ValueFarAhead : Take(offered, from, now);

    /// <summary>Handles a value that another node offers, even if it is far ahead.</summary>
    /// <inheritdoc cref="Offer"/>
    internal Rule Take(in VersionedValue offered, NodeId from, Instant now)
    {
        if (_options.BoundGenerations && offered.Generation.Number is < 0 or > Generation.MaxNumber)
        {
            return Rule.ValueOutOfBounds;
        }

        if (_options.TieBreak == TieBreak.Sum)
        {
            return OfferPart(offered, from, now);
        }

        if (offered.Generation > _current.Generation)
        {
            Replace(offered, from, now);
            return Rule.ValueAccepted;
        }

        return offered.Generation < _current.Generation ? Rule.ValueOlder : OfferTie(offered, from, now);
    }

    /// <summary>Takes a value whatever its generation is.</summary>
    /// <param name="value">The new value.</param>
    /// <param name="from">The node that has sent it.</param>
    /// <param name="now">The current time.</param>
    internal void Overwrite(in VersionedValue value, NodeId from, Instant now) => Replace(value, from, now);

    /// <summary>Returns whether a generation is too far ahead to be accepted from a single message.</summary>
    /// <param name="offered">The offered generation.</param>
    internal readonly bool IsFarAhead(Generation offered) => _options.BoundGenerations
        && offered.Number - _current.Generation.Number > _options.MaxGenerationJump
        && offered.Number is >= 0 and <= Generation.MaxNumber;

    /// <summary>Returns whether an offered value was already known just before the given time.</summary>
    /// <param name="offered">The offered value.</param>
    /// <param name="now">The current time.</param>
    public readonly bool WasKnown(in VersionedValue offered, Instant now)
    {
        if (_options.TieBreak != TieBreak.Sum)
        {
            return Before(now).Generation >= offered.Generation;
        }

        var place = PlaceOf(offered.Writer);
        return place >= 0 && _siblings.Values[place].Generation >= offered.Generation;
    }

    /// <summary>
    /// Returns whether a rule returned by <see cref="Offer"/> or <see cref="Set"/> means that the store changed.
    /// </summary>
    /// <param name="rule">The rule.</param>
    public static bool Changes(Rule rule) =>
        rule is Rule.ValueSet or Rule.ValueAccepted or Rule.ValueTieWon or Rule.ValueSiblingKept;

    /// <summary>Writes the state to a serializer, or reads it from one.</summary>
    internal void SyncState(StateSerializer state)
    {
        _current = SyncState(state, _current);
        LearnedAt = state.Sync(LearnedAt);
        _learnedFrom = new NodeId(state.Sync(_learnedFrom.Index));
        _before = state.Sync(_before == _current) ? _current : SyncState(state, _before);
        _siblings.SyncState(state);
    }

    private static VersionedValue SyncState(StateSerializer state, in VersionedValue value) => new(
        state.Sync(value.Value), new Generation(state.Sync(value.Generation.Number)),
        new NodeId(state.Sync(value.Writer.Index)));

    private Rule OfferTie(in VersionedValue offered, NodeId from, Instant now)
    {
        if (_options.TieBreak == TieBreak.KeepBoth)
        {
            return OfferSibling(offered, from, now);
        }

        if (Order(offered, Current) <= 0)
        {
            return offered.Value == Current.Value ? Rule.ValueKnown : Rule.ValueTieLost;
        }

        Replace(offered, from, now);
        return Rule.ValueTieWon;
    }

    // Total orders. A writer that lost its disk restarts its counter and can assign one generation to two values, so
    // neither the writer nor the value alone decides every tie.
    private readonly int Order(in VersionedValue left, in VersionedValue right)
    {
        var byWriter = _options.WriterOrder?.Compare(left.Writer, right.Writer)
            ?? left.Writer.CompareTo(right.Writer);
        var byValue = left.Value.CompareTo(right.Value);
        return _options.TieBreak switch
        {
            TieBreak.KeepMine => -1,
            TieBreak.HighestValue => byValue != 0 ? byValue : byWriter,
            _ => byWriter != 0 ? byWriter : byValue,
        };
    }

    private Rule OfferSibling(in VersionedValue offered, NodeId from, Instant now)
    {
        var siblings = _siblings.Values;
        var place = 0;
        while (place < siblings.Length && Order(siblings[place], offered) > 0)
        {
            place++;
        }

        if (place < siblings.Length && Order(siblings[place], offered) == 0)
        {
            return Rule.ValueKnown;
        }

        if (place == MaxSiblings)
        {
            return Rule.ValueTieLost;
        }

        Remember(from, now);
        _siblings.Truncate(MaxSiblings - 1); // removes the last sibling if the list is full
        _siblings.Insert(place, offered);
        _current = _siblings.Values[0];
        return Rule.ValueSiblingKept;
    }

    private void Replace(in VersionedValue value, NodeId from, Instant now)
    {
        Remember(from, now);
        _current = value;
        _siblings.Reset(value);
    }

    private void Remember(NodeId from, Instant now)
    {
        // After several changes at the same time, the value before the first one is kept.
        if (LearnedAt != now || !LearnedFrom.IsValid)
        {
            _before = _current;
        }

        LearnedAt = now;
        _learnedFrom = from;
    }
}
