using System.Text;
using GossipLab.Teaching.Lessons;

namespace GossipLab.Web.Features.Lessons;

/// <summary>The endpoint for the files of lessons.</summary>
internal static class LessonDownloads
{
    /// <summary>Returns the unchanged text of a lesson file, for teachers who write their own lessons.</summary>
    public static IResult Get(string slug, LessonCatalog catalog) => catalog.Find(slug) is { } lesson
        ? Results.File(Encoding.UTF8.GetBytes(lesson.File), "application/yaml", $"{slug}.yaml") : Results.NotFound();
}
