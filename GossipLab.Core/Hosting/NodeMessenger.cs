using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire;

namespace GossipLab.Core.Hosting;

/// <summary>Converts the messages of a hosted node to and from bytes, finds their addresses, and counts them.</summary>
internal sealed class NodeMessenger(HostedNode hosted, ITransport transport)
{
    private byte[] _bytes = new byte[1024];

    public void Send(NodeId to, in Message message)
    {
        var book = hosted.Book;
        var home = hosted.Node.Swim is { } swim && !message.Kind.IsAnswer() ? book.TextOf(swim.AddressOf(to)) : null;
        if ((home ?? book.AddressOf(to)) is not { } address)
        {
            hosted.Counters.Unaddressed++;
            return;
        }

        if (_bytes.Length < WireCodec.MaxBytesOf(message))
        {
            _bytes = new byte[2 * WireCodec.MaxBytesOf(message)];
        }

        var envelope = new Envelope(AddressBook.Self, NodeAddress.Of(AddressBook.Self),
            book.IsContact(to) ? NodeId.None : to, message);
        var length = WireCodec.Write(envelope, book, _bytes);
        hosted.Counters.CountSent(message.Kind, length);
        transport.Send(address, _bytes.AsSpan(0, length).ToArray());
    }

    /// <summary>Reads a received message, and notes the address of its sender.</summary>
    public WireError TryRead(ReadOnlySpan<byte> bytes, out Envelope envelope)
    {
        var error = WireCodec.TryRead(bytes, hosted.Book, out envelope);
        if (error == WireError.None && (envelope.From == AddressBook.Self
            || (envelope.To.IsValid && envelope.To != AddressBook.Self)))
        {
            error = WireError.Misdirected;
        }

        if (error != WireError.None)
        {
            hosted.Counters.CountRefused(error);
            return error;
        }

        hosted.Book.SetAddress(envelope.From, envelope.Address);
        hosted.Counters.CountReceived(envelope.Message.Kind, bytes.Length);
        return WireError.None;
    }
}
