using GossipLab.Analysis.Runs;
using GossipLab.Core.Dissemination;
using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Simulation.Aggregates;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Labs.Playback;

/// <summary>Builds the view of a run on the pump's thread: bounded copies of the data that the panels show.</summary>
public sealed class LabViewBuilder
{
    private const int MaxFlights = 40;
    private const int MaxCurvePoints = 400;

    /// <summary>The log. While time runs, it may be one view older than the other data.</summary>
    public LogCopy Log { get; } = new();

    /// <summary>Builds a view of the present state.</summary>
    public LabView Build(LabPlayer player, CaptionWriter captionWriter, int epoch, bool isParked)
    {
        var run = player.Run;

        // A long log is copied only if somebody reads it; most pages show something else while time runs.
        Log.Update(run.Log.Entries, run.Log.Forgotten, onlyIfRead: player.IsPlaying);
        var cluster = run.Cluster;
        var beliefs = run.Beliefs.Summarize();
        var view = AddSelection(run, new LabView
        {
            Capabilities = WithJoin(CapabilitiesOf(run.Options), run.Options),
            Estimates = run.Narration.Estimates,
            Links = run.Narration.Links,
            Items = ItemsOf(run),
            Broadcast = run.Broadcast?.View(),
            Epoch = epoch,
            Now = cluster.Now,
            Event = cluster.EventCount,
            Status = StatusOf(player, isParked),
            IsPlaying = player.IsPlaying,
            Scene = player.Scene,
            HasEnded = player.HasEnded,
            Missed = player.Missed,
            IsManual = player.IsManual,
            Pace = player.Pace,
            CurrentSpeed = player.CurrentSpeed,
            IsCpuLimited = player.IsCpuLimited,
            TraceHash = run.HashText,
            Nodes = cluster.NodeCount,
            Names = run.Names,
            Running = cluster.Census.Running,
            Paused = CountPaused(cluster),
            FirstAwake = FindAwake(cluster),
            Stopped = FindStopped(cluster),
            Informed = run.InformedShown,
            Newest = cluster.Census.Newest,
            IsConverged = run.IsConverged,
            HasSpreadEnded = HasSpreadEnded(run),
            Values = [.. cluster.Census.Values],
            Mode = FrameBuilder.ModeFor(cluster.NodeCount),
            Lens = run.Lens,
            Counters = CounterView.Of(cluster.Counters, cluster.Protocols),
            BytesPerNodeSecond = SteadyTraffic.BytesPerNodeSecond(cluster, cluster.Now - Instant.Zero),
            Beliefs = beliefs,
            Observers = cluster.Census.Running - (IsRunning(cluster, beliefs.MostBelievedDead) ? 1 : 0),
            FalseSuspicions = run.Beliefs.FalseSuspicions,
            FalseDeaths = run.Beliefs.FalseDeaths,
            Refutations = run.Beliefs.Refutations,
            ObservedNodes = cluster.NodeCount,
            NodeRows = cluster.NodeCount <= FrameBuilder.MaxLabelled
                ? [.. Enumerable.Range(0, cluster.NodeCount).Select(index => NodeOf(run, new NodeId(index)))] : [],
            Curve = run.Curve.Points(cluster.Now, MaxCurvePoints),
            Disagreement = run.Disagreement.Points(cluster.Now, MaxCurvePoints),
            Timeline = TimelineView.Of(run),
            Partitions = [.. cluster.Network.Partitions.Select(partition => new PartitionView(
                partition.Name, [.. partition.Side.Order().Select(index => new NodeId(index))]))],
            LinksChanged = cluster.Network.Links.Count + cluster.Network.NodeLoss.Count,
            Loss = cluster.Network.Loss.Value,
            Latency = cluster.Network.Latency,
            SetAt = run.Curve.SetAt,
            InformedAt = run.Curve.InformedAt,
            RoundsToInformed = run.Curve.Rounds(run.Options.Node.Dissemination),
            MessagesToInformed = run.Curve.Messages,
            Rules = run.Rules.View(),
            RulesSkipReason = run.Rules.SkipReason,
            PausesOnViolation = run.Rules.PausesOnViolation,
            Scenario = cluster.Scenario,
            InitialScenario = run.Options,
        });
        view = captionWriter.AddTo(view, run.Narrator, run.Narration.Moments);
        return player.IsPlaying || player.IsMoving ? view : AddFlights(cluster, view);
    }

