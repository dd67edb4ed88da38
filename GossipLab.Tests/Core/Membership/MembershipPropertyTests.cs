using CsCheck;
using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Protocols.Heartbeat;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Core.Membership;

/// <summary>Properties that hold for any input. A failing sample prints its seed; CsCheck_Seed reproduces it.</summary>
public sealed class MembershipPropertyTests
{
    [Fact]
    public void No_message_makes_a_node_throw() =>
        AnyInput.Anything.Array[1, 60].Sample(
            inputs =>
            {
                var rig = new NodeRig(known: [1, 2, 3, 4]);
                foreach (var input in inputs)
                {
                    input(rig);
                    CheckCounts(rig);
                }

                Assert.NotNull(rig.Node.View());
            },
            iter: 600);

    [Fact]
    public void No_message_makes_a_heartbeat_node_throw() =>
        Gen.Select(Gen.Int[-1, 200_000], AnyInput.Messages).Array[1, 60].Sample(
            messages =>
            {
                var node = new HeartbeatNode(new NodeContext(new NodeId(0), new(), new StaticRoster(1), default));
                var effects = new DriverEffects(new RecordingEffects([], [], []));
                var turn = new Turn<DriverEffects>(new NodeId(0), Instant.Zero, new KeyedRandom(1, 0), ref effects);
                node.Start(turn, []);
                foreach (var (from, message) in messages)
                {
                    node.Receive(turn, new NodeId(from), message);
                }
            },
            iter: 500);

    [Fact]
    public void The_incarnation_of_a_record_never_falls() =>
        AnyInput.LikelyUpdates.Array[1, 80].Sample(
            updates =>
            {
                var rig = new NodeRig(known: [1, 2, 3, 4, 5, 6]);
                var before = Incarnations(rig);
                foreach (var update in updates)
                {
                    rig.Hear(update);
                    var after = Incarnations(rig);
                    Assert.All(before.Zip(after), pair => Assert.True(pair.First <= pair.Second));
                    before = after;
                }
            },
            iter: 1000);

    [Fact]
    public void A_refutation_overrides_every_received_accusation() =>
        Gen.Select(Gen.UInt[0, 1000], Gen.Int[0, 3]).Array[1, 50].Sample(
            accusations =>
            {
                var rig = new NodeRig();
                foreach (var (incarnation, kind) in accusations)
                {
                    rig.Hear(kind switch
                    {
                        0 => TestUpdates.Suspect(0, incarnation, from: 1),
                        1 => TestUpdates.Dead(0, incarnation, from: 1),
                        2 => TestUpdates.Left(0, incarnation),
                        _ => TestUpdates.Alive(0, incarnation) with { Meta = new MemberMeta("forged") },
                    });
                    Assert.True(rig.Node.Incarnation.Number > incarnation);
                    Assert.Equal(rig.Node.Incarnation, rig.Member(0).Incarnation);
                    Assert.Equal(MemberState.Alive, rig.StateOf(0));
                }
            },
            iter: 1000);

    [Fact]
    public void An_update_is_never_sent_more_often_than_the_limit() =>
        Gen.Select(AnyInput.LikelyUpdates, Gen.Int[0, 3]).Array[1, 120].Sample(
            steps =>
            {
                var rig = new NodeRig(known: [1, 2, 3, 4, 5, 6]);
                var told = new Dictionary<MemberUpdate, int>();
                foreach (var (update, step) in steps)
                {
                    Tell(rig, update, step);
                    Count(rig, told);
                    Assert.All(told.Values, times => Assert.InRange(times, 0, 4));
                }
            },
            iter: 1000);

    [Fact]
    public void A_member_dies_only_by_a_dead_update_or_a_suspicion_timeout() =>
        AnyInput.Anything.Array[1, 60].Sample(
            inputs =>
            {
                var rig = new NodeRig(known: [1, 2, 3, 4]);
                foreach (var input in inputs)
                {
                    input(rig);
                }

                var deaths = rig.Reports.Where(what => what.Kind == NodeEventKind.BeliefChanged
                    && what.State == MemberState.Dead && what.Rule != Rule.MemberReaped);
                Assert.All(deaths, death => Assert.True(death.Rule is Rule.DeadAccepted or Rule.SuspicionTimeout));
                Assert.All(
                    deaths.Where(death => death.Rule == Rule.SuspicionTimeout),
                    death => Assert.True(death.Value >= 4_000_000));
            },
            iter: 500);

    private static void Tell(NodeRig rig, in MemberUpdate update, int step)
    {
        switch (step)
        {
            case 0: rig.Tick(TimerKind.GossipTick); break;
            case 1: rig.Receive(1, Message.Ping(rig.Self, 1)); break;
            default: rig.Hear(update); break;
        }
    }

    // An update that is queued again, first as a confirmation and later as an accusation, is sent that many times
    // again.
    private static void Count(NodeRig rig, Dictionary<MemberUpdate, int> told)
    {
        foreach (var update in rig.Sent.SelectMany(sending => sending.Updates))
        {
            told[update] = told.GetValueOrDefault(update) + 1;
        }

        foreach (var rumor in rig.Rumors.Where(rumor => rumor.Transmits == 0))
        {
            told[rumor.Update] = 0;
        }

        rig.Clear();
    }

    private static uint[] Incarnations(NodeRig rig) =>
        [.. Enumerable.Range(0, 7).Select(id => rig.Member(id).Incarnation.Number)];

    private static void CheckCounts(NodeRig rig)
    {
        var members = rig.Node.View().Members;
        Assert.Equal(rig.Node.Roster.Count, members.Count);
        foreach (var state in Enum.GetValues<MemberState>())
        {
            Assert.Equal(members.Count(view => view.Member.State == state), rig.Node.CountOf(state));
        }

        Assert.All(members, view => Assert.Equal(view.Member.State == MemberState.Suspect, view.Suspicion is not null));
        Assert.Equal(members.Count, members.Select(view => view.Member.Id).Distinct().Count());
    }
}
