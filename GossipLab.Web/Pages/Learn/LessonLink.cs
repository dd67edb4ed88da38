using System.Globalization;
using GossipLab.Teaching.Courses;
using GossipLab.Teaching.Lessons;
using GossipLab.Web.Features.Scenarios;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.WebUtilities;

namespace GossipLab.Web.Pages.Learn;

/// <summary>The step that an address names, for example <c>lesson=rumor&amp;step=2</c>.</summary>
/// <param name="Lesson">The lesson or story.</param>
/// <param name="Position">The step, and the choices in a story.</param>
internal sealed record LessonLink(Lesson Lesson, CoursePosition Position)
{
    /// <summary>Reads the lesson step from an address.</summary>
    /// <returns>The step, clamped to the existing steps; null without a known lesson.</returns>
    public static LessonLink? Read(Uri address, LessonCatalog catalog)
    {
        var values = QueryHelpers.ParseQuery(address.Query);
        if (!values.TryGetValue(LinkKeys.Lesson, out var slug) || catalog.Find(slug.ToString()) is not { } lesson)
        {
            return null;
        }

        var isNumber = int.TryParse(values.GetValueOrDefault(LinkKeys.Step), NumberStyles.None,
            CultureInfo.InvariantCulture, out var step);
        var index = isNumber ? Math.Clamp(step, 1, lesson.StepCount) - 1 : 0;
        var choices = values.GetValueOrDefault(PageRoutes.ChoicesKey).ToString();
        return new LessonLink(lesson, new CoursePosition(index) { Choices = choices });
    }
}
