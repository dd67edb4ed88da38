using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;

namespace GossipLab.Core.Simulation.Causes;

/// <content>Explains expired suspicions and the timeouts of other protocols.</content>
internal sealed partial class CauseGraphBuilder
{
    private const int MaxMissing = 5;

    private void ExplainTimeout(CauseNode node, TraceEntry entry)
    {
        var (observer, subject) = (entry.Stamp.Node, entry.What.Subject);
        var began = _record.LastBefore(entry.Stamp.Id, other => other.Kind == TraceKind.Reported
            && other.Stamp.Node == observer && other.What.Subject == subject
            && other.What.Rule == Rule.SuspectAccepted);
        if (began is null)
        {
            AddMore(node);
            return;
        }

        AddEvent(node, began);
        var confirmations = 0;
        foreach (var other in _record.Between(began.Stamp.Id, entry.Stamp.Id))
        {
            if (other.Kind == TraceKind.Reported && other.Stamp.Node == observer && other.What.Subject == subject
                && other.What.Rule == Rule.SuspectConfirmed)
            {
                confirmations++;
                AddEvent(node, other);
            }
        }

        var lasted = CommandText.Span(entry.Stamp.At - began.Stamp.At);
        AddLeaf(node, CauseForm.Setting, $"the suspicion lasted {lasted}, with {CausePhrases.Number(confirmations)} "
            + $"{(confirmations == 1 ? "confirmation" : "confirmations")} and SuspicionMultiplier "
            + CausePhrases.Number(_scenario.Node.Membership.SuspicionMultiplier));
        AddNoRefutation(node, began, entry);
    }

    // A refutation that arrived in time would have ended the suspicion.
    private void AddNoRefutation(CauseNode death, TraceEntry began, TraceEntry end)
    {
        var (observer, subject) = (end.Stamp.Node, end.What.Subject);
        var obstacle = FindMissingRefutation(observer, subject, began, end);
        Add(death, new CauseNode
        {
            Form = CauseForm.Absence,
            Key = $"refutation:{observer}:{subject}:{began.Stamp.At}",
            Text = $"no refutation reached {observer} by {CausePhrases.Time(end.Stamp.At)}: {obstacle.Text}",
            At = end.Stamp.At,
            Node = observer,
            Rule = Rule.SelfRefuted,
            IsNeeded = true,
            Removal = obstacle.Removal,
        }, absence => AddObstacle(absence, obstacle));
    }

    private Obstacle FindMissingRefutation(NodeId observer, NodeId subject, TraceEntry began, TraceEntry end)
    {
        var refuted = _record.LastBefore(end.Stamp.Id, other => other.Kind == TraceKind.Reported
            && other.Stamp.Node == subject && other.What.Rule == Rule.SelfRefuted
            && other.What.Number > began.What.Number);
        if (refuted is not null)
        {
            var told = Telling(observer, subject, began, end).Where(way => UpdateIn(way, subject)
                is { State: MemberState.Alive } update && update.Incarnation.Number > began.What.Number);
            return FirstObstacle(told, end) is { } way
                ? way with { Text = $"{subject} had refuted at {CausePhrases.Time(refuted.Stamp.At)}, and {way.Text}" }
                : new Obstacle($"{subject} had refuted at {CausePhrases.Time(refuted.Stamp.At)}, and no node had told "
                    + $"{observer} yet", CauseForm.Timer);
        }

        foreach (var kind in (ReadOnlySpan<MachineFaultKind>)[MachineFaultKind.Down, MachineFaultKind.Paused])
        {
            if (_machines.Find(subject, kind, end.Stamp.At) is { } period)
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
            UpdateIn(way, subject) is { State: MemberState.Suspect or MemberState.Dead });
        return FirstObstacle(accused, end) is { } accusation
            ? accusation with { Text = $"{subject} had not received the accusation: {accusation.Text}" }
            : new Obstacle($"no node had told {subject} about the accusation", CauseForm.Timer);
    }

