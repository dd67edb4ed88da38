using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Expressions;
using GossipLab.Labs.Playback.Frames;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Labs.Playback.Rules;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;

namespace GossipLab.Labs.Playback;

/// <summary>One run of a lab: the cluster and its observers. Only the lab's pump accesses it.</summary>
public sealed class LabRun : IStageSource
{
    /// <summary>Maximum number of events in the log.</summary>
    public const int LogCapacity = 20_000;

    /// <summary>The message for a new branch when the run already has the maximum number of branches.</summary>
    public static readonly string TooManyBranches =
        $"a run has at most {RunHistory.MaxBranches} branches; delete one first";

    private static readonly string TooManyCommands = $"a run has at most {Scenario.MaxCommands} commands";

    private readonly TraceHash _hash = new();
    private readonly RunStatistics _statistics = new();
    private readonly List<TimeSpan> _durations = [];
    private readonly ItemPicture? _items;
    private readonly IStageFigure? _figure;
    private MemberNames _names = MemberNames.None;

    /// <summary>Creates a run at its start.</summary>
    /// <param name="scenario">The run.</param>
    /// <param name="played">The same run with the commands and branches that visitors added earlier, or null.</param>
    public LabRun(Scenario scenario, Scenario? played = null)
    {
        // The observers are created before the history that they query, because its constructor already produces the
        // first event.
        RunHistory? history = null;
        Beliefs = new BeliefCensus(id => history!.Cluster.Condition(id).IsUp);
        Narration = new RunNarration(scenario, () => history!);
        Curve = new CurveRecorder { CountInformed = CountInformedOfPayload };
        var filter = new MessageFilter(Narration);
        SendCauses = new SendCauses(filter);
        Flights = new FlightCollector(value => ColorOf(history!.Cluster, value), filter);
        Log = new RunLog(LogCapacity, LogRetentionFilter.For(scenario.Nodes));
        Timelines = new TimelineRecorder(() => history?.Branch) { CountInformed = Curve.CountInformed };
        Rules = new RuleWatch(scenario, () => history);
        Observations = new RunObservations(() => history!.Cluster, Beliefs, _statistics)
        {
            ViolatedAt = Rules.BrokenAt,
        };
        Rules.Observations = Observations;
        Disagreement = new Disagreement(scenario.Nodes);
        var figure = IStageFigure.KindOf(scenario);
        EstimateRecorder[] estimates = figure == FigureKind.Estimates ? [new(scenario)] : [];
        history = new RunHistory(
            played ?? scenario,
            [_hash, Beliefs, Narration, Flights, Log, Curve, Timelines, _statistics, Rules, SendCauses,
                Disagreement, .. estimates]);
        history.BranchOpened = branch => Timelines.Fork(branch, history.Cluster.EventCount);
        History = history;
        Flights.IsEnabled = scenario.Nodes <= FrameBuilder.MaxWithFlights;
        Options = scenario;
        _items = scenario.HasKeys ? new ItemPicture(this) : null;
        Broadcast = scenario.Payload is { Shape: PayloadShape.Broadcast } payload ? new(this, payload) : null;
        _figure = figure switch
        {
            FigureKind.None => null,
            FigureKind.Estimates => new EstimatePicture(this, estimates[0]),
            _ => new LinkPicture(this),
        };

        // With partial views, the overlay is only where the links begin.
        Layout = scenario.Overlay.Kind is OverlayKind.Grid or OverlayKind.Star or OverlayKind.Tree
            && scenario.Protocol is not { HasPartialViews: true }
            && scenario.Layout is { Nodes.Count: 0, Zones.Count: 0 } && scenario.Nodes <= FrameBuilder.MaxWithFlights
                ? OverlayLayout.Of(scenario.Overlay, scenario.Nodes) : scenario.Layout;
    }

    /// <summary>The run with all its moments and branches.</summary>
    public RunHistory History { get; }

    /// <summary>The cluster at the present moment of the run.</summary>
    public SimulatedCluster Cluster => History.Cluster;

    /// <summary>The scenario that the run was created from.</summary>
    public Scenario Options { get; }

    /// <summary>
    /// Where the nodes and zones were drawn. If they were not, the positions that show the shape of the overlay.
    /// </summary>
    public DrawnLayout Layout { get; }

    /// <summary>The names that are shown, by node; empty for none. Default: those of the scenario.</summary>
    public IReadOnlyList<string> NodeNames
    {
        get => field ?? Options.NodeNames;
        set
        {
            field = value;
            _names = MemberNames.None;
        }
    }

