using GossipLab.Core.Protocol;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <summary>Adds the steps of an item to a graph, each with the chain of senders back to the write.</summary>
/// <param name="record">The recorded events.</param>
/// <param name="graph">The graph that gets the causes.</param>
/// <param name="history">The steps of the item.</param>
/// <param name="trials">Gets the runs that verify the causes.</param>
internal sealed class ItemChains(RunRecord record, CauseGraphBuilder graph, ItemHistory history, ItemTrials trials)
{
    /// <summary>The number of senders that stands for all of them.</summary>
    public const int AllSenders = int.MaxValue;

    private const int MaxOtherClocks = 4;

    /// <summary>Adds a step and its causes.</summary>
    /// <param name="effect">What the step caused; null if it is the root.</param>
    /// <param name="step">The step; not a new disk.</param>
    /// <param name="senders">
    /// Number of senders that are followed; the write comes after them. With 0 the step is only context, and no run
    /// without its write is tried.
    /// </param>
    public CauseNode Add(CauseNode? effect, ItemStep step, int senders = AllSenders)
    {
        var cause = NodeOf(step.Entry, Describe(step));
        var node = graph.Add(effect, cause, null);
        if (ReferenceEquals(node, cause) && step.Version is { } version)
        {
            Explain(node, step, version, senders);
        }

        return node;
    }

    /// <summary>Adds a version that a node holds or held, by the step in which it got it.</summary>
    /// <param name="effect">What the version caused.</param>
    /// <param name="version">The version.</param>
    /// <param name="use">The node, and an event at which it held the version.</param>
    /// <param name="senders">See <see cref="Add"/>.</param>
    public void AddGain(CauseNode effect, ItemVersion version, TraceStamp use, int senders = AllSenders)
    {
        var gain = history.Gain(use.Node, version, use.Id);
        if (gain is not null)
        {
            Add(effect, gain, senders);
        }
        else if (version.Write.Number == 0 && history.IsComplete)
        {
            var text = $"{use.Node} had held {ItemPhrases.Content(version)} since the start of the run";
            graph.AddLeaf(effect, CauseForm.Start, text);
        }
        else
        {
            graph.AddMore(effect);
            return;
        }

        AddRestart(effect, use.Node, gain?.Id ?? 0, use.Id);
    }

    /// <summary>Tells that a node kept a version through its last restart between two events, if any.</summary>
    public void AddRestart(CauseNode effect, NodeId node, long after, long before)
    {
        var restart = graph.MachineFaultHistory.Periods.Select(period => period.End).LastOrDefault(end =>
            end is { Command: RestartNode } && end.Stamp.Node == node && end.Stamp.Id > after && end.Stamp.Id < before);
        if (restart is not null)
        {
            var at = CausePhrases.Time(restart.Stamp.At);
            graph.AddLeaf(effect, CauseForm.ActualState, $"{node} had it on its disk when it restarted at {at}");
        }
    }

    /// <summary>Adds the command of a write.</summary>
    /// <param name="effect">What the write caused.</param>
    /// <param name="version">The version that it created.</param>
    /// <param name="isTried">Whether a run without the write is tried.</param>
    public void AddWrite(CauseNode effect, ItemVersion version, bool isTried)
    {
        if (history.WriteOf(version) is not { } write || record.Find(write.Entry.Stamp.Cause) is not { } command)
        {
            graph.AddMore(effect);
            return;
        }

        // The writes of a load are no commands of the scenario.
        var source = command.Command is PutKey { IsOfLoad: true } put ? LoadOf(put, command) : command;
        if (source is not null)
        {
            graph.AddCommand(effect, source);
        }

        if (isTried && source is not null)
        {
            trials.Add(RunChange.Without(source));
        }
    }

    /// <summary>Adds the payload's rule about a problem, tries its settings, and returns the rule.</summary>
    public ProblemNote AddNote(CauseNode effect, ItemProblem problem)
    {
        var note = trials.AddSettings(problem);
        if (note.Text.Length > 0)
        {
            graph.AddLeaf(effect, CauseForm.Setting, note.Text);
        }

        return note;
    }

