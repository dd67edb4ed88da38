using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Protocols.Manual;

/// <summary>
/// Describes a failure detector without a timeout. One node probes all others, and a person decides for it: the
/// decisions are requests to that node.
/// </summary>
public static class ManualProtocol
{
    private static readonly string[] Lines =
    [
        "each second: probe every member",
        "when the player asks a friend:",
        "  the friend probes, and reports",
        "when the player declares a death:",
        "  list the member as dead",
        "on any answer: list it as alive",
    ];

    /// <summary>The node for which the player decides.</summary>
    public static NodeId Player { get; } = new(0);

    /// <summary>Time between two probes of a member, and for which a friend waits for its answer: 1 s.</summary>
    public static TimeSpan Interval { get; } = TimeSpan.FromSeconds(1);

    internal static ProtocolRule Asked { get; } =
        new(0, "Manual.Asked", "{node} asks {from} to probe {subject}") { Importance = 6, Code = CodeOf(1, 2) };

    internal static ProtocolRule Reached { get; } =
        new(1, "Manual.Reached", "{node} hears from {from} that {subject} answers")
        {
            Importance = 7,
            Code = CodeOf(2),
        };

    internal static ProtocolRule Unreached { get; } =
        new(2, "Manual.Unreached", "{node} hears that {subject} did not answer {from} either")
        {
            Importance = 7,
            Code = CodeOf(2),
        };

    internal static ProtocolRule Declared { get; } =
        new(3, "Manual.Declared", "{node} declares {subject} dead") { Importance = 9, Code = CodeOf(3, 4) };

    internal static ProtocolRule Retracted { get; } =
        new(4, "Manual.Retracted", "{node} hears of {subject} again and takes its verdict back")
        {
            Importance = 8,
            Code = CodeOf(5),
        };

    /// <summary>The entry of the catalog.</summary>
    public static ProtocolDefinition Definition { get; } =
        new("manual", "manual (the game)", context => new ManualNode(context))
        {
            MaxNodes = 500,
            Messages = [ManualMessages.Probe, ManualMessages.Answer, ManualMessages.Question, ManualMessages.Report],
            Timers = [ManualMessages.Round, ManualMessages.FriendTimeout],
            Rules = [Asked, Reached, Unreached, Declared, Retracted],
            Words = new() { Undecided = $"Only {Player} judges." },
            Invariants =
            [
                new EventInvariant("only-the-player-judges", "Only the node of the player believes a member dead.",
                    (node, what) => what.State != MemberState.Dead || node == Player),
            ],
        };

    /// <summary>Returns the command by which the player asks a friend to probe a member.</summary>
    /// <param name="member">A member other than <see cref="Player"/>; otherwise the command has no effect.</param>
    public static SendRequest AskFriend(NodeId member) => RequestOf("ask", member);

    /// <summary>Returns the command by which the player declares a member dead.</summary>
    /// <param name="member">A member other than <see cref="Player"/>; otherwise the command has no effect.</param>
    public static SendRequest DeclareDead(NodeId member) => RequestOf("declare", member);

    private static SendRequest RequestOf(string type, NodeId member) =>
        new(Player, $$"""{"type":"{{type}}","member":"{{member}}"}""");

    private static Pseudocode CodeOf(params int[] running) => new(Lines, running) { Section = "manual" };
}
