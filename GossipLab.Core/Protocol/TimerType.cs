namespace GossipLab.Core.Protocol;

/// <summary>A kind of timer that a protocol defines for itself.</summary>
public sealed class TimerType
{
    /// <summary>Maximum number of timer types of one protocol. Tokens distinguish any number of timers.</summary>
    public const int MaxCount = 15;

    /// <summary>The lowest number of a payload's types. Those of a membership stay below it.</summary>
    public const int FirstOfPayload = 8;

    // The event queue of the simulator has five bits for the kind, and uses the highest number for messages.
    private const int FirstKind = 16;

    /// <summary>Creates a timer type.</summary>
    /// <param name="number">Distinguishes the types of one protocol; 0 to 14.</param>
    /// <param name="name">The name in lowercase words, as in "the election timer fired".</param>
    /// <exception cref="ArgumentException">The number is out of range, or the name is empty.</exception>
    public TimerType(int number, string name)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(number);
        ArgumentOutOfRangeException.ThrowIfGreaterThanOrEqual(number, MaxCount);
        ArgumentException.ThrowIfNullOrWhiteSpace(name);
        Kind = (TimerKind)(FirstKind + number);
        Name = name;
    }

    /// <summary>The number of the type in timers.</summary>
    public TimerKind Kind { get; }

    /// <summary>The name in explanations.</summary>
    public string Name { get; }

    /// <summary>Returns whether a timer goes to the payload; otherwise it goes to the membership.</summary>
    /// <param name="kind">The number in a timer.</param>
    public static bool IsOfPayload(TimerKind kind) => kind >= (TimerKind)(FirstKind + FirstOfPayload);

    /// <summary>Creates a timer of this type.</summary>
    /// <param name="token">Distinguishes a current timer from an obsolete one.</param>
    /// <param name="subject">The member that the timer is about; null for none.</param>
    public Timer Create(uint token = 0, NodeId? subject = null) => new(Kind, token, subject ?? NodeId.None);
}
