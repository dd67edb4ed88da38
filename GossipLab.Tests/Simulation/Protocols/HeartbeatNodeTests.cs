using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols.Heartbeat;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using Timer = GossipLab.Core.Protocol.Timer;

namespace GossipLab.Tests.Simulation.Protocols;

/// <summary>All-to-all heartbeats, the failure detector that SWIM is compared with.</summary>
public sealed class HeartbeatNodeTests
{
    private readonly List<Sending> _sent = [];
    private readonly List<(TimeSpan Delay, Timer Timer)> _timers = [];
    private readonly List<NodeEvent> _reports = [];
    private readonly HeartbeatNode _node = new(new NodeContext(new NodeId(0), new(), new StaticRoster(3), default));
    private Instant _now;

    public HeartbeatNodeTests() =>
        Act(turn => _node.Start(turn, [new NodeId(1), new NodeId(2)]));

    private delegate void Verb(Turn<DriverEffects> turn);

    [Fact]
    public void Each_tick_sends_a_heartbeat_to_every_member()
    {
        Tick();
        Tick();

        Assert.Equal([(1, 1u), (2, 1u), (1, 2u), (2, 2u)],
            _sent.Select(sending => (sending.To.Index, sending.Message.Sequence)));
    }

    [Fact]
    public void A_member_without_heartbeats_for_the_timeout_is_dead_and_still_receives_them()
    {
        Wait(3999);
        Hear(1, Heartbeat(1));
        Tick();
        Assert.Equal(3, _node.View().Live);

        Wait(1);
        Tick();

        Assert.Equal(MemberState.Alive, _node.StateOf(new NodeId(1)));
        Assert.Equal(MemberState.Dead, _node.StateOf(new NodeId(2)));
        Assert.Equal(HeartbeatProtocol.Missed.Id, Assert.Single(_reports).Rule);
        Assert.Equal(2, _sent[^1].To.Index);
    }

    [Fact]
    public void A_dead_member_returns_with_a_heartbeat()
    {
        Wait(4000);
        Tick();

        Hear(2, Heartbeat(9));

        Assert.Equal(MemberState.Alive, _node.StateOf(new NodeId(2)));
        Assert.Equal(HeartbeatProtocol.Returned.Id, _reports[^1].Rule);
    }

    [Fact]
    public void A_heartbeat_adds_an_unknown_member()
    {
        Hear(7, Heartbeat(1));

        Assert.Equal(MemberState.Alive, _node.StateOf(new NodeId(7)));
        Assert.Equal(Rule.AliveJoined, Assert.Single(_reports).Rule);
    }

    [Fact]
    public void A_joining_node_repeats_its_request_until_it_receives_the_member_list()
    {
        Act(turn => _node.Execute(turn, new ClientRequest.Join(new NodeId(5))));
        var members = MemberUpdates.Of(TestUpdates.Alive(5, 3), TestUpdates.Alive(6, 1),
            TestUpdates.Dead(7, 1, from: 5), TestUpdates.Left(8, 1));
        Hear(5, Message.SyncReply(members, joins: true));

        Assert.Equal((5, MessageKind.SyncRequest), (_sent[0].To.Index, _sent[0].Kind));
        Assert.Equal([0, 1, 2, 5, 6, 7], _node.View().Members.Select(view => view.Member.Id.Index));
        Assert.Equal(MemberState.Dead, _node.StateOf(new NodeId(7)));
        Assert.False(_node.View().IsJoining);
        Act(turn => _node.Fire(turn, _timers[^1].Timer));
        Assert.Single(_sent);
    }

    [Fact]
    public void Member_lists_are_exchanged_periodically_with_a_live_member()
    {
        for (var sync = 0; sync < 40; sync++)
        {
            Wait(1);
            Act(turn => _node.Fire(turn, Timer.Of(TimerKind.SyncTick)));
        }

        Assert.All(
            _sent, sending => Assert.Equal((MessageKind.SyncRequest, 3), (sending.Kind, sending.Updates.Length)));
        Assert.Equal([1, 2], _sent.Select(sending => sending.To.Index).Distinct().Order());
    }

