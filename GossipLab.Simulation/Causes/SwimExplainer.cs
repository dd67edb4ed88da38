using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <summary>
/// Adds the causes that only SWIM's rules know: failed probes, expired suspicions, and updates that did not arrive.
/// </summary>
/// <param name="graph">The graph that gets the causes.</param>
/// <param name="record">The recorded events.</param>
/// <param name="scenario">The scenario of the run.</param>
/// <param name="machines">The faults of its machines.</param>
internal sealed partial class SwimExplainer(
    CauseGraphBuilder graph, RunRecord record, Scenario scenario, MachineFaultHistory machines)
{
    /// <summary>Adds the causes of an event, if its rule is a timeout of SWIM.</summary>
    /// <returns>Whether the event is explained.</returns>
    public bool TryExplain(CauseNode node, TraceEntry entry)
    {
        switch (entry.What.Rule)
        {
            case Rule.SuspicionTimeout: ExplainTimeout(node, entry); return true;
            case Rule.ProbeFailed: ExplainFailedProbe(node, entry); return true;
            case Rule.ProbeIndirect: ExplainIndirectProbe(node, entry); return true;
            default: return false;
        }
    }

    private void ExplainTimeout(CauseNode node, TraceEntry entry)
    {
        var observer = entry.Stamp.Node;
        var subject = entry.What.Subject;
        var began = record.LastBefore(entry.Stamp.Id, other => other.Kind == TraceKind.Reported
            && other.Stamp.Node == observer && other.What.Subject == subject
            && other.What.Rule == Rule.SuspectAccepted);
        if (began is null)
        {
            graph.AddMore(node);
            return;
        }

        graph.AddEvent(node, began);
        var confirmations = 0;
        foreach (var other in record.Between(began.Stamp.Id, entry.Stamp.Id))
        {
            if (other.Kind == TraceKind.Reported && other.Stamp.Node == observer && other.What.Subject == subject
                && other.What.Rule == Rule.SuspectConfirmed)
            {
                confirmations++;
                graph.AddEvent(node, other);
            }
        }

        var lasted = CommandText.Span(entry.Stamp.At - began.Stamp.At);
        graph.AddLeaf(node, CauseForm.Setting,
            $"the suspicion lasted {lasted}, with {CausePhrases.Number(confirmations)} "
            + $"{(confirmations == 1 ? "confirmation" : "confirmations")} and SuspicionMultiplier "
            + CausePhrases.Number(scenario.Node.Membership.SuspicionMultiplier));
        AddNoRefutation(node, began, entry);
    }

    // A refutation that arrived in time would have ended the suspicion.
    private void AddNoRefutation(CauseNode death, TraceEntry began, TraceEntry end)
    {
        var observer = end.Stamp.Node;
        var subject = end.What.Subject;
        var obstacle = FindMissingRefutation(observer, subject, began, end);
        graph.Add(death, new CauseNode
        {
            Form = CauseForm.Absence,
            Key = $"refutation:{observer}:{subject}:{began.Stamp.At}",
            Text = $"no refutation reached {observer} by {CausePhrases.Time(end.Stamp.At)}: {obstacle.Text}",
            At = end.Stamp.At,
            Node = observer,
            Rule = Rule.SelfRefuted,
            IsNeeded = true,
            Removal = obstacle.Removal,
        }, absence => graph.AddObstacle(absence, obstacle));
    }

    private Obstacle FindMissingRefutation(NodeId observer, NodeId subject, TraceEntry began, TraceEntry end)
    {
        var refuted = record.LastBefore(end.Stamp.Id, other => other.Kind == TraceKind.Reported
            && other.Stamp.Node == subject && other.What.Rule == Rule.SelfRefuted
            && other.What.Number > began.What.Number);
        if (refuted is not null)
        {
            var told = Telling(observer, subject, began, end).Where(way => way.FindUpdate(subject)
                is { State: MemberState.Alive } update && update.Incarnation.Number > began.What.Number);
            return FirstObstacle(told, end) is { } way
                ? way with { Text = $"{subject} had refuted at {CausePhrases.Time(refuted.Stamp.At)}, and {way.Text}" }
                : new Obstacle($"{subject} had refuted at {CausePhrases.Time(refuted.Stamp.At)}, and no node had told "
                    + $"{observer} yet", CauseForm.Timer);
        }

        foreach (var kind in (ReadOnlySpan<MachineFaultKind>)[MachineFaultKind.Down, MachineFaultKind.Paused])
        {
            if (machines.Find(subject, kind, end.Stamp.At) is { } period)
            {
                var state = kind == MachineFaultKind.Down ? "was not running" : "was paused";
                var text = $"{subject} {state} from {CausePhrases.Time(period.From)} and received no messages";
                return new Obstacle(text, CauseForm.ActualState)
                {
                    Command = period.Command, Removal = RunChange.Without(period.Command),
                };
            }
        }

        var accused = Telling(subject, subject, began, end).Where(way =>
            way.FindUpdate(subject) is { State: MemberState.Suspect or MemberState.Dead });
        return FirstObstacle(accused, end) is { } accusation
            ? accusation with { Text = $"{subject} had not received the accusation: {accusation.Text}" }
            : new Obstacle($"no node had told {subject} about the accusation", CauseForm.Timer);
    }

    private IEnumerable<MessageHistory> Telling(NodeId to, NodeId about, TraceEntry from, TraceEntry before)
    {
        foreach (var sent in record.Between(from.Stamp.Id, before.Stamp.Id))
        {
            if (sent.Kind == TraceKind.Sent && sent.Flight.To == to
                && record.Messages.TryGetValue(sent.Flight.Id, out var way) && way.FindUpdate(about) is not null)
            {
                yield return way;
            }
        }
    }

    private Obstacle? FirstObstacle(IEnumerable<MessageHistory> ways, TraceEntry end)
    {
        foreach (var way in ways)
        {
            if (graph.Named(way, end) is { } obstacle)
            {
                return obstacle;
            }
        }

        return null;
    }
}
