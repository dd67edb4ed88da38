using System.Diagnostics.Metrics;
using GossipLab.Core.Hosting;
using GossipLab.Core.Hosting.Memberlist;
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
    /// <param name="member">The member.</param>
    /// <param name="log">Its counters.</param>
    public MembershipMetrics(IMeterFactory? meters, GossipMembership member, MembershipLog log)
    {
        _ownsMeter = meters is null;
        _meter = meters?.Create(new MeterOptions(MeterName)) ?? new Meter(MeterName);
        _failedProbes = _meter.CreateCounter<long>("gossip.probes.failed", "{probe}", "Probes without any answer");
        _suspicions = _meter.CreateCounter<long>("gossip.suspicions", "{suspicion}", "Members that became suspects");
        _refutations = _meter.CreateCounter<long>(
            "gossip.refutations", "{refutation}", "Suspicions of this member that it refuted");
        _meter.CreateObservableGauge(
            "gossip.members", () => CountMembers(member.Members.Values), "{member}", "Listed members");
        _meter.CreateObservableGauge(
            "gossip.contact", () => member.IsInContact ? 1 : 0, "1", "Whether other members answer this one");
        _meter.CreateObservableCounter("gossip.bytes.sent", () => log.BytesSent, "By", "Sent bytes");
        _meter.CreateObservableCounter("gossip.bytes.received", () => log.BytesReceived, "By", "Received bytes");
        _meter.CreateObservableCounter("gossip.messages.refused",
            () => CountReasons(log, Enum.GetValues<MemberlistError>().Where(error => error != MemberlistError.None)),
            "{message}", "Messages that could not be read");
        _meter.CreateObservableCounter("gossip.messages.dropped",
            () => CountReasons(log, Enum.GetValues<DropReason>()), "{message}", "Other refusals and losses");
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

    private static IEnumerable<Measurement<long>> CountReasons<T>(MembershipLog log, IEnumerable<T> reasons)
        where T : Enum => reasons.Select(reason =>
        new Measurement<long>(log.CountOf(reason), new KeyValuePair<string, object?>("reason", reason.ToString())));

    private static string NameOf(MemberState state) => state switch
    {
        MemberState.Alive => "alive",
        MemberState.Suspect => "suspect",
        MemberState.Dead => "failed",
        _ => "left",
    };
}
