using System.Text.Json;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges.Workloads;

/// <summary>Nodes join through n0, leave and crash, and clients ask each one twice a second for its members.</summary>
internal sealed class MembershipWorkload : Workload
{
    /// <summary>Time in which clients ask. It ends after the deadline of the last leave.</summary>
    public static readonly TimeSpan Duration = TimeSpan.FromSeconds(32);

    private const int Crashes = 3;
    private const int JoinsUntilMs = 7_000;
    private const int FirstLeaveMs = 12_000;
    private const int CrashMs = 18_000;
    private const int SecondLeaveMs = 26_500;
    private const int JitterMs = 500;

    private static readonly NodeId Introducer = new(0);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    // A node is not asked just after its start or before its end, when a process in real time could not answer.
    private static readonly TimeSpan Margin = TimeSpan.FromMilliseconds(300);

    internal override string? FinalRead => null;

    internal override bool AsksAllTheTime => true;

    internal override IReadOnlyList<string> MustSucceed => ["status"];

    internal override UserNodeOptions Prepare(Challenge challenge, UserNodeOptions setup) =>
        setup with { Nodes = 1, Joins = challenge.Nodes - 1, DetectsFailures = true, ListsMembers = true };

    internal override List<TimedCommand> DrawRequests(Challenge challenge, ref Rng rng)
    {
        var commands = DrawChurn(challenge.Nodes, ref rng);
        var history = new MemberHistory(1, commands);
        for (var number = 1; Interval * number / challenge.Nodes < challenge.Duration; number++)
        {
            var at = Challenge.Begin + Interval * number / challenge.Nodes;
            var node = new NodeId(number % challenge.Nodes);
            if (history.FindLast(node, at + Margin) is { State: MemberHistory.Alive } start && at - start.At >= Margin)
            {
                commands.Add(new TimedCommand(at, Draw(node, number, ref rng)));
            }
        }

        return commands;
    }

    internal override RunFailure? Check(IReadOnlyList<ClientOperation> operations, Scenario scenario)
    {
        var history = new MemberHistory(scenario.Nodes, scenario.Commands);
        var listed = new HashSet<(NodeId Observer, Instant StartedAt, NodeId Member)>();
        foreach (var status in operations.Where(one => one is { IsOk: true, Type: "status" }))
        {
            if (history.FindLast(status.Node, status.End) is not { State: MemberHistory.Alive } own)
            {
                continue; // A node that leaves need not follow the others.
            }

            if (FindInvented(status, history) is { } invented)
            {
                return invented;
            }

            foreach (var member in history.NodesAt(status.End).Where(member => member != status.Node))
            {
                var claim = ClaimOf(status, member);
                if (claim is null && listed.Contains((status.Node, own.At, member)))
                {
                    return Fail(FailureKind.WrongReply, status, member, "It listed it before, and must go on with it.");
                }

                if ((FindFalse(status, member, history) ?? FindLate(status, member, history, own.At)) is { } failure)
                {
                    return failure;
                }

                if (claim is not null)
                {
                    listed.Add((status.Node, own.At, member));
                }
            }
        }

        return null;
    }

    private protected override Drawer CreateDrawer(Challenge challenge) => Draw;

    private protected override string? FieldOf(string type) => "members";

    private protected override string? FindProblem(JsonElement value)
    {
        var isValid = value.ValueKind == JsonValueKind.Object && value.EnumerateObject()
            .All(member => member.Value.AsText() is MemberHistory.Alive or MemberHistory.Dead or MemberHistory.Left);
        return isValid ? null : "Its members must be an object whose values are alive, dead or left.";
    }

    private static SendRequest Draw(NodeId node, int number, ref Rng rng) => new(node, """{"type":"status"}""");

