using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <summary>A single change to a run: commands removed or added, or other settings.</summary>
/// <param name="Text">Description of the change, for example <c>if the fan-out had been 4</c>.</param>
public sealed record RunChange(string Text)
{
    /// <summary>Commands that are removed from the scenario.</summary>
    public IReadOnlyList<TimedCommand> Removed { get; init; } = [];

    /// <summary>Commands that are added to the scenario.</summary>
    public IReadOnlyList<TimedCommand> Added { get; init; } = [];

    /// <summary>New settings for every node; null to keep the settings of the scenario.</summary>
    public GossipNodeOptions? Node { get; init; }

    /// <summary>First time at which the changed run can differ.</summary>
    public Instant From
    {
        get
        {
            var first = Node is null ? Instant.Max : Instant.Zero;
            foreach (var timed in Removed.Concat(Added))
            {
                if (timed.At < first)
                {
                    first = timed.At;
                }
            }

            return first;
        }
    }

    /// <summary>
    /// Whether a branch can apply the change: it consists of commands only and begins after time zero.
    /// </summary>
    public bool FitsBranch => Node is null && From > Instant.Zero;

    /// <summary>Returns the scenario with this change applied.</summary>
    /// <param name="scenario">Scenario of the original run.</param>
    public Scenario ApplyTo(Scenario scenario)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        var commands = scenario.Commands.ToList();
        var added = Added.ToList();
        foreach (var timed in Removed)
        {
            // A command of the same kind and time takes its place, so that the order of that time stays.
            var place = commands.IndexOf(timed);
            var other = added.Find(one => one.At == timed.At && one.Command.GetType() == timed.Command.GetType());
            commands.Remove(timed);
            if (place >= 0 && other is not null)
            {
                commands.Insert(place, other);
                added.Remove(other);
            }
        }

        // Insert before the existing commands of the same time: <c>ProtectMessage</c> must precede the command that
        // sends the message.
        foreach (var timed in added)
        {
            var place = commands.FindIndex(other => other.At >= timed.At);
            commands.Insert(place < 0 ? commands.Count : place, timed);
        }

        return scenario with { Commands = commands, Node = Node ?? scenario.Node };
    }

    internal static RunChange Protect(in Flight flight) =>
        new($"if {flight.From}'s message sent at {CausePhrases.Time(flight.SentAt)} had reached {flight.To}")
        {
            Added = [new TimedCommand(flight.SentAt, new ProtectMessage(flight.From, flight.To))],
        };

    internal static RunChange Without(TraceEntry command) =>
        // The command of a command entry is never null.
        new($"without \"{CommandText.Of(command.Command!)}\" at {CausePhrases.Time(command.Stamp.At)}")
        {
            Removed = [new TimedCommand(command.Stamp.At, command.Command!)],
        };

    internal static RunChange Drop(in Flight flight) =>
        new($"if {flight.From}'s message sent at {CausePhrases.Time(flight.SentAt)} had not reached {flight.To}")
        {
            Added = [new TimedCommand(flight.SentAt + Moment, new DropMessage(flight.Id))],
        };

    internal static RunChange DeliverImmediately(in Flight flight) =>
        new($"if {flight.From}'s message sent at {CausePhrases.Time(flight.SentAt)} had reached {flight.To} "
            + "immediately")
        {
            Added = [new TimedCommand(flight.SentAt + Moment, new DeliverMessage(flight.Id))],
        };

    private static TimeSpan Moment => TimeSpan.FromMicroseconds(1);
}
