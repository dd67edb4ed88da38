using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <summary>Answers one question about one item. It knows no payload: it reads the events and the census.</summary>
internal sealed class ItemExplainer
{
    private const int MaxVersions = 3;

    // A tombstone that nodes hand back to each other has a chain as long as the run.
    private const int SendersOfReturnedTombstone = 2;

    private readonly Inquiry _inquiry;
    private readonly ItemCensus _census;
    private readonly CauseGraphBuilder _graph;
    private readonly int _item;
    private readonly ItemHistory _history;
    private readonly ItemTrials _trials;
    private readonly ItemChains _chains;
    private readonly ItemObstacles _obstacles;
    private readonly List<string> _summary = [];

    public ItemExplainer(Inquiry inquiry, ItemCensus census, CauseGraphBuilder graph, int item)
    {
        _inquiry = inquiry;
        _census = census;
        _graph = graph;
        _item = item;
        _history = new ItemHistory(inquiry, census, graph.MachineFaultHistory, item);
        _trials = new ItemTrials(inquiry.Scenario);
        _chains = new ItemChains(inquiry.Record, graph, _history, _trials);
        _obstacles = new ItemObstacles(inquiry, graph, _history, _trials);
    }

    private string Name => ItemNames.Of(_item);

    /// <summary>Returns why a node holds what it holds of the item, be it nothing.</summary>
    public CauseGraph OfHolding(NodeId node)
    {
        var holding = _census.Of(node, _item);
        var now = new TraceStamp(long.MaxValue, _inquiry.At, node, CauseKind.Start, 0, default);
        if (holding.Versions.Count == 0)
        {
            ExplainNothing(node);
        }
        else if (holding.Versions is [var only] && _history.Gain(node, only, now.Id) is { } gain)
        {
            var root = AddStep(gain);
            _chains.AddRestart(root, node, gain.Id, now.Id);
            ExplainKeptTombstone(root, only, now);
        }
        else
        {
            ExplainVersions(holding, now);
        }

        if (holding.Status is ItemStatus.Missing or ItemStatus.Stale or ItemStatus.Partial)
        {
            _summary.Add($"{node} is not up to date: it lacks {ItemPhrases.Write(Lacked(holding)[0].Write)}");
        }

        if (!_census.IsRunning(node))
        {
            _summary.Add($"{node} is not running: this is what its disk holds");
        }

        return Finish(node);
    }

    /// <summary>Returns why a node lacks a newest version of the item.</summary>
    public CauseGraph OfMissing(NodeId node)
    {
        var holding = _census.Of(node, _item);
        if (holding.IsUpToDate)
        {
            AddRoot(CauseForm.Start, node, $"{node} is up to date: {ItemPhrases.Holding(node, _item, holding)}");
            return Finish(node);
        }

        if (holding.Status == ItemStatus.Returned)
        {
            return OfHolding(node);
        }

        var lacked = Lacked(holding);
        var writes = ItemPhrases.List(lacked.ConvertAll(version => ItemPhrases.Write(version.Write)));
        var root = AddRoot(CauseForm.Absence, node, $"{node} lacks {writes}");
        if (lacked.Count > 1)
        {
            _summary.Add($"what follows is about the first, {ItemPhrases.Write(lacked[0].Write)}");
        }

        ExplainLack(root, node, lacked[0]);
        return Finish(node);
    }

    /// <summary>Returns why a write is lost.</summary>
    public CauseGraph OfLostWrite(ItemWrite write)
    {
        var name = ItemPhrases.Write(write);
        if (ItemQuestions.Find(_census, write) is not { } version || !ItemQuestions.IsLost(_census, version))
        {
            AddRoot(CauseForm.Start, write.Node, QuestionSubject.Of(_inquiry.Question, _inquiry.Cluster));
            return Finish(write.Node);
        }

        var rival = _census.NewestOf(_item).FirstOrDefault(other => other.Supersedes(version));
        var meeting = _history.Steps.FirstOrDefault(step => WinnerOver(version, step) is not null);
        var last = _history.Steps.LastOrDefault(step => step.Removes(version));
        var winner = meeting is null ? rival : WinnerOver(version, meeting);
        if (!IsHeld(version) && last is { Kind: ItemStepKind.Wiped } && (rival is null || winner?.Write.At > last.At))
        {
            var root = AddRoot(CauseForm.Effect, write.Node, $"{name} was lost with the disk of {last.Node}");
            _summary.Add($"{last.Node} had the last copy when it restarted with a new disk at {Time(last.At)}");
            AddWipe(root, last);
        }
        else if (winner is not null)
        {
            var root = AddRoot(CauseForm.Effect, write.Node, $"{name} lost against {ItemPhrases.Write(winner.Write)}");
            _chains.AddWrite(root, winner, isTried: true);
            ExplainConflict(root, version, winner);
            ExplainUnread(root, version, winner);
        }
        else
        {
            var root = AddRoot(CauseForm.Effect, write.Node, $"{name} is lost: no node holds it any more");
            AddChange(root, last);
        }

        return Finish(write.Node);
    }

