using GossipLab.Teaching.Courses;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Questions;
using GossipLab.Tests.Services.Classes;

namespace GossipLab.Tests.Services.Lessons;

/// <summary>"Try again" asks the same question for another run, and says of that run only what was checked.</summary>
public sealed class TryAgainTests
{
    // With one peer per round, n1 is the first to be told in about one of three runs.
    private const string ByChance = """
        slug: by-chance
        number: 20
        title: By chance
        goal: Peers are selected at random.
        minutes: 1
        takeaway: Peers are selected at random.
        scenario:
          nodes: 4
          dissemination: { mode: push, fanOut: 1, intervalMs: 1000, phase: lock-step }
          membership: { kind: static }
          commands: [ { atMs: 100, do: set-value, node: 0, value: 7 } ]
        steps:
          - title: The first peer
            text: n0 has a new value.
            until: informed == 2
            at_most: 60
            ask: { kind: node, text: "Who gets it first?", answer: last_informed }
            explain: n0 told n1.
            claims: [ { says: n0 told n1, when: value(n1) == 7 } ]
        """;

    public static TheoryData<string> Slugs => [.. ClassRig.Lessons.All.Select(lesson => lesson.Slug)];

    [Theory]
    [MemberData(nameof(Slugs))]
    public void Each_step_is_tried_again_with_a_new_seed_and_its_own_explanation(string slug)
    {
        var lesson = ClassRig.Lessons.Find(slug)!;
        foreach (var (index, step) in lesson.Steps.Index())
        {
            var cursor = new CourseCursor(Course.Of(lesson));
            cursor.Apply(new CourseRequest.GoTo(new CoursePosition(index)));
            Finish(cursor);

            cursor.Apply(new CourseRequest.TryAgain());
            var asked = cursor.Describe();
            var done = Finish(cursor);

            Assert.Equal((SlidePhase.Waiting, ""), (asked.Phase, asked.Answer));
            Assert.True(asked.Position.Seed > step.Scenario.Seed + LessonBand.Seeds);
            Assert.Equal(asked.Position.Seed, done.Scene?.Scenario.Seed);
            Assert.DoesNotContain("In the original run", done.Result, StringComparison.Ordinal);
        }
    }

    [Fact]
    public void A_second_click_changes_nothing_and_each_further_attempt_has_another_seed()
    {
        var cursor = new CourseCursor(Course.Of(Read()));
        cursor.Apply(new CourseRequest.GoTo(new CoursePosition(0)));
        var seeds = new List<ulong?>();

        for (var attempt = 0; attempt < 3; attempt++)
        {
            Finish(cursor);
            cursor.Apply(new CourseRequest.TryAgain());
            seeds.Add(cursor.Describe().Position.Seed);

            Assert.Empty(cursor.Apply(new CourseRequest.TryAgain()));
        }

        Assert.Distinct(seeds);
        Assert.Equal("n1", Finish(cursor).Answer);
    }

    [Fact]
    public void A_seed_for_which_a_claim_is_false_gets_the_explanation_of_the_original_run()
    {
        var step = Read().Steps[0];
        var explanations = new SortedSet<string>(StringComparer.Ordinal);

        foreach (var seed in Enumerable.Range(100, 20))
        {
            var attempt = new LessonAttempt(step, step.Scenario with { Seed = (ulong)seed });
            attempt.Play(null);
            explanations.Add($"{attempt.Answer == new LessonAnswer(1)}: {attempt.Explanation}");
        }

        Assert.Equal(["False: In the original run: n0 told n1.", "True: n0 told n1."], explanations);
    }

    private static Lesson Read()
    {
        Assert.Empty(LessonCatalog.Read(ByChance, out var lesson));
        return lesson!;
    }

    private static Slide Finish(CourseCursor cursor)
    {
        cursor.Apply(new CourseRequest.Answer(null));
        cursor.Apply(new CourseRequest.Skip());
        cursor.Note(cursor.Scene, hasEnded: true);
        return cursor.Describe();
    }
}
