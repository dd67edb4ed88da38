using System.Net;
using System.Net.Sockets;
using GossipLab.Core.Hosting;
using GossipLab.Core.Hosting.Memberlist;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Membership;

/// <summary>Sends and receives memberlist's messages by UDP and TCP on one port.</summary>
internal sealed partial class MemberlistTransport : IMemberTransport
{
    private const int MaxDatagramBytes = 1 << 16;
    private const int MaxPortAttempts = 16;

    // As in memberlist, for the packets that arrive while the process is busy. The system may grant less.
    private const int ReceiveBufferBytes = 2 << 20;

    private readonly Socket _packets;
    private readonly TcpListener _streams;
    private readonly MessageCoder _coder;
    private readonly StreamBudget _budget;
    private readonly Predicate<IPAddress> _allowsAddress;
    private readonly CancellationTokenSource _stop = new();
    private IPEndPoint? _self;
    private Task _work = Task.CompletedTask;

    private MemberlistTransport(
        Socket packets, TcpListener streams, MessageCoder coder, Predicate<IPAddress> allowsAddress)
    {
        _packets = packets;
        _streams = streams;
        _coder = coder;
        _allowsAddress = allowsAddress;
        _budget = new StreamBudget(coder.Log);
    }

    /// <inheritdoc/>
    public int Port => ((IPEndPoint)_packets.LocalEndPoint!).Port; // The socket is bound.

    /// <summary>Opens the port.</summary>
    /// <param name="options">The interface, the port and the allowed addresses.</param>
    /// <param name="coder">Converts the messages.</param>
    /// <exception cref="IOException">The port is in use, or the interface does not exist.</exception>
    public static MemberlistTransport Open(GossipMembershipOptions options, MessageCoder coder)
    {
        var bind = new IPEndPoint(IPAddress.Parse(options.BindAddress), options.Port);
        for (var attempt = 1; ; attempt++)
        {
#pragma warning disable CA2000 // The transport owns both; without a transport they are disposed below.
            var streams = new TcpListener(bind);
            var packets = new Socket(bind.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
#pragma warning restore CA2000
            try
            {
                packets.ReceiveBufferSize = ReceiveBufferBytes;
                streams.Start();
                packets.Bind(streams.LocalEndpoint);
                return new MemberlistTransport(packets, streams, coder, options.AllowsAddress);
            }
            catch (SocketException refused)
            {
                streams.Dispose();
                packets.Dispose();
                if (bind.Port != 0 || attempt == MaxPortAttempts) // Otherwise it may be free for TCP but not for UDP.
                {
                    throw new IOException($"Cannot listen on {bind}: {refused.Message}", refused);
                }
            }
        }
    }

    /// <inheritdoc/>
    public void Start(MemberlistHost host, IPEndPoint self)
    {
        _self = self;
        Task[] loops = [ReceiveAsync(host), AcceptAsync(host)];
        Array.ForEach(loops, loop => loop.Observe(host.Fail));
        _work = Task.WhenAll(loops);
    }

    /// <inheritdoc/>
    public void Send(string address, IReadOnlyList<MemberlistMessage> messages)
    {
        if (!IPEndPoint.TryParse(address, out var to) || !Allows(to.Address))
        {
            return;
        }

        try
        {
            foreach (var packet in _coder.WritePackets(messages))
            {
                _packets.SendTo(packet, to);
            }
        }
        catch (SocketException lost)
        {
            _coder.Log.Drop(DropReason.SendFailed, $"a packet to {to}: {lost.Message}");
        }
        catch (ObjectDisposedException)
        {
            // The transport has ended.
        }
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        _streams.Dispose();
        _packets.Dispose();
        await _work.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // The member has reported an error.
        _stop.Dispose();
    }

    private bool Allows(IPAddress address)
    {
        var isAllowed = _allowsAddress(address);
        if (!isAllowed)
        {
            _coder.Log.Drop(DropReason.SendFailed, $"AllowsAddress forbids {address}");
        }

        return isAllowed;
    }

    private async Task ReceiveAsync(MemberlistHost host)
    {
        var buffer = new byte[MaxDatagramBytes];
        var anybody = new IPEndPoint(
            _packets.AddressFamily == AddressFamily.InterNetwork ? IPAddress.Any : IPAddress.IPv6Any, 0);
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                var received = await _packets.ReceiveFromAsync(buffer, SocketFlags.None, anybody, _stop.Token)
                    .ConfigureAwait(false);
                var packet = buffer.AsSpan(0, received.ReceivedBytes).ToArray(); // The messages refer to it.
                _coder.Deliver(packet, (IPEndPoint)received.RemoteEndPoint, host);
            }
            catch (Exception ended) when (ended is SocketException or OperationCanceledException
                or ObjectDisposedException)
            {
                // An earlier packet could not be delivered, or the transport ends.
            }
        }
    }
}
