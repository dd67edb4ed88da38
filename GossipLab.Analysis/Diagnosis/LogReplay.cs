using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>The likely cause as a simulated run, with the same number of members and the same program.</summary>
/// <param name="Scenario">The run: the fault starts after 10 s.</param>
/// <param name="Nodes">The node that stands for each member, by index of the member; null if it was left out.</param>
public sealed record LogReplay(Scenario Scenario, IReadOnlyList<NodeId?> Nodes)
{
    /// <summary>Default maximum number of nodes, which keeps the run small enough to watch.</summary>
    public const int MaxNodes = 200;

    /// <summary>Time of the fault.</summary>
    public static readonly Instant FaultAt = Instant.FromMilliseconds(10_000);

    private const int EndsOfLink = 2;

    private static readonly TimeSpan MinDuration = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxDuration = TimeSpan.FromMinutes(10);

    /// <summary>Builds the run for a cause.</summary>
    /// <param name="diagnosis">The diagnosis.</param>
    /// <param name="cause">One of its causes.</param>
    /// <param name="delay">Time that an overloaded member needs for a message.</param>
    /// <param name="maxNodes">Maximum number of nodes. Of a larger cluster, members with a log come first.</param>
    /// <returns>The run; null if the simulator does not know this fault.</returns>
    public static LogReplay? Build(
        ClusterDiagnosis diagnosis, LikelyCause cause, TimeSpan delay, int maxNodes = MaxNodes)
    {
        ArgumentNullException.ThrowIfNull(diagnosis);
        ArgumentNullException.ThrowIfNull(cause);
        var present = FindPresent(diagnosis, cause);
        var count = present.Count;
        var share = (int)Math.Ceiling((double)maxNodes * cause.Members.Count / Math.Max(maxNodes, count));
        var named = AuthorsFirst(cause.Members.Where(present.Contains)).Take(Math.Max(share, EndsOfLink));
        var others = AuthorsFirst(present.Except(cause.Members));
        int[] members = [.. named.Concat(others).Take(maxNodes).Order()];
        var nodes = new NodeId?[diagnosis.Log.Members.Count];
        foreach (var (node, member) in members.Index())
        {
            nodes[member] = new NodeId(node);
        }

        NodeId[] concerned = [.. cause.Members.Select(member => nodes[member]).OfType<NodeId>()];
        List<TimedCommand> commands = cause switch
        {
            { HasNoReplay: true } => [],
            { Members.Count: > 0 } when concerned.Length == 0 => [],
            { Kind: not FaultKind.Partition, Downtimes.Count: > 0 } =>
                [.. Ends(cause, nodes).OrderBy(command => command.At)],
            _ => [.. Commands(cause, concerned, delay)],
        };
        var scenario = new Scenario
        {
            Name = "logs",
            Nodes = members.Length,
            Node = GossipNodeOptions.Swim with { Membership = diagnosis.Log.Program.Options },
            Commands = commands,
        };
        return commands.Count > 0 && ScenarioValidator.Validate(scenario).Count == 0
            ? new LogReplay(scenario, nodes) : null;

        IEnumerable<int> AuthorsFirst(IEnumerable<int> all) =>
            all.OrderByDescending(member => diagnosis.Log.Members[member].HasLog);
    }

    /// <summary>Returns the members, except those that had left for good before a cause began.</summary>
    internal static SortedSet<int> FindPresent(ClusterDiagnosis diagnosis, LikelyCause cause)
    {
        var gone = (diagnosis.State?.Absent ?? [])
            .Where(one => one.Kind is Absence.Left or Absence.Retired && one.Since.At < cause.From)
            .Select(one => one.Member).Except(cause.Members);
        return [.. Enumerable.Range(0, diagnosis.Log.MemberCount).Except(gone)];
    }

    private static IEnumerable<TimedCommand> Ends(LikelyCause cause, NodeId?[] nodes)
    {
        var first = cause.Downtimes.Min(down => down.From);
        foreach (var (member, from, restart) in cause.Downtimes)
        {
            // Members that restart at the same time ended at the same time, however late each was missed.
            var end = cause.Kind == FaultKind.MassRestart && restart - first < MaxDuration / 10 ? first : from;
            if (nodes[member] is { } node && end - first < MaxDuration)
            {
                yield return At(FaultAt + (end - first), new KillNode(node));
                if (restart is { } at && at - first < MaxDuration)
                {
                    yield return At(FaultAt + ((at > end ? at : end) - first), new RestartNode(node, KeepDisk: true));
                }
            }
        }
    }

    private static IEnumerable<TimedCommand> Commands(LikelyCause cause, NodeId[] nodes, TimeSpan delay)
    {
        var logged = cause.To - cause.From;
        var duration = TimeSpan.FromTicks(Math.Clamp(logged.Ticks, MinDuration.Ticks, MaxDuration.Ticks));
        var end = FaultAt + duration;
        return cause.Kind switch
        {
            FaultKind.FrozenProcess => nodes.Select(node => At(FaultAt, new PauseNode(node, duration))),
            FaultKind.StoppedProcess => nodes.Select(node => At(FaultAt, new KillNode(node))),
            FaultKind.NameConflict =>
            [
                At(FaultAt, new KillNode(nodes[0])),
                At(FaultAt, new RestartNode(nodes[0], KeepDisk: false) { NewAddress = true }),
            ],
            FaultKind.Partition =>
            [
                At(FaultAt, new CreatePartition("logs", nodes)), At(end, new RemovePartition("logs")),
            ],
            FaultKind.FaultyLink => [At(FaultAt, new CutLink(nodes[0], nodes[1], BothWays: true))],
            FaultKind.OverloadedMember => nodes.Select(node => At(FaultAt, new SlowNode(node, delay))),
            FaultKind.BlockedUdp when nodes.Length > 0 => [At(FaultAt, new SetNodeLoss(nodes[0], Ratio.One))],
            FaultKind.BlockedUdp => [At(FaultAt, new SetNetwork(Ratio.One, null))],
            FaultKind.PacketLoss when nodes.Length > 0 =>
                [At(FaultAt, new SetNodeLoss(nodes[0], Ratio.FromDecimal(Math.Round((decimal)cause.Loss, 2))))],
            FaultKind.PacketLoss =>
                [At(FaultAt, new SetNetwork(Ratio.FromDecimal(Math.Round((decimal)cause.Loss, 2)), null))],
            _ => [],
        };
    }

    private static TimedCommand At(Instant time, ClusterCommand command) => new(time, command);
}
