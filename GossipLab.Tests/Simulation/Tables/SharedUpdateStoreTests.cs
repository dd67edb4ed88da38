using GossipLab.Core.Dissemination;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Engine.Tables;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using static GossipLab.Tests.TestKit.TestUpdates;

namespace GossipLab.Tests.Simulation.Tables;

/// <summary>
/// Updates are stored once for a whole cluster. Packets carry their numbers if no observer keeps the packets.
/// </summary>
public sealed class SharedUpdateStoreTests
{
    private readonly SharedUpdateStore _updates = new() { PacksNumbers = true };

    [Fact]
    public void Equal_updates_are_stored_once()
    {
        var first = _updates.Add(Suspect(1, 1, from: 9));
        var other = _updates.Add(Suspect(1, 1, from: 8));

        Assert.Equal(first, _updates.Add(Suspect(1, 1, from: 9)));
        Assert.NotEqual(first, other);
        Assert.Equal("suspect n1 inc 1 from n8", _updates[other].ToString());
    }

    [Fact]
    public void A_packet_of_numbers_gives_the_stored_updates_and_their_size()
    {
        var queue = new RumorQueue(_updates);
        queue.Add(Suspect(1, 1, from: 9));
        queue.Add(Alive(2, 3));

        var packet = queue.Take(MessageSize.CompoundPartBytes, budget: 1_000, limit: 8);
        var written = Message.Gossip(MemberUpdates.Of(packet.Items));

        Assert.IsType<PacketUpdates>(packet.Records);
        Assert.Equal(["alive n2 inc 3 from n2", "suspect n1 inc 1 from n9"], Said(packet));
        Assert.Equal(MessageSize.Of(written, default), MessageSize.Of(Message.Gossip(packet), default));
    }

    [Fact]
    public void Packets_taken_in_a_batch_equal_packets_taken_one_by_one()
    {
        var (together, single) = (new RumorQueue(_updates), new RumorQueue(_updates));
        foreach (var (subject, transmits) in new[] { (1, 0), (2, 3), (3, 5) })
        {
            together.Add(Suspect(subject, 1, from: 9), transmits);
            single.Add(Suspect(subject, 1, from: 9), transmits);
        }

        while (single.Count > 0)
        {
            var packets = 3;
            var taken = Said(together.Take(2, budget: 1_000, limit: 7, ref packets));
            for (; packets > 0; packets--)
            {
                Assert.Equal(taken, Said(single.Take(2, budget: 1_000, limit: 7)));
            }

            Assert.Equal(single.ToArray(), together.ToArray());
        }
    }

    [Fact]
    public void A_copy_keeps_its_updates_when_either_store_receives_more()
    {
        var number = _updates.Add(Dead(1, 1, from: 9));
        var copy = _updates.ForCopy();

        var later = _updates.Add(Dead(2, 1, from: 9));
        var otherwise = copy.Add(Dead(3, 1, from: 9));

        Assert.Equal(later, otherwise);
        Assert.Equal("dead n1 inc 1 from n9", copy[number].ToString());
        Assert.Equal(("dead n2 inc 1 from n9", "dead n3 inc 1 from n9"),
            (_updates[later].ToString(), copy[otherwise].ToString()));
    }

    [Fact]
    public void Unused_updates_are_dropped_and_can_be_stored_again()
    {
        for (var from = 0; from < 10_000; from++)
        {
            _updates.Add(Suspect(1, 1, from));
        }

        _updates.DropUnused([5_000]);

        Assert.InRange(_updates.AllocatedCount, 2, 600);
        Assert.Equal("suspect n1 inc 1 from n5000", _updates[5_000].ToString());
        Assert.Equal("suspect n1 inc 1 from n7", _updates[_updates.Add(Suspect(1, 1, from: 7))].ToString());
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void Random_scenarios_give_the_same_result_whether_packets_carry_numbers_or_updates(ulong batch)
    {
        var end = Instant.FromMilliseconds(60_000);
        for (var seed = 0ul; seed < 25; seed++)
        {
            var scenario = RandomScenarios.Of(batch * 1_000 + seed);
            scenario = scenario with { Node = scenario.Node with { MembershipKind = MembershipKind.Swim } };
            var numbers = new SimulatedCluster(scenario, EngineOptimizations.All with { MaxOldUpdates = 20 });
            var updates = new SimulatedCluster(scenario, new TraceHash());
            numbers.RunUntil(end);
            updates.RunUntil(end);

            Assert.True(StateOf(updates) == StateOf(numbers), ScenarioJson.Write(scenario));
        }
    }

    private static IEnumerable<string> Said(MemberUpdates packet) =>
        packet.Items.ToArray().Select(update => update.ToString());

    private static string StateOf(SimulatedCluster cluster) => string.Join('\n', Enumerable.Range(0, cluster.NodeCount)
        .Select(node => cluster.View(new NodeId(node)).Membership!)
        .Select(view => $"{string.Join(' ', view.Members)} {string.Join(' ', view.Rumors)}")
        .Prepend($"{cluster.EventCount} {cluster.Counters.Sent} {cluster.Counters.Bytes}"));
}
