using GossipLab.Core.Hosting;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Operations.RealClusters.Watching;

namespace GossipLab.Operations.RealClusters.Nodes;

/// <summary>
/// Converts node reports, which identify members by name, to the node ids of the dashboard. Names that do not belong to
/// the cluster are ignored in member lists and mapped to <see cref="NodeId.None"/> elsewhere.
/// </summary>
/// <param name="numberOf">Returns the id for a name; null for unknown names.</param>
internal sealed class NodeReportMapper(Func<string, NodeId?> numberOf)
{
    /// <summary>Converts the complete state of a node.</summary>
    public NodeReport ReportOf(HostReport report) => new(
        report.Value is { } value
            ? new VersionedValue(value.Value, new Generation(value.Generation), IdOf(value.Writer)) : null,
        report.Incarnation, report.Health,
        [
            .. from member in report.Members
               let id = IdOf(member.Name)
               where id.IsValid
               select new MemberReport(id, member.State, member.Incarnation),
        ]);

    /// <summary>Converts an event and its time.</summary>
    /// <param name="what">The event that the node reported.</param>
    /// <param name="bornAt">The moment from which the cluster's time is counted.</param>
    public (Instant At, NodeEvent What) EventOf(HostEvent what, DateTimeOffset bornAt)
    {
        var since = (what.At - bornAt).Ticks / TimeSpan.TicksPerMicrosecond;
        return (new Instant(Math.Max(0, since)), new NodeEvent(
            what.Kind, what.Rule, IdOf(what.Subject), IdOf(what.From), what.State, what.Number, what.Value));
    }

    private NodeId IdOf(string? name) => name is null ? NodeId.None : numberOf(name) ?? NodeId.None;
}
