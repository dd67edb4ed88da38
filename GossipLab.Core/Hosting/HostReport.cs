using GossipLab.Core.Protocol;

namespace GossipLab.Core.Hosting;

/// <summary>A value with the name of its writer.</summary>
/// <param name="Value">The value.</param>
/// <param name="Generation">The version of the value; a higher generation is newer.</param>
/// <param name="Writer">The name of the node that set the value; null for the initial value.</param>
public sealed record NamedValue(long Value, long Generation, string? Writer);

/// <summary>
/// A value that the node has not accepted, because its generation is far ahead and members neither confirm nor
/// contradict it.
/// </summary>
/// <param name="From">The name of the member that offers the value; null if it is unknown.</param>
/// <param name="Value">The value.</param>
/// <param name="Generation">Its generation.</param>
public sealed record UnconfirmedValue(string? From, long Value, long Generation);

/// <summary>A member as a real node sees it.</summary>
/// <param name="Name">The name of the member.</param>
/// <param name="Address">The address at which the member listens; null if it is unknown.</param>
/// <param name="State">The state that the node believes the member to be in.</param>
/// <param name="Incarnation">The incarnation that the state refers to.</param>
public sealed record NamedMember(string Name, string? Address, MemberState State, uint Incarnation);

/// <summary>Tells why a contact refuses a joining node: it has the name at another address.</summary>
/// <param name="Contact">The name of the contact.</param>
/// <param name="Name">The name of the joining node.</param>
/// <param name="Address">The address at which the contact knows the name.</param>
/// <param name="FreeIn">
/// Estimated time until the name is free. Zero or less: the contact believes that a process with this name still runs
/// at the other address.
/// </param>
public sealed record BlockedJoin(string? Contact, string Name, string? Address, TimeSpan FreeIn);

/// <summary>Snapshot of the state of a real node.</summary>
public sealed record HostReport
{
    /// <summary>The name of the node.</summary>
    public required string Name { get; init; }

    /// <summary>
    /// The value that a client reads; null while the node does not know it, because its disk lost it.
    /// </summary>
    public required NamedValue? Value { get; init; }

    /// <summary>Other values of the same generation, if siblings are kept.</summary>
    public required IReadOnlyList<NamedValue> Siblings { get; init; }

    /// <summary>
    /// An offered value that the node accepts only after confirmation by other members; null if there is none.
    /// </summary>
    public UnconfirmedValue? Unconfirmed { get; init; }

    /// <summary>Incarnation of the node itself; null with static membership.</summary>
    public required uint? Incarnation { get; init; }

    /// <summary>Local health score of the node, 0 is healthy; null if the node has no score.</summary>
    public required int? Health { get; init; }

    /// <summary>Whether the node is joining and waits for an answer of a contact.</summary>
    public required bool IsJoining { get; init; }

    /// <summary>Why a contact refuses the joining node; null if none does.</summary>
    public BlockedJoin? BlockedJoin { get; init; }

    /// <summary>Whether the node has announced that it is leaving.</summary>
    public required bool IsLeaving { get; init; }

    /// <summary>Whether writes wait until a member has sent its value to the node.</summary>
    public bool IsCatchingUp { get; init; }

    /// <summary>Reason why the state cannot be saved to disk at present; null if it can.</summary>
    public string? StoreFault { get; init; }

    /// <summary>Description of the damage found on the disk at the start of the node; null if there was none.</summary>
    public string? StoreDamage { get; init; }

    /// <summary>Names of the live members that announce other voters than the node has.</summary>
    public IReadOnlyList<string> MembersWithOtherVoters { get; init; } = [];

    /// <summary>All known members, the node itself included.</summary>
    public required IReadOnlyList<NamedMember> Members { get; init; }
}

/// <summary>An event at a real node; see <see cref="NodeEvent"/> for the meaning of the fields.</summary>
/// <param name="At">Time of the event, by the clock of the machine.</param>
/// <param name="Kind">The category of the event.</param>
/// <param name="Rule">The rule that allowed it.</param>
/// <param name="Subject">The name of the member that the event is about, or null.</param>
/// <param name="From">The name of the node that caused the event, or null.</param>
/// <param name="State">The new state of the subject.</param>
/// <param name="Number">A generation, an incarnation or a count.</param>
/// <param name="Value">The value, for value events.</param>
public sealed record HostEvent(
    DateTimeOffset At, NodeEventKind Kind, Rule Rule, string? Subject, string? From, MemberState State, long Number,
    long Value)
{
    /// <summary>Why a contact refuses the joining node, for <see cref="Rule.JoinBlocked"/>; otherwise null.</summary>
    public BlockedJoin? BlockedJoin { get; init; }

    internal static HostEvent Of(in NodeEvent what, AddressBook book, TimeProvider time) => new(
        time.GetUtcNow(), what.Kind, what.Rule, book.NameOf(what.Subject), book.NameOf(what.From), what.State,
        what.Number, what.Value);
}
