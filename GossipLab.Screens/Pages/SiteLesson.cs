using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Questions;

namespace GossipLab.Screens.Pages;

/// <summary>A lesson or story as the site stores it, with the runs of other seeds.</summary>
/// <param name="File">The text of the lesson file.</param>
/// <param name="Following">The slug of the next lesson, or of the next story; null for none.</param>
/// <param name="Bands">The answers of other seeds, for each step and variation that has some.</param>
public sealed record SiteLesson(string File, string? Following, IReadOnlyList<SiteBand> Bands)
{
    /// <summary>The title of <see cref="Following"/>; empty for none.</summary>
    public string FollowingTitle { get; init; } = "";

    /// <summary>Returns the path of the file for a lesson, within the files of the engine.</summary>
    public static string PathOf(string slug) => $"lessons/{Uri.EscapeDataString(slug)}.json";
}

/// <summary>The answers to a question with other seeds.</summary>
/// <param name="Step">The index of the step, from 0.</param>
/// <param name="Variation">The index of the variation; null for the step's own run.</param>
/// <param name="Answers">The numbers of each answer.</param>
public sealed record SiteBand(int Step, int? Variation, IReadOnlyList<IReadOnlyList<double>> Answers)
{
    /// <summary>Returns the complete band.</summary>
    public LessonBand ToBand() => new([.. Answers.Select(values => new LessonAnswer(values))], Answers.Count);
}

/// <summary>The runs of one detector in the chart of pauses.</summary>
/// <param name="Line">Its curve.</param>
/// <param name="Readings">The result in words for each position of the slider.</param>
public sealed record SitePauses(PauseLine Line, IReadOnlyList<string> Readings)
{
    /// <summary>The path of the file with all detectors, within the files of the engine.</summary>
    public const string FileName = "pauses.json";
}
