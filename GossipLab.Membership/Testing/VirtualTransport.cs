using System.Net;
using GossipLab.Core.Hosting;
using GossipLab.Core.Hosting.Memberlist;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Membership.Testing;

/// <summary>The port of a member in a <see cref="GossipTestNetwork"/>. It carries the real bytes.</summary>
/// <param name="network">The network.</param>
/// <param name="process">The process of the member.</param>
/// <param name="coder">Converts its messages.</param>
internal sealed class VirtualTransport(GossipTestNetwork network, VirtualProcess process, MessageCoder coder)
    : IMemberTransport
{
    private readonly VirtualProcess _process = process;
    private readonly MessageCoder _coder = coder;
    private MemberlistHost? _host;
    private IPEndPoint _self = new(IPAddress.Any, 0);

    public int Port => GossipTestNetwork.Port;

    public void Start(MemberlistHost host, IPEndPoint self)
    {
        _host = host;
        _self = self;
        network.Ports[self.ToString()] = this;
    }

    public void Send(string address, IReadOnlyList<MemberlistMessage> messages)
    {
        foreach (var packet in _coder.WritePackets(messages))
        {
            if (!network.LosesPacket())
            {
                Transmit(network.Ports.GetValueOrDefault(address),
                    (to, host) => to._coder.Deliver(packet, _self, host));
            }
        }
    }

    public async Task<MemberlistMessage?> AskAsync(
        string address, MemberlistMessage message, CancellationToken cancel) =>
        await ExchangeAsync(address, message, cancel).ConfigureAwait(false) is [_, ..] bytes
            ? Read(bytes, isRequest: false, IPEndPoint.Parse(address)).Message : null;

    public async Task<bool> TellAsync(string address, MemberlistMessage message, CancellationToken cancel) =>
        await ExchangeAsync(address, message, cancel).ConfigureAwait(false) is [];

    public ValueTask DisposeAsync()
    {
        if (network.Ports.GetValueOrDefault(_self.ToString()) == this)
        {
            network.Ports.Remove(_self.ToString());
        }

        _host = null;
        return default;
    }

    // Returns the answer, which can be empty; null if the connection failed.
    private Task<byte[]?> ExchangeAsync(string address, MemberlistMessage message, CancellationToken cancel)
    {
        var answer = new TaskCompletionSource<byte[]?>();
        var request = _coder.WriteStream(message, isAnswer: false);
        var receiver = network.Ports.GetValueOrDefault(address);
        _process.After(receiver is null ? 2 * network.Latency : MemberlistTransport.StreamTimeout,
            () => answer.TrySetResult(null));
        Transmit(receiver, (to, host) => to.AnswerAsync(host, request, this, answer).Observe(host.Fail));
        return answer.Task.WaitAsync(cancel);
    }

    private async Task AnswerAsync(
        MemberlistHost host, byte[] request, VirtualTransport asker, TaskCompletionSource<byte[]?> result)
    {
        var (message, error) = Read(request, isRequest: true, asker._self);
        var answer = message is null ? MessageCoder.RefusalOf(error)
            : await host.AnswerAsync(message).ConfigureAwait(false);
        var bytes = answer is null ? [] : _coder.WriteStream(answer, isAnswer: true);
        Transmit(asker, (_, _) => result.TrySetResult(bytes));
    }

    private (MemberlistMessage? Message, MemberlistError Error) Read(byte[] bytes, bool isRequest, IPEndPoint from)
    {
        var error = _coder.TryReadStream(bytes, isRequest, out var message);
        _coder.Log.CountReceived(bytes.Length, error, from);
        return (message, error);
    }

    private void Transmit(VirtualTransport? to, Action<VirtualTransport, MemberlistHost> arrive)
    {
        if (to is not null && _host is not null && network.Connects(_self.Address, to._self.Address))
        {
            to._process.After(network.Latency, () =>
            {
                if (to._host is { } host)
                {
                    arrive(to, host);
                }
            });
        }
    }
}