    private static ClusterCapabilities CapabilitiesOf(Scenario scenario) => scenario switch
    {
        { UserCode: not null } => ClusterCapabilities.UserNodes,
        { HasKeys: true } => ClusterCapabilities.ManyKeys,
        { Payload.Shape: Simulation.Protocols.PayloadShape.Broadcast } => ClusterCapabilities.Broadcast,
        { Payload: { } aggregate } when aggregate.Function(scenario.Node) == AggregateFunction.Count =>
            ClusterCapabilities.Count,
        { Payload: not null } => ClusterCapabilities.Average,
        _ => ClusterCapabilities.Simulation,
    };

    private static ClusterCapabilities WithJoin(ClusterCapabilities usual, Scenario scenario) =>
        scenario.Protocol is { HasPartialViews: true }
            ? usual with { NodeActions = [.. usual.NodeActions, NodeActionKind.Join] } : usual;

    private static ItemsView? ItemsOf(LabRun run)
    {
        if (run is not { Cluster.Items: { } census, Options.Payload: { } payload })
        {
            return null;
        }

        return new ItemsView(payload, census.Count)
        {
            Writes = census.Writes.Count,
            StaleCopies = census.StaleCopies,
            ShowsExchange = run.Narration.ShowsExchange,
            SelectedKeys = run.Selected is { } node ? KeyRow.ListOf(census, node, run.Narrator.Subject.Key) : [],
        };
    }

    private static LabView AddSelection(LabRun run, LabView view)
    {
        var state = run.Selected is { } id ? run.Cluster.View(id) : null;
        return view with
        {
            Selected = state is null ? null : NodeOf(run, state.Id),
            SelectedState = state,
            SelectedLog = state is null ? null : UserNode.Of(run.Cluster.Node(state.Id))?.ReadLog(),
            SelectedBeliefs = state is null ? [] : BeliefsOf(run, state),
            SelectedFlight = run.SelectedFlight is { } flight ? FindFlight(run, flight) : null,
        };
    }

    private static bool HasSpreadEnded(LabRun run) => run.Options.Node.Dissemination.Stop != StopRule.Never
        && run.Cluster.Counters.InFlight == 0 && run.Narration.HasPushingStopped;

    private static bool IsRunning(SimulatedCluster cluster, NodeId node) =>
        node.IsValid && cluster.Condition(node).IsUp;

    private static int CountPaused(SimulatedCluster cluster) => Enumerable.Range(0, cluster.NodeCount)
        .Count(index => cluster.Condition(new NodeId(index)) is { IsUp: true, IsPaused: true });

    private static NodeId? FindAwake(SimulatedCluster cluster) => Enumerable.Range(0, cluster.NodeCount)
        .Select(index => (NodeId?)new NodeId(index))
        .FirstOrDefault(id => id is { } node && cluster.Condition(node) is { IsUp: true, IsPaused: false });

    private static List<NodeId> FindStopped(SimulatedCluster cluster) => cluster.Census.Running == cluster.NodeCount
        ? []
        : [.. Enumerable.Range(0, cluster.NodeCount).Select(index => new NodeId(index))
            .Where(node => !cluster.Condition(node).IsUp)];

    private static LabStatus StatusOf(LabPlayer player, bool isParked) => player switch
    {
        { IsPlaying: true } when isParked => LabStatus.Parked,
        { IsMoving: true } => LabStatus.Moving,
        { IsPlaying: true } => LabStatus.Live,
        _ => LabStatus.Paused,
    };

