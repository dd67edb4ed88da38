using GossipLab.Labs.Clusters;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Stories;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.Lessons;

/// <summary>A story is a file like a lesson. An invalid one is rejected with a line and a reason.</summary>
public sealed class StoryFileTests
{
    private static readonly string Example = Repository.Read("docs/guide/STORIES.md").ReplaceLineEndings("\n")
        .Split("```yaml\n")[1].Split("```")[0];

    [Fact]
    public void The_example_of_the_guide_is_a_valid_story()
    {
        Faults.AssertNone(LessonCatalog.Check(Example, out var lesson).Select(error => error.ToString()));
        Assert.Equal(["Freeze a node", "Wake it"], lesson?.Story?.Chapters);
    }

    [Theory]
    [InlineData("until: dead", "until: gone", "until must be one of done, joined, told, informed, suspected")]
    [InlineData("until: dead", "until: partitioned", "\"A long pause\": the nodes did not form sides")]
    [InlineData("do: pause-node", "do: slow-node", "do: use one of set-value, kill-node")]
    [InlineData("do: pause-node", "do: set-value", "scenario commands[0].value: ")]
    [InlineData("node: 2", "node: 16", "node must be a whole number from 0 to 15")]
    [InlineData("node: 2", "node: 9", "\"A long pause\": ")]
    [InlineData("nodes: 4", "nodes: 17", "nodes: a story can have at most 16")]
    [InlineData("Freeze {node}", "Freeze {nod}", "button: a story knows {node}, {running}, {value}, {values}")]
    [InlineData("read: true", "read: always", "read must be true or false")]
    [InlineData("chapters:", "steps: []\nchapters:", "a file has either steps (a lesson) or chapters (a story)")]
    [InlineData("kind: swim", "kind: static", "\"A long pause\": not all running nodes believe n2 dead")]
    [InlineData("nodes: 4", "nodes: 16\n  dissemination: { intervalMs: 10, fanOut: 16, pushUnwritten: true }",
        "\"A long pause\": the story has more than 100,000 events")]
    public void An_error_has_a_line_and_a_reason(string right, string wrong, string reason)
    {
        var errors = LessonCatalog.Check(Example.Replace(right, wrong, StringComparison.Ordinal), out var lesson);

        Assert.Null(lesson);
        Assert.Contains(errors, error => error.Line > 1 && error.Reason.StartsWith(reason, StringComparison.Ordinal));
    }

    [Fact]
    public void A_step_can_wait_until_each_side_of_a_partition_believes_the_other_dead()
    {
        var file = Example[..Example.IndexOf("  - title: Wake it", StringComparison.Ordinal)]
            .Replace("do: pause-node", "do: create-partition, name: wall, side: [0, 1]", StringComparison.Ordinal)
            .Replace("until: dead", "until: partitioned", StringComparison.Ordinal);
        Faults.AssertNone(LessonCatalog.Check(file, out var lesson).Select(error => error.ToString()));
        var run = new StoryRun();

        var end = lesson!.Story!.Steps.Select(step => run.Play(step, step.SuggestedNode)).ToList()[^1].Outcome.State;

        Assert.All(
            from observer in end.Running
            from member in end.Running
            where observer / 2 != member / 2
            select end.Beliefs.Belief(observer, member),
            belief => Assert.Equal(ObservedBelief.Dead, belief));
    }

    [Fact]
    public void A_story_has_at_most_40_steps()
    {
        var steps = string.Concat(Enumerable.Repeat("      - { title: Wait, text: Nothing happens. }\n", 40));

        var errors = LessonCatalog.Check(Example + steps, out _);

        Assert.Equal("steps: a chapter must have at least 1, and a story at most 40", Assert.Single(errors).Reason);
    }

    [Fact]
    public void The_built_in_story_reaches_every_goal_with_any_choice_of_nodes()
    {
        var story = new LessonCatalog().Stories[0].Story!;

        Faults.AssertNone(
            from writer in Enumerable.Range(0, 4)
            from withOptional in Enumerable.Range(0, 2).Select(number => number == 1)
            from victim in Enumerable.Range(0, withOptional ? 8 : 4)
            let run = new StoryRun()
            from step in story.Steps
            where withOptional || !step.IsOptional
            let problem = run.Play(step, step.SuggestedNode is null ? null : new(step.Chapter == 1 ? writer : victim))
                .Outcome.Problem
            where problem is not null
            select $"set at n{writer}, kill n{victim}, {step.Title}: {problem}");
    }
}
