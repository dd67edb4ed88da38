using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Engine;

/// <summary>
/// TCP repeats the first packet of a connection after 1, 2 and 4 s; memberlist gives up after 10 s. The state that is
/// sent is that of the successful attempt. A ping over a stream times out sooner and is not repeated.
/// </summary>
internal static class ConnectRetries
{
    private const int MaxRetries = 3;

    /// <summary>Returns the timer after which a lost message is sent again; null if it is not.</summary>
    /// <param name="message">The lost message.</param>
    /// <param name="to">Its receiver.</param>
    /// <param name="sentBy">The timer whose turn sent the message; the default if that is not known.</param>
    public static (TimeSpan Delay, Timer Timer)? Find(in Message message, NodeId to, in Timer sentBy)
    {
        var attempts = sentBy.Kind == TimerKind.ConnectRetry ? (int)(sentBy.Token / 2) : 0;
        var token = 2 * (uint)(attempts + 1) + (message.Flag ? 1u : 0);
        return message.Kind == MessageKind.SyncRequest && attempts < MaxRetries
            ? (TimeSpan.FromSeconds(1 << attempts), new Timer(TimerKind.ConnectRetry, token, to)) : null;
    }
}