    /// <summary>The names of all nodes, also of those that joined later.</summary>
    public MemberNames Names
    {
        get
        {
            if (NodeNames.Count > 0 && _names.Full.Count != Cluster.NodeCount)
            {
                _names = new MemberNames(Enumerable.Range(0, Cluster.NodeCount)
                    .Select(index => NodeNames.ElementAtOrDefault(index) ?? ""));
            }

            return _names;
        }
    }

    /// <summary>The beliefs of the nodes about each other.</summary>
    public BeliefCensus Beliefs { get; }

    /// <summary>The messages since the last frame.</summary>
    public FlightCollector Flights { get; }

    /// <summary>The disagreement between the views of the nodes, over time.</summary>
    public Disagreement Disagreement { get; }

    /// <summary>The messages in flight and the reasons why they were sent.</summary>
    public SendCauses SendCauses { get; }

    /// <summary>The log of the run.</summary>
    public RunLog Log { get; }

    /// <summary>The number of nodes that knew the newest value, over time.</summary>
    public CurveRecorder Curve { get; }

    /// <summary>The rules of the run and their violations.</summary>
    public RuleWatch Rules { get; }

    /// <summary>The data that expressions can query.</summary>
    public RunObservations Observations { get; }

    /// <summary>The timelines of the branches.</summary>
    public TimelineRecorder Timelines { get; }

    /// <summary>The narration of the run.</summary>
    public RunNarration Narration { get; }

    /// <summary>The narrator at the present moment.</summary>
    public Narrator Narrator => Narration.Narrator;

    /// <inheritdoc/>
    public NodeId? Lens
    {
        get => FindNode(Narration.Lens);

        // Without beliefs, the view of a node would show the truth as if the node knew it.
        set => Narration.Lens = Options.Node.MembershipKind.DetectsFailures ? value : null;
    }

    /// <summary>The node that is selected for the inspector; null also while it does not exist.</summary>
    public NodeId? Selected { get => Narration.Selected; set => Narration.Selected = value; }

    /// <summary>The id of the selected message in flight.</summary>
    public long? SelectedFlight { get; set; }

    /// <summary>The index of a node to highlight.</summary>
    public int? Cue { get; set; }

    /// <summary>Whether nodes push the value to others. Only then can a node stop spreading it.</summary>
    public bool IsPushMode => Options.Node.Dissemination.Mode == DisseminationMode.Push && Options.Payload is null
        && !Options.Node.MembershipKind.HandlesWritesWith(Options.Node);

    /// <summary>The trace hash of the run so far, as text.</summary>
    public string HashText => _hash.ToString();

    /// <inheritdoc/>
    public int InformedShown =>
        Cluster.Items?.CountUpToDateNodes() ?? CountInformedOfPayload() ?? Cluster.Census.Informed;

    /// <summary>Whether all running nodes hold the same data, and a client has written in this run.</summary>
    public bool IsConverged => Cluster switch
    {
        { Items: { } items } => items is { IsConverged: true, LastWrite: not null },
        { Aggregate: { } census } => census.Running > 0 && census.CloseCount == census.Running,
        _ => Narration.Broadcast?.Shown.IsComplete
            ?? (Cluster.Census.Newest != Generation.Zero && Cluster.Census.IsConverged),
    };

    /// <summary>The picture of a broadcast; null for any other payload.</summary>
    internal BroadcastPicture? Broadcast { get; }

    int IStageSource.NodeCount => Cluster.NodeCount;

    IReadOnlyList<FlightMark> IStageSource.SentMessages => Flights.Marks;

    int IStageSource.SentMessageCount => Flights.Total;

    IReadOnlyList<GaugeMark> IStageSource.Gauges() => GaugeMark.AllOf(this);

    string? IStageSource.DescribeItems() => _items?.Describe();

    BroadcastPieces? IStageSource.DescribeBroadcast() => Broadcast?.Describe();

    IReadOnlyDictionary<string, string>? IStageSource.DescribeFigure() => _figure?.Describe();

    string IStageSource.LabelOf(in FlightMark flight) => flight.Cargo?.Label ?? _figure?.LabelOf(flight) ?? "";

    /// <inheritdoc/>
    public NodeMark MarkOf(NodeId id)
    {
        var mark = NodeMark.Of(this, id, Lens, Cue);
        if (Broadcast is not null)
        {
            return Broadcast.Complete(mark, id);
        }

        if (_figure is not null)
        {
            return _figure.Complete(mark, id);
        }

        return _items is null ? mark : _items.Complete(mark, id);
    }

    /// <summary>Returns a node if it exists now, or else null. Going back in time removes added nodes.</summary>
    public NodeId? FindNode(NodeId? id) => id?.Index >= 0 && id?.Index < Cluster.NodeCount ? id : null;