    /// <summary>Returns why an event of the item happened; null if it is not recorded.</summary>
    public CauseGraph? OfEvent(TraceEntry entry)
    {
        if (_history.Last(entry.Stamp.Node, entry.Stamp.Id + 1, step => step.Id == entry.Stamp.Id) is not { } step)
        {
            return null;
        }

        AddStep(step);
        return Finish(step.Node);
    }

    // Adds a step as the root, with what makes it remarkable.
    private CauseNode AddStep(ItemStep step)
    {
        var isBack = step is { Kind: ItemStepKind.Kept, Version.IsTombstone: true }
            && _history.PurgeBefore(step) is not null;
        var root = _chains.Add(null, step, isBack ? SendersOfReturnedTombstone : ItemChains.AllSenders);
        switch (step)
        {
            case { Kind: ItemStepKind.Kept, Version: { } version }:
                if (!ExplainReturn(root, step) && !step.IsWrite)
                {
                    _summary.Add($"this is {ItemPhrases.Write(version.Write)}");
                }

                if (step.After.Length > 1 && _inquiry.Question.Kind == CauseQuestionKind.Event)
                {
                    Say(_chains.AddNote(root, ItemProblem.Conflict).Text);
                }

                break;
            case { Kind: ItemStepKind.Refused, Version: { } loser } when WinnerOver(loser, step) is { } winner:
                _chains.AddGain(root, winner, step.Entry.Stamp);
                _summary.Add($"{ItemPhrases.Write(loser.Write)} lost against {ItemPhrases.Write(winner.Write)}");
                ExplainConflict(root, loser, winner);
                break;
            case { Kind: ItemStepKind.Purged, Version: { } tombstone }:
                _summary.Add($"the tombstone came from {ItemPhrases.Write(tombstone.Write)}");
                ExplainPurge(root, step);
                break;
            case { Kind: ItemStepKind.Dropped, Version: { } value }:
                if (_history.Steps.LastOrDefault(other => other.Id < step.Id && other.Kind == ItemStepKind.Purged
                    && other.Version?.Supersedes(value) == true) is { Version: { } missed })
                {
                    ExplainMissedTombstone(root, missed, step.Entry.Stamp);
                }

                Say(_chains.AddNote(root, ItemProblem.MissedDeletion).Text);
                break;
        }

        return root;
    }

    private void ExplainNothing(NodeId node)
    {
        var change = _history.LastChange(node, long.MaxValue);
        if (change is { Kind: not ItemStepKind.Wiped })
        {
            AddStep(change);
        }
        else if (change is not null)
        {
            var text = $"{node} has held nothing of {Name} since it restarted with a new disk at {Time(change.At)}";
            AddWipe(AddRoot(CauseForm.Effect, node, text), change);
        }
        else if (!_history.IsComplete)
        {
            _graph.AddMore(AddRoot(CauseForm.Effect, node, $"{node} holds nothing of {Name}"));
        }
        else
        {
            AddRoot(CauseForm.Start, node, $"{node} has never held {Name}");
            if (_census.NewestOf(_item).Count == 0 && !_census.WritesOf(_item).Any())
            {
                _summary.Add($"no client has written {Name}");
            }
        }
    }

    // The initial content, siblings, or the parts of a sum.
    private void ExplainVersions(ItemHolding holding, TraceStamp now)
    {
        var root = AddRoot(CauseForm.Effect, now.Node, ItemPhrases.Holding(now.Node, _item, holding));
        foreach (var version in holding.Versions.TakeLast(MaxVersions))
        {
            _chains.AddGain(root, version, now);
        }

        if (holding.Versions.Count > MaxVersions)
        {
            _graph.AddMore(root);
        }

        if (holding.Versions.Count > 1)
        {
            _summary.Add($"none of its {CausePhrases.Number(holding.Versions.Count)} versions replaces another");
            Say(_chains.AddNote(root, ItemProblem.Conflict).Text);
        }

        var gains = holding.Versions.OrderBy(version => version.IsTombstone)
            .Select(version => _history.Gain(now.Node, version, now.Id)).OfType<ItemStep>();
        if (gains.FirstOrDefault(gain => _history.PurgeBefore(gain) is not null) is { } returned)
        {
            ExplainReturn(root, returned);
        }

        if (holding.IsTombstone)
        {
            ExplainKeptTombstone(root, holding.Versions[^1], now);
        }
    }

