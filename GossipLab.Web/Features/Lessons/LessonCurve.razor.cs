using System.Globalization;
using GossipLab.Teaching.Lessons;
using GossipLab.Teaching.Lessons.Questions;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Lessons;

/// <summary>Draws several curves over the same points, with the learner's curve on top.</summary>
public sealed partial class LessonCurve
{
    private static readonly IReadOnlyList<int> Grid = [0, 25, 50, 75, 100]; // In percent, from the top.

    [Parameter, EditorRequired]
    public LessonCurvePlot Plot { get; set; } = null!;

    /// <summary>Content placed over the plot, in the same size.</summary>
    [Parameter]
    public RenderFragment? ChildContent { get; set; }

    private string BandPoints => string.Join(' ', Plot.Band.Select((band, point) => Place(point, band.High)).Concat(
        Plot.Band.Select((band, point) => Place(point, band.Low)).Reverse()));

    private string Description => Plot.Run.Count == 0 ? LessonText.EmptyCurve
        : LessonText.CurveDescription(string.Join(", ", Plot.Run.Select(Phrase.FormatNumber)));

    private static string Number(int percent) => percent.ToString(CultureInfo.InvariantCulture);

    private string TickAt(int percent) => Phrase.FormatNumber(Plot.Max * (100 - percent) / 100);

    private string Points(IReadOnlyList<double> heights) =>
        string.Join(' ', heights.Select((height, point) => Place(point, height)));

    private string Place(int point, double height) => string.Create(CultureInfo.InvariantCulture,
        $"{(point + 0.5) / Plot.Names.Count * 100:0.##},{100 - Math.Clamp(height / Plot.Max, 0, 1) * 100:0.##}");
}
