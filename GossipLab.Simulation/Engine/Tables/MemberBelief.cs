using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Engine.Tables;

/// <summary>What a node believes of one member, in 16 bytes. The default value means that nothing is known.</summary>
internal readonly struct MemberBelief
{
    /// <summary>The <see cref="Mark"/> of a member that is alive.</summary>
    public const byte AliveMark = (byte)MemberState.Alive + 1;

    private const int MarkBits = 3;
    private const uint SuspectMark = (uint)MemberState.Suspect + 1;

    // In this order, the fields fill 16 bytes without padding.
    private readonly Instant _since;
    private readonly Incarnation _incarnation;
    private readonly uint _bits;

    public MemberBelief(MemberState state, Incarnation incarnation, Instant since, int details)
    {
        _since = since;
        _incarnation = incarnation;
        _bits = (uint)details << MarkBits | (uint)state + 1;
    }

    public Instant Since => _since;

    public Incarnation Incarnation => _incarnation;

    /// <summary>The state plus one; 0 if nothing is known.</summary>
    public byte Mark => (byte)(_bits & ((1 << MarkBits) - 1));

    public MemberState State => (MemberState)(Mark - 1);

    /// <summary>
    /// Number of the address, metadata and versions in <see cref="MemberDetails"/>; 0 for the default that almost all
    /// members have.
    /// </summary>
    public int Details => (int)(_bits >> MarkBits);

    public bool IsGone => Mark > SuspectMark;

    /// <summary>
    /// Whether the member is suspected. Suspicions have timers, so they are not stored in a baseline.
    /// </summary>
    public bool IsSuspect => Mark == SuspectMark;

    /// <summary>Returns whether both beliefs are equal except for the time since when they hold.</summary>
    public bool Agrees(in MemberBelief other) => _bits == other._bits && Incarnation == other.Incarnation;

    /// <summary>
    /// Returns whether one belief can replace the other. The time since when a member is alive matters to no rule; the
    /// time since when it is dead or has left matters only until that is long ago.
    /// </summary>
    /// <param name="other">The other belief.</param>
    /// <param name="settled">Rules treat all members that died or left before this time alike.</param>
    public bool CanStandFor(in MemberBelief other, Instant settled) => Agrees(other)
        && (Since == other.Since || !IsGone || (Since < settled && other.Since < settled));

    /// <summary>Reads or writes the belief with a serializer.</summary>
    public MemberBelief SyncState(StateSerializer state) =>
        new(state.Sync(_bits), new Incarnation(state.Sync(_incarnation.Number)), state.Sync(_since));

    public MemberBelief LearntAt(Instant since) => new(_bits, Incarnation, since);

    private MemberBelief(uint bits, Incarnation incarnation, Instant since)
    {
        _since = since;
        _incarnation = incarnation;
        _bits = bits;
    }
}
