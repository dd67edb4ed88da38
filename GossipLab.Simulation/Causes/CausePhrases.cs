using System.Globalization;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <summary>Phrases that the explanations are made of.</summary>
internal static class CausePhrases
{
    /// <summary>Returns a time in seconds, for example <c>9.84 s</c>.</summary>
    public static string Time(Instant at) => FormattableString.Invariant($"{at.Seconds:0.0##} s");

    /// <summary>Returns a duration, rounded to milliseconds.</summary>
    public static string Span(TimeSpan span) =>
        CommandText.Span(TimeSpan.FromMilliseconds(Math.Round(span.TotalMilliseconds, MidpointRounding.AwayFromZero)));

    /// <summary>Returns the end of a period as " until 12.0 s"; empty if the end is not known.</summary>
    public static string Until(Instant until) => until == Instant.Max ? "" : $" until {Time(until)}";

    /// <summary>Returns a number in the invariant culture.</summary>
    public static string Number(long number) => FormattableString.Invariant($"{number}");

    /// <summary>Returns a probability with up to three decimals, or in scientific notation below 0.001.</summary>
    public static string Chance(double chance) => chance is > 0 and < 0.001
        ? FormattableString.Invariant($"{chance:0.0e0}") : FormattableString.Invariant($"{chance:0.###}");

    /// <summary>Returns an estimate, a sum or a weight with two decimals, or with more to show enough digits.</summary>
    /// <param name="amount">The number.</param>
    /// <param name="digits">The least number of significant digits, apart from zeros at the end.</param>
    public static string Amount(double amount, int digits = 3)
    {
        var magnitude = amount == 0 ? 0 : (int)Math.Floor(Math.Log10(Math.Abs(amount)));
        var decimals = Math.Max(2, digits - 1 - magnitude);
        return amount.ToString("#,0." + new string('#', decimals), CultureInfo.InvariantCulture);
    }

    /// <summary>Returns the name of a message with its article.</summary>
    public static string Message(in Message message) => message.Kind switch
    {
        MessageKind.Push => "a push",
        MessageKind.PushFeedback => "the feedback to a push",
        MessageKind.Pull => "a pull",
        MessageKind.PullReply => "the answer to a pull",
        MessageKind.Exchange => "a push-pull",
        MessageKind.ExchangeReply => "the answer to a push-pull",
        MessageKind.Ping => "a ping",
        MessageKind.Ack => "an ack",
        MessageKind.PingRequest => "a ping request",
        MessageKind.Nack => "a nack",
        MessageKind.Gossip => "gossip",
        MessageKind.SyncRequest => "a full sync",
        MessageKind.SyncReply => "the answer to a full sync",
        MessageKind.StreamPing => "a ping over a stream",
        MessageKind.StreamAck => "an ack over a stream",
        _ => message.Type?.NameWithArticle ?? "a message",
    };

    /// <summary>Returns a member state as an adjective.</summary>
    public static string State(MemberState state) => state switch
    {
        MemberState.Alive => "alive",
        MemberState.Suspect => "suspect",
        MemberState.Dead => "dead",
        _ => "left",
    };
}

/// <summary>Names of timers for explanations.</summary>
internal static class TimerText
{
    /// <summary>Returns the name of the timer that caused an event, for example <c>gossip interval</c>.</summary>
    public static string NameOf(in TraceStamp stamp) => stamp.Timer switch
    {
        TimerKind.ValueTick => "dissemination interval",
        TimerKind.ProbeTick => "probe interval",
        TimerKind.ProbeTimeout => "probe timeout",
        TimerKind.ProbeDeadline => "probe deadline",
        TimerKind.RelayTimeout => "indirect probe timeout",
        TimerKind.Suspicion => "suspicion",
        TimerKind.GossipTick => "gossip interval",
        TimerKind.SyncTick => "full sync interval",
        TimerKind.ReconnectTick => "reconnect interval",
        TimerKind.JoinRetry => "join retry",
        TimerKind.LeaveTimeout => "leave timeout",
        TimerKind.ConnectRetry => "connection retry",
        TimerKind.ConnectionClosed => "closed connection",
        TimerKind.PeerChanged => "changed peer",
        TimerKind.Transport => "transport",
        TimerKind.QuorumTimeout => "quorum timeout",
        _ => stamp.Protocols?.FindTimer(stamp.Timer)?.Name ?? "unnamed",
    };
}
