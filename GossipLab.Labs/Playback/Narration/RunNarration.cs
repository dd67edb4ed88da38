using System.Collections.Immutable;
using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Values;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Simulation.Aggregates;
using GossipLab.Simulation.Broadcasts;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Links;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>Connects a narrator to a simulated run, and takes it along when the run goes back in time.</summary>
public sealed class RunNarration : IRewindable, IMessageObserver, IClusterFacts
{
    private const int NarratorBytes = 1_000;

    private readonly Scenario _scenario;
    private readonly Func<RunHistory> _history;
    private readonly Dictionary<int, ImmutableList<Moment>> _byBranch = [];
    private readonly Latest<AggregateCensus, EstimateSummary> _estimates = new();
    private readonly Latest<LinkCensus, LinkSummary> _links = new();
    private ImmutableList<Moment> _recorded = [];
    private (long Event, NodeId Sender) _arrival = (-1, NodeId.None);

    /// <summary>Creates the narration of a run that has not started.</summary>
    /// <param name="scenario">The run.</param>
    /// <param name="history">Returns the history of the run. Not called while the nodes start.</param>
    public RunNarration(Scenario scenario, Func<RunHistory> history)
    {
        _scenario = scenario;
        _history = history;
        var items = scenario.HasKeys ? new ItemNarrator(this, scenario) : null;
        Narrator = new Narrator(this, scenario.Protocol?.Words ?? MemberWords.Default, items);
        if (scenario.Payload is { Shape: PayloadShape.Broadcast })
        {
            Broadcast = new BroadcastNarrator(this, new ShownBroadcast(() => Cluster));
        }

        Figure = IStageFigure.KindOf(scenario) switch
        {
            FigureKind.None => null,
            FigureKind.Estimates => new EstimateNarrator(this, scenario.Rounds.Interval),
            _ => new LinkNarrator(this),
        };
    }

    /// <summary>The narrator at the present moment of the run.</summary>
    public Narrator Narrator { get; private set; }

    /// <inheritdoc/>
    public BroadcastNarrator? Broadcast { get; private set; }

    /// <inheritdoc/>
    public IFigureNarrator? Figure { get; private set; }

    /// <summary>The moments of the current branch, also those after the present moment.</summary>
    public IReadOnlyList<Moment> Moments => Narrator.Log.Moments is var past
        && _byBranch.TryGetValue(_history().Branch.Id, out var all) && LastOf(all) > LastOf(past) ? all : past;

    /// <inheritdoc/>
    public Instant Now => Cluster.Now;

    /// <inheritdoc/>
    public int NodeCount => Cluster.NodeCount;

    /// <inheritdoc/>
    public (Generation Newest, IReadOnlyList<ValueCensus.HeldValue> Values, int Informed, int Running) Holders =>
        (Cluster.Census.Newest, Cluster.Census.Values, Cluster.Census.Informed, Cluster.Census.Running);

    /// <inheritdoc/>
    public NodeId? Lens { get => field?.Index < NodeCount ? field : null; set; }

    /// <summary>The selected node, whose exchanges are preferred; null also while it does not exist.</summary>
    public NodeId? Selected { get => field?.Index >= 0 && field?.Index < NodeCount ? field : null; set; }

    /// <summary>Whether one exchange of a payload is to be shown large. Default true.</summary>
    public bool WantsExchange { get; set; } = true;

    /// <summary>Whether the stage has the panel for an exchange. It has none while one key is the subject.</summary>
    public bool ShowsExchange => WantsExchange && _scenario.Payload?.Sketch is not null && Narrator.Subject.Key is null;

    /// <inheritdoc/>
    public ExchangeId? ShownExchange => ShowsExchange ? Narrator.Items?.Exchanges.Shown?.Course.Id : null;

    /// <inheritdoc/>
    public ItemCensus? Items => Cluster.Items;

    /// <inheritdoc/>
    public bool HasPayload => _scenario.Payload is not null;

    /// <inheritdoc/>
    public bool HasConnections => _scenario.Protocols.Messages.Any(type => type.IsOrdered);

    /// <inheritdoc/>
    public AggregateCensus? Aggregate => Cluster.Aggregate;

    /// <summary>The present estimates of an aggregate; null for any other payload.</summary>
    public EstimateSummary? Estimates =>
        Aggregate is { } census ? _estimates.Of(census, census.Revision, EstimateSummary.Of) : null;

    /// <summary>Where the sum of an aggregate is now; null for any other payload.</summary>
    public MassBalance? Balance => Cluster.Balance();

    /// <inheritdoc/>
    public LinkSummary? Links =>
        Cluster.ViewLinks is { } census ? _links.Of(census, census.Revision, LinkSummary.Of) : null;

    /// <inheritdoc/>
    public bool DetectsFailures => _scenario.Node.MembershipKind.DetectsFailures;

    /// <inheritdoc/>
    public ValueStorage Storage => _scenario.Node.MembershipKind.StorageWith(_scenario.Node);

