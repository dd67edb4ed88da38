using System.Globalization;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Lessons;
using GossipLab.Web.Features.Scenarios;
using Microsoft.AspNetCore.WebUtilities;

namespace GossipLab.Web.Pages.Learn;

/// <summary>The lesson step that an address names, for example <c>lesson=rumor&amp;step=2</c>.</summary>
/// <param name="Lesson">The lesson.</param>
/// <param name="Index">The index of the step, from 0.</param>
internal sealed record LessonLink(Lesson Lesson, int Index)
{
    /// <summary>The step of a lesson that is not a story.</summary>
    public LessonStep Step => Lesson.Steps[Index];

    /// <summary>The simulated time at which the step begins; null for the start of the run.</summary>
    public Instant? BeginsAt =>
        new LessonAttempt(Step, Step.Scenario).Start.EndedAt is var at && at > Instant.Zero ? at : null;

    /// <summary>The run with which a lab for the lesson is opened.</summary>
    public Scenario Scenario => Lesson.Story?.Steps[0].NewCluster ?? Step.Scenario;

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
        return new LessonLink(lesson, isNumber ? Math.Clamp(step, 1, lesson.StepCount) - 1 : 0);
    }
}
