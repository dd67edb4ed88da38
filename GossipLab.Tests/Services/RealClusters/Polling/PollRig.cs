using GossipLab.Core.Primitives;
using GossipLab.Core.Wire.Memberlist;
using GossipLab.Labs.Clusters;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.Polling;
using GossipLab.Operations.RealClusters.Verdicts;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.RealClusters.Polling;

/// <summary>Watches a cluster until its members have given beliefs.</summary>
internal sealed class PollRig(IMemberQuery query) : IAsyncDisposable
{
    private readonly ClusterPoller _poller = new(query, TimeProvider.System);
    private readonly CancellationTokenSource _patience = new();
    private IAsyncEnumerator<PollUpdate>? _updates;

    public PolledCluster Cluster => _poller.Cluster;

    public string Program => _poller.Program;

    public Instant Now => _poller.Now;

    public ClusterVerdict Verdict => _poller.Report.Verdict;

    /// <summary>All changes that were seen so far, such as "n1: n4 Alive -> Suspect".</summary>
    public List<string> Changes { get; } = [];

    /// <summary>Returns a query for a memberlist cluster on this machine.</summary>
    public static MemberlistQuery Memberlist(string label = "", params string[] keys) => new(
        new GuardedConnections(new AllowedNetworks("")), new MemberlistAccess
        {
            Label = label,
            Keys = [.. keys.Select(text => EncryptionKey.TryParse(text, out var key) ? key! // Parsed.
                : throw new ArgumentException(text))],
        });

    /// <summary>Finds the members through one of them, or through all.</summary>
    public async Task FindAsync(params string[] contacts) =>
        Assert.Null(await _poller.FindMembersAsync(contacts, _patience.Token));

    /// <summary>Waits until the answers fulfill a condition.</summary>
    public async Task UntilAsync(Func<bool> isSo)
    {
        _patience.CancelAfter(Patience.Max);
        _updates ??= _poller.WatchAsync(_patience.Token).GetAsyncEnumerator();
        while (!isSo())
        {
            if (!await _updates.MoveNextAsync())
            {
                throw new TimeoutException("The members did not get there:\n" + string.Join('\n', Changes));
            }

            Changes.AddRange(_updates.Current.Changes.Select(change =>
                $"{NameOf(change.Observer)}: {NameOf(change.Subject)} {change.Before} -> {change.Now.Belief}"));
        }
    }

    /// <summary>Returns whether the given members all have a belief about another one.</summary>
    public bool Believe(ObservedBelief belief, string subject, params IEnumerable<string> observers) =>
        Cluster.Find(subject) is { } number && observers.All(name =>
            Cluster.Find(name) is { } observer && Cluster.BeliefOf(observer, number).Belief == belief);

    /// <summary>
    /// Returns whether the given members all believe another one dead. One that heard of the death late may do so when
    /// others have already removed the dead member from their lists.
    /// </summary>
    public bool BelieveGone(string subject, params IEnumerable<string> observers) => observers.All(name =>
        Believe(ObservedBelief.Dead, subject, name) || Believe(ObservedBelief.Absent, subject, name));

    public async ValueTask DisposeAsync()
    {
        await _patience.CancelAsync();
        if (_updates is not null)
        {
            await _updates.DisposeAsync();
        }

        _patience.Dispose();
    }

    private string NameOf(int member) => Cluster.Member(member).Name;
}
