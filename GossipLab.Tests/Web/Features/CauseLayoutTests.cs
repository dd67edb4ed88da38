using System.Globalization;
using System.Text.RegularExpressions;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Causes;
using GossipLab.Simulation.Scenarios;
using GossipLab.Web.Features.Why;

namespace GossipLab.Tests.Web.Features;

/// <summary>The lines of a cause graph can be followed: no line runs behind a box that it does not connect.</summary>
public sealed partial class CauseLayoutTests
{
    [Fact]
    public void No_line_runs_behind_a_box_in_any_scenario_of_the_library()
    {
        var plots = ScenarioLibrary.All.SelectMany(entry => Answers(entry.Scenario))
            .Select(graph => CausePlot.Of(graph, isWhole: true)).ToList();

        Assert.InRange(plots.Sum(plot => plot.Edges.Count), 50, int.MaxValue); // Guards against an empty test.
        Assert.All(plots, plot => Assert.Empty(HiddenPoints(plot)));
    }

    // Asks why a node holds its value, and why it believes others dead.
    private static IEnumerable<CauseGraph> Answers(Scenario scenario)
    {
        var observer = new NodeId(scenario.Nodes - 1);
        CauseQuestion[] questions = [CauseQuestion.OfValue(observer), CauseQuestion.OfBelief(observer, new NodeId(0)),
            CauseQuestion.OfBelief(observer, new NodeId(3))];
        int[] moments = [6, 11, 20];
        if (scenario.Nodes > 64)
        {
            // Each answer is a run of its own, so a large cluster gets one question.
            (questions, moments) = scenario.Commands.FirstOrDefault(timed => timed.Command is KillNode) is { } kill
                ? ([CauseQuestion.OfBelief(observer, CommandValidator.NodeOf(kill.Command))], moments[^1..])
                : (questions[..1], moments[..1]);
        }

        foreach (var question in questions)
        {
            foreach (var seconds in moments)
            {
                var inquiry = new Inquiry(scenario, question, Instant.FromMilliseconds(seconds * 1_000));
                inquiry.Play(static () => true);
                if (inquiry.Explain() is { } graph)
                {
                    yield return graph;
                }
            }
        }
    }

    private static IEnumerable<string> HiddenPoints(CausePlot plot) =>
        from edge in plot.Edges
        from point in PointsOf(edge.Path)
        from box in plot.Boxes
        where box != edge.Cause && box != edge.Effect
            && point.X > box.X && point.X < box.X + box.Width
            && point.Y > box.Y && point.Y < box.Y + box.Height
        select $"{edge.Cause.Title} -> {edge.Effect.Title} behind {box.Title}";

    // Returns ten points of each segment of an SVG path of M, L and C.
    private static IEnumerable<(double X, double Y)> PointsOf(string path)
    {
        var from = (X: 0.0, Y: 0.0);
        foreach (Match part in Segment().Matches(path))
        {
            var numbers = part.Groups[2].Value.Split(' ')
                .Select(text => double.Parse(text, CultureInfo.InvariantCulture)).ToArray();
            var to = (X: numbers[^2], Y: numbers[^1]);
            for (var step = 1; part.Groups[1].Value != "M" && step <= 10; step++)
            {
                yield return part.Groups[1].Value == "L"
                    ? (from.X + (to.X - from.X) * step / 10, from.Y + (to.Y - from.Y) * step / 10)
                    : (Bezier(from.X, numbers[0], numbers[2], to.X, step / 10.0),
                        Bezier(from.Y, numbers[1], numbers[3], to.Y, step / 10.0));
            }

            from = to;
        }
    }

    private static double Bezier(double a, double b, double c, double d, double t) =>
        (1 - t) * (1 - t) * (1 - t) * a + 3 * (1 - t) * (1 - t) * t * b + 3 * (1 - t) * t * t * c + t * t * t * d;

    [GeneratedRegex("([MLC])([-0-9. ]+)")]
    private static partial Regex Segment();
}
