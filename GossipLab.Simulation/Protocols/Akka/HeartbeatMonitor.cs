using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.Protocols.Akka;

/// <summary>
/// The members that one node observes, each with a phi accrual failure detector (Hayashibara et al., 2004). Source:
/// <c>ClusterHeartbeat.cs</c> and <c>PhiAccrualFailureDetector.cs</c> of Akka.NET 1.5.
/// </summary>
/// <param name="self">The observer.</param>
/// <param name="options">The settings of the run.</param>
internal sealed class HeartbeatMonitor(NodeId self, GossipNodeOptions options)
{
    private const int MaxReceivers = 9;
    private const int MaxSamples = 1_000;
    private const double MinDeviationMs = 100;
    private const double Ln10 = 2.302585092994046;

    private readonly TimeSpan _interval = (TimeSpan)AkkaProtocol.HeartbeatInterval.Get(options);
    private readonly double _pauseMs = AkkaProtocol.PauseOf(options).TotalMilliseconds;
    private readonly int _threshold = (int)AkkaProtocol.Threshold.Get(options);
    private Detector[] _detectors = [];

    public TimeSpan Interval => _interval;

    /// <summary>The members that get heartbeats.</summary>
    public IEnumerable<NodeId> Receivers => _detectors.Select(detector => detector.Member);

    /// <summary>Observes the next members on the ring, and those that are still unreachable.</summary>
    /// <param name="state">The cluster.</param>
    /// <param name="now">The current time.</param>
    /// <param name="isFormed">Whether the detectors start with a long history of regular heartbeats.</param>
    public void Follow(MembershipState state, Instant now, bool isFormed)
    {
        var kept = Array.FindAll(_detectors, detector => state.IsMember(detector.Member, detector.Uid));
        var ring = state.Current.Where(member => member != self).OrderBy(member => PlaceOf(member) - PlaceOf(self));
        var receivers = new List<NodeId>();
        var reachable = 0;
        foreach (var member in ring.TakeWhile(_ => reachable < MaxReceivers))
        {
            // An unreachable member keeps its observers, but does not count as observed.
            if (!state.IsUnreachable(member) || receivers.Count < MaxReceivers)
            {
                receivers.Add(member);
                if (!state.IsUnreachable(member))
                {
                    reachable++;
                }
            }
        }

        var mean = _interval.TotalMilliseconds;
        _detectors =
        [
            .. kept.Where(detector => receivers.Contains(detector.Member) || !IsAvailable(detector, now)),
            .. receivers.Except(kept.Select(detector => detector.Member)).Select(member => isFormed
                ? new Detector(member, state[member].Uid, now, MaxSamples, mean, mean * mean)
                : new Detector(member, state[member].Uid, now + _interval, 2, mean, mean * mean * 17 / 16)),
        ];
    }

    public void SendHeartbeats(in Turn<DriverEffects> turn, in Message heartbeat)
    {
        foreach (var detector in _detectors)
        {
            turn.Send(detector.Member, heartbeat);
        }
    }

    /// <summary>Records a response. An interval after which the member counted as unreachable is not learned.</summary>
    public void Record(NodeId member, long uid, Instant now)
    {
        foreach (ref var detector in _detectors.AsSpan())
        {
            if (detector.Member == member && detector.Uid == uid)
            {
                var isLearned = now > detector.Last && IsAvailable(detector, now);
                detector = (isLearned ? detector.With((now - detector.Last).TotalMilliseconds) : detector) with
                {
                    Last = now,
                };
            }
        }
    }

    /// <summary>Returns the observed members whose phi has reached the threshold.</summary>
    public NodeId[] FindUnavailable(Instant now) =>
        [.. _detectors.Where(detector => !IsAvailable(detector, now)).Select(detector => detector.Member).Order()];

    /// <summary>Returns the phi of a member; null if it is not observed.</summary>
    public GaugeReading? ReadPhi(NodeId member, Instant now)
    {
        foreach (var detector in _detectors)
        {
            if (detector.Member == member)
            {
                // The logarithm of 1 + e^x, in a form that cannot overflow.
                var exponent = ExponentOf(detector, now);
                var phi = (Math.Max(0, exponent) + Math.Log(1 + Math.Exp(-Math.Abs(exponent)))) / Ln10;
                return AkkaProtocol.Phi.Read(phi, _threshold);
            }
        }

        return null;
    }

    public void SyncState(StateSerializer state) => _detectors = state.SyncArray(_detectors);

    // Akka orders the ring by a random number of each process.
    private static ulong PlaceOf(NodeId member) => KeyedRandom.Mix((ulong)member.Index + 1);

    // Akka's logistic approximation of the normal distribution, solved for the exponent. It needs no logarithm, whose
    // last digit differs between machines.
    private bool IsAvailable(in Detector detector, Instant now) => ExponentOf(detector, now) < _threshold * Ln10;

    private double ExponentOf(in Detector detector, Instant now)
    {
        var deviation = Math.Sqrt(Math.Max(0, detector.MeanOfSquares - detector.Mean * detector.Mean));
        var y = ((now - detector.Last).TotalMilliseconds - detector.Mean - _pauseMs)
            / Math.Max(MinDeviationMs, deviation);
        return y * (1.5976 + 0.070566 * y * y);
    }

    // Times in milliseconds. Akka keeps the last 1,000 intervals; here a new one replaces an average one.
    private readonly record struct Detector(
        NodeId Member, long Uid, Instant Last, int Samples, double Mean, double MeanOfSquares)
    {
        public Detector With(double interval)
        {
            var samples = Math.Min(Samples + 1, MaxSamples);
            return this with
            {
                Samples = samples,
                Mean = Mean + (interval - Mean) / samples,
                MeanOfSquares = MeanOfSquares + (interval * interval - MeanOfSquares) / samples,
            };
        }
    }
}
