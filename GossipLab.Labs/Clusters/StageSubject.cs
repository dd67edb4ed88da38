using GossipLab.Core.Protocol;

namespace GossipLab.Labs.Clusters;

/// <summary>
/// What the stage and its narrator are about: the value, one member, or all messages. Other traffic is hidden.
/// </summary>
public readonly record struct StageSubject
{
    /// <summary>The value: who has it, and who told whom. This is the default.</summary>
    public static StageSubject Value => default;

    /// <summary>All messages, whatever they are about.</summary>
    public static StageSubject AllMessages => new() { IsAllMessages = true };

    /// <summary>The member that is the subject; null for the value and for all messages.</summary>
    public NodeId? Member { get; private init; }

    /// <summary>Whether no traffic is hidden.</summary>
    public bool IsAllMessages { get; private init; }

    /// <summary>Returns a member as the subject: what each other node believes about it.</summary>
    public static StageSubject Of(NodeId member) => new() { Member = member };

    /// <summary>Returns <c>value</c>, <c>all</c>, or a member such as <c>n3</c>.</summary>
    public override string ToString() => Member?.ToString() ?? (IsAllMessages ? "all" : "value");
}