    /// <summary>Adds the commands by which the clock at one event was ahead of that at another.</summary>
    /// <returns>A sentence for each.</returns>
    public List<string> AddClocks(CauseNode effect, TraceStamp? early, TraceStamp? late)
    {
        var ahead = ClockAt(early);
        var behind = ClockAt(late);
        var texts = new List<string>();
        if (early is null || late is null || OffsetOf(ahead) <= OffsetOf(behind))
        {
            return texts;
        }

        TraceEntry?[] wrong =
            [OffsetOf(ahead) > TimeSpan.Zero ? ahead : null, OffsetOf(behind) < TimeSpan.Zero ? behind : null];
        foreach (var command in wrong.OfType<TraceEntry>())
        {
            graph.AddCommand(effect, command);
            trials.AddFault(RunChange.Without(command));
            var offset = OffsetOf(command);
            var side = offset > TimeSpan.Zero ? "ahead" : "behind";
            texts.Add($"the clock of {command.Stamp.Node} was {CommandText.Span(offset.Duration())} {side}");
        }

        return texts;
    }

    /// <summary>Tries runs without the last changes of any clock: a timestamp can stem from a third node.</summary>
    public void TryOtherClocks(long before)
    {
        var clocks = record.Commands.Where(entry => entry.Command is SetClock && entry.Stamp.Id < before);
        foreach (var command in clocks.TakeLast(MaxOtherClocks))
        {
            trials.AddFault(RunChange.Without(command));
        }
    }

    /// <summary>Returns the node of a graph for a reported event.</summary>
    public static CauseNode NodeOf(TraceEntry entry, string text) => new()
    {
        Form = CauseForm.Effect,
        Key = FormattableString.Invariant($"item:{entry.Stamp.Id}"),
        Text = text,
        At = entry.Stamp.At,
        Node = entry.Stamp.Node,
        Rule = entry.What.Rule,
        OwnRule = entry.OwnRule,
        Event = entry.Stamp.Id,
        IsNeeded = true,
    };

    private static string Describe(ItemStep step)
    {
        if (step is not { Kind: ItemStepKind.Kept, Version: { } version })
        {
            return EventSentence.Of(step.Entry);
        }

        var from = step.IsWrite ? "" : $" from {step.Entry.What.From}";
        var hasSibling = !version.IsPartOfSum && step.After.Any(other => other != version && !other.IsTombstone);
        return $"{step.Node} {(step.IsWrite ? "wrote" : "received")} {ItemPhrases.Content(version)}{from} "
            + $"at {CausePhrases.Time(step.At)}{(hasSibling ? ", and kept it beside another version" : "")}";
    }

    private void Explain(CauseNode node, ItemStep step, ItemVersion version, int senders)
    {
        if (step.IsWrite || senders == 0)
        {
            AddWrite(node, version, isTried: senders > 0);
        }
        else if (step.Kind == ItemStepKind.Purged)
        {
            AddGain(node, version, step.Entry.Stamp, senders);
        }
        else if (record.FindMessage(step.Entry) is not { Sent: var sent })
        {
            graph.AddMore(node);
        }
        else if (ExchangeExplainer.AddMessage(graph, node, sent, step.Entry) is { Form: CauseForm.Message } message)
        {
            trials.AddMessage(RunChange.Drop(sent.Flight));
            AddSource(message, step, sent.Stamp, senders - 1);
            ExchangeExplainer.AddBeginning(graph, message, sent);
        }

        if (step.Kind == ItemStepKind.Kept
            && history.LastChange(step.Node, step.Id) is { Kind: ItemStepKind.Wiped } wipe)
        {
            var at = CausePhrases.Time(wipe.At);
            graph.AddLeaf(node, CauseForm.ActualState, $"{step.Node} had restarted with a new disk at {at}");
        }
    }

    private void AddSource(CauseNode message, ItemStep step, TraceStamp sent, int senders)
    {
        if (step is { Kind: not ItemStepKind.Dropped, Version: { } version })
        {
            AddGain(message, version, sent, senders);
        }
        else if (history.LastChange(sent.Node, sent.Id) is { Kind: not ItemStepKind.Wiped } change)
        {
            Add(message, change, senders);
        }
    }

    private TraceEntry? LoadOf(PutKey put, TraceEntry write) => record.Commands.LastOrDefault(entry =>
        entry.Command is ApplyLoad load && entry.Stamp.At + load.DelayOf(put.Value - 1) == write.Stamp.At);

    private TraceEntry? ClockAt(TraceStamp? stamp) => record.Commands.LastOrDefault(entry =>
        entry.Command is SetClock clock && clock.Node == stamp?.Node && entry.Stamp.Id < stamp?.Id);

    private static TimeSpan OffsetOf(TraceEntry? command) => (command?.Command as SetClock)?.Offset ?? TimeSpan.Zero;
}
