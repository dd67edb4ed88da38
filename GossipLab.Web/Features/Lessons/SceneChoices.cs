using GossipLab.Teaching.Courses;
using GossipLab.Teaching.Lessons;
using GossipLab.Web.Parts;

namespace GossipLab.Web.Features.Lessons;

/// <summary>The buttons for the runs of a step that compares several.</summary>
internal static class SceneChoices
{
    /// <summary>Returns a choice for each run, with its index as the value.</summary>
    public static List<Choice<int>> Of(Slide slide) =>
        [.. slide.SceneNames.Select((name, index) => new Choice<int>(index, name, LessonTestIds.ScenePrefix + index))];
}