    /// <inheritdoc/>
    public bool HasInitialValue => _scenario is { Protocol: null, Payload: null };

    /// <inheritdoc/>
    public TieBreak? TieBreak => _scenario.Node.Value.TieBreak;

    /// <inheritdoc/>
    public long? ValueMessages => Cluster.Counters.SentAboutValue();

    /// <inheritdoc/>
    public bool HasGenerations => _scenario.UserCode is null;

    /// <inheritdoc/>
    public TimedCommand? LastRequest => _scenario.Commands.LastOrDefault(timed => timed.Command is SendRequest);

    /// <inheritdoc/>
    public IEnumerable<IReadOnlySet<int>> PartitionSides => Cluster.Network.Partitions.Select(one => one.Side);

    /// <inheritdoc/>
    public bool HasPushingStopped => IsGossiped && _scenario.Node.Dissemination.Mode == DisseminationMode.Push
        && !Enumerable.Range(0, NodeCount).Any(index => IsPushing(new NodeId(index)));

    private bool IsGossiped => !_scenario.Node.MembershipKind.HandlesWritesWith(_scenario.Node);

    /// <summary>The census behind <see cref="Links"/>.</summary>
    internal LinkCensus? ViewLinks => Cluster.ViewLinks;

    private SimulatedCluster Cluster => _history().Cluster;

    /// <inheritdoc/>
    public int? RoundOf(Instant setAt, Instant at) =>
        !IsGossiped ? null : (int)new GossipRounds(_scenario.Node.Dissemination, setAt).CountUntil(at);

    /// <inheritdoc/>
    public int? CountListing(NodeId node) => Cluster.ViewLinks?.InDegreeOf(node);

    /// <inheritdoc/>
    public ProcessState ProcessOf(NodeId node) => Cluster.Condition(node) switch
    {
        { HasLeft: true } => ProcessState.Left,
        { IsUp: false } => ProcessState.Ended,
        { IsPaused: true } => ProcessState.Paused,
        _ => ProcessState.Running,
    };

    /// <inheritdoc/>
    public VersionedValue? ValueOf(NodeId node) =>
        (HasGenerations && _scenario.Payload is null) || Cluster.Node(node).Store.IsWritten
            ? Cluster.Node(node).Store.Current : null;

    /// <inheritdoc/>
    public ObservedBelief? BeliefOf(NodeId observer, NodeId member) => Cluster.Condition(observer).IsUp
        ? ObservedBeliefs.Of(MemberBeliefs.StateOf(Cluster.Node(observer), member)) : null;

    /// <inheritdoc/>
    public long? IncarnationOf(NodeId observer, NodeId member) =>
        Cluster.Node(observer) is { Swim: not null, Detector: { } detector } && detector.TryFind(member, out var entry)
            ? entry.Incarnation.Number : null;

    /// <summary>Returns whether an update would change a belief of a node, or make it refute.</summary>
    public bool IsNewTo(NodeId receiver, in MemberUpdate update) => Cluster.Node(receiver) is var node
        && (node.Swim is null || PayloadItem.Compare(node, update).Effect is UpdateEffect.New or UpdateEffect.Refuted);

    /// <summary>Removes the moments of a deleted branch.</summary>
    public void Remove(int branch) => _byBranch.Remove(branch);

    /// <inheritdoc/>
    public void OnCommand(in TraceStamp stamp, ClusterCommand command)
    {
        if (Cluster.ErrorOf(command) is null)
        {
            Narrator.OnCommand(stamp.At, (command is SetValue set ? _scenario.Protocol?.RequestOf(set) : null) switch
            {
                null when command is SetValue put && Items is not null => new PutKey(put.Node, 0, put.Value),
                null when command is SendRequest { Follows: { } value } request => new SetValue(request.Node, value),
                { Follows: null } request => request,
                _ => command,
            });
            Broadcast?.OnCommand(stamp.At, command);
            Figure?.OnCommand(stamp.At, command, Narrator.Log);
        }
    }

    /// <inheritdoc/>
    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        Figure?.OnReported(stamp, what);
        if (Figure is EstimateNarrator && stamp.Protocols?.FindRule(what.Rule) is not { EndsProcess: true })
        {
            return; // The estimates stay the subject, whatever the nodes believe about each other.
        }

