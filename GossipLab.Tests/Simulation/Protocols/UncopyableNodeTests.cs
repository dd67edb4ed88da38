using GossipLab.Core.Hosting;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Checks;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using Timer = GossipLab.Core.Protocol.Timer;

namespace GossipLab.Tests.Simulation.Protocols;

/// <summary>A protocol that runs alone and whose nodes cannot be copied, like a script in an interpreter.</summary>
public sealed class UncopyableNodeTests
{
    private static readonly NodeId N0 = new(0);
    private static readonly NodeId N1 = new(1);
    private static readonly MessageType Add = new(0, "add");
    private static readonly TimerType Tick = new(TimerType.MaxCount - 1, "tick");
    private static readonly ProtocolRule Replied = new(0, "Sum.Replied", "{node} replies {number}");

    private static readonly ProtocolDefinition Sum = new("sum", "sum", context => new SumNode(context))
    {
        CanCopyNodes = false,
        DetectsFailures = false,
        HandlesWrites = true,
        Messages = [Add],
        Timers = [Tick],
        Rules = [Replied],
        Invariants = [new EventInvariant("small", "A sum is below 100.", (_, what) => what.Number < 100)],
    };

    private static readonly Scenario Run = new()
    {
        Nodes = 2,
        Node = new GossipNodeOptions { MembershipKind = Sum },
        Commands = [new(At(1), new SetValue(N0, 5)), new(At(2), new SetValue(N1, 7))],
    };

    [Fact]
    public void Going_back_in_time_repeats_the_run_without_checkpoints()
    {
        var hash = new TraceHash();
        var history = new RunHistory(Run, [hash]);
        history.RunUntil(At(40));
        var (events, state) = (hash.ToString(), ClusterStateText.Of(history.Cluster));
        history.RunUntil(At(80));

        history.JumpTo(history.Branch, Destination.To(At(40)));

        Assert.Equal((events, state), (hash.ToString(), ClusterStateText.Of(history.Cluster)));
        Assert.Equal(0, history.CheckpointCount);
    }

    [Fact]
    public void The_reply_to_a_write_is_recorded_and_explained()
    {
        var inquiry = new Inquiry(Run, CauseQuestion.OfEvent(1), At(3));
        inquiry.Play(() => true);
        var reply = inquiry.Record.Entries.Last(entry => entry.OwnRule == Replied);
        var why = new Inquiry(Run, CauseQuestion.OfEvent(reply), At(3));

        why.Play(() => true);

        Assert.Equal(["at 2.0 s n1 replies 12", "command at 2.0 s: set 7 at n1"],
            why.Explain()?.Nodes.Select(node => node.Text));
        Assert.Equal(0, inquiry.Cluster.Counters.SentAboutValue());
    }

    [Theory]
    [InlineData(true, "12")]
    [InlineData(false, "0")]
    public void A_restart_finds_what_the_node_stored_only_on_the_old_disk(bool keepsDisk, string sum)
    {
        var cluster = new SimulatedCluster(Run with
        {
            Commands = [.. Run.Commands, new(At(3), new KillNode(N0)), new(At(4), new RestartNode(N0, keepsDisk))],
        });

        cluster.RunUntil(At(5));

        Assert.Equal(sum, cluster.View(N0).Facts[0].Text);
    }

    [Fact]
    public void A_broken_invariant_of_the_protocol_is_found()
    {
        var run = new CheckedCluster(Run with { Commands = [new(At(1), new SetValue(N0, 100))] });

        Assert.False(run.RunUntil(At(2)));
        Assert.Equal(new Violation(At(1), "n0 replies 100"), run.ViolatedCheck?.Violation);
        Assert.Null(Sum.Invariants[0].Violation);
    }

    [Fact]
    public void The_content_of_a_message_is_part_of_the_trace_hash()
    {
        var (five, six) = (new TraceHash(), new TraceHash());

        five.OnSent(default, default, Add.Create(new Amount(5)));
        six.OnSent(default, default, Add.Create(new Amount(6)));

        Assert.NotEqual(five.Value, six.Value);
    }

    [Fact]
    public void A_real_node_refuses_the_protocol()
    {
        var options = new NodeHostOptions { Name = "n0", Address = "127.0.0.1:1", Node = Run.Node };

        var error = Assert.Throws<ArgumentException>(() => new NodeHost(options, null!)); // It fails before sending.

        Assert.StartsWith("the protocol sum runs only in the simulator", error.Message, StringComparison.Ordinal);
    }

    private static Instant At(int seconds) => Instant.FromMilliseconds(1_000 * seconds);

    private sealed record Amount(long Value) : MessageBody
    {
        public override int Bytes => 8;

        public override string Text => FormattableString.Invariant($"{Value}");
    }

    // Its timer fires so often that a run of copyable nodes would have checkpoints.
    private sealed class SumNode(NodeContext context) : INode
    {
        private long _sum = (long?)context.Disk.Stored ?? 0;

        public object? Stored => _sum;

        public void Start(in Turn<DriverEffects> turn, ReadOnlySpan<NodeId> known) => Fire(turn, default);

        public void Fire(in Turn<DriverEffects> turn, in Timer timer) =>
            turn.After(TimeSpan.FromMilliseconds(2), Tick.Create());

        public void Receive(in Turn<DriverEffects> turn, NodeId from, in Message message) =>
            _sum += (message.Body as Amount)?.Value ?? 0;

        public void Execute(in Turn<DriverEffects> turn, ClientRequest request)
        {
            if (request is ClientRequest.Write(var value))
            {
                _sum += value;
                turn.Send(new NodeId(1 - turn.Self.Index), Add.Create(new Amount(value)));
                turn.Report(Replied.Create(turn.Self, _sum));
            }
        }

        public void SyncState(StateSerializer state) => throw new NotSupportedException("the node cannot be copied");

        public IReadOnlyList<NodeFact> Inspect() => [new("Sum", FormattableString.Invariant($"{_sum}"))];
    }
}
