using GossipLab.Core.Primitives;
using GossipLab.Labs.Playback;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Recordings;
using static System.FormattableString;

namespace GossipLab.Teaching.Classes;

/// <summary>What a student takes home. It has no nicknames, and no answer that the class has not seen.</summary>
/// <param name="Key">Equal for recordings that show the same, or whose runs differ by a few seconds.</param>
/// <param name="Plan">The parts.</param>
public sealed record ClassRecording(string Key, RecordingPlan Plan)
{
    /// <summary>Returns the stories that a class has opened, the questions it has finished, and its runs.</summary>
    /// <returns>Null if there is nothing yet.</returns>
    internal static ClassRecording? Of(SavedClass saved, LessonCatalog catalog)
    {
        var access = new StudentAccess(saved);
        ClassRecording? RecordingOf(ClassContent content)
        {
            if (catalog.Find(content.Slug) is not { } lesson)
            {
                return null;
            }

            if (lesson.Story is not null)
            {
                return new($"{lesson.Slug} {content.Choices}", RecordingPlan.Of(lesson, content.Choices));
            }

            var steps = Enumerable.Range(0, lesson.Steps.Count).Where(step => access.ShowsResult(lesson, step))
                .ToList();
            return steps.Count == 0
                ? null : new($"{lesson.Slug} {string.Join(',', steps)}", RecordingPlan.Of(lesson, steps: steps));
        }

        // An activity that the class has returned to is also among the earlier ones, with its choices of that time.
        var lessons = saved.Earlier.Where(one => !one.IsSameAs(saved.Content)).Append(saved.Content)
            .Select(RecordingOf).OfType<ClassRecording>();
        List<ClassRecording> all =
        [
            .. lessons.DistinctBy(one => one.Key),
            .. new[] { Of(access.LabRun, null), Of(access.NodeRun, ClassText.Nodes) }.OfType<ClassRecording>(),
        ];
        return all.Count <= 1 ? all.FirstOrDefault() : new(string.Join(';', all.Select(one => one.Key)),
            new RecordingPlan("class", ClassText.Recording, all.SelectMany(one => one.Plan.Parts)));
    }

    /// <summary>Returns the run of a saved lab; null if there is none.</summary>
    /// <param name="lab">The text of the saved lab.</param>
    /// <param name="title">The heading; null for the name of the scenario.</param>
    internal static ClassRecording? Of(string? lab, string? title)
    {
        if (lab is null || SavedLab.Read(lab) is not { } saved)
        {
            return null;
        }

        var edge = new Instant(saved.Playback.Edges[0].Microseconds);
        var plan = RecordingPlan.Of(saved.Played, edge);
        var heading = title ?? plan.Title;
        return new(Invariant($"{heading} {(long)edge.Seconds / 10} {saved.WriteRun()}"),
            plan with { Title = heading, Parts = plan.Parts.Select(part => part with { Title = heading }) });
    }
}