        if (!HasGenerations && what.Kind == NodeEventKind.Self
            && UserNode.Of(Cluster.Node(stamp.Node)) is { } userNode)
        {
            OnUserNode(stamp, userNode.Error, userNode.FindReply(what));
        }
        else if (BroadcastEvent.Of(what) is { } step)
        {
            Broadcast?.OnStep(stamp, what.Rule, step);
        }
        else if (Broadcast is not null && (!DetectsFailures || what.Kind == NodeEventKind.LinkChanged))
        {
            return; // The stage shows the links, and their changes would interrupt the story of the message.
        }
        else if (what.Rule is not (Rule.ValueKnown or Rule.ValueOlder or Rule.ProbeStarted)
            && (stamp.At > Instant.Zero || stamp.CauseKind != CauseKind.Start))
        {
            Narrator.Items?.Exchanges.OnReported(stamp, what);
            Narrator.OnReported(stamp, what, stamp.Cause == _arrival.Event ? _arrival.Sender : NodeId.None);
        }
    }

    /// <inheritdoc/>
    public void OnSent(in TraceStamp stamp, in Flight flight, in Message message)
    {
        Broadcast?.Shown.OnSent(flight, message);
        Figure?.OnSent(flight, message);
        Narrator.Items?.Exchanges.OnSent(flight, message);
        Narrator.OnSent(flight, message, stamp.Cause == _arrival.Event ? _arrival.Sender : NodeId.None);
    }

    /// <inheritdoc/>
    public void OnArrived(in TraceStamp stamp, in Flight flight, in Message message)
    {
        _arrival = (stamp.Id, flight.From);
        Broadcast?.OnEnded(flight);
        Narrator.Items?.Exchanges.OnArrived(flight, message);
    }

    /// <inheritdoc/>
    public void OnLost(in TraceStamp stamp, in Flight flight, in Message message, LossReason reason, Instant lostAt)
    {
        Broadcast?.Shown.OnLost(flight, message, reason);
        Broadcast?.OnEnded(flight);
        Narrator.Items?.Exchanges.OnLost(flight, message, lostAt);
        if (reason is LossReason.Network or LossReason.Partition or LossReason.Cut or LossReason.Dropped)
        {
            Narrator.OnLost(flight, message);
        }
    }

    /// <inheritdoc/>
    public void OnStep(SimulatedCluster cluster)
    {
        Broadcast?.Settle(cluster.Now);
        Narrator.Settle(cluster.Now);
        Figure?.Settle(cluster.Now, Narrator.Log);
        if (Narrator.Log.Moments is var moments && moments != _recorded)
        {
            _recorded = moments;
            var branch = _history().Branch.Id;
            if (!_byBranch.TryGetValue(branch, out var known) || LastOf(moments) >= LastOf(known))
            {
                _byBranch[branch] = moments;
            }
        }
    }

    /// <inheritdoc/>
    public ObserverState Save() => new State(Narrator.Copy(), Broadcast?.Copy()) { Figure = Figure?.Copy() };

    /// <inheritdoc/>
    public void Restore(ObserverState state)
    {
        var choice = Narrator.Choice;
        Narrator = ((State)state).Narrator.Copy();
        Narrator.Choice = choice;
        Broadcast = ((State)state).Broadcast?.Copy();
        Figure = ((State)state).Figure?.Copy();
        _arrival = (-1, NodeId.None);
    }

    // Replies are told, except for those that only confirm a followed value, and the many of a detector.
    private void OnUserNode(in TraceStamp stamp, UserCodeError? error, NodeLine? reply)
    {
        if (error is not null)
        {
            var sentence = new StageSentence($"{stamp.Node} stops.", Tone.Dead, NodeLine.Shorten(error.ToString()));
            var node = stamp.Node;
            var condition = RemarkCondition.Until(later => later is RestartNode restart && restart.Node == node);
            var remark = new Remark(stamp.At, RemarkRank.Essential, sentence with { Node = node }, condition);
            Narrator.Log.Add(remark, "error");
        }
        else if (!DetectsFailures && reply is not null
            && (reply.Type == "read_ok" || _scenario.UserCode?.FollowsValues is false))
        {
            var sentence = new StageSentence($"{stamp.Node} answers:", Tone.Plain, NodeLine.Shorten(reply.Body));
            var condition = RemarkCondition.ProcessStays(this, stamp.Node);
            Narrator.Log.Add(new Remark(stamp.At, RemarkRank.Notable, sentence with { Node = stamp.Node }, condition));
        }
    }

    private bool IsPushing(NodeId id) => Cluster.Condition(id).IsUp && Cluster.Node(id) is { IsSpreading: true } node
        && node.Store.Current.Generation == Cluster.Census.Newest;

    private static Instant LastOf(ImmutableList<Moment> moments) =>
        moments.IsEmpty ? Instant.Zero : moments.Max(static moment => moment.Until ?? moment.At);

    private sealed record State(Narrator Narrator, BroadcastNarrator? Broadcast) : ObserverState(
        NarratorBytes + Narrator.Trees.Bytes + (Narrator.Items?.Exchanges.Bytes ?? 0) + (Broadcast?.Shown.Bytes ?? 0))
    {
        public IFigureNarrator? Figure { get; init; }
    }

    // Keeps the summary of a census while that does not change. Going back in time replaces the census.
    private sealed class Latest<TCensus, TSummary>
        where TCensus : class
        where TSummary : class
    {
        private (TCensus? Census, long Revision) _read;
        private TSummary? _summary;

        public TSummary Of(TCensus census, long revision, Func<TCensus, TSummary> read)
        {
            if (_summary is null || _read != (census, revision))
            {
                _read = (census, revision);
                _summary = read(census);
            }

            return _summary;
        }
    }
}
