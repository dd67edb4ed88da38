using GossipLab.Core.Protocol;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Observers;

namespace GossipLab.Simulation.Causes;

/// <summary>What happened between a node that lacked a version and one that held it.</summary>
internal enum MissKind : byte
{
    /// <summary>They began an exchange.</summary>
    Exchange,

    /// <summary>A message was lost.</summary>
    Lost,

    /// <summary>A message had no room for the version.</summary>
    LeftOut,

    /// <summary>The holder reported a full packet, which it may not have sent at all.</summary>
    FullPacket,

    /// <summary>One of them could not send a message.</summary>
    Unsent,
}

/// <summary>All events of one kind in which a node missed a version. Only the first and the last are kept.</summary>
internal sealed class MissSeries(ItemVersion version, MissKind kind, MessageHistory first)
{
    public ItemVersion Version => version;

    public MissKind Kind => kind;

    /// <summary>The first message. For a report, <see cref="MessageHistory.Sent"/> is that report.</summary>
    public MessageHistory First { get; } = first;

    public MessageHistory Last { get; set; } = first;

    public int Count { get; set; } = 1;
}

/// <summary>
/// Counts the chances that nodes had to get the versions of one item. Its size does not grow with the length of a run.
/// </summary>
/// <param name="item">The number of the item.</param>
internal sealed class MissedVersions(int item)
{
    /// <summary>Maximum number of series of one node. The oldest gives way.</summary>
    public const int MaxSeries = 32;

    private readonly Dictionary<NodeId, List<MissSeries>> _series = [];
    private readonly Dictionary<NodeId, long> _forgottenWrite = [];

    /// <summary>Returns the series of a node and a version, oldest first.</summary>
    public List<MissSeries> Of(NodeId node, ItemVersion version) =>
        _series.GetValueOrDefault(node)?.FindAll(series => series.Version == version) ?? [];

    /// <summary>Returns whether no series of a node and a version has given way.</summary>
    public bool IsComplete(NodeId node, ItemVersion version) =>
        version.Write.Number > _forgottenWrite.GetValueOrDefault(node, -1);

    public void OnSent(ItemCensus census, TraceEntry sent, ItemMessage body)
    {
        var flight = sent.Flight;
        if (flight.From == body.Exchange.Initiator && flight.SentAt == body.Exchange.StartedAt)
        {
            AddBothWays(census, flight.From, flight.To, MissKind.Exchange, new MessageHistory(sent));
        }

        foreach (var version in Lacked(census, flight.To, flight.From).Where(body.LeavesOut))
        {
            Add(flight.To, version, MissKind.LeftOut, new MessageHistory(sent));
        }
    }

    public void OnLost(ItemCensus census, MessageHistory way) =>
        AddBothWays(census, way.Sent.Flight.From, way.Sent.Flight.To, MissKind.Lost, way);

    public void OnReported(ItemCensus census, in TraceStamp stamp, in NodeEvent what)
    {
        var problem = stamp.Protocols?.FindRule(what.Rule)?.Problem;
        if (problem is not (ItemProblem.UnsentMessage or ItemProblem.FullPacket))
        {
            return;
        }

        var report = new MessageHistory(new TraceEntry { Stamp = stamp, Kind = TraceKind.Reported, What = what });
        if (problem == ItemProblem.UnsentMessage)
        {
            AddBothWays(census, stamp.Node, what.Subject, MissKind.Unsent, report);
            return;
        }

        foreach (var version in Lacked(census, what.Subject, stamp.Node))
        {
            Add(what.Subject, version, MissKind.FullPacket, report);
        }
    }

    private IEnumerable<ItemVersion> Lacked(ItemCensus census, NodeId node, NodeId holder)
    {
        if (Math.Max(node.Index, holder.Index) >= census.NodeCount || !node.IsValid || !holder.IsValid)
        {
            return [];
        }

        var held = census.Of(node, item).Versions;
        return census.Of(holder, item).Versions
            .Where(version => !held.Any(own => own == version || own.Supersedes(version)));
    }

    private void AddBothWays(ItemCensus census, NodeId one, NodeId other, MissKind kind, MessageHistory way)
    {
        foreach (var version in Lacked(census, one, other))
        {
            Add(one, version, kind, way);
        }

        foreach (var version in Lacked(census, other, one))
        {
            Add(other, version, kind, way);
        }
    }

    private void Add(NodeId node, ItemVersion version, MissKind kind, MessageHistory way)
    {
        _series.TryAdd(node, []);
        var all = _series[node];
        var same = all.Find(series => series.Version == version && series.Kind == kind
            && series.First.Lost?.Reason == way.Lost?.Reason);
        if (same is not null)
        {
            same.Last = way;
            same.Count++;
            return;
        }

        if (all.Count == MaxSeries)
        {
            _forgottenWrite[node] = Math.Max(_forgottenWrite.GetValueOrDefault(node), all[0].Version.Write.Number);
            all.RemoveAt(0);
        }

        all.Add(new MissSeries(version, kind, way));
    }
}
