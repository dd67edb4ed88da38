using GossipLab.Screens.Hosting;
using GossipLab.Screens.Pages;
using GossipLab.Teaching.Courses;
using GossipLab.Teaching.Lessons;

namespace GossipLab.Screens.Parts;

/// <summary>A lesson or story that was read from the files of the site.</summary>
internal sealed record OpenLesson(Lesson Lesson, SiteLesson Stored)
{
    /// <summary>Reads a lesson or story; null if the site has none with that slug.</summary>
    public static async Task<OpenLesson?> ReadAsync(ScreenHost host, string slug)
    {
        if (await host.ReadAsync(SiteLesson.PathOf(slug), SiteJson.Default.SiteLesson) is not { } stored)
        {
            return null;
        }

        LessonCatalog.Read(stored.File, out var lesson);
        return lesson is null ? null : new OpenLesson(lesson, stored);
    }

    /// <summary>Returns the course, with the stored answers of other seeds.</summary>
    public Course ToCourse() => Course.Of(Lesson, new LessonOptions { FindBand = FindBand });

    private LessonBand? FindBand(CoursePosition position) =>
        Stored.Bands.FirstOrDefault(band => band.Step == position.Step && band.Variation == position.Variation)
            ?.ToBand();
}
