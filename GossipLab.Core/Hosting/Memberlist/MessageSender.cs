using System.Threading.Tasks;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Core.Hosting.Memberlist;

/// <summary>Sends each message of SWIM as a packet, over a new connection, or as the answer on a connection.</summary>
/// <param name="self">The member.</param>
/// <param name="receiver">Handles the answers.</param>
/// <param name="participation">Makes the attempts to join.</param>
/// <param name="fail">Ends the member after an unexpected error.</param>
internal sealed class MessageSender(
    HostedMember self, MessageReceiver receiver, Participation participation, Action<Exception> fail)
{
    // The answer to the stream that is being handled.
    private MemberlistMessage? _answer;

    /// <summary>Handles the message of a connection, and returns SWIM's answer; null if there is none.</summary>
    public MemberlistMessage? Answer(MemberlistMessage request)
    {
        _answer = null;
        receiver.TakeRequest(request);
        return _answer;
    }

    public void Send(NodeId to, in Message message)
    {
        if (message.Kind is MessageKind.SyncReply or MessageKind.StreamAck)
        {
            _answer = ToStream(message);
        }
        else if (self.AddressOf(to) is not { } address)
        {
            return; // The message is lost.
        }
        else if (!message.IsStream)
        {
            self.Transport.Send(address, self.Translator.ToPacket(message));
        }
        else if (message is { Kind: MessageKind.SyncRequest, Flag: true })
        {
            // Also for later joins and reconnects: another program can have the address by then.
            participation.RequestJoinAsync(to, address).Observe(fail);
        }
        else
        {
            ExchangeAsync(to, address, ToStream(message)).Observe(fail);
        }
    }

    private MemberlistMessage ToStream(in Message message) => self.Translator.ToStream(
        message, message.Kind is MessageKind.StreamPing or MessageKind.StreamAck ? default : self.SerfState());

    private async Task ExchangeAsync(NodeId to, string address, MemberlistMessage request)
    {
        if (await self.Transport.AskAsync(address, request, self.Loop.Stopping).ConfigureAwait(false) is { } answer)
        {
            await self.Loop.PostAsync(() => receiver.TakeAnswer(to, request, answer), default).ConfigureAwait(false);
        }
    }
}
