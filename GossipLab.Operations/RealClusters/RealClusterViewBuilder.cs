using System.Collections.Immutable;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Narration;
using GossipLab.Operations.RealClusters.SimulatedBaseline;
using GossipLab.Operations.RealClusters.Verdicts;
using GossipLab.Operations.RealClusters.Watching;
using GossipLab.Simulation.Network;
using GossipLab.Simulation.Observers;

namespace GossipLab.Operations.RealClusters;

/// <summary>
/// Builds the view of a real cluster on the pump's thread: bounded copies of the data that the panels show.
/// </summary>
internal sealed class RealClusterViewBuilder(RealClusterOptions options, TimeProvider time)
{
    private const int MaxCurvePoints = CurvePoints.Max + 2;

    private readonly ProblemTracker _problems = new();
    private readonly WatchRecorder _recorder = new();

    /// <summary>The node selected for the inspector.</summary>
    public NodeId? Selected { get; set; }

    /// <summary>The log of the cluster.</summary>
    public LogCopy Log { get; } = new();

    /// <summary>Builds a view of the present state.</summary>
    public RealClusterView Build(
        ObservedCluster cluster, CaptionWriter caption, BaselineService spread, BaselineService death)
    {
        Log.Update(cluster.Log, cluster.LogForgotten, onlyIfRead: false);
        var (problems, report) = Judge(cluster);
        var census = cluster.Census;
        var network = cluster.Network;
        var nodes = cluster.Nodes.Select(node => RowOf(cluster, node)).ToList();
        var beliefs = Summarize(nodes);
        var view = new RealClusterView
        {
            Capabilities = options.Capabilities,
            Names = cluster.Names,
            Now = cluster.Now,
            Options = options,
            Nodes = nodes.Count,
            NodeRows = nodes,
            Running = census.Running,
            Paused = nodes.Count(node => node.Process == ProcessState.Paused),
            Informed = census.Informed,
            Unknown = census.Unknown,
            ObservedNodes = nodes.Count(node => IsReporting(cluster, node)),
            WatchedWords = options.Watched?.Words,
            Newest = census.Newest,
            Values = [.. census.Values],
            InformedAt = cluster.InformedAt,
            Beliefs = beliefs,
            Observers = nodes.Count(node => node.IsObserved && node.Id != beliefs.MostBelievedDead),
            Loss = network.Loss,
            Latency = new LatencyOptions { Kind = LatencyKind.Fixed, Base = network.Latency, Spread = TimeSpan.Zero },
            Partitions = network.Partition.Count == 0 ? [] : [new PartitionView("p1", network.Partition)],
            LinksChanged = network.NodeLoss.Count,
            Lens = cluster.Lens,
            Selected = Selected is { } id ? nodes[id.Index] : null,
            SelectedBeliefs = Selected is { } observer ? cluster.Beliefs.RowsOf(observer) : [],
            Spread = spread.AddResults(
                new CurveWithBaseline { Points = cluster.Curve(MaxCurvePoints), Start = cluster.SetAt }, cluster.Now),
            Death = cluster.Death is { } victim ? death.AddResults(
                new CurveWithBaseline
                {
                    Victim = victim.Node,
                    Points = victim.Points(MaxCurvePoints, cluster.Now),
                    Start = victim.DiedAt,
                },
                cluster.Now) : null,
            Problems = problems,
            Report = report,
            Health = cluster.Health.Summarize(cluster.Now, id => cluster.Node(id).IsObserved),
            AgentLogs = cluster.Evidence.Sources.ToImmutableSortedDictionary(),
            Expected = options.Watched is { HasExpectation: true } ? ExpectedDetection.Of(death.Band) : null,
            Outages = options.Watched is null ? [] : cluster.Outages.CommandsUntil(cluster.Now),
        };
        return caption.AddTo(view, cluster.Narration.Narrator, cluster.Narration.Narrator.Log.Moments);
    }

    private (IReadOnlyList<MemberProblem> Problems, WatchReport Report) Judge(ObservedCluster cluster)
    {
        if (options.Watched is not { } watched)
        {
            return ([], WatchReport.None);
        }

        var report = watched.Report;
        var problems = _problems.Update(cluster, report);
        cluster.SetProblems(problems);
        report ??= _recorder.Record(
            ProblemTracker.ReadingsOf(cluster, problems), new ClusterFacts(), time.GetLocalNow());
        cluster.SetReadings(report.Members);
        return (problems, report);
    }

    // The verdict misses an answer before the question for it has timed out.
    private static bool IsReporting(ObservedCluster cluster, ClusterNode node) => node.IsObserved
        && cluster.FindReading(node.Id) is not { Condition: MemberCondition.Silent or MemberCondition.Down };

    private static ClusterNode RowOf(ObservedCluster cluster, ClusterNode node)
    {
        var others = cluster.Beliefs.CountsOf(node.Id);
        return node with
        {
            Slot = node.IsUp ? cluster.Census.SlotOf(node.Value) : 0,
            Suspecting = others.Suspect,
            BelievingDead = others.Dead,
            NotListing = cluster.CountRemovals(node.Id),
            Others = others,
            Zone = cluster.Health.FindZone(node.Id),
            Believed = cluster.Lens is { } lens ? cluster.Beliefs.Of(lens, node.Id) : null,
        };
    }

    private static BeliefSummary Summarize(List<ClusterNode> nodes)
    {
        var dead = nodes.MaxBy(node => node.BelievingDead) is { BelievingDead: > 0 } most ? most : null;
        return new BeliefSummary(
            nodes.Count(node => node.Suspecting > 0), nodes.Count(node => node.BelievingDead > 0),
            dead?.Id ?? NodeId.None, dead?.BelievingDead ?? 0, Forgotten: 0);
    }
}
