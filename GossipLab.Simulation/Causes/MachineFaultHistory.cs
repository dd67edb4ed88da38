using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <summary>Kind of a machine fault.</summary>
internal enum MachineFaultKind : byte
{
    Down,
    Paused,
    Slow,
    Left,
}

/// <summary>A period in which a machine had a fault, and the command that caused it.</summary>
internal sealed record MachineFaultPeriod(NodeId Node, MachineFaultKind Kind, Instant From, TraceEntry Command)
{
    public Instant Until { get; set; } = Instant.Max;

    /// <summary>The restart that ended it; null if none did.</summary>
    public TraceEntry? End { get; set; }

    public bool Covers(Instant at) => From <= at && at < Until;
}

/// <summary>
/// Machine faults of a run over time, derived from its commands. Commands that do not apply to the current state of a
/// node are ignored, as in the cluster.
/// </summary>
internal sealed class MachineFaultHistory
{
    private readonly List<MachineFaultPeriod> _periods = [];

    public MachineFaultHistory(IReadOnlyList<TraceEntry> commands)
    {
        foreach (var entry in commands)
        {
            Read(entry);
        }
    }

    /// <summary>All faults, in the order of their beginnings.</summary>
    public IReadOnlyList<MachineFaultPeriod> Periods => _periods;

    /// <summary>Returns the fault of a kind that a node has at a time, or null.</summary>
    public MachineFaultPeriod? Find(NodeId node, MachineFaultKind kind, Instant at) =>
        _periods.FindLast(period => period.Node == node && period.Kind == kind && period.Covers(at));

    /// <summary>
    /// Returns the latest time, up to a given one, at which a fault of a node ended; null if none has ended.
    /// </summary>
    public Instant? LastEnd(NodeId node, Instant at) =>
        _periods.Where(period => period.Node == node && period.Until <= at).Max(period => (Instant?)period.Until);

    /// <summary>Returns the last period of a node that a restart has ended; null if it has not restarted.</summary>
    public MachineFaultPeriod? LastRestarted(NodeId node) =>
        _periods.FindLast(period => period.Node == node && period.End is not null);

    /// <summary>Returns the last restart of a node with a new disk; null if there was none.</summary>
    public TraceEntry? LastNewDisk(NodeId node) =>
        _periods.FindLast(period => period.Node == node && period.End?.Command is RestartNode { KeepDisk: false })?.End;

    /// <summary>Returns the actual state of a machine at a time, as text.</summary>
    public string DescribeState(NodeId node, Instant at)
    {
        if (Find(node, MachineFaultKind.Down, at) is { } down)
        {
            return Find(node, MachineFaultKind.Left, at) is null
                ? $"{node} has not been running since {CausePhrases.Time(down.From)}"
                : $"{node} has left and has not been running since {CausePhrases.Time(down.From)}";
        }

        if (Find(node, MachineFaultKind.Paused, at) is { } paused)
        {
            return $"{node} is running but paused from "
                + $"{CausePhrases.Time(paused.From)}{CausePhrases.Until(paused.Until)}";
        }

        return Find(node, MachineFaultKind.Slow, at) is { } slow
            ? $"{node} is running but has been slow since {CausePhrases.Time(slow.From)}" : $"{node} is running";
    }

    private void Read(TraceEntry entry)
    {
        var at = entry.Stamp.At;
        var node = entry.Stamp.Node;
        var isDown = node.IsValid && Find(node, MachineFaultKind.Down, at) is not null;
        switch (entry.Command)
        {
            case KillNode when !isDown:
                // The process of a leaving node ends by itself.
                AddStop(node, at, Find(node, MachineFaultKind.Left, at)?.Command ?? entry);
                break;
            case RestartNode when isDown:
                Find(node, MachineFaultKind.Down, at)?.End = entry;
                End(node, at, MachineFaultKind.Down);
                End(node, at, MachineFaultKind.Left);
                break;
            case PauseNode pause when !isDown && Find(node, MachineFaultKind.Paused, at) is null:
                _periods.Add(new MachineFaultPeriod(node, MachineFaultKind.Paused, at, entry)
                {
                    Until = pause.Duration is { } span ? at + span : Instant.Max,
                });
                break;
            case ResumeNode when !isDown: End(node, at, MachineFaultKind.Paused); break;
            case SlowNode slow:
                End(node, at, MachineFaultKind.Slow);
                if (slow.Delay > TimeSpan.Zero)
                {
                    _periods.Add(new MachineFaultPeriod(node, MachineFaultKind.Slow, at, entry));
                }

                break;
            case LeaveNode when !isDown && Find(node, MachineFaultKind.Left, at) is null:
                // The end of the process is a separate command.
                _periods.Add(new MachineFaultPeriod(node, MachineFaultKind.Left, at, entry));
                break;
        }
    }

    private void AddStop(NodeId node, Instant at, TraceEntry entry)
    {
        End(node, at, MachineFaultKind.Paused);
        _periods.Add(new MachineFaultPeriod(node, MachineFaultKind.Down, at, entry));
    }

    private void End(NodeId node, Instant at, MachineFaultKind kind)
    {
        if (Find(node, kind, at) is { } period)
        {
            period.Until = at;
        }
    }
}
