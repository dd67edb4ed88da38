using System.Globalization;
using GossipLab.Core.Protocol;

namespace GossipLab.Web.Parts;

/// <summary>Converts messages to text.</summary>
internal static class MessageText
{
    /// <summary>Returns a message with its content, for example <c>a ping (updates: 2)</c>.</summary>
    public static string Of(in Message message)
    {
        var what = message.Kind switch
        {
            _ when message.Type is { } type =>
                message.Body is { } body ? $"{type.NameWithArticle} ({body.Text})" : type.NameWithArticle,
            MessageKind.Push or MessageKind.PullReply or MessageKind.Exchange or MessageKind.ExchangeReply =>
                string.Create(CultureInfo.InvariantCulture, $"{Article(message.Kind)} of {message.Value.Value}"),
            MessageKind.PushFeedback => message.Flag ? "the feedback \"already known\"" : "the feedback \"new\"",
            MessageKind.Ping or MessageKind.PingRequest or MessageKind.StreamPing when message.Subject.IsValid =>
                $"{Article(message.Kind)} for {message.Subject}",
            _ => Article(message.Kind),
        };
        return message.Updates.Count == 0
            ? what : string.Create(CultureInfo.InvariantCulture, $"{what} (updates: {message.Updates.Count})");
    }

    /// <summary>Returns the name of a message, for tables.</summary>
    public static string NameOf(in Message message) => Of(message.Kind, message.Type);

    /// <summary>Returns the name of a message kind, for tables.</summary>
    /// <param name="kind">The kind.</param>
    /// <param name="type">Its type, if it is a protocol's own.</param>
    public static string Of(MessageKind kind, MessageType? type = null) => kind switch
    {
        MessageKind.Push => "push",
        MessageKind.PushFeedback => "push feedback",
        MessageKind.Pull => "pull",
        MessageKind.PullReply => "pull answer",
        MessageKind.Exchange => "push-pull",
        MessageKind.ExchangeReply => "push-pull answer",
        MessageKind.Ping => "ping",
        MessageKind.Ack => "ack",
        MessageKind.PingRequest => "ping request",
        MessageKind.Nack => "nack",
        MessageKind.Gossip => "gossip",
        MessageKind.SyncRequest => "full sync",
        MessageKind.SyncReply => "full sync answer",
        MessageKind.StreamPing => "stream ping",
        MessageKind.StreamAck => "stream ack",
        _ => type?.Name ?? "message",
    };

    private static string Article(MessageKind kind) => kind == MessageKind.Ack ? "an ack" : $"a {Of(kind)}";
}
