using System.Threading.Channels;
using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.Watching;

namespace GossipLab.Operations.RealClusters.Polling;

/// <summary>Reports the answers of polled members as observations, so that the cluster screen shows them.</summary>
/// <param name="poller">Asks the members.</param>
/// <param name="members">The members that were found first; their numbers are those of the nodes.</param>
/// <param name="observations">Receives the observations.</param>
/// <param name="logs">The logs of agents that are read too; null for none.</param>
internal sealed class PolledClusterReader(
    ClusterPoller poller, IReadOnlyList<WatchedMember> members, ChannelWriter<NodeObservation> observations,
    AgentLogs? logs = null)
    : IClusterReader
{
    private readonly CancellationTokenSource _stop = new();
    private Task _watching = Task.CompletedTask;

    public string AddressOf(NodeId id) => members[id.Index].Address;

    // If watching fails, the report of the poller turns to "unknown".
    public void StartAll()
    {
        Task[] tasks = [WatchAsync(), ReadLogsAsync()];
        Array.ForEach(tasks, task => task.Observe());
        _watching = Task.WhenAll(tasks);
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _watching.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        _stop.Dispose();
    }

    /// <summary>Converts an answer to observations.</summary>
    internal static IEnumerable<NodeObservation> ObservationsOf(PolledCluster cluster, PollUpdate update)
    {
        foreach (var found in update.Found)
        {
            yield return new MemberFound(new NodeId(found), cluster.Member(found).Name, cluster.Member(found).Address);
        }

        var node = new NodeId(update.Member);
        if (!cluster.IsCurrent(update.Member))
        {
            if (update.Problem is { } problem)
            {
                yield return new StreamLost(node, Life: 0, problem);
            }

            yield break;
        }

        if (update.IsFirst)
        {
            yield return new NodePlaced(node, Life: 0, cluster.Member(update.Member).Address, ProcessId: null);
            yield return new NodeAnswered(node, Life: 0);
            yield return new StreamOpened(node, Life: 0);
        }

        foreach (var change in update.Changes)
        {
            yield return new EventReported(node, Life: 0, change.At, EventOf(change));
        }

        yield return new StateStated(node, Life: 0, ReportOf(cluster, update));
        yield return new SuspicionsExplained(
            node, [.. update.Notes.Select(note => (new NodeId(note.Subject), note.Text))]);
    }

    private static NodeReport ReportOf(PolledCluster cluster, PollUpdate update) => new(
        Value: null, cluster.BeliefOf(update.Member, update.Member).Incarnation is > 0 and var own ? own : null,
        Health: null,
        [
            .. Enumerable.Range(0, cluster.Count)
                .Select(subject => (Subject: subject, Belief: cluster.BeliefOf(update.Member, subject)))
                .Where(cell => cell.Belief.Belief != ObservedBelief.Absent)
                .Select(cell => new MemberReport(
                    new NodeId(cell.Subject), StateOf(cell.Belief.Belief), cell.Belief.Incarnation)),
        ])
    {
        Version = cluster.Member(update.Member).Version,
        Zone = cluster.Member(update.Member).Zone,
        OtherAddresses = [.. update.OtherAddresses.Select(one => (new NodeId(one.Member), one.Address))],
    };

    // A list tells neither who accused a member nor whether the observer found out by itself.
    private static NodeEvent EventOf(BeliefChange change) => new(
        NodeEventKind.BeliefChanged, RuleOf(change), new NodeId(change.Subject), NodeId.None,
        StateOf(change.Now.Belief), change.Now.Incarnation, Value: 0);

    private static Rule RuleOf(BeliefChange change) => change.Now.Belief switch
    {
        ObservedBelief.Suspect => Rule.SuspectAccepted,
        ObservedBelief.Dead => Rule.DeadAccepted,
        ObservedBelief.Left => Rule.LeftAccepted,
        ObservedBelief.Absent => Rule.MemberReaped,
        _ => change.Before switch
        {
            ObservedBelief.Suspect => Rule.AliveClearsSuspect,
            ObservedBelief.Absent => Rule.AliveJoined,
            _ => Rule.AliveRevives,
        },
    };

    private static MemberState StateOf(ObservedBelief belief) => belief switch
    {
        ObservedBelief.Alive => MemberState.Alive,
        ObservedBelief.Suspect => MemberState.Suspect,
        ObservedBelief.Left => MemberState.Left,
        _ => MemberState.Dead,
    };

    private async Task ReadLogsAsync()
    {
        try
        {
            await (logs?.ReadAsync(observations, _stop.Token) ?? Task.CompletedTask);
        }
        catch (Exception ended) when (ended is ChannelClosedException or OperationCanceledException)
        {
            // The cluster is no longer shown.
        }
    }

    private async Task WatchAsync()
    {
        try
        {
            await foreach (var update in poller.WatchAsync(_stop.Token))
            {
                foreach (var observation in ObservationsOf(poller.Cluster, update))
                {
                    await observations.WriteAsync(observation, _stop.Token);
                }
            }
        }
        catch (Exception ended) when (ended is ChannelClosedException or OperationCanceledException)
        {
            // The cluster is no longer shown.
        }
    }
}
