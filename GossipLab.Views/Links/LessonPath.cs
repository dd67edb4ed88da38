using GossipLab.Teaching.Courses;
using GossipLab.Teaching.Lessons;

namespace GossipLab.Views.Links;

/// <summary>Finds the next lesson and step for a learner, based on the answered steps.</summary>
/// <param name="done">The indexes of the answered steps, from 0, by lesson slug.</param>
public sealed class LessonPath(IReadOnlyDictionary<string, int[]> done)
{
    /// <summary>The path of a learner who has not answered any step.</summary>
    public static LessonPath New { get; } = new(new Dictionary<string, int[]>());

    /// <summary>Whether no step was answered yet.</summary>
    public bool IsNew => done.Count == 0;

    /// <summary>Returns the address of a step of a lesson or a story.</summary>
    /// <param name="lesson">The lesson or story.</param>
    /// <param name="index">The index of the step, from 0.</param>
    public static string AddressOf(Lesson lesson, int index)
    {
        ArgumentNullException.ThrowIfNull(lesson);
        return lesson.Story is null ? PageRoutes.Step(lesson.Slug, index) : PageRoutes.StoryStep(lesson.Slug, index);
    }

    /// <summary>Returns the address of a step of the lesson or story of a slide, with the reader's choices.</summary>
    public static string AddressOf(Slide slide, int index)
    {
        if (slide.Story is not null)
        {
            return PageRoutes.StoryStep(slide.Lesson.Slug, index, slide.Position.Choices ?? "");
        }

        var step = PageRoutes.Step(slide.Lesson.Slug, index);
        return index == slide.Index ? step + PageRoutes.RunQuery(slide.Position, '?') : step;
    }

    /// <summary>Returns the address of a slide on the presenter's page or on the embedded one.</summary>
    public static string On(string page, Slide slide) => PageRoutes.LessonOn(page, slide.Lesson.Slug, slide.Position);

    /// <summary>Returns the number of answered steps of a lesson.</summary>
    public int CountOf(Lesson lesson)
    {
        ArgumentNullException.ThrowIfNull(lesson);
        return done.GetValueOrDefault(lesson.Slug, []).Count(step => step < lesson.StepCount);
    }

    /// <summary>Returns whether all steps of a lesson were answered.</summary>
    public bool IsOver(Lesson lesson) => CountOf(lesson) == lesson.StepCount;

    /// <summary>Returns the index of the first unanswered step of a lesson; 0 if all were answered.</summary>
    public int StepOf(Lesson lesson) =>
        IsOver(lesson) ? 0
            : Enumerable.Range(0, lesson.StepCount).Except(done.GetValueOrDefault(lesson.Slug, [])).First();

    /// <summary>Returns the next lesson, preferably one already begun; null if all are complete.</summary>
    public Lesson? Next(IReadOnlyList<Lesson> lessons)
    {
        var open = lessons.Where(lesson => !IsOver(lesson)).ToList();
        return open.Find(lesson => CountOf(lesson) > 0) ?? open.FirstOrDefault();
    }
}
