using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.Labs;

/// <summary>
/// The predicted effect of a message item matches its actual effect, in hundreds of random deliveries.
/// </summary>
public sealed class PayloadTests
{
    [Fact]
    public void Items_marked_as_known_change_no_belief_and_new_items_do()
    {
        var (known, updates) = (0, 0);
        for (ulong number = 0; number < 40; number++)
        {
            var scenario = RandomScenarios.Of(number);
            if (scenario.Node.MembershipKind == MembershipKind.Swim)
            {
                var (here, there) = Play(scenario);
                (known, updates) = (known + here, updates + there);
            }
        }

        Assert.True(known > 200, $"{known} known");
        Assert.True(updates > 50, $"{updates} new");
    }

    // Each delivery is predicted just before it happens, and then compared with the report of the receiver.
    private static (int Known, int Updates) Play(Scenario scenario)
    {
        var (known, updates) = (0, 0);
        var told = new Arrivals();
        var cluster = new SimulatedCluster(scenario, told);
        for (var step = 0; step < 3_000 && cluster.NextDue < Instant.FromMilliseconds(20_000); step++)
        {
            var next = cluster.InFlight().Where(one => one.Flight.DueAt == cluster.NextDue
                    && one.Message.Updates.Count > 0 && IsPlain(cluster, one.Flight.To))
                .Select(one => (one.Flight, Items: PayloadItem.Of(cluster, one.Flight, one.Message))).ToList();
            told.Begin();
            cluster.Step();
            var arrived = next.Where(one => told.Flight == one.Flight.Id).ToList();
            foreach (var item in arrived.SelectMany(one => one.Items).Where(item => item.Value is null))
            {
                var changed = told.Changed.Contains(item.Update.Subject);
                var repeated = arrived[0].Items.Count(other => other.Update.Subject == item.Update.Subject) > 1;
                if (!repeated && item.Effect == UpdateEffect.Known)
                {
                    Assert.False(changed, $"{scenario.Name} at {cluster.Now}: {item.Update} was known");
                    known++;
                }
                else if (!repeated && item.Effect == UpdateEffect.New)
                {
                    Assert.True(changed, $"{scenario.Name} at {cluster.Now}: {item.Update} was new");
                    updates++;
                }
            }
        }

        return (known, updates);
    }

    private static bool IsPlain(SimulatedCluster cluster, NodeId node) =>
        cluster.Condition(node) is { IsUp: true, IsPaused: false, HasLeft: false } condition
        && condition.ProcessingDelay == TimeSpan.Zero;

    private sealed class Arrivals : IMessageObserver
    {
        public long Flight { get; private set; }

        public HashSet<NodeId> Changed { get; } = [];

        public void Begin()
        {
            Flight = 0;
            Changed.Clear();
        }

        public void OnArrived(in TraceStamp stamp, in Flight flight, in Message message) => Flight = flight.Id;

        public void OnReported(in TraceStamp stamp, in NodeEvent what)
        {
            if (what.Kind == NodeEventKind.BeliefChanged)
            {
                Changed.Add(what.Subject);
            }
        }

        public void OnCommand(in TraceStamp stamp, ClusterCommand command)
        {
        }

        public void OnSent(in TraceStamp stamp, in Flight flight, in Message message)
        {
        }

        public void OnLost(in TraceStamp stamp, in Flight flight, in Message message, LossReason reason, Instant at)
        {
        }
    }
}
