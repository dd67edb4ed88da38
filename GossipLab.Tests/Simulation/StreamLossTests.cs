using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Network;

namespace GossipLab.Tests.Simulation;

/// <summary>Loss that hits TCP, which repeats packets after a timeout (RFC 6298).</summary>
public sealed class StreamLossTests
{
    private const int Messages = 4_000;

    [Theory]
    [InlineData(MessageKind.StreamAck, 0, 0.8)]
    [InlineData(MessageKind.StreamAck, 200, 0.16)]
    [InlineData(MessageKind.StreamAck, 600, 0.032)]
    [InlineData(MessageKind.StreamPing, 0, 0.512)]
    [InlineData(MessageKind.StreamPing, 1_000, 0.184)]
    public void A_lost_packet_is_repeated_after_a_timeout_that_doubles(MessageKind kind, int waitMs, double share)
    {
        var outcomes = Send(kind, Ratio.Percent(20), delaysStreams: true);

        Assert.Equal(share, outcomes.Count(one => one.Delay.TotalMilliseconds == waitMs) / (double)Messages, 0.025);
    }

    [Fact]
    public void A_stream_whose_packets_are_all_lost_is_given_up() =>
        Assert.All(Send(MessageKind.SyncRequest, Ratio.One, delaysStreams: true), one => Assert.True(one.IsLost));

    [Fact]
    public void By_default_loss_spares_streams() =>
        Assert.All(Send(MessageKind.SyncRequest, Ratio.One, delaysStreams: false), one => Assert.Equal(default, one));

    private static List<SimulatedNetwork.DeliveryOutcome> Send(MessageKind kind, Ratio loss, bool delaysStreams)
    {
        var network = new SimulatedNetwork(seed: 1, nodes: 2, new NetworkOptions
        {
            Latency = new() { Base = TimeSpan.Zero, Spread = TimeSpan.Zero },
            Loss = loss,
            LossDelaysStreams = delaysStreams,
        });
        return [.. Enumerable.Range(0, Messages).Select(
            time => network.Decide(new NodeId(0), new NodeId(1), Instant.FromMilliseconds(time), 0, kind))];
    }
}
