using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Engine;
using GossipLab.Teaching.Courses;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Stories;
using GossipLab.Tests.Services.Labs;
using static GossipLab.Teaching.Courses.CourseRequest;

namespace GossipLab.Tests.Services.Lessons;

/// <summary>The story "Gossip without knowing everybody", and what a story with a broadcast can do.</summary>
public sealed class OverlayStoryTests
{
    private static readonly Lesson Lesson = new LessonCatalog().Stories[2];

    private static IReadOnlyList<StoryStep> Steps => Lesson.Story!.Steps;

    [Fact]
    public async Task Every_step_shows_its_measured_result()
    {
        await using var lab = LabRig.Open();
        var player = new CoursePlayer(Course.Of(Lesson), lab, new CoursePosition(0));
        var results = new List<string>();

        for (var index = 0; index < Lesson.StepCount; index++)
        {
            await player.SendAsync(new GoTo(new(index) { HasBegun = true }));
            Assert.Equal((SlidePhase.Done, LabStatus.Paused), (player.Slide.Phase, lab.View.Status));
            results.Add(player.Slide.Result);
        }

        Assert.StartsWith("n0 has 5 peers again", results[1], StringComparison.Ordinal);
        Assert.Equal("Copies of a message per node: flood 3.8; tree 1. No node got it twice.", results[5]);
        Assert.Equal("18 nodes have the message. The other 7 know only its id.", results[7]);
        Assert.DoesNotContain(results, result => result.Length == 0 || result.Contains('{'));
    }

    [Fact]
    public async Task A_step_with_a_moment_waits_just_before_it()
    {
        await using var lab = LabRig.Open();

        await new CoursePlayer(Course.Of(Lesson), lab, new CoursePosition(3)).Opened;

        Assert.Equal(new Instant(1_999_999), lab.View.Now);
    }

    [Theory]
    [InlineData("Spare links repair the tree", 20, 5, 5.2)]
    [InlineData("Gossip is the last resort", 7, 5.6, 6.6)]
    public void The_node_that_a_step_names_had_to_ask(string title, int index, double earliest, double latest)
    {
        var node = new NodeId(index);

        var message = ClusterAfter(title).Broadcasts!.Last!;

        Assert.InRange(message.ReceiptOf(node)!.Value.At.Seconds, earliest, latest);
        Assert.True(message.CameOnRequest(node));
    }

    [Theory]
    [InlineData("Two at once", false)]
    [InlineData("A tree for each sender", true)]
    public void The_way_of_a_message_stays_eager_only_with_a_tree_for_each_sender(string title, bool isWhole)
    {
        var cluster = ClusterAfter(title);
        var message = cluster.Broadcasts!.Last!;

        var styles = from index in Enumerable.Range(1, 25)
                     let node = new NodeId(index)
                     select cluster.PayloadLinks!.StyleOf(message.ReceiptOf(node)!.Value.From, node, new NodeId(0));

        Assert.Equal(isWhole, styles.All(style => style is { IsFaint: false }));
    }

    [Theory]
    [InlineData("No gaps", "a tree per sender", "one tree")]
    [InlineData("The price", "tree", "mesh")]
    [InlineData("The price", "mesh", "flood")]
    [InlineData("No need to wait", "mesh", "tree")]
    public void The_bars_show_what_the_result_says(string title, string shorter, string longer)
    {
        Assert.Null(StoryRun.Compare(Steps.Single(step => step.Title == title), null, out var bars));

        var numbers = bars.ToDictionary();
        Assert.True(1.4 * numbers[shorter] < numbers[longer]);
    }

    [Theory]
    [InlineData("atMs: 4500", "atMs: 4100", "\"Seven nodes wait\": atMs is not later than the end")]
    [InlineData("hold: 0.25", "hold: soon", "hold must be a number from 0 to 60")]
    [InlineData("nodes: 26", "nodes: 33", "nodes: a story can have at most 32")]
    [InlineData("why: { node: 20,", "why: { node: 20, key: k,", "why needs a key with many keys, and none otherwise")]
    public void An_error_has_a_line_and_a_reason(string right, string wrong, string reason)
    {
        var errors = LessonCatalog.Check(Lesson.File.Replace(right, wrong, StringComparison.Ordinal), out _);

        Assert.Contains(errors, error => error.Line > 1 && error.Reason.StartsWith(reason, StringComparison.Ordinal));
    }

    private static SimulatedCluster ClusterAfter(string title)
    {
        var run = new StoryRun();
        var count = Steps.TakeWhile(step => step.Title != title).Count() + 1;
        var scene = Steps.Take(count).Select(step => run.Play(step, null)).ToList()[^1];
        var cluster = new SimulatedCluster(scene.Scenario);
        cluster.RunUntil(scene.End);
        return cluster;
    }
}