    /// <summary>Returns the open branch with an id, or null.</summary>
    public Branch? FindBranch(int id) => History.Branches.FirstOrDefault(branch => branch.Id == id);

    /// <summary>Runs event by event up to a moment, while a condition holds.</summary>
    /// <returns>Whether the moment was reached.</returns>
    public bool RunWhile(Instant end, Func<bool> goesOn)
    {
        if (!TakeEventsWhile(end, goesOn))
        {
            return false;
        }

        History.RunUntil(end);
        return true;
    }

    /// <summary>As <see cref="RunWhile"/>, but the clock stays at the last event.</summary>
    /// <returns>Whether all events up to the moment were taken.</returns>
    public bool TakeEventsWhile(Instant end, Func<bool> goesOn)
    {
        while (Cluster.NextDue <= end)
        {
            if (!goesOn())
            {
                return false;
            }

            History.Step();
            if (Rules.ShouldPause)
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Returns why no command can be applied at the present moment, or null.</summary>
    public string? FindCommandError()
    {
        if (!History.CanExtendBranch && !History.CanFork)
        {
            return TooManyBranches;
        }

        return History.Branch.Commands.Count >= Scenario.MaxCommands ? TooManyCommands : null;
    }

    /// <summary>
    /// Applies a command at the present moment. In the past this creates a branch that is named after the command.
    /// </summary>
    /// <returns>The moment when the command is applied.</returns>
    public Instant Post(ClusterCommand command)
    {
        if (!History.CanExtendBranch)
        {
            ForkNow(CommandText.Of(command, Options.Payload));
        }

        return History.Post(command, "").At;
    }

    /// <summary>Creates a branch at the present moment.</summary>
    public void Fork() => ForkNow("fork");

    /// <summary>Creates a branch at the present moment with other future commands.</summary>
    public void Fork(string what, IReadOnlyList<TimedCommand> commands) =>
        Timelines.Fork(History.Fork(NameOf(what), commands), Cluster.EventCount);

    /// <summary>Deletes a branch other than the current one.</summary>
    public void Delete(Branch branch)
    {
        History.Delete(branch);
        Timelines.Remove(branch.Id);
        Narration.Remove(branch.Id);
    }

    /// <inheritdoc/>
    public IReadOnlyList<FlightMark> MessagesInFlight() => Flights.InFlight(Cluster);

    /// <summary>Returns the total flight time of each watched message in flight.</summary>
    public List<TimeSpan> WatchedFlights()
    {
        _durations.Clear();
        SendCauses.AddWatched(_durations, Cluster.Now);
        return _durations;
    }

    /// <summary>
    /// Returns the running suspicions of the selected observer. Without an observer, returns the suspicion with the
    /// earliest deadline for each suspected member.
    /// </summary>
    public IEnumerable<SuspicionArc> SuspicionArcs()
    {
        if (Cluster.NodeCount > FrameBuilder.MaxLabelled || Beliefs.Suspicions == 0)
        {
            yield break;
        }

        for (var subject = 0; subject < Cluster.NodeCount; subject++)
        {
            var id = new NodeId(subject);
            if (Beliefs.Suspecting(id) > 0 && ArcOf(id) is { } arc)
            {
                yield return arc;
            }
        }
    }

    private int? CountInformedOfPayload() => Narration.Broadcast?.Shown.Informed ?? Narration.Aggregate?.CloseCount;

    private void ForkNow(string what) => Timelines.Fork(
        History.Fork(NameOf(what, FormattableString.Invariant($" at {Cluster.Now.Seconds:0.###} s"))),
        Cluster.EventCount);

    private static string NameOf(string what, string at = "")
    {
        var room = Branch.MaxNameLength - at.Length;
        return (what.Length <= room ? what : $"{what[..(room - 1)]}…") + at;
    }

    private SuspicionArc? ArcOf(NodeId subject)
    {
        SuspicionArc? first = null;
        for (var index = 0; index < Cluster.NodeCount; index++)
        {
            var observer = new NodeId(index);
            if ((Lens is { } lens && lens != observer) || !Cluster.Condition(observer).IsUp)
            {
                continue;
            }

            if (Cluster.Node(observer).Detector is { } detector && detector.SuspicionDeadline(subject) is { } end
                && detector.TryFind(subject, out var member) && (first is null || end < first.Value.End))
            {
                first = new SuspicionArc(subject, observer, member.Since, end);
            }
        }

        return first;
    }

    private static byte ColorOf(SimulatedCluster cluster, in VersionedValue value)
    {
        var slot = cluster.Census.SlotOf(value);
        if (slot > 0)
        {
            return (byte)slot;
        }

        return value.Generation == Generation.Zero ? (byte)0 : (byte)4;
    }
}
