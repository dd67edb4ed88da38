using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <summary>
/// Repeats a run up to the time of a question, records the events that matter for it, and answers it. The original run
/// is not touched: a run is determined by its scenario, so the repetition is identical. Not thread-safe.
/// </summary>
public sealed class Inquiry
{
    private readonly Scenario _scenario;
    private readonly RunRecord _record;
    private readonly SimulatedCluster _cluster;
    private readonly Instant _at;
    private readonly long _event;
    private readonly List<(Instant At, ClusterState State)> _checkpoints = [];
    private Instant _nextCheckpoint = Instant.Zero;

    /// <summary>Maximum number of cluster checkpoints that are kept as starting points for changed runs.</summary>
    public const int MaxCheckpoints = 8;

    /// <summary>Creates an inquiry at simulated time zero.</summary>
    /// <param name="scenario">Scenario of the run.</param>
    /// <param name="question">The question to answer.</param>
    /// <param name="at">Time of the question.</param>
    /// <param name="event">Number of events up to the time of the question; later events are not recorded.</param>
    /// <exception cref="ArgumentException">The scenario is invalid.</exception>
    public Inquiry(Scenario scenario, CauseQuestion question, Instant at, long @event = long.MaxValue)
    {
        ArgumentNullException.ThrowIfNull(scenario);
        ArgumentNullException.ThrowIfNull(question);
        _scenario = scenario;
        Question = question;
        _at = at;
        _event = @event;
        _record = new RunRecord(Topic.Of(question));
        _cluster = new SimulatedCluster(scenario, _record);
        _record.Cluster = _cluster;
    }

    /// <summary>Scenario of the run in question.</summary>
    public Scenario Scenario => _scenario;

    /// <summary>Simulated time of the question.</summary>
    public Instant At => _at;

    /// <summary>The question to answer.</summary>
    public CauseQuestion Question { get; }

    /// <summary>Events recorded so far.</summary>
    public RunRecord Record => _record;

    /// <summary>The cluster; after the run has been repeated, in its state at the time of the question.</summary>
    public SimulatedCluster Cluster => _cluster;

    /// <summary>Progress of the repeated run, 0 to 1.</summary>
    public double Progress => _at <= Instant.Zero ? 1
        : Math.Clamp((double)_cluster.Now.Microseconds / _at.Microseconds, 0, 1);

    private bool IsAboutNoValue =>
        _scenario.Payload is not null && Question.Kind is CauseQuestionKind.Value or CauseQuestionKind.NotInformed;

    // What the node in question held before it is gone.
    private TraceEntry? LastNewDisk => new MachineFaultHistory(_record.Commands).LastNewDisk(Question.Node);

    // Nodes with partial views hold no beliefs. They only list a node, or do not.
    private bool IsAboutEntry => _scenario.Protocol is { HasPartialViews: true, DetectsFailures: false }
        && Question.Kind is CauseQuestionKind.Belief or CauseQuestionKind.NotDead or CauseQuestionKind.NotCleared;

    /// <summary>Continues the repeated run until the time of the question or until it is interrupted.</summary>
    /// <param name="shouldContinue">Called regularly; the run pauses when it returns false.</param>
    /// <returns>Whether the time of the question has been reached.</returns>
    public bool Play(Func<bool> shouldContinue)
    {
        ArgumentNullException.ThrowIfNull(shouldContinue);
        for (var steps = 1; _cluster.EventCount < _event && _cluster.NextDue <= _at; steps++)
        {
            if (steps % 256 == 0 && !shouldContinue())
            {
                return false;
            }

            SaveCheckpoint();
            _cluster.Step();
        }

        return true;
    }

    /// <summary>
    /// Returns a cluster for a changed run, restored from the latest checkpoint before the first difference.
    /// </summary>
    /// <param name="change">The difference from the original run.</param>
    /// <param name="returns">Observer of the changed run; null for none.</param>
    internal SimulatedCluster Begin(RunChange change, IRepeatedStates? returns = null)
    {
        var changed = change.ApplyTo(_scenario);
        var cluster = returns is null ? new SimulatedCluster(changed) : new SimulatedCluster(changed, returns);
        if (!change.ChangesSettings && _checkpoints.FindLast(kept => kept.At < change.From) is { State: { } state })
        {
            cluster.Restore(state);
            cluster.Commands.Replace(changed.Commands);
        }

        returns?.Begin(cluster);
        return cluster;
    }

