using System.Globalization;
using GossipLab.Teaching.Courses;
using GossipLab.Teaching.Lessons;

namespace GossipLab.Views.Links;

/// <summary>The step that an address names, for example <c>lesson=rumor&amp;step=2</c>.</summary>
/// <param name="Lesson">The lesson or story.</param>
/// <param name="Position">The step, with the choices in a story or the variation or seed in a lesson.</param>
internal sealed record LessonLink(Lesson Lesson, CoursePosition Position)
{
    /// <summary>Reads the lesson step from an address.</summary>
    /// <returns>The step, clamped to the existing steps; null without a known lesson.</returns>
    public static LessonLink? Read(Uri address, LessonCatalog catalog)
    {
        var values = LinkQuery.Read(address);
        if (!values.TryGetValue(LinkKeys.Lesson, out var slug) || catalog.Find(slug) is not { } lesson)
        {
            return null;
        }

        var index = Math.Clamp(NumberOf(values.GetValueOrDefault(LinkKeys.Step)), 1, lesson.StepCount) - 1;
        return new LessonLink(lesson, PositionIn(address, lesson, index));
    }

    /// <summary>Returns a step with the choices, variation or seed of an address. An invalid one is none.</summary>
    /// <param name="address">The address.</param>
    /// <param name="lesson">The lesson or story.</param>
    /// <param name="index">The index of an existing step, from 0.</param>
    public static CoursePosition PositionIn(Uri address, Lesson lesson, int index)
    {
        var values = LinkQuery.Read(address);
        var variation = NumberOf(values.GetValueOrDefault(PageRoutes.VariationKey));
        var hasVariation = lesson.Story is null && variation > 0 && variation <= lesson.Steps[index].Variations.Count;
        var choices = values.GetValueOrDefault(PageRoutes.ChoicesKey, "");
        var position = new CoursePosition(index) { Choices = choices };
        if (hasVariation)
        {
            return position with { Variation = variation - 1 };
        }

        var text = values.GetValueOrDefault(PageRoutes.SeedKey, "");
        var hasSeed = ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seed);
        return hasSeed && lesson.Story is null ? position with { Seed = seed } : position;
    }

    private static int NumberOf(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0;
}
