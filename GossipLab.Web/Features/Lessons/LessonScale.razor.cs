using System.Globalization;
using GossipLab.Teaching.Lessons;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Lessons;

/// <summary>The learner's number, the result of this run and the band of other seeds on one number line.</summary>
public sealed partial class LessonScale
{
    private const double Left = 24;
    private const double Span = 272;
    private const double MinLabelDistance = 30;
    private const int LabelWidth = 60;
    private const double MinBandWidth = 18;

    [Parameter, EditorRequired]
    public LessonAttempt Attempt { get; set; } = null!;

    private AnswerRange Band => Attempt.Band.Range;

    private double? Answer => Attempt.Answer?.Value;

    private double? Prediction => Attempt.Prediction?.Value;

    private string BandStart => Number(Math.Min(Place(Band.Low), BandCenter - MinBandWidth / 2));

    private string BandWidth => Number(Math.Max(Place(Band.High) - Place(Band.Low), MinBandWidth));

    private double BandCenter => (Place(Band.Low) + Place(Band.High)) / 2;

    // In order of importance. A label that would overlap an earlier one is omitted.
    private List<double> Labels
    {
        get
        {
            var labels = new List<double>();
            foreach (var value in new[] { Answer, Prediction, Band.Low, Band.High }.OfType<double>())
            {
                if (labels.TrueForAll(other => Math.Abs(Place(other) - Place(value)) >= MinLabelDistance))
                {
                    labels.Add(value);
                }
            }

            return labels;
        }
    }

    private string X(double value) => Number(Place(value));

    private static string Number(double number) => number.ToString("0.#", CultureInfo.InvariantCulture);

    private double Place(double value)
    {
        double[] all = [Band.Low, Band.High, Answer ?? Band.Low, Prediction ?? Band.Low];
        var least = all.Min();
        var most = all.Max();
        return most > least ? Left + Span * (value - least) / (most - least) : Left + Span / 2;
    }
}