    private void SaveCheckpoint()
    {
        if (_cluster.NextDue >= _nextCheckpoint && _checkpoints.Count < MaxCheckpoints
            && _scenario.Protocol is not { CanCopyNodes: false })
        {
            _checkpoints.Add((_cluster.Now, _cluster.Save()));
            _nextCheckpoint += new TimeSpan((_at - Instant.Zero).Ticks / MaxCheckpoints);
        }
    }

    /// <summary>Returns the causes of what the question is about; null if nothing about it is recorded.</summary>
    public CauseGraph? Explain()
    {
        var builder = new CauseGraphBuilder(_record, _scenario);
        if (Question.Kind == CauseQuestionKind.Message)
        {
            return _record.Messages.TryGetValue(Question.Number, out var way) ? ExplainMessage(builder, way) : null;
        }

        if (Question is { Kind: not CauseQuestionKind.Event, Item: { } item })
        {
            return ExplainItem(builder, item);
        }

        if (Question.IsAboutBroadcast || Question.Kind == CauseQuestionKind.Estimate)
        {
            return (uint)Question.Node.Index < _cluster.NodeCount ? ExplainAtNode(builder) : null;
        }

        if (IsAboutNoValue)
        {
            return null;
        }

        if (IsAboutEntry)
        {
            return ExplainEntry(builder);
        }

        if (FindEffect() is { } effect)
        {
            return ExplainEffect(builder, effect);
        }

        return Question.Kind == CauseQuestionKind.Event
            ? null
            : builder.OfInitialState(Question, DescribeInitialState(), _at);
    }

    private TraceEntry? FindEntryChange() => _record.LastBefore(long.MaxValue, entry =>
        entry is { Kind: TraceKind.Reported, What.Kind: NodeEventKind.LinkChanged }
        && !ProtocolRule.IsOfPayload(entry.What.Rule)
        && entry.Stamp.Node == Question.Node && entry.What.Subject == Question.Subject);

    private CauseGraph? ExplainEntry(CauseGraphBuilder builder)
    {
        if (FindEntryChange() is { } change)
        {
            return builder.OfEvent(change) with { Trials = [], Related = [] };
        }

        var text = $"{Question.Node} has never had {Question.Subject} in its view, and holds no belief about it";
        var start = new CauseNode { Form = CauseForm.Start, Key = "unlisted", Text = text, Node = Question.Node };
        builder.Add(null, start, null);
        return _record.DroppedCount > 0 ? null : builder.Graph() with { Trials = [], Related = [] };
    }

    private CauseGraph? ExplainAtNode(CauseGraphBuilder builder) => (Question.IsAboutBroadcast, _cluster) switch
    {
        (true, { Broadcasts: { } census }) when Question.Number > 0 && Question.Number <= census.Messages.Count =>
            new BroadcastExplainer(this, builder, census, census.Messages[(int)Question.Number - 1])
                .Explain(Question.Node),
        (false, { Aggregate: { } census }) when _record.Epochs is { } epochs =>
            new EstimateExplainer(this, builder, census).Explain(epochs),
        _ => null,
    };

    private CauseGraph ExplainMessage(CauseGraphBuilder builder, MessageHistory way) =>
        way.Sent.Message.Body is ItemMessage
            ? ExchangeExplainer.OfMessage(_record, builder, way) : builder.OfMessage(way);

    private CauseGraph? ExplainEffect(CauseGraphBuilder builder, TraceEntry effect)
    {
        if (effect.Message.Body is ItemMessage && _record.Messages.TryGetValue(effect.Flight.Id, out var way))
        {
            return ExplainMessage(builder, way);
        }

        if (Question.Kind == CauseQuestionKind.Value)
        {
            return builder.OfEvent(effect, _at) with
            {
                Summary = LateValue.Describe(_record, builder.MachineFaultHistory, effect),
            };
        }

        if (_cluster.Items is not { } census || effect.Kind != TraceKind.Reported
            || !Topic.IsOfPayload(effect.Stamp, effect.What))
        {
            return builder.OfEvent(effect, Question.Kind == CauseQuestionKind.Event ? null : _at);
        }

        return effect.What.IsAboutItem
            ? new ItemExplainer(this, census, builder, effect.What.Item).OfEvent(effect)
            : ExchangeExplainer.OfReport(this, builder, effect);
    }