    private static List<TimedCommand> DrawChurn(int nodes, ref Rng rng)
    {
        List<TimedCommand> commands = [new(Challenge.Begin, new SetNetwork(Ratio.Percent(10), null))];
        for (var join = 1; join < nodes; join++)
        {
            commands.Add(new TimedCommand(After(0, JoinsUntilMs, ref rng), new AddNode(Introducer)));
        }

        var running = Enumerable.Range(0, nodes).Select(node => new NodeId(node)).ToList();
        commands.Add(new TimedCommand(After(FirstLeaveMs, JitterMs, ref rng), new LeaveNode(Take(running, ref rng))));
        var crashAt = After(CrashMs, JitterMs, ref rng);
        for (var crash = 0; crash < Crashes; crash++)
        {
            commands.Add(new TimedCommand(crashAt, new KillNode(Take(running, ref rng))));
        }

        commands.Add(new TimedCommand(After(SecondLeaveMs, JitterMs, ref rng), new LeaveNode(Take(running, ref rng))));
        return [.. commands.OrderBy(timed => timed.At)];
    }

    private static Instant After(int firstMs, int spreadMs, ref Rng rng) =>
        Challenge.Begin + TimeSpan.FromMilliseconds(firstMs + rng.Below(spreadMs));

    private static NodeId Take(List<NodeId> running, ref Rng rng)
    {
        var node = running[rng.Below(running.Count)];
        running.Remove(node);
        return node;
    }

    private static string? ClaimOf(ClientOperation status, NodeId member) =>
        status.Reply.Field("members").Field(member.ToString()).AsText();

    private static RunFailure Fail(FailureKind kind, ClientOperation status, NodeId member, string why)
    {
        var lists = ClaimOf(status, member) is { } claim ? $"lists {member} as {claim}" : $"does not list {member}";
        return new RunFailure(kind, $"At {status.End}, {status.Node} {lists}. {why}", status);
    }

    private static RunFailure? FindInvented(ClientOperation status, MemberHistory history)
    {
        var known = history.NodesAt(status.End).Select(node => node.ToString()).ToHashSet();
        var name = status.Reply.Field("members").EnumerateObject().Select(member => member.RawName())
            .FirstOrDefault(member => !known.Contains(member));
        return name is null ? null : new RunFailure(FailureKind.WrongReply,
            $"At {status.End}, {status.Node} lists {NodeLine.Shorten(name)}. No such node has started.", status);
    }

    // Accuracy: no node is said to have crashed or left unless it has.
    private static RunFailure? FindFalse(ClientOperation status, NodeId member, MemberHistory history)
    {
        if (ClaimOf(status, member) is not { } claim || history.WasIn(claim, member, status.End))
        {
            return null;
        }

        return history.FindLast(member, status.End) switch
        {
            { State: MemberHistory.Left } left =>
                Fail(FailureKind.MissedLeave, status, member, $"But {member} was told to leave at {left.At}."),
            { State: MemberHistory.Dead } crash =>
                Fail(FailureKind.WrongReply, status, member, $"But {member} was killed at {crash.At}."),
            _ => Fail(FailureKind.FalseDeath, status, member, $"But {member} is running."),
        };
    }

    // Completeness: each change is known in time. A node that has never heard of a member need not list its end.
    private static RunFailure? FindLate(ClientOperation status, NodeId member, MemberHistory history, Instant startedAt)
    {
        var claim = ClaimOf(status, member);
        if (history.FindLast(member, status.End) is not { } change || claim == change.State
            || (claim is null && change.State != MemberHistory.Alive))
        {
            return null;
        }

        var (kind, verb, seconds) = RuleOf(change.State);
        if (status.End - change.At < TimeSpan.FromSeconds(seconds)
            || status.End - startedAt < TimeSpan.FromSeconds(seconds))
        {
            return null;
        }

        var own = startedAt > change.At ? $", and {status.Node} started at {startedAt}" : "";
        return Fail(kind, status, member, FormattableString.Invariant(
            $"{member} {verb} at {change.At}{own}. It must be listed as {change.State} within {seconds} s."));
    }

    private static (FailureKind Kind, string Verb, int Seconds) RuleOf(string state) => state switch
    {
        MemberHistory.Alive => (FailureKind.MissedJoin, "started", 5),
        MemberHistory.Left => (FailureKind.MissedLeave, "was told to leave", 4),
        _ => (FailureKind.MissedCrash, "was killed", 8),
    };
}
