using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Core.Hosting.Memberlist;

/// <summary>
/// Knows when another member last answered the node. Only an answer proves that both directions work. SWIM probes one
/// member at a time and can spend long on failed ones, so the monitor sends pings of its own after a silence.
/// </summary>
/// <param name="peers">The listed members.</param>
/// <param name="time">The clock.</param>
internal sealed class ContactMonitor(ClusterPeers peers, TimeProvider time)
{
    /// <summary>Number of probe intervals without an answer after which the node is out of contact.</summary>
    public const int MaxSilentIntervals = 10;

    private const int IntervalsBeforePings = 2;
    private const int FirstPings = 3;
    private const int MaxPings = 96;
    private const long Never = long.MinValue;

    // The sequence numbers of SWIM count up from 0.
    private uint _sequence = uint.MaxValue;
    private long _answeredAt = Never;
    private int _pings = FirstPings;

    /// <summary>Time since the last answer; null if there was none. Can be read by any thread.</summary>
    public TimeSpan? Silence =>
        System.Threading.Volatile.Read(ref _answeredAt) is not Never and var at ? time.GetElapsedTime(at) : null;

    /// <summary>Whether a member answered within <see cref="MaxSilentIntervals"/>. Can be read by any thread.</summary>
    public bool IsInContact => Silence < MaxSilentIntervals * peers.Options.ProbeInterval;

    /// <summary>Whether no ping of the monitor has been without an answer for a whole interval.</summary>
    public bool IsAnswered => Silence <= (IntervalsBeforePings + 1.5) * peers.Options.ProbeInterval;

    /// <summary>Records that a member has answered.</summary>
    public void NoteAnswer() => System.Threading.Volatile.Write(ref _answeredAt, time.GetTimestamp());

    /// <summary>Handles an ack. Returns false if it does not answer a ping of the monitor.</summary>
    public bool TryTake(AckMessage ack)
    {
        if (ack.SequenceNumber != _sequence)
        {
            return false;
        }

        _sequence--;
        NoteAnswer();
        return true;
    }

    /// <summary>Call once per probe interval while the node is a member.</summary>
    public void Tick()
    {
        if (peers.IsOnlyMember)
        {
            NoteAnswer();
        }

        if (Silence < IntervalsBeforePings * peers.Options.ProbeInterval)
        {
            _pings = FirstPings;
            return;
        }

        var self = ClusterPeers.SourceOf(peers.Self);
        peers.Pick(_pings).ForEach(peer => peers.Send(peer, [new PingMessage(peer.Name, _sequence, self)]));
        _pings = Math.Min(2 * _pings, MaxPings); // Most members may have failed.
    }
}