    private IEnumerable<MessageHistory> Telling(NodeId to, NodeId about, TraceEntry from, TraceEntry before)
    {
        foreach (var sent in _record.Between(from.Stamp.Id, before.Stamp.Id))
        {
            if (sent.Kind == TraceKind.Sent && sent.Flight.To == to
                && _record.Messages.TryGetValue(sent.Flight.Id, out var way) && UpdateIn(way, about) is not null)
            {
                yield return way;
            }
        }
    }

    private Obstacle? FirstObstacle(IEnumerable<MessageHistory> ways, TraceEntry end)
    {
        foreach (var way in ways)
        {
            if (Named(way, end) is { } obstacle)
            {
                return obstacle;
            }
        }

        return null;
    }

    private void ExplainMissing(CauseNode node, TraceEntry entry, MessageType awaited)
    {
        var (observer, subject) = (entry.Stamp.Node, entry.What.Subject);
        bool IsAwaited(TraceEntry other, TraceKind kind) => other.Kind == kind && other.Flight.From == subject
            && other.Flight.To == observer && other.Message.Type == awaited;
        var heard = _record.LastBefore(entry.Stamp.Id, other => IsAwaited(other, TraceKind.Arrived));
        var missing = _record.Between(heard?.Stamp.Id ?? 0, entry.Stamp.Id)
            .Where(other => IsAwaited(other, TraceKind.Sent)).TakeLast(MaxMissing).ToArray();
        foreach (var sent in missing)
        {
            if (_record.Messages.TryGetValue(sent.Flight.Id, out var way) && Named(way, entry) is { } obstacle)
            {
                AddMissing(node, sent, awaited, obstacle);
            }
        }

        if (missing.Length == 0)
        {
            var since = heard is null ? "" : $" since {CausePhrases.Time(heard.Flight.SentAt)}";
            AddSilence(node, entry, $"{subject} sent {observer} no {awaited.Name}{since}");
        }

        foreach (var setting in _scenario.Protocol?.Settings.Where(own => own.Trial?.Rule == entry.What.Rule) ?? [])
        {
            var value = setting.Get(_scenario.Node) is TimeSpan span
                ? CommandText.Span(span) : SettingText.Write(setting, _scenario.Node);
            AddLeaf(node, CauseForm.Setting, $"{setting.Name} is {value}");
        }
    }

    private void AddMissing(CauseNode node, TraceEntry sent, MessageType type, Obstacle obstacle) => Add(node, new()
    {
        Form = CauseForm.Absence,
        Key = FormattableString.Invariant($"awaited:{sent.Flight.From}:{sent.Flight.To}:{sent.Stamp.At.Microseconds}"),
        Text = $"the {type.Name} sent at {CausePhrases.Time(sent.Stamp.At)} did not arrive: {obstacle.Text}",
        At = sent.Stamp.At,
        Node = sent.Flight.To,
        Event = sent.Stamp.Id,
        Removal = obstacle.Removal,
    }, absence => AddObstacle(absence, obstacle));

    private void AddSilence(CauseNode node, TraceEntry entry, string text)
    {
        var subject = entry.What.Subject;
        var period = _machines.Find(subject, MachineFaultKind.Down, entry.Stamp.At)
            ?? _machines.Find(subject, MachineFaultKind.Paused, entry.Stamp.At);
        Add(node, new CauseNode
        {
            Form = CauseForm.Absence,
            Key = $"silence:{node.Node}:{subject}",
            Text = period is null ? text : $"{text}: {_machines.DescribeState(subject, entry.Stamp.At)}",
            At = entry.Stamp.At,
            Node = subject,
            Removal = period is null ? null : RunChange.Without(period.Command),
            IsNeeded = period is not null,
        }, absence =>
        {
            if (period is not null)
            {
                AddCommand(absence, period.Command);
            }
        });
    }
}
