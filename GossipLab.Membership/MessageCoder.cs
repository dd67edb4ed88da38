using System.Net;
using System.Security.Cryptography;
using GossipLab.Core.Hosting.Memberlist;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Membership;

/// <summary>Converts the messages of a member to bytes and back with its present keys, and counts both.</summary>
/// <param name="label">The label of the cluster.</param>
/// <param name="keyring">The keys of the member.</param>
/// <param name="log">Receives the sizes and the refusals.</param>
internal sealed class MessageCoder(string label, Keyring keyring, MembershipLog log)
{
    /// <summary>The log and the counters of the member.</summary>
    public MembershipLog Log => log;

    private MemberlistAccess Access => new() { Label = label, Keys = keyring.Keys };

    /// <summary>Returns one packet, or several if the messages do not fit into one.</summary>
    public IEnumerable<byte[]> WritePackets(IReadOnlyList<MemberlistMessage> messages)
    {
        var access = Access;
        var packet = messages.Count > byte.MaxValue ? null
            : MemberlistCodec.WritePacket(messages, access, FormatOf(access, isCompressed: false));
        if (packet is null || (packet.Length > MessageSize.MaxPacketBytes && messages.Count > 1))
        {
            return WritePackets([.. messages.Take(messages.Count / 2)])
                .Concat(WritePackets([.. messages.Skip(messages.Count / 2)]));
        }

        log.CountSent(packet.Length);
        return [packet];
    }

    /// <summary>Reads a packet and passes its messages to the member.</summary>
    public void Deliver(byte[] packet, IPEndPoint from, MemberlistHost host)
    {
        var error = MemberlistCodec.TryReadPacket(packet, Access, out var messages);
        log.CountReceived(packet.Length, error, from);
        if (messages.Count > 0 && !host.Receive(from.ToString(), messages))
        {
            log.Drop(DropReason.InputQueueFull, $"{MemberlistHost.MaxWaiting} inputs wait");
        }
    }

    /// <summary>Returns the bytes for a connection. Only member lists are long enough to get shorter.</summary>
    public byte[] WriteStream(MemberlistMessage message, bool isAnswer)
    {
        var access = Access;
        var bytes = MemberlistCodec.WriteStream(
            message, access, FormatOf(access, message is PushPullMessage), isAnswer);
        log.CountSent(bytes.Length);
        return bytes;
    }

    /// <summary>Reads the bytes of a connection. The caller counts them when no more will come.</summary>
    public MemberlistError TryReadStream(ReadOnlyMemory<byte> bytes, bool isRequest, out MemberlistMessage? message) =>
        MemberlistCodec.TryReadStream(bytes, Access, out message, isRequest);

    /// <summary>
    /// Returns the answer to a request that cannot be read, as memberlist does, so that the other side can name the
    /// cause. Who has another label learns nothing.
    /// </summary>
    public static ErrorMessage? RefusalOf(MemberlistError error) => error switch
    {
        MemberlistError.KeyMissing => new ErrorMessage("remote state is encrypted and encryption is not configured"),
        MemberlistError.KeyWrong => new ErrorMessage("no installed key decrypts the remote state"),
        _ => null,
    };

    private static MemberlistFormat FormatOf(MemberlistAccess access, bool isCompressed) => new()
    {
        IsCompressed = isCompressed,
        Nonce = access.Keys.Count > 0 ? RandomNumberGenerator.GetBytes(EncryptionKey.NonceBytes) : null,
    };
}
