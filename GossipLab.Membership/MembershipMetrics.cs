using System.Diagnostics.Metrics;
using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Membership;

/// <summary>The metrics of a member, in the meter "GossipLab.Membership".</summary>
internal sealed class MembershipMetrics : IDisposable
{
    /// <summary>The name of the meter.</summary>
    public const string MeterName = "GossipLab.Membership";

    private readonly Meter _meter;
    private readonly bool _ownsMeter;
    private readonly Counter<long> _failedProbes;
    private readonly Counter<long> _suspicions;
    private readonly Counter<long> _refutations;

    /// <summary>Creates the metrics.</summary>
    /// <param name="meters">Creates the meter and disposes of it; null for none.</param>
    /// <param name="members">Returns the listed members.</param>
    /// <param name="counters">Returns the counters of the transport; null before the start.</param>
    public MembershipMetrics(
        IMeterFactory? meters, Func<IEnumerable<GossipMember>> members, Func<MemberlistCounters?> counters)
    {
        _ownsMeter = meters is null;
        _meter = meters?.Create(new MeterOptions(MeterName)) ?? new Meter(MeterName);
        _failedProbes = _meter.CreateCounter<long>("gossip.probes.failed", "{probe}", "Probes without any answer");
        _suspicions = _meter.CreateCounter<long>("gossip.suspicions", "{suspicion}", "Members that became suspects");
        _refutations = _meter.CreateCounter<long>(
            "gossip.refutations", "{refutation}", "Suspicions of this member that it refuted");
        _meter.CreateObservableGauge("gossip.members", () => CountMembers(members()), "{member}", "Listed members");
        _meter.CreateObservableCounter("gossip.bytes.sent", () => counters()?.BytesSent ?? 0, "By", "Sent bytes");
        _meter.CreateObservableCounter(
            "gossip.bytes.received", () => counters()?.BytesReceived ?? 0, "By", "Received bytes");
        _meter.CreateObservableCounter(
            "gossip.messages.refused", () => CountRefused(counters()), "{message}", "Messages that could not be read");
        _meter.CreateObservableCounter(
            "gossip.messages.dropped", () => counters()?.Dropped ?? 0, "{message}", "Messages dropped under load");
    }

    public void Count(HostEvent what)
    {
        var counter = what.Rule switch
        {
            Rule.ProbeFailed => _failedProbes,
            Rule.SuspectAccepted => _suspicions,
            Rule.SelfRefuted => _refutations,
            _ => null,
        };
        counter?.Add(1);
    }

    public void Dispose()
    {
        if (_ownsMeter)
        {
            _meter.Dispose();
        }
    }

    private static IEnumerable<Measurement<int>> CountMembers(IEnumerable<GossipMember> members)
    {
        var counts = members.CountBy(member => member.State).ToDictionary();
        return Enum.GetValues<MemberState>().Select(state => new Measurement<int>(
            counts.GetValueOrDefault(state), new KeyValuePair<string, object?>("state", NameOf(state))));
    }

    private static IEnumerable<Measurement<long>> CountRefused(MemberlistCounters? counters) =>
        from error in Enum.GetValues<MemberlistError>()
        where error != MemberlistError.None
        select new Measurement<long>(
            counters?.RefusedFor(error) ?? 0, new KeyValuePair<string, object?>("reason", error.ToString()));

    private static string NameOf(MemberState state) => state switch
    {
        MemberState.Alive => "alive",
        MemberState.Suspect => "suspect",
        MemberState.Dead => "failed",
        _ => "left",
    };
}

/// <summary>Counters of a transport since its start. Can be read at any time.</summary>
internal sealed class MemberlistCounters
{
    private readonly long[] _refused = new long[Enum.GetValues<MemberlistError>().Length];
    private long _bytesSent;
    private long _bytesReceived;
    private long _dropped;

    /// <summary>Size of all sent messages in bytes.</summary>
    public long BytesSent => Interlocked.Read(ref _bytesSent);

    /// <summary>Size of all received messages in bytes.</summary>
    public long BytesReceived => Interlocked.Read(ref _bytesReceived);

    /// <summary>Number of packets, changes and events that were dropped because too many were waiting.</summary>
    public long Dropped => Interlocked.Read(ref _dropped);

    /// <summary>Returns the number of messages that were refused for a reason.</summary>
    public long RefusedFor(MemberlistError error) => Interlocked.Read(ref _refused[(int)error]);

    public void CountSent(int bytes) => Interlocked.Add(ref _bytesSent, bytes);

    public void CountReceived(int bytes, MemberlistError error)
    {
        Interlocked.Add(ref _bytesReceived, bytes);
        Interlocked.Increment(ref _refused[(int)error]);
    }

    public void CountDropped() => Interlocked.Increment(ref _dropped);
}
