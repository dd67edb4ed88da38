using System.Threading;
using System.Threading.Tasks;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Core.Hosting.Memberlist;

/// <summary>
/// Sends the messages of a <see cref="MemberlistHost"/> to other members. A lost message is no error.
/// </summary>
public interface IMemberlistTransport
{
    /// <summary>Sends messages without waiting, together if they fit into one packet.</summary>
    /// <param name="address">The IP address and port of the receiver.</param>
    /// <param name="messages">The messages.</param>
    void Send(string address, IReadOnlyList<MemberlistMessage> messages);

    /// <summary>Sends a message over a new connection and waits for the answer.</summary>
    /// <param name="address">The host and port of the receiver.</param>
    /// <param name="message">The message.</param>
    /// <param name="cancel">Cancels the waiting.</param>
    /// <returns>The answer, or null if there is none.</returns>
    Task<MemberlistMessage?> AskAsync(string address, MemberlistMessage message, CancellationToken cancel);

    /// <summary>Sends a message that has no answer over a new connection.</summary>
    /// <param name="address">The host and port of the receiver.</param>
    /// <param name="message">The message.</param>
    /// <param name="cancel">Cancels the waiting.</param>
    /// <returns>Whether the receiver has read the message and closed the connection without an error.</returns>
    Task<bool> TellAsync(string address, MemberlistMessage message, CancellationToken cancel);
}
