using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <content>Explains the timeouts of the catalog's protocols: what happened to the awaited messages.</content>
internal sealed partial class CauseGraphBuilder
{
    private const int MaxMissing = 5;

    private void ExplainMissing(CauseNode node, TraceEntry entry, MessageType awaited)
    {
        var observer = entry.Stamp.Node;
        var subject = entry.What.Subject;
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