    private void ExplainKeptTombstone(CauseNode root, ItemVersion version, TraceStamp now)
    {
        if (version.IsTombstone && _chains.AddNote(root, ItemProblem.KeptTombstone) is var note)
        {
            Say(note.Text);
            if (note.ComparesClocks && now.At - version.Write.At > note.Lifetime)
            {
                _summary.AddRange(_chains.AddClocks(root, _history.WriteOf(version)?.Entry.Stamp, now));
            }
        }
    }

    private void ExplainPurge(CauseNode node, ItemStep purge)
    {
        var note = _chains.AddNote(node, ItemProblem.Purge);
        Say(note.Text);
        if (note.ComparesClocks && purge.Version is { } tombstone && purge.At - tombstone.Write.At < note.Lifetime)
        {
            _summary.AddRange(_chains.AddClocks(node, purge.Entry.Stamp, _history.WriteOf(tombstone)?.Entry.Stamp));
        }
    }

    // Returns whether the node had purged a tombstone that would have kept the version out.
    private bool ExplainReturn(CauseNode root, ItemStep gain)
    {
        if (_history.PurgeBefore(gain) is not { Version: { } tombstone } purge || gain.Version is not { } version)
        {
            return false;
        }

        var purged = _chains.Add(root, purge, senders: 0);
        var when = $"{gain.Node} had purged the tombstone at {Time(purge.At)}";
        if (version.IsTombstone)
        {
            _summary.Add($"the tombstone came back: {when}, and {gain.Entry.What.From} still held one");
            Say(_chains.AddNote(purged, ItemProblem.KeptTombstone).Text);
            return true;
        }

        _summary.Add($"the value came back after {ItemPhrases.Write(tombstone.Write)}: {when}");
        ExplainPurge(purged, purge);
        ExplainKeeper(root, gain, purge, tombstone);
        return true;
    }

    // Follows the value back to the node that had it all along, and tells why the tombstone did not reach that node.
    private void ExplainKeeper(CauseNode root, ItemStep gain, ItemStep purge, ItemVersion tombstone)
    {
        var step = gain;
        while (_history.SourceOf(step) is { } source
            && (source.Id > purge.Id || _history.PurgeBefore(source) is not null))
        {
            step = source;
        }

        if (step is { IsWrite: true, Version: { } late })
        {
            _summary.Add($"with the tombstone, {ItemPhrases.Write(late.Write)} would have lost");
            ExplainConflict(root, late, tombstone);
            return;
        }

        if (_inquiry.Record.FindMessage(step.Entry) is not { Sent.Stamp: var sent } way)
        {
            return;
        }

        if (_graph.FindObstacle(way, step.Id - 1, purge.At) is { Command: { } command } delay && sent.Id < purge.Id)
        {
            _summary.Add($"the message that {sent.Node} sent with the value at {Time(sent.At)} was {delay.Text}");
            _graph.AddCommand(root, command);
            _trials.AddFault(RunChange.Without(command));
        }

        ExplainMissedTombstone(root, tombstone, sent);
        _chains.AddNote(root, ItemProblem.MissedDeletion);
    }

    // Tells why a node still held a value at an event, although its tombstone has been purged somewhere.
    private void ExplainMissedTombstone(CauseNode root, ItemVersion tombstone, TraceStamp use)
    {
        var node = use.Node;
        var last = _history.Steps.Last(step => step.Kind == ItemStepKind.Purged && step.Version == tombstone);
        var until = last.At < use.At && !IsHeld(tombstone) ? last.At : use.At;
        var from = BeginningOf(node, tombstone, use.Id);
        if (from < until && _history.Gain(node, tombstone, use.Id) is null && _history.IsComplete)
        {
            var text = $"{node} still held the value, because it had missed the tombstone";
            _summary.Add(text);
            _summary.AddRange(_obstacles.Add(AddAbsence(root, node, text), new Lack(node, tombstone, from, until)));
        }
    }

    private void ExplainLack(CauseNode root, NodeId node, ItemVersion version)
    {
        var loss = _history.Last(node, long.MaxValue, step => step.Removes(version));
        if (loss is { Kind: ItemStepKind.Wiped })
        {
            _summary.Add($"{node} lost it when it restarted with a new disk at {Time(loss.At)}");
            AddWipe(root, loss);
        }
        else if (loss is not null)
        {
            _summary.Add($"{node} held it until {Time(loss.At)}");
            _chains.Add(root, loss);
        }
        else if (_history.JoinOf(node) is { Stamp.At: var joined } && joined >= version.Write.At)
        {
            _summary.Add($"{node} joined at {Time(joined)}");
        }

        var from = BeginningOf(node, version, long.MaxValue);
        var purge = _history.Steps.LastOrDefault(step => step.Kind == ItemStepKind.Purged && step.Version == version);
        if (IsHeld(version))
        {
            _summary.AddRange(_obstacles.Add(root, new Lack(node, version, from, null)));
            return;
        }

        if (purge is null)
        {
            _graph.AddMore(root);
            return;
        }

        if (from < purge.At)
        {
            _summary.AddRange(_obstacles.Add(root, new Lack(node, version, from, purge.At)));
        }

        _summary.Add($"no node holds the tombstone any more; {purge.Node} purged its own at {Time(purge.At)}");
        ExplainPurge(_chains.Add(root, purge, senders: 0), purge);
        Say(_chains.AddNote(root, ItemProblem.MissedDeletion).Text);
    }