    private static ClusterNode NodeOf(LabRun run, NodeId id)
    {
        var node = run.Cluster.Node(id);
        var condition = run.Cluster.Condition(id);
        return new ClusterNode(id)
        {
            Name = run.NodeNames.ElementAtOrDefault(id.Index) is { Length: > 0 } name ? name : null,
            Process = condition switch
            {
                { IsUp: true, IsPaused: true } => ProcessState.Paused,
                { IsUp: true } => ProcessState.Running,
                { HasLeft: true } => ProcessState.Left,
                _ => ProcessState.Ended,
            },
            IsLeaving = condition is { IsUp: true, HasLeft: true },
            Starts = 1 + condition.Life / 2,
            Slowness = condition.ProcessingDelay,
            IsObserved = true,
            Value = node.Store.IsWritten || run.Narration.HasInitialValue ? node.Store.Current : null,
            OtherNumbers = node.Store.OtherNumbers(),
            Slot = condition.IsUp ? run.Cluster.Census.SlotOf(node.Store) : 0,
            StaleKeys = run.Cluster.Items?.CountStale(id),
            Receipt = run.Broadcast?.ReceiptOf(id),
            Estimate = NodeEstimate.Of(run.Cluster.Aggregate, id),
            Degrees = run.Cluster.ViewLinks is { } links ? new(links.Of(id).Count, links.InDegreeOf(id)) : null,
            ClockOffset = run.Cluster.ClockOffsetOf(id),
            Incarnation = node.Detector?.Incarnation.Number,
            Suspecting = run.Beliefs.Suspecting(id),
            BelievingDead = run.Beliefs.BelievingDead(id),
            FirstBelievingDead = run.Beliefs.FindFirstBelievingDead(id, run.Cluster.NodeCount),
            NotListing = run.Beliefs.Forgetting(id),
            Believed = run.Lens is { } lens ? ObservedBeliefs.Of(NodeMark.Believed(run, lens, id)) : null,
        };
    }

    // A stopped node lists the members that it knew last. It misses none, because it does not need any.
    private static List<BeliefRow> BeliefsOf(LabRun run, NodeView node)
    {
        var rows = new List<BeliefRow>();
        foreach (var (member, suspicion) in node.Membership?.Members ?? [])
        {
            if (member.Id != node.Id)
            {
                var belief = ObservedBeliefs.Of(member.State);
                var since = SinceOf(run, node.Id, member);
                rows.Add(new BeliefRow(member.Id, belief, member.Incarnation.Number, since, suspicion));
            }
        }

        for (var index = 0; index < run.Cluster.NodeCount && run.Cluster.Condition(node.Id).IsUp; index++)
        {
            var id = new NodeId(index);
            if (id != node.Id && NodeMark.Believed(run, node.Id, id) is null)
            {
                rows.Add(new BeliefRow(id, ObservedBelief.Absent, 0, run.Beliefs.MissingSince(node.Id, id)));
            }
        }

        return rows;
    }

    // Simulated nodes share equal entries of their tables, and with them times that matter to no rule.
    private static Instant? SinceOf(LabRun run, NodeId observer, in Member member) => member.State switch
    {
        _ when run.Options.Protocol is not null => member.Since,
        MemberState.Alive => null,
        MemberState.Suspect => member.Since,
        _ => run.Beliefs.MissingSince(observer, member.Id),
    };

    private static LabView AddFlights(SimulatedCluster cluster, LabView view)
    {
        var flights = new List<FlightView>();
        foreach (var (flight, message) in cluster.InFlight())
        {
            flights.Add(FlightOf(cluster, flight, message));
        }

        flights.Sort((left, right) => left.Flight.DueAt != right.Flight.DueAt
            ? left.Flight.DueAt.CompareTo(right.Flight.DueAt) : left.Flight.Id.CompareTo(right.Flight.Id));
        return view with { InFlight = [.. flights.Take(MaxFlights)], InFlightCount = flights.Count };
    }

    private static FlightView? FindFlight(LabRun run, long id)
    {
        foreach (var (flight, message) in run.Cluster.InFlight())
        {
            if (flight.Id == id)
            {
                return FlightOf(run.Cluster, flight, message) with
                {
                    Payload = PayloadItem.Of(run.Cluster, flight, message),
                    Sent = run.SendCauses.Find(id),
                };
            }
        }

        return null;
    }

    private static FlightView FlightOf(SimulatedCluster cluster, in Flight flight, in Message message) =>
        new(flight, message, cluster.IsHeld(flight.Id), MessageSize.Of(message, flight.From), [], null);
}
