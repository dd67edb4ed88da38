using System.Net;
using System.Threading.Channels;
using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;
using GossipLab.Membership;
using GossipLab.Node.Settings;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.Verdicts;
using GossipLab.Operations.RealClusters.Watching;
using GossipLab.Simulation.Protocols;

namespace GossipLab.Operations.RealClusters.Polling;

/// <summary>A cluster of another program, which is watched by asking its members.</summary>
/// <param name="Poller">The members that were found, and the query that asks them.</param>
/// <param name="Logs">The logs of agents that are read too; null for none.</param>
internal sealed record PolledSource(ClusterPoller Poller, AgentLogs? Logs)
    : WatchedCluster([.. MembersOf(Poller.Cluster)])
{
    /// <inheritdoc/>
    public override string Program => Poller.Program;

    /// <inheritdoc/>
    public override bool UsesSwim => Poller.Rules.UsesSwim;

    internal override MemberWords Words => Poller.Rules.Words;

    internal override WatchReport Report => Poller.Report;

    /// <summary>Finds the members of a cluster.</summary>
    /// <param name="request">The program, the address and the secrets.</param>
    /// <param name="limits">The limits for the number of members and for their networks.</param>
    /// <param name="time">The clock.</param>
    /// <param name="cancel">Cancels the search.</param>
    /// <returns>The options for watching the cluster, or an error message.</returns>
    public static async Task<(RealClusterOptions? Options, string? Error)> FindAsync(
        WatchRequest request, RealClusterLimits limits, TimeProvider time, CancellationToken cancel)
    {
        var connections = new GuardedConnections(new AllowedNetworks(limits.Networks));
        IMemberQuery query;
        try
        {
            query = request.Program.Connect?.Invoke(request, connections)
                ?? throw new ArgumentException("the members of this program are not polled", nameof(request));
        }
        catch (FormatException invalid)
        {
            return (null, invalid.Message);
        }

        var port = query.Rules.DefaultPort;
        var contacts = request.Address.Split(',', StringSplitOptions.TrimEntries)
            .Select(entry => OwnAddress.TryComplete(entry, port)).ToArray();
        if (contacts.Contains(null) || contacts.Length > limits.MaxInProcess)
        {
            return (null, $"Address: \"{request.Address}\" is not a host or host:port, such as 10.0.0.7:7946.");
        }

        var poller = new ClusterPoller(query, time) { IsGossipOnly = request.IsGossipOnly && query.Rules.UsesSwim };
        if (await poller.FindMembersAsync([.. contacts.OfType<string>()], cancel) is { } refusal)
        {
            return (null, $"{refusal.Text}.");
        }

        var hosts = Enumerable.Range(0, poller.Cluster.Count)
            .Select(member => poller.Cluster.Member(member).Address).Select(one => one[..one.LastIndexOf(':')]);
        var (logs, error) = AgentLogs.Of(request, hosts, connections, time);
        if (error is not null)
        {
            return (null, error);
        }

        if (poller.Cluster.Count > limits.MaxInProcess)
        {
            return (null, FormattableString.Invariant(
                $"The cluster has {poller.Cluster.Count:N0} members; this server can watch {limits.MaxInProcess:N0}."));
        }

        return (new RealClusterOptions
        {
            Kind = NodeKind.Watched,
            Nodes = poller.Cluster.Count,
            Membership = request.Settings ?? poller.Preset,
            Watched = new PolledSource(poller, logs)
            {
                Protocol = query.FindProtocol(poller.Listed),
                Shards = WatchedShards.Find(poller.Listed, query.FindProtocol),
                IsSlowerThanSimulated = query.IsSlowerThanSimulated(poller.Program),
                NonVoters = query.Rules.VotesBySlots ? poller.Listed.Count(member => !member.HasSlots) : 0,
                Joining = query.Rules.UsesSwim ? () => FindMembership(request, poller.Listed, limits) : null,
            },
        }, null);
    }

    internal override IClusterReader Open(ChannelWriter<NodeObservation> observations, NodeReach reach)
    {
        reach.Connections.Dispose(); // They are for HTTP.
        return new PolledClusterReader(Poller, Members, observations, Logs);
    }

    /// <summary>
    /// Finds the settings with which GossipLab can join a cluster. A member must reach all others, or it suspects them.
    /// </summary>
    /// <param name="request">The label, the key and the intervals of the cluster.</param>
    /// <param name="listed">The members as they announce themselves.</param>
    /// <param name="limits">The networks to which the server may connect.</param>
    internal static (GossipMembershipOptions? Options, string? Problem) FindMembership(
        WatchRequest request, IReadOnlyList<PolledMember> listed, RealClusterLimits limits)
    {
        var networks = new AllowedNetworks(limits.Networks);
        var living = listed.Where(member => member.State == MemberState.Alive).ToList();
        if (living.Find(member => !IPEndPoint.TryParse(member.Address, out var end)
            || !networks.Contains(end.Address)) is { } hidden)
        {
            return (null, $"This server may not connect to {hidden.Name} at {hidden.Address}, and would suspect it. "
                + "--real-networks lists the allowed networks.");
        }

        var contacts = living.Take(NodeHostOptions.MaxContacts).Select(member => member.Address).ToList();
        var options = new GossipMembershipOptions
        {
            BindAddress = contacts.TrueForAll(address =>
                IPEndPoint.TryParse(address, out var end) && IPAddress.IsLoopback(end.Address))
                ? "127.0.0.1" : "0.0.0.0",
            Port = 0,
            Label = request.Label,
            Protocol = request.Settings is { } preset ? NodeSettings.OptionsOf(preset) : null,
            AllowsAddress = networks.Contains,
        };
        contacts.ForEach(options.Contacts.Add);
        options.Tags.Add("role", "gossiplab");
        if (!string.IsNullOrWhiteSpace(request.Secret))
        {
            options.EncryptionKeys.Add(request.Secret.Trim());
        }

        return (options, null);
    }

    private static IEnumerable<WatchedMember> MembersOf(PolledCluster cluster) =>
        Enumerable.Range(0, cluster.Count).Select(cluster.Member).Select(member => new WatchedMember(
            member.Name, member.Address, member.State == MemberState.Alive));
}
