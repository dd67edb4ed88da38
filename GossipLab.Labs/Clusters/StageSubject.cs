using GossipLab.Core.Protocol;
using GossipLab.Simulation.Items;

namespace GossipLab.Labs.Clusters;

/// <summary>
/// What the stage and its narrator are about: the data, one key, one member, or all messages. Other traffic is hidden.
/// </summary>
public readonly record struct StageSubject
{
    /// <summary>The value, or all keys of a payload. This is the default.</summary>
    public static StageSubject Value => default;

    /// <summary>All messages, whatever they are about.</summary>
    public static StageSubject AllMessages => new() { IsAllMessages = true };

    /// <summary>The member that is the subject; null for any other subject.</summary>
    public NodeId? Member { get; private init; }

    /// <summary>The number of the key that is the subject; null for any other subject.</summary>
    public int? Key { get; private init; }

    /// <summary>Whether no traffic is hidden.</summary>
    public bool IsAllMessages { get; private init; }

    /// <summary>Returns a member as the subject: what each other node believes about it.</summary>
    public static StageSubject Of(NodeId member) => new() { Member = member };

    /// <summary>Returns a key as the subject: what each node holds of it, and who told whom.</summary>
    public static StageSubject OfKey(int key) => new() { Key = key };

    /// <summary>Returns <c>value</c>, <c>all</c>, a key such as <c>key f</c>, or a member such as <c>n3</c>.</summary>
    public override string ToString() => this switch
    {
        { Member: { } member } => member.ToString(),
        { Key: { } key } => $"key {ItemNames.Of(key)}",
        { IsAllMessages: true } => "all",
        _ => "value",
    };
}
