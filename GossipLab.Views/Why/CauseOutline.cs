using GossipLab.Simulation.Causes;

namespace GossipLab.Views.Why;

/// <summary>A line of an explanation, with its secondary causes.</summary>
/// <param name="Depth">The indentation level. It increases by one where several causes were needed together.</param>
/// <param name="Node">The cause or effect that the line describes.</param>
/// <param name="Details">Random draws, settings, timers and initial states that contributed.</param>
/// <param name="Needs">The number of following causes that were all needed; no remark is shown for 0 or 1.</param>
internal sealed record OutlineLine(int Depth, CauseNode Node, IReadOnlyList<string> Details, int Needs);

/// <summary>
/// An explanation as a list. A chain of single causes is not indented; where several causes were needed, each one
/// starts a chain of its own.
/// </summary>
internal static class CauseOutline
{
    /// <summary>Maximum indentation level.</summary>
    public const int MaxDepth = 6;

    /// <summary>Returns the lines, starting with the event that the question is about.</summary>
    public static IReadOnlyList<OutlineLine> Of(CauseGraph graph)
    {
        var lines = new List<OutlineLine>();
        Add(graph, graph.Root, 0, lines, []);
        return lines;
    }

    private static void Add(CauseGraph graph, CauseNode node, int depth, List<OutlineLine> lines, HashSet<int> told)
    {
        told.Add(node.Id);
        var causes = node.Causes.Select(place => graph.Nodes[place]).ToArray();
        var steps = causes.Where(cause => !IsDetail(cause) && !told.Contains(cause.Id)).ToArray();
        var details = causes.Where(IsDetail).Select(cause => cause.Text)
            .Where(text => !node.Text.Contains(text, StringComparison.Ordinal)).ToArray();
        lines.Add(new OutlineLine(depth, node, details, steps.Length));
        var next = Math.Min(steps.Length > 1 ? depth + 1 : depth, MaxDepth);
        foreach (var step in steps)
        {
            if (!told.Contains(step.Id))
            {
                Add(graph, step, next, lines, told);
            }
        }
    }

    private static bool IsDetail(CauseNode node) =>
        node.Form is CauseForm.Timer or CauseForm.Setting or CauseForm.Chance or CauseForm.Start
            or CauseForm.ActualState;
}
