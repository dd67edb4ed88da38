using System.Globalization;
using System.Net;
using System.Text;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Services.Sweeps;

/// <summary>
/// The parts that a drawing needs when it is not on a page: a title, a description of the runs, and a legend.
/// </summary>
internal static class SweepFrame
{
    private const int Left = 64;
    private const int KeyLine = 404;
    private const int Sample = 24;

    /// <summary>The height that the frame adds above the drawing.</summary>
    public const int Above = 64;

    /// <summary>The height of a drawing with its frame.</summary>
    public const int High = Above + 420;

    /// <summary>Returns the SVG elements of the frame.</summary>
    /// <param name="picture">The data of the drawing.</param>
    public static string Write(SweepPicture picture)
    {
        var text = new StringBuilder();
        var plan = picture.Plan;
        AppendText(text, (Left, -36), SweepChartText.MetricName(plan.Metric), " font-size=\"18\" font-weight=\"600\"");
        AppendText(text, (Left, -14), SweepChartText.Played(plan, Scenario.EngineVersion), " fill=\"#4a5561\"");
        if (plan.Y is not null)
        {
            AppendText(text, (Left, KeyLine), SweepChartText.HeatKey);
            return text.ToString();
        }

        var x = Left;
        AppendLegend(text, ref x, "stroke=\"#095dad\" stroke-width=\"3\"", SweepChartText.Median);
        AppendLegend(text, ref x, "stroke=\"#095dad\" stroke-opacity=\".25\" stroke-width=\"12\"",
            SweepChartText.BandKey);
        AppendLegend(text, ref x, "stroke=\"#964761\" stroke-width=\"3\" stroke-dasharray=\"5 4\"",
            SweepChartText.BytesKey);
        if (picture.Model.Any(model => model is not null))
        {
            AppendLegend(text, ref x, "stroke=\"#48535f\" stroke-width=\"3\" stroke-dasharray=\"7 5\"",
                SweepChartText.Model);
        }

        return text.ToString();
    }

    private static void AppendLegend(StringBuilder text, ref int x, string stroke, string word)
    {
        text.Append(CultureInfo.InvariantCulture, $"<path d=\"M{x} {KeyLine - 5}h{Sample}\" {stroke}/>");
        AppendText(text, (x + Sample + 6, KeyLine), word);
        x += Sample + 30 + 13 * word.Length / 2;
    }

    private static void AppendText(StringBuilder text, (int X, int Y) at, string word, string style = "") =>
        text.Append(
        CultureInfo.InvariantCulture, $"<text x=\"{at.X}\" y=\"{at.Y}\"{style}>{WebUtility.HtmlEncode(word)}</text>");
}
