using GossipLab.Core.Protocol;
using GossipLab.Core.Wire;

namespace GossipLab.Simulation.Engine;

/// <summary>
/// Encodes each message as real nodes do and decodes it again, so that a run shows that the encoding loses nothing.
/// </summary>
internal sealed class WireRoundTrip
{
    private readonly NumberedNames _names = new(int.MaxValue);
    private byte[] _bytes = new byte[1 << 14];

    /// <summary>Returns the message as its receiver decodes it.</summary>
    /// <exception cref="InvalidOperationException">The message cannot be decoded: the codec is wrong.</exception>
    public Message Carry(NodeId from, NodeId to, in Message message)
    {
        if (message.Type is not null)
        {
            return message; // Real nodes do not send the messages of other protocols.
        }

        if (_bytes.Length < WireCodec.MaxBytesOf(message))
        {
            _bytes = new byte[2 * WireCodec.MaxBytesOf(message)];
        }

        var length = WireCodec.Write(new Envelope(from, NodeAddress.Of(from), to, message), _names, _bytes);
        var error = WireCodec.TryRead(_bytes.AsSpan(0, length), _names, out var envelope);
        return error == WireError.None && envelope.From == from && envelope.To == to
            ? envelope.Message
            : throw new InvalidOperationException($"{message.Kind} from {from} to {to} cannot be read: {error}");
    }
}
