using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Teaching.Lessons;

namespace GossipLab.Tests.Services.Labs.Narration;

/// <summary>The arrows that show who told whom.</summary>
public sealed class InfectionTreeTests
{
    [Fact]
    public void A_replica_that_takes_over_loses_the_arrow_from_its_old_primary()
    {
        var run = new LabRun(new LessonCatalog().Find("the-primary-that-woke-up")!.Steps[0].Scenario); // It exists.

        run.RunWhile(Instant.FromMilliseconds(5_000), static () => true);
        Assert.Equal(2, run.Narrator.Trees.OfValue(new NodeId(0)).Sender);

        run.RunWhile(Instant.FromMilliseconds(19_500), static () => true);
        Assert.Equal(0, run.Narrator.Trees.OfValue(new NodeId(0)).Sender);
    }

    [Fact]
    public void The_Redis_node_that_counts_a_majority_is_the_root_of_the_arrows()
    {
        var step = new LessonCatalog().Find("killed-is-not-frozen")!.Steps[0]; // In the library.
        var scene = new LessonAttempt(step, step.Scenario).SceneAt(0);
        var run = new LabRun(scene.Scenario);

        run.RunWhile(scene.End.GetValueOrDefault(), static () => true);

        // A sender is its index plus 1: n4 has told n1, whose vote was the last one.
        Assert.Equal(5, run.MarkOf(new NodeId(1)).ToldBy);
        Assert.Equal(0, run.MarkOf(new NodeId(4)).ToldBy);
    }
}