    private void ExplainConflict(CauseNode root, ItemVersion loser, ItemVersion winner)
    {
        var note = _chains.AddNote(root, ItemProblem.Conflict);
        var reason = loser.DescribeDefeat(winner);
        var delay = loser.Write.At - winner.Write.At;
        var isLater = delay > TimeSpan.Zero && reason.Length > 0;
        Say(isLater ? $"it came {CommandText.Span(delay)} later, but {reason}" : reason);
        if (note.ComparesClocks && delay >= TimeSpan.Zero && _history.WriteOf(loser) is { Entry.Stamp: var late })
        {
            _summary.AddRange(_chains.AddClocks(root, _history.WriteOf(winner)?.Entry.Stamp, late));
            _chains.TryOtherClocks(late.Id);
        }
    }

    // A later write is meant to replace an earlier one. That one counts as lost because the writer did not know it.
    private void ExplainUnread(CauseNode root, ItemVersion loser, ItemVersion winner)
    {
        var write = winner.Write;
        if (write.Number < loser.Write.Number || _history.WriteOf(winner) is not { } step)
        {
            return;
        }

        var text = $"{write.Node} did not hold it when it wrote";
        _summary.Add(text);
        var absence = AddAbsence(root, write.Node, text);
        var from = BeginningOf(write.Node, loser, step.Id);
        if (from < write.At && _history.Last(write.Node, step.Id, other => other.Version == loser) is null)
        {
            _summary.AddRange(_obstacles.Add(absence, new Lack(write.Node, loser, from, write.At)));
        }
    }

    // The newest versions without which a read at the node is wrong.
    private List<ItemVersion> Lacked(ItemHolding holding) =>
    [
        .. _census.NewestOf(_item).Except(holding.Versions).Where(version => !version.IsTombstone
            || holding.Versions.Any(held => !held.IsTombstone && version.Supersedes(held))),
    ];

    private bool IsHeld(ItemVersion version) => Enumerable.Range(0, _census.NodeCount)
        .Any(node => _census.Of(new NodeId(node), _item).Versions.Contains(version));

    // Returns since when a node has lacked a version, as seen from an event.
    private Instant BeginningOf(NodeId node, ItemVersion version, long before)
    {
        Instant?[] times =
        [
            version.Write.At, _history.JoinOf(node)?.Stamp.At,
            _history.Last(node, before, step => step.Removes(version))?.At,
        ];
        return times.Max() ?? Instant.Zero;
    }

    private ItemVersion? WinnerOver(ItemVersion version, ItemStep step) => step.Kind switch
    {
        ItemStepKind.Refused when step.Version == version => _census.FindVersion(_item, step.Entry.What.WinningWrite),
        ItemStepKind.Kept when step.Removes(version) => step.Version,
        _ => null,
    };

    private void AddChange(CauseNode effect, ItemStep? step)
    {
        if (step is null)
        {
            _graph.AddMore(effect);
            return;
        }

        _summary.Add(_chains.Add(effect, step).Text);
    }

    private void AddWipe(CauseNode effect, ItemStep wipe)
    {
        _graph.AddCommand(effect, wipe.Entry);
        _trials.AddKeptDisk(wipe.Entry);
    }

    private CauseNode AddRoot(CauseForm form, NodeId node, string text) => _graph.Add(
        null, new CauseNode { Form = form, Key = $"item:{node}", Text = text, Node = node, At = _inquiry.At }, null);

    private CauseNode AddAbsence(CauseNode effect, NodeId node, string text) => _graph.Add(
        effect, new CauseNode { Form = CauseForm.Absence, Key = text, Text = text, Node = node, At = effect.At }, null);

    private void Say(string text)
    {
        if (text.Length > 0)
        {
            _summary.Add(text);
        }
    }

    private CauseGraph Finish(NodeId node) => _graph.Graph() with
    {
        Summary = [.. _summary.Distinct()],
        Trials = _trials.ToList(),
        Related = ItemQuestions.Of(_census, node, _item),
    };

    private static string Time(Instant at) => CausePhrases.Time(at);
}