    private CauseGraph? ExplainItem(CauseGraphBuilder builder, int item)
    {
        if (_cluster.Items is not { } census || (uint)item >= census.Count
            || (uint)Question.Node.Index >= census.NodeCount)
        {
            return null;
        }

        var explainer = new ItemExplainer(this, census, builder, item);
        return Question switch
        {
            { Write: { } write } => explainer.OfLostWrite(write),
            { Kind: CauseQuestionKind.MissingItem } => explainer.OfMissing(Question.Node),
            _ => explainer.OfHolding(Question.Node),
        };
    }

    /// <summary>
    /// Returns a question about the payload if this one is about the one value, which the run does not have, or about
    /// the last change of a partial view if this one is about a belief; otherwise null.
    /// The run must have reached the time of the question.
    /// </summary>
    public CauseQuestion? FindReplacement() => _cluster switch
    {
        _ when IsAboutEntry => FindEntryChange() is { } change ? CauseQuestion.OfEvent(change) : null,
        _ when !IsAboutNoValue || Question.Node.Index >= _cluster.NodeCount => null,
        { Items: { } census } => ItemQuestions.OfAnyItem(census, Question.Node)[0],
        { Broadcasts: { Last: { } message } census } when !census.Has(message, Question.Node) =>
            new(CauseQuestionKind.MissingMessage, Question.Node, NodeId.None, message.Message.Number),
        { Broadcasts.Last: { } message } => CauseQuestion.OfBroadcast(Question.Node, message),
        { Aggregate: not null } => CauseQuestion.OfEstimate(Question.Node),
        _ => null,
    };

    private string DescribeInitialState()
    {
        if (Question.Subject.IsValid)
        {
            return $"{QuestionSubject.Of(Question, _cluster)} since the start of the run, without a change";
        }

        if (Question.Node.Index < _cluster.NodeCount && QuestionSubject.HoldsNothing(Question.Node, _cluster))
        {
            return $"{Question.Node} holds no value";
        }

        // After "Why not?", "it" would be the newest value.
        var value = Question.Kind == CauseQuestionKind.NotInformed ? "its present value" : "it";
        if (_record.DroppedCount == 0 && LastNewDisk is { } restart)
        {
            return $"{Question.Node} has held {value} since it restarted with a new disk at "
                + CausePhrases.Time(restart.Stamp.At);
        }

        return _record.DroppedCount > 0
            ? $"{Question.Node} held {value} before the recorded part of the run"
            : $"{Question.Node} has held {value} since the start of the run";
    }

    /// <summary>
    /// Returns why something has not happened yet; null for questions about something that has happened.
    /// </summary>
    public WhyNotAnswer? ExplainNot()
    {
        var answer = new WhyNot(this, new CauseGraphBuilder(_record, _scenario));
        return Question.Kind switch
        {
            _ when IsAboutEntry => null,
            CauseQuestionKind.NotInformed when !IsAboutNoValue => answer.OfNotInformed(),
            CauseQuestionKind.NotDead => answer.OfNotDead(),
            CauseQuestionKind.NotCleared => answer.OfNotCleared(),
            _ => null,
        };
    }

    /// <summary>Returns the event that caused the state in question; null if there was none.</summary>
    public TraceEntry? FindEffect() => Question.Kind switch
    {
        CauseQuestionKind.Event when Question.IsAboutChange => _record.LastBefore(Question.Number + 1, entry =>
            entry.Kind == TraceKind.Reported
            && entry.What.Kind is NodeEventKind.BeliefChanged or NodeEventKind.ValueChanged
                or NodeEventKind.ItemChanged),
        CauseQuestionKind.Event => _record.Find(Question.Number),
        CauseQuestionKind.Value or CauseQuestionKind.NotInformed => _record
            .Between(LastNewDisk?.Stamp.Id ?? 0, long.MaxValue)
            .LastOrDefault(entry => entry.Kind == TraceKind.Reported && entry.Stamp.Node == Question.Node
                && entry.What.Kind == NodeEventKind.ValueChanged),
        CauseQuestionKind.Message => null,
        _ when Question.Item is not null || !Question.Subject.IsValid => null,
        _ => _record.LastBefore(long.MaxValue, entry =>
            CauseGraphBuilder.IsBelief(entry, Question.Node, Question.Subject)),
    };
}
