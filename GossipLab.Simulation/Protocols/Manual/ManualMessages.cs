using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Protocols.Manual;

/// <summary>The direct and the indirect probe of SWIM (Das, Gupta and Motivala, section 3.1).</summary>
internal static class ManualMessages
{
    public static MessageType Probe { get; } = new(0, "probe") { Mark = MessageMark.Arrow, IsPeriodic = true };

    public static MessageType Answer { get; } =
        new(1, "answer") { Mark = MessageMark.Arrow with { IsHollow = true }, IsPeriodic = true };

    public static MessageType Question { get; } =
        new(2, "question") { Mark = MessageMark.Square with { Letter = "?" } };

    public static MessageType Report { get; } = new(3, "report") { Mark = MessageMark.Square with { IsHollow = true } };

    public static TimerType Round { get; } = new(0, "round");

    public static TimerType FriendTimeout { get; } = new(1, "probe timeout");
}

/// <summary>Asks a friend to probe a member.</summary>
internal sealed record FriendQuestion(NodeId Member) : MessageBody
{
    public override int Bytes => 4;

    public override string Text => $"does {Member} answer?";

    public override NodeId Subject => Member;
}

/// <summary>Tells whether a member has answered the probe of a friend.</summary>
internal sealed record FriendReport(NodeId Member, bool HasAnswered) : MessageBody
{
    public override int Bytes => 5;

    public override string Text => HasAnswered ? $"{Member} answers" : $"{Member} does not answer";

    public override NodeId Subject => Member;
}