    [Fact]
    public void A_request_is_answered_with_all_members_and_makes_its_sender_known()
    {
        Hear(5, Message.SyncRequest(MemberUpdates.Of(TestUpdates.Alive(5, 1)), joins: true));

        Assert.Equal(3, Assert.Single(_sent).Updates.Length);
        Assert.Equal(MemberState.Alive, _node.StateOf(new NodeId(5)));
    }

    [Fact]
    public void A_leave_is_announced_and_late_heartbeats_do_not_revert_it()
    {
        Hear(2, Message.Gossip(MemberUpdates.Of(TestUpdates.Left(2, 1))));
        Hear(2, Heartbeat(9));
        Assert.Equal(MemberState.Left, _node.StateOf(new NodeId(2)));

        Wait(4000);
        Hear(2, Heartbeat(1));

        Assert.Equal(MemberState.Alive, _node.StateOf(new NodeId(2)));
    }

    [Fact]
    public void A_leaving_node_tells_every_member_once_and_then_sends_nothing()
    {
        Act(turn => _node.Execute(turn, new ClientRequest.Leave()));
        Act(turn => _node.Execute(turn, new ClientRequest.Leave()));
        Tick();

        Assert.Equal([1, 2], _sent.Select(sending => sending.To.Index));
        Assert.All(_sent, sending => Assert.Equal("left n0 inc 1 from n0", Assert.Single(sending.Updates).ToString()));
        Assert.True(_node.View().IsLeaving);
    }

    [Fact]
    public void Only_the_leaving_member_itself_can_announce_its_leave()
    {
        Hear(1, Message.Gossip(MemberUpdates.Of(TestUpdates.Left(2, 1), TestUpdates.Dead(2, 1, from: 1))));

        Assert.Equal(MemberState.Alive, _node.StateOf(new NodeId(2)));
    }

    // The hash was recorded while the detector was still a part of the node.
    [Fact]
    public void Runs_with_random_faults_keep_their_trace_hash()
    {
        var hash = new TraceHash();

        for (var number = 1UL; number <= 40; number++)
        {
            var scenario = RandomScenarios.Of(number, HeartbeatProtocol.Definition);
            new SimulatedCluster(scenario, hash).RunUntil(Instant.FromMilliseconds(70_000));
        }

        Assert.Equal("85b39b1c72ba30eb", hash.ToString());
    }

    [Theory]
    [InlineData("lan", 4)]
    [InlineData("wan", 30)]
    [InlineData("local", 3)]
    public void The_default_of_the_timeout_depends_on_the_preset_of_the_file(string preset, int seconds)
    {
        var file = $$"""{ "gossiplab": 1, "membership": { "kind": "heartbeat", "preset": "{{preset}}" } }""";

        Assert.True(ScenarioJson.TryRead(file, out var scenario, out _));
        Assert.Equal(TimeSpan.FromSeconds(seconds), HeartbeatProtocol.Timeout.Get(scenario.Node));
    }

    private static Message Heartbeat(uint sequence) => HeartbeatProtocol.Heartbeat.Create(sequence: sequence);

    private void Hear(int from, Message message) => Act(turn => _node.Receive(turn, new NodeId(from), message));

    private void Tick() => Act(turn => _node.Fire(turn, HeartbeatProtocol.Tick.Create()));

    private void Wait(int milliseconds) => _now += TimeSpan.FromMilliseconds(milliseconds);

    private void Act(Verb verb)
    {
        var effects = new DriverEffects(new RecordingEffects(_sent, _timers, _reports));
        verb(new Turn<DriverEffects>(new NodeId(0), _now, new KeyedRandom(1, 0), ref effects));
    }
}
