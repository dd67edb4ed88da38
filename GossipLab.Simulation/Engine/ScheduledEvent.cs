using System.Runtime.CompilerServices;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Engine;

/// <summary>
/// A timer or the arrival of a message, in 32 bytes. The order of events is total: by time, target, source, and the
/// order in which the source scheduled them.
/// </summary>
internal struct ScheduledEvent
{
    private const int KindBits = 5;
    private const int LifeBits = 19;
    private const ulong KindMask = (1 << KindBits) - 1;
    private const ulong LifeMask = (1 << LifeBits) - 1;

    /// <summary>Time of the event, in microseconds.</summary>
    public long Due;

    /// <summary>Number of the node at which the event happens.</summary>
    public int Target;

    /// <summary>
    /// Number of the event in the order of scheduling; it wraps around. Events with the same time are always less than
    /// half of the range apart.
    /// </summary>
    public uint Ordinal;

    // Cause, life and kind of the timer. A message has the highest kind.
    private ulong _bits;
    private int _sourceOrSubject;
    private uint _placeOrToken;

    /// <summary>Creates the expiry of a timer.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ScheduledEvent(long due, int target, uint ordinal, in Timer timer)
    {
        Due = due;
        Target = target;
        Ordinal = ordinal;
        _bits = (ulong)timer.Kind;
        _sourceOrSubject = timer.Subject.Index;
        _placeOrToken = timer.Token;
    }

    /// <summary>Creates the arrival of a message.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public ScheduledEvent(long due, int target, int source, uint ordinal)
    {
        Due = due;
        Target = target;
        Ordinal = ordinal;
        _bits = KindMask;
        _sourceOrSubject = source;
    }

    /// <summary>Whether the event is a message; otherwise it is a timer.</summary>
    public readonly bool IsMessage => (_bits & KindMask) == KindMask;

    /// <summary>Number of the node that sent the message; the target itself for a timer.</summary>
    public readonly int Source => IsMessage ? _sourceOrSubject : Target;

    /// <summary>The timer, if the event is one.</summary>
    public readonly Timer Timer => new((TimerKind)(_bits & KindMask), _placeOrToken, new NodeId(_sourceOrSubject));

    /// <summary>Index of the message in the <see cref="MessageStore"/>, if the event is one.</summary>
    public int Place
    {
        readonly get => (int)_placeOrToken;
        set => _placeOrToken = (uint)value;
    }

    /// <summary>
    /// Number of the event that caused this one; below 2^40. For a message, that is its send. For a timer, it is the
    /// last event of the turn that set it; if the turn had no event, it is the cause of the turn.
    /// </summary>
    public long Cause
    {
        readonly get => (long)(_bits >> (KindBits + LifeBits));
        set => _bits = _bits & (LifeMask << KindBits | KindMask) | (ulong)value << (KindBits + LifeBits);
    }

    /// <summary>The life of the target that set the timer or began to process the message; below 2^19.</summary>
    public int Life
    {
        readonly get => (int)(_bits >> KindBits & LifeMask);
        set => _bits = _bits & ~(LifeMask << KindBits) | ((uint)value & LifeMask) << KindBits;
    }

    /// <summary>Copies a new event field by field, for the same reason as a <see cref="Message"/>.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public void Assign(in ScheduledEvent other)
    {
        Due = other.Due;
        Target = other.Target;
        Ordinal = other.Ordinal;
        _bits = other._bits;
        _sourceOrSubject = other._sourceOrSubject;
        _placeOrToken = other._placeOrToken;
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public readonly bool IsBefore(in ScheduledEvent other)
    {
        if (Due != other.Due)
        {
            return Due < other.Due;
        }

        if (Target != other.Target)
        {
            return Target < other.Target;
        }

        return Source != other.Source ? Source < other.Source : (int)(Ordinal - other.Ordinal) < 0;
    }

    /// <summary>Returns the event after it was written to a serializer or read from one.</summary>
    public readonly ScheduledEvent SyncState(StateSerializer state) =>
        new(state.Sync(Due), state.Sync(Target), state.Sync(_sourceOrSubject), state.Sync(Ordinal))
        {
            _bits = (ulong)state.Sync((long)_bits),
            _placeOrToken = state.Sync(_placeOrToken),
        };
}
