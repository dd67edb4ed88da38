using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols;

namespace GossipLab.Simulation.Scenarios;

/// <summary>
/// Describes commands for logs, captions and names of branches. <see cref="TraceHash"/> covers these texts.
/// </summary>
public static class CommandText
{
    /// <summary>
    /// Returns the description of a command for a reader of a run. A broadcast numbers its messages itself, so the
    /// value of one is left out.
    /// </summary>
    /// <param name="command">The command.</param>
    /// <param name="payload">The payload of the run; null for the one value.</param>
    public static string Of(ClusterCommand command, PayloadDefinition? payload) => (command, payload?.Shape) switch
    {
        (SetValue { Bytes: { } bytes } set, PayloadShape.Broadcast) =>
            FormattableString.Invariant($"send a message of {bytes} B from {set.Node}"),
        (SetValue set, PayloadShape.Broadcast) => $"send a message from {set.Node}",
        _ => Of(command),
    };

    /// <summary>Returns the description of a command, for example <c>kill n3</c>.</summary>
    /// <param name="command">The command.</param>
    public static string Of(ClusterCommand command) => command switch
    {
        SetValue { Bytes: { } bytes } set => FormattableString.Invariant($"set {set.Value} at {set.Node} in {bytes} B"),
        SetValue set => FormattableString.Invariant($"set {set.Value} at {set.Node}"),
        SendRequest request => $"send {UserNodes.NodeLine.Shorten(request.Body)} to {request.Node}",
        PutKey put => FormattableString.Invariant($"put {ItemNames.Of(put.Key)} = {put.Value} at {put.Node}"),
        DeleteKey delete => $"delete {ItemNames.Of(delete.Key)} at {delete.Node}",
        AddToKey add => FormattableString.Invariant($"add {add.Amount} to {ItemNames.Of(add.Key)} at {add.Node}"),
        SetClock clock => $"set the clock of {clock.Node} {OffsetOf(clock.Offset)}",
        ApplyLoad load => FormattableString.Invariant($"write {load.Rate} times a second for {Span(load.Duration)}")
            + (load.Keys > 0 ? $" to {ItemNames.RangeOf(load.Keys)}" : "")
            + $" at {Ranges(Enumerable.Range(0, load.Writers).Select(NodeOf))}",
        KillNode kill => $"kill {kill.Node}",
        RestartNode restart => $"restart {restart.Node} with {(restart.KeepDisk ? "its" : "a new")} disk"
            + (restart.NewAddress ? " at a new address" : ""),
        PauseNode { Duration: { } span } pause => $"pause {pause.Node} for {Span(span)}",
        PauseNode pause => $"pause {pause.Node}",
        ResumeNode resume => $"resume {resume.Node}",
        SlowNode slow => slow.Delay == TimeSpan.Zero
            ? $"{slow.Node} is fast again" : $"slow {slow.Node} by {Span(slow.Delay)} a message",
        LeaveNode leave => $"{leave.Node} leaves",
        AddNode add => $"a new node joins through {Names(add.Contacts)}",
        JoinNode join => $"{join.Node} joins through {join.Contact}",
        SetUplink { Kbit: 0 } uplink => $"{uplink.Node} sends without a limit",
        SetUplink uplink => FormattableString.Invariant($"limit the uplink of {uplink.Node} to {uplink.Kbit} kbit/s"),
        CreatePartition partition => $"partition {partition.Name}: {Names(partition.Side)} apart from the others",
        RemovePartition partition => $"remove partition {partition.Name}",
        HealNetwork => "heal the network",
        CutLink cut => $"cut the link {cut.From} {(cut.BothWays ? "-" : "to")} {cut.To}",
        SetLink link =>
            $"link {link.From} {(link.BothWays ? "-" : "to")} {link.To}: {Parts(link.Loss, link.ExtraLatency)}",
        SetNodeLoss loss => loss.Loss.IsZero ? $"{loss.Node} loses nothing" : $"{loss.Node} loses {loss.Loss}",
        SetNetwork change => $"network: {Parts(change.Loss, null)}{LatencyOf(change.Latency)}",
        DropMessage message => FormattableString.Invariant($"drop message {message.Message}"),
        HoldMessage message => FormattableString.Invariant($"hold message {message.Message}"),
        DeliverMessage message => FormattableString.Invariant($"deliver message {message.Message} now"),
        DuplicateMessage message => FormattableString.Invariant($"duplicate message {message.Message}"),
        ProtectMessage spare => $"what {spare.From} sends {spare.To} now is not lost",
        _ => command.ToString(),
    };

    /// <summary>Returns the new values of the network, for example <c>loss 5 % latency 20 ms</c>.</summary>
    /// <param name="change">The command.</param>
    public static string ValuesOf(SetNetwork change) => (Parts(change.Loss, null) + LatencyOf(change.Latency)).Trim();

    /// <summary>Formats a duration in a readable unit, for example <c>2.5 s</c>.</summary>
    /// <param name="span">The duration to format.</param>
    public static string Span(TimeSpan span) => span < TimeSpan.FromSeconds(1)
        ? FormattableString.Invariant($"{span.TotalMilliseconds:0.###} ms")
        : FormattableString.Invariant($"{span.TotalSeconds:0.###} s");

    /// <summary>Describes the offset of a clock, for example <c>5 s ahead</c>.</summary>
    /// <param name="offset">The clock minus the true time.</param>
    public static string OffsetOf(TimeSpan offset) => offset.Ticks switch
    {
        0 => "right",
        > 0 => $"{Span(offset)} ahead",
        _ => $"{Span(-offset)} back",
    };

    private static NodeId NodeOf(int index) => new(index);

    private static string Parts(Ratio? loss, TimeSpan? extra)
    {
        var lossText = loss is { } share ? $"loss {share}" : "";
        var extraText = extra is { } span ? $"{Span(span)} slower" : "";
        return lossText.Length > 0 && extraText.Length > 0 ? $"{lossText}, {extraText}" : lossText + extraText;
    }

    private static string LatencyOf(LatencyOptions? latency) => latency is null ? "" : latency.Kind switch
    {
        LatencyKind.Fixed => $" latency {Span(latency.Base)}",
        LatencyKind.Uniform => $" latency {Span(latency.Base)} to {Span(latency.Base + latency.Spread)}",
        LatencyKind.Exponential => $" latency {Span(latency.Base)} + exponential, mean {Span(latency.Spread)}",
        _ => $" latency {Span(latency.Base)} + log-normal, median {Span(latency.Spread)}"
            + FormattableString.Invariant($", sigma {latency.SigmaPercent} %"),
    };

    /// <summary>Returns the side of a partition as a short list with ranges, such as "n0-n7, n12".</summary>
    /// <param name="side">The nodes, in any order.</param>
    public static string Ranges(IEnumerable<NodeId> side)
    {
        const int MaxItems = 8;
        var items = ScenarioJsonSide.Write([.. side.OrderBy(node => node.Index)]).Take(MaxItems + 1)
            .Select(item => "n" + item.Trim('"').Replace("-", "-n", StringComparison.Ordinal)).ToList();
        return string.Join(", ", items.Take(MaxItems)) + (items.Count > MaxItems ? " and more" : "");
    }

    internal static string Names(IReadOnlyList<NodeId> side) => side.Count <= 4
        ? string.Join(", ", side) : FormattableString.Invariant($"{side[0]}, {side[1]} and {side.Count - 2} more");
}
