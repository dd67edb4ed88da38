using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Network;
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

    /// <summary>New settings of the network; null to keep those of the scenario.</summary>
    public NetworkOptions? Network { get; init; }

    /// <summary>The descriptions of the changes that this one joins; empty for a single one.</summary>
    internal IReadOnlyList<string> Parts { get; init; } = [];

    /// <summary>Whether the nodes or the network have other settings from the start.</summary>
    internal bool ChangesSettings => Node is not null || Network is not null;

    /// <summary>First time at which the changed run can differ.</summary>
    public Instant From
    {
        get
        {
            var first = ChangesSettings ? Instant.Zero : Instant.Max;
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
    public bool FitsBranch => !ChangesSettings && From > Instant.Zero;

    /// <summary>Returns whether this is another change, or joins it with further steps of the same fault.</summary>
    public bool Includes(RunChange? other) => other is not null && (Text == other.Text || Parts.Contains(other.Text));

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

        return scenario with
        {
            Commands = commands,
            Node = Node ?? scenario.Node,
            Network = Network ?? scenario.Network,
        };
    }

    internal static RunChange OfSetting(GossipNodeOptions node, RunSetting<GossipNodeOptions> setting, object value) =>
        new($"if \"{setting.Label}\" had been {Describe(setting, value)}") { Node = setting.With(node, value) };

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

    internal static RunChange Together(List<RunChange> faults) =>
        new(ItemPhrases.List(faults.ConvertAll(fault => fault.Text)))
        {
            Removed = [.. faults.SelectMany(fault => fault.Removed)],
            Added = [.. faults.SelectMany(fault => fault.Added)],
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

    private static string Describe(RunSetting<GossipNodeOptions> setting, object value) => value switch
    {
        true => "on",
        false => "off",
        TimeSpan { Ticks: 0 } when setting.IsZeroNever => "\"never\"",
        TimeSpan span => CommandText.Span(span),
        int count => CausePhrases.Number(count),
        _ => $"\"{setting.Choices.FirstOrDefault(choice => choice.Value.Equals(value))?.Label ?? value}\"",
    };
}
