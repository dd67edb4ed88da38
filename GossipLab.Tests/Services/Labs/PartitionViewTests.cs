using GossipLab.Benchmarks.Pictures;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;
using GossipLab.Web.Features.Nodes;

namespace GossipLab.Tests.Services.Labs;

/// <summary>The panels of a lab in which 8 is set in one half at 30 s, and 9 in the other at 46 s.</summary>
public sealed class PartitionViewTests
{
    private static readonly Scenario Conflict = FaultyVisits.SetInHalf with
    {
        Commands =
        [
            .. FaultyVisits.SetInHalf.Commands.Append(new(At(46), new SetValue(new(10), 9))).OrderBy(timed => timed.At),
        ],
    };

    [Fact]
    public async Task The_curve_does_not_add_up_conflicting_values()
    {
        await using var lab = await LabRig.OpenAtAsync(Conflict, At(59));

        Assert.Equal([8, 8], lab.View.Values.Select(held => held.Holders));
        Assert.Equal(8, lab.View.Curve.Where(point => point.At > At(31)).Max(point => point.Informed));
    }

    [Fact]
    public void The_rounds_of_a_conflicting_value_count_from_its_own_set()
    {
        var run = new LabRun(Conflict);

        run.RunWhile(At(47), static () => true);

        var rounds = Enumerable.Range(8, 8).Select(index => (int)run.Narrator.Trees.OfValue(new NodeId(index)).Round);
        Assert.Contains(1, rounds);
        Assert.DoesNotContain(rounds, round => round > 5); // The arrows of 7 have up to 5.
    }

    [Fact]
    public async Task The_inspector_does_not_say_that_a_member_that_came_back_was_alive_all_the_time()
    {
        await using var lab = await LabRig.OpenAtAsync(Conflict, At(128));

        await lab.SelectAsync(new NodeId(2));

        var otherHalf = lab.View.SelectedBeliefs.Where(row => row.Subject.Index >= 8).ToList();
        Assert.All(otherHalf, row => Assert.Equal(ObservedBelief.Alive, row.Belief));
        Assert.DoesNotContain(otherHalf, row => row.Since < At(60));
    }

    /// <summary>Alone, n5 gets no answers, so Lifeguard lets each of its probes last for 8 intervals.</summary>
    [Fact]
    public void The_next_tick_is_not_called_the_next_probe_while_a_long_one_runs()
    {
        var run = new LabRun(FaultyVisits.OneCutOff);
        run.RunWhile(At(30), static () => true);
        var membership = run.Cluster.View(new NodeId(5)).Membership!; // It runs SWIM.

        var facts = MembershipText.Facts(membership, At(30), isUp: true, isSwim: true);

        Assert.Contains(("Next probe", "after this one"), facts);
    }

    private static Instant At(int seconds) => Instant.FromMilliseconds(1_000 * seconds);
}
