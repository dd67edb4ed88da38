using GossipLab.Core.Protocol;
using GossipLab.Simulation.Causes;
using GossipLab.Views.Why;

namespace GossipLab.Web.Features.Why;

/// <summary>A box of the cause graph.</summary>
internal sealed record PlotBox(int Id, string Mark, string Title)
{
    /// <summary>The lines of text in the box.</summary>
    public required IReadOnlyList<string> Lines { get; init; }

    /// <summary>The last lines, which say whether a fault is shown to be a cause; none for other boxes.</summary>
    public required IReadOnlyList<string> Verdict { get; init; }

    /// <summary>Whether it is a fault that no re-run has shown to be a cause. Its lines have no arrowhead.</summary>
    public required bool IsUnconfirmed { get; init; }

    /// <summary>The width in pixels.</summary>
    public required double Width { get; init; }

    /// <summary>The height in pixels, with room for all lines.</summary>
    public double Height => Math.Max(Lines.Count + Verdict.Count, 2) * 16 + 14;

    /// <summary>The x coordinate of the left edge.</summary>
    public double X { get; set; }

    /// <summary>The y coordinate of the upper edge.</summary>
    public double Y { get; set; }
}

/// <summary>A line from a cause to its effect. The label names the nodes that forwarded the update.</summary>
internal sealed record PlotEdge(PlotBox Cause, PlotBox Effect, string Label)
{
    /// <summary>The line as SVG path data.</summary>
    public string Path { get; set; } = "";

    /// <summary>The arrowhead as SVG path data.</summary>
    public string Head { get; set; } = "";

    /// <summary>The x coordinate of the label's center.</summary>
    public double LabelX { get; set; }

    /// <summary>The y coordinate of the label's center.</summary>
    public double LabelY { get; set; }
}

/// <summary>
/// An explanation as a drawing: the event in question on the right, its original causes on the left. Nodes that only
/// forwarded an update appear in the label of a line, missing answers with the same reason share one box, and secondary
/// causes appear only in the list.
/// </summary>
internal sealed class CausePlot
{
    /// <summary>Maximum number of boxes until the visitor asks for all of them.</summary>
    public const int FewBoxes = 9;

    // In pixels. With the narrow sizes, two layers fit a phone.
    private const double BoxWidth = 188, NarrowBoxWidth = 124, LayerGap = 48, NarrowLayerGap = 24;
    private const double Padding = 10, LetterWidth = 6;

    private readonly CauseGraph _graph;
    private readonly Dictionary<int, PlotBox> _boxes = [];
    private readonly List<PlotEdge> _edges = [];
    private readonly int _max;
    private readonly IReadOnlyList<Counterfactual> _results;

    private CausePlot(CauseGraph graph, int most, IReadOnlyList<Counterfactual> results)
    {
        _results = results;
        IsNarrow = graph.Nodes.All(node => node.Depth <= 1);
        _graph = graph;
        _max = most;
    }

    /// <summary>The explanation that is drawn.</summary>
    public CauseGraph Graph => _graph;

    /// <summary>Whether all causes lead directly to the event, and the drawing is made to fit a phone.</summary>
    public bool IsNarrow { get; }

    /// <summary>The boxes.</summary>
    public IReadOnlyCollection<PlotBox> Boxes => _boxes.Values;

    /// <summary>The lines.</summary>
    public IReadOnlyList<PlotEdge> Edges => _edges;

    /// <summary>Number of omitted boxes.</summary>
    public int Hidden { get; private set; }

    /// <summary>The width of the drawing, in pixels.</summary>
    public double Width { get; private set; }

    /// <summary>The height of the drawing, in pixels.</summary>
    public double Height { get; private set; }

    /// <summary>Creates the drawing of an explanation.</summary>
    /// <param name="graph">The explanation.</param>
    /// <param name="isWhole">Whether all boxes are drawn.</param>
    /// <param name="results">The changes that were tried so far; null for none.</param>
    public static CausePlot Of(CauseGraph graph, bool isWhole, IReadOnlyList<Counterfactual>? results = null)
    {
        var plot = new CausePlot(graph, isWhole ? int.MaxValue : FewBoxes, results ?? []);
        plot.Draw();
        return plot;
    }

    // Breadth-first, so that the most distant causes are omitted. Commands are always drawn.
    private void Draw()
    {
        var open = new Queue<CauseNode>([_graph.Root]);
        BoxOf(_graph.Root, _graph.Root.Text);
        while (open.TryDequeue(out var node))
        {
            foreach (var step in PlotStep.From(_graph, node))
            {
                var isKnown = _boxes.ContainsKey(step.Cause.Id);
                if (!isKnown && _boxes.Count >= _max && step.Cause.Form != CauseForm.Command)
                {
                    Hidden++;
                    continue;
                }

                _edges.Add(new PlotEdge(BoxOf(step.Cause, step.Text), _boxes[node.Id], step.Label));
                if (!isKnown)
                {
                    open.Enqueue(step.Cause);
                }
            }
        }

        (Width, Height) = CauseLayout.Arrange(_boxes.Values, _edges, IsNarrow ? NarrowLayerGap : LayerGap);
    }

    private PlotBox BoxOf(CauseNode node, string text)
    {
        if (!_boxes.TryGetValue(node.Id, out var box))
        {
            var width = IsNarrow ? NarrowBoxWidth : BoxWidth;
            var needsTrial = _graph.NeedsTrial(node);
            var isConfirmed = _results.Any(result => result.Flips && result.Change.Includes(node.Removal));
            var verdict = isConfirmed ? WhyText.Confirmed : WhyText.Unconfirmed;
            box = new PlotBox(node.Id, MarkOf(node), text)
            {
                Lines = Wrap(text, width),
                Verdict = needsTrial ? Wrap(verdict, width) : [],
                IsUnconfirmed = needsTrial && !isConfirmed,
                Width = width,
            };
            _boxes.Add(node.Id, box);
        }

        return box;
    }

    private static string MarkOf(CauseNode node) => node.Form switch
    {
        CauseForm.Effect when node is { OwnRule: not null, Belief: { } belief and not MemberState.Left } =>
            belief.ToString().ToLowerInvariant(),
        CauseForm.Effect => node.Rule switch
        {
            Rule.DeadAccepted or Rule.SuspicionTimeout => "dead",
            Rule.SuspectAccepted or Rule.SuspectConfirmed => "suspect",
            Rule.AliveAccepted or Rule.AliveClearsSuspect or Rule.AliveRevives or Rule.SelfRefuted => "alive",
            _ => "effect",
        },
        CauseForm.Absence => "absence",
        CauseForm.Command => "command",
        _ => "effect",
    };

    // A unit stays with its number.
    private static List<string> WordsOf(string text)
    {
        var words = new List<string>();
        foreach (var word in text.Split(' '))
        {
            if (words.Count > 0 && word.TrimEnd(':', ',') is "s" or "ms" or "%")
            {
                words[^1] += $" {word}";
            }
            else
            {
                words.Add(word);
            }
        }

        return words;
    }

    private static List<string> Wrap(string text, double width)
    {
        var lineLength = (width - 2 * Padding) / LetterWidth;
        var lines = new List<string> { "" };
        foreach (var word in WordsOf(text))
        {
            if (lines[^1].Length > 0 && lines[^1].Length + word.Length >= lineLength)
            {
                lines.Add("");
            }

            lines[^1] += lines[^1].Length > 0 ? $" {word}" : word;
        }

        return lines;
    }
}
