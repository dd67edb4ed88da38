using System.Threading.Channels;
using GossipLab.Core.Protocol;
using GossipLab.Operations.RealClusters.Watching;

namespace GossipLab.Operations.RealClusters.Nodes;

/// <summary>Reads the events of GossipLab nodes that were started elsewhere.</summary>
internal sealed class NodeReader : IClusterReader
{
    private readonly IReadOnlyList<WatchedMember> _members;
    private readonly Dictionary<string, int> _numbers;
    private readonly NodeClient _client;
    private readonly ChannelWriter<NodeObservation> _observations;
    private readonly CancellationTokenSource _stop = new();
    private Task _listening = Task.CompletedTask;

    /// <summary>Creates a reader that does not receive events yet.</summary>
    /// <param name="watched">The members of the cluster.</param>
    /// <param name="reach">The connection settings.</param>
    /// <param name="heard">Receives the observations.</param>
    public NodeReader(WatchedNodes watched, NodeReach reach, ChannelWriter<NodeObservation> heard)
    {
        _members = watched.Members;
        _observations = heard;
        _numbers = _members.Select((member, index) => (member.Name, index))
            .ToDictionary(one => one.Name, one => one.index, StringComparer.Ordinal);
        _client = new NodeClient(watched.Secret, new NodeReportMapper(NumberOf), reach.Time.GetUtcNow(), reach);
    }

    public string AddressOf(NodeId id) => _members[id.Index].Address;

    // Each address gets only one connection, even if several members have it. Members that are alive are preferred,
    // because a dead member's address may have been reused.
    public void StartAll()
    {
        var listened = _members.OrderByDescending(member => member.IsAlive).DistinctBy(member => member.Address)
            .ToHashSet();
        _listening = Task.WhenAll(_members.Select((member, index) => listened.Contains(member)
            ? _client.ListenAsync(
                new NodeEndpoint(new NodeId(index), Life: 0, member.Address, member.Name), ObserveAsync, _stop.Token)
            : ObserveAsync(new StreamLost(
                new NodeId(index), Life: 0, ReachProblem.Other("another member has the same address")))
                .AsTask()));
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        await _listening.ConfigureAwait(false);
        _client.Dispose();
        _stop.Dispose();
    }

    private NodeId? NumberOf(string name) => _numbers.TryGetValue(name, out var index) ? new NodeId(index) : null;

    private async ValueTask ObserveAsync(NodeObservation heard)
    {
        if (heard is StreamOpened)
        {
            return; // Any program may reply; only its state identifies the member.
        }

        try
        {
            if (heard is StateStated)
            {
                await _observations.WriteAsync(new NodeAnswered(heard.Node, heard.Life), _stop.Token)
                    .ConfigureAwait(false);
                await _observations.WriteAsync(new StreamOpened(heard.Node, heard.Life), _stop.Token)
                    .ConfigureAwait(false);
            }

            await _observations.WriteAsync(heard, _stop.Token).ConfigureAwait(false);
        }
        catch (ChannelClosedException)
        {
            // The cluster is no longer shown.
        }
    }
}
