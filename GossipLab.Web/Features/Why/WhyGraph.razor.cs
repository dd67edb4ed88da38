using System.Globalization;
using System.Net;
using System.Text;
using GossipLab.Simulation.Causes;
using GossipLab.Views.Why;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Why;

/// <summary>
/// The explanation as a drawing, with causes on the left and the event in question on the right. The list has the same
/// content.
/// </summary>
public sealed partial class WhyGraph
{
    private CausePlot _plot = null!; // Set before the first render.
    private bool _isWhole;
    private int _flips;

    /// <summary>The explanation.</summary>
    [Parameter, EditorRequired]
    public CauseGraph Graph { get; set; } = null!;

    /// <summary>The changes that were tried so far. They decide which faults are drawn as causes.</summary>
    [Parameter]
    public IReadOnlyList<Counterfactual> Results { get; set; } = [];

    protected override void OnParametersSet() => Lay(_isWhole);

    private void Lay(bool isWhole)
    {
        var flips = Graph.HasPossibleCauses ? Results.Count(result => result.Flips) : 0;
        if (_plot is null || !ReferenceEquals(_plot.Graph, Graph) || _isWhole != isWhole || _flips != flips)
        {
            _flips = flips;
            _isWhole = isWhole;
            _plot = CausePlot.Of(Graph, isWhole, Results);
        }
    }

    private static string MarkOf(PlotBox box) => box.IsUnconfirmed ? "unconfirmed" : "";

    private static string N(double number) => number.ToString("0.#", CultureInfo.InvariantCulture);

    // Written as a string, because Razor treats a lower-case text element as its own syntax.
    private static string LabelOf(PlotEdge edge)
    {
        var x = N(edge.LabelX);
        var y = edge.LabelY;
        return $"""<text class="label" x="{x}" y="{N(y - 2)}" text-anchor="middle">{WhyText.ToldBy}</text>"""
            + $"""<text class="label" x="{x}" y="{N(y + 11)}" text-anchor="middle">"""
            + $"{WebUtility.HtmlEncode(edge.Label)}</text>";
    }

    private static string LinesOf(PlotBox box)
    {
        var text = new StringBuilder();
        string[] lines = [.. box.Lines, .. box.Verdict];
        var top = box.Y + box.Height / 2 - (lines.Length - 1) * 8 + 4;
        for (var line = 0; line < lines.Length; line++)
        {
            var style = line < box.Lines.Count ? "" : "trial";
            text.Append($"""<text class="{style}" x="{N(box.X + 10)}" y="{N(top + line * 16)}">""")
                .Append(WebUtility.HtmlEncode(lines[line])).Append("</text>");
        }

        return text.ToString();
    }
}
