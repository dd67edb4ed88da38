using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Network;

/// <summary>
/// Decides how long a message of a stream waits for packets that TCP repeats. The first timeout is 1 s while a
/// connection is opened (RFC 6298, section 2.1) and 200 ms for data (Linux's TCP_RTO_MIN), and it doubles each time
/// (section 5.5). A message counts as one packet: losses within a longer one are repaired without a timeout.
/// </summary>
/// <param name="network">The network that loses packets.</param>
/// <param name="from">The sender of the message.</param>
/// <param name="to">Its receiver.</param>
/// <param name="now">The time at which it is sent.</param>
/// <param name="key">The key of its random draws.</param>
internal struct TcpRetransmission(SimulatedNetwork network, NodeId from, NodeId to, Instant now, ulong key)
{
    /// <summary>Time after which the first packet of a connection is repeated.</summary>
    public static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(1);

    /// <summary>Time after which a packet of data is repeated.</summary>
    public static readonly TimeSpan DataTimeout = TimeSpan.FromMilliseconds(200);

    private const ulong PacketSalt = 0xD1B54A32D192ED03;

    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(10); // memberlist's TCPTimeout.

    private ulong _packets;

    /// <summary>Returns the time that repeated packets add to the latency; null if the sender gives up.</summary>
    public TimeSpan? Wait(MessageKind kind)
    {
        var waited = TimeSpan.Zero;
        for (var timeout = ConnectTimeout;
            kind.OpensStream() && waited <= MaxWait && (IsLost(from, to) || IsLost(to, from)); timeout *= 2)
        {
            waited += timeout;
        }

        for (var timeout = DataTimeout; waited <= MaxWait && IsLost(from, to); timeout *= 2)
        {
            waited += timeout;
        }

        return waited <= MaxWait ? waited : null;
    }

    private bool IsLost(NodeId sender, NodeId receiver) =>
        network.IsPacketLost(sender, receiver, now, key + ++_packets * PacketSalt);
}
