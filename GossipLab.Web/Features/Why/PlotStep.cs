using System.Globalization;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Causes;

namespace GossipLab.Web.Features.Why;

/// <summary>A step from an effect to the next cause that is drawn.</summary>
/// <param name="Cause">The cause.</param>
/// <param name="Text">The text of its box.</param>
/// <param name="Label">The nodes that forwarded the update, or empty.</param>
internal sealed record PlotStep(CauseNode Cause, string Text, string Label)
{
    /// <summary>Returns the causes of an effect that are drawn.</summary>
    public static IEnumerable<PlotStep> From(CauseGraph graph, CauseNode effect)
    {
        var absences = new List<CauseNode>();
        foreach (var cause in effect.Causes.Select(place => graph.Nodes[place])
            .SelectMany(cause => ReplaceFailedProbe(graph, cause)))
        {
            switch (cause.Form)
            {
                case CauseForm.Absence: absences.Add(cause); break;
                case CauseForm.Message when graph.HasPossibleCauses:
                    foreach (var step in FollowCopies(graph, cause))
                    {
                        yield return step;
                    }

                    break;
                case CauseForm.Start when graph.HasPossibleCauses:
                    yield return new PlotStep(cause, cause.Text, "");
                    break;
                case CauseForm.Message: yield return FollowMessages(graph, cause); break;
                case CauseForm.Effect or CauseForm.Command: yield return new PlotStep(cause, cause.Text, ""); break;
            }
        }

        foreach (var same in absences.GroupBy(absence => ReasonOf(graph, absence)))
        {
            yield return OfAbsences([.. same]);
        }
    }

    // A failed probe is replaced by the missing answers that caused it.
    private static IEnumerable<CauseNode> ReplaceFailedProbe(CauseGraph graph, CauseNode cause) =>
        cause is { Form: CauseForm.Effect, Rule: Rule.ProbeFailed }
            ? cause.Causes.Select(place => graph.Nodes[place]) : [cause];

    private static PlotStep FollowMessages(CauseGraph graph, CauseNode message)
    {
        var tellers = new List<string>();
        for (var node = message; ; )
        {
            tellers.Insert(0, node.Node.ToString());
            var source = node.Causes.Select(place => graph.Nodes[place]).FirstOrDefault(IsDrawn);
            if (source is null)
            {
                return new PlotStep(node, node.Text, "");
            }

            if (source.Causes.Select(place => graph.Nodes[place]).FirstOrDefault(CarriesUpdate) is not { } next)
            {
                return new PlotStep(source, source.Text, Shorten(tellers));
            }

            node = next;
        }
    }

    // The way of a broadcast is one line. The faults and the requests on that way did not tell, and get their own.
    private static List<PlotStep> FollowCopies(CauseGraph graph, CauseNode last)
    {
        var tellers = new List<string>();
        var steps = new List<PlotStep>();
        for (var copy = last; ; )
        {
            tellers.Insert(0, copy.Node.ToString());
            var causes = CausesOf(graph, copy);
            var requests = causes.Where(CarriesUpdate).SelectMany(request => CausesOf(graph, request)).Where(IsDrawn);
            var others = causes.Where(cause => cause.Form == CauseForm.Command).Concat(requests);
            steps.AddRange(others.Select(cause => new PlotStep(cause, cause.Text, "")));
            var source = causes.Find(cause => cause.Form == CauseForm.Effect);
            if (source is not null && CausesOf(graph, source).Find(CarriesUpdate) is { } next)
            {
                copy = next;
                continue;
            }

            // Without a source, the explanation ends at this copy, and its causes are drawn from there.
            return source is null ? [new PlotStep(copy, copy.Text, "")]
                : [new PlotStep(source, source.Text, Shorten(tellers)), .. steps.DistinctBy(step => step.Cause.Id)];
        }
    }

    private static List<CauseNode> CausesOf(CauseGraph graph, CauseNode effect) =>
        [.. effect.Causes.Select(place => graph.Nodes[place])];

    private static string Shorten(List<string> tellers) => tellers.Count <= 3
        ? string.Join(" → ", tellers)
        : string.Create(CultureInfo.InvariantCulture, $"{tellers[0]} +{tellers.Count - 2} {tellers[^1]}");

    private static bool IsDrawn(CauseNode node) => node.Form is CauseForm.Effect or CauseForm.Command;

    // Returns whether the node learned the update from a message: the first cause is then the message.
    private static bool CarriesUpdate(CauseNode node) => node.Form == CauseForm.Message;

    private static string ReasonOf(CauseGraph graph, CauseNode absence) =>
        absence.Causes.Select(place => graph.Nodes[place]).FirstOrDefault() is { Form: CauseForm.Command } command
        && absence.Rule is Rule.ProbeStarted or Rule.ProbeIndirect
            ? command.Key : absence.Key;

    private static PlotStep OfAbsences(CauseNode[] same)
    {
        if (same.Length == 1)
        {
            return new PlotStep(same[0], same[0].Text, "");
        }

        var reason = same[0].Text[(same[0].Text.LastIndexOf(':') + 1)..].Trim();
        return new PlotStep(same[0],
            string.Create(CultureInfo.InvariantCulture, $"{same.Length} answers are missing: {reason}"), "");
    }
}
