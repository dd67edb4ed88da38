using GossipLab.Simulation.Items;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <summary>Collects the changed runs that verify an answer about an item.</summary>
/// <param name="scenario">The scenario of the run.</param>
internal sealed class ItemTrials(Scenario scenario)
{
    private const int MaxMessages = 8;

    private readonly List<RunChange> _commands = [];
    private readonly List<RunChange> _faults = [];
    private readonly List<RunChange> _settings = [];
    private readonly List<RunChange> _messages = [];

    /// <summary>Adds a run without a command, or with other commands.</summary>
    public void Add(RunChange change) => _commands.Add(change);

    /// <summary>Adds a run without a fault. One fault can hide another, so all are also removed together.</summary>
    public void AddFault(RunChange change)
    {
        if (!_faults.Exists(other => other.Text == change.Text))
        {
            _faults.Add(change);
        }
    }

    /// <summary>Adds a run in which one message has another fate.</summary>
    public void AddMessage(RunChange change) => _messages.Add(change);

    /// <summary>Adds a run in which a node restarts with its disk.</summary>
    public void AddKeptDisk(TraceEntry wipe)
    {
        if (wipe.Command is RestartNode restart)
        {
            var at = wipe.Stamp.At;
            AddFault(new RunChange($"if {restart.Node} had restarted with its disk at {CausePhrases.Time(at)}")
            {
                Removed = [new TimedCommand(at, restart)],
                Added = [new TimedCommand(at, restart with { KeepDisk = true })],
            });
        }
    }

    /// <summary>Returns what the payload says about a problem, without trying its settings.</summary>
    public ProblemNote NoteOf(ItemProblem problem) => scenario.Payload?.Note(problem, scenario.Node) ?? new("");

    /// <summary>Adds runs with the settings that the payload proposes, and returns what it says.</summary>
    public ProblemNote AddSettings(ItemProblem problem)
    {
        var note = NoteOf(problem);
        var node = scenario.Node;
        foreach (var (setting, value) in note.Trials)
        {
            if (setting.Applies(node) && !setting.Get(node).Equals(value))
            {
                _settings.Add(RunChange.OfSetting(node, setting, value));
            }
        }

        return note;
    }

    /// <summary>Returns the changes, those first that tell most.</summary>
    public List<RunChange> ToList()
    {
        RunChange[] together = _faults.Count > 1 ? [RunChange.Together(_faults)] : [];
        return [.. _faults, .. together, .. _settings, .. _commands, .. _messages.Take(MaxMessages)];
    }
}
