using GossipLab.Teaching.Lessons;
using GossipLab.Views.Links;

namespace GossipLab.Tests.Services.Lessons;

/// <summary>The lesson with which a returning learner continues.</summary>
public sealed class LessonPathTests
{
    private static readonly IReadOnlyList<Lesson> Lessons = new LessonCatalog().All;

    [Fact]
    public void A_new_learner_starts_with_the_first_lesson()
    {
        Assert.Equal(Lessons[0], LessonPath.New.Next(Lessons));
        Assert.Equal(0, LessonPath.New.StepOf(Lessons[0]));
    }

    [Fact]
    public void The_outline_has_each_story_before_its_lessons_and_says_what_a_chapter_builds_on()
    {
        var outline = LessonOutline.Of(new LessonCatalog().Stories.Concat(Lessons));

        Assert.Equal("one-value", Assert.Single(outline.OpeningStories).Slug);
        Assert.Equal("overlays", Assert.Single(outline.Chapters[^1].Stories).Slug);
        Assert.Equal("35 min · builds on chapter 1 and lesson 13", outline.Chapters[^1].Summary);
        Assert.All(outline.Chapters, chapter => Assert.NotEmpty(chapter.Lessons[0].BuildsOn));
    }

    [Fact]
    public void A_started_lesson_comes_before_a_new_one()
    {
        var path = new LessonPath(new Dictionary<string, int[]> { [Lessons[3].Slug] = [0, 2] });

        Assert.Equal(Lessons[3], path.Next(Lessons));
        Assert.Equal((2, 1), (path.CountOf(Lessons[3]), path.StepOf(Lessons[3])));
    }

    [Fact]
    public void Answering_only_the_last_step_does_not_complete_a_lesson()
    {
        var path = new LessonPath(new Dictionary<string, int[]> { [Lessons[0].Slug] = [Lessons[0].Steps.Count - 1] });

        Assert.False(path.IsOver(Lessons[0]));
        Assert.Equal(1, path.CountOf(Lessons[0]));
    }

    [Fact]
    public void No_lesson_is_left_when_all_are_complete()
    {
        var path = new LessonPath(Lessons.ToDictionary(
            lesson => lesson.Slug, lesson => Enumerable.Range(0, lesson.Steps.Count).ToArray()));

        Assert.Null(path.Next(Lessons));
        Assert.Equal(0, path.StepOf(Lessons[0]));
    }
}
