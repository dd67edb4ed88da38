using GossipLab.Labs.Clusters;
using GossipLab.Membership;
using GossipLab.Operations.RealClusters.Nodes;
using Microsoft.Extensions.Options;

namespace GossipLab.Operations.RealClusters.Joining;

/// <summary>
/// Cleans up after a dashboard that was killed: removes the folders of its clusters, and leaves the clusters that it
/// had joined, so that they do not list it as failed.
/// </summary>
/// <param name="limits">The networks to which the server may connect.</param>
/// <param name="logger">The log for the results.</param>
internal sealed partial class AbandonedMembers(RealClusterLimits limits, ILogger<AbandonedMembers> logger)
    : BackgroundService
{
    // If another program has taken the port, the cluster accepts the name when it lists the old member as failed.
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    /// <summary>Joins a cluster under the name of the abandoned member, and leaves it properly.</summary>
    /// <param name="options">The settings of the abandoned member.</param>
    /// <param name="stop">Ends the attempt.</param>
    /// <returns>Null, or the reason why it was not possible.</returns>
    public static async Task<Refusal?> LeaveAsync(GossipMembershipOptions options, CancellationToken stop)
    {
        await using var member = new GossipMembership(options);
        try
        {
            member.Start();
            await member.WaitForJoinAsync(stop).WaitAsync(Patience, stop);
            await member.LeaveAsync(stop);
            return null;
        }
        catch (Exception failed) when (failed is TimeoutException or InvalidOperationException)
        {
            return new Refusal(RefusalKind.Failed, member.JoinProblem ?? failed.Message);
        }
        catch (IOException) when (options.Port != 0)
        {
            options.Port = 0; // The port is in use.
            return await LeaveAsync(options, stop);
        }
    }

    /// <summary>Leaves the clusters of all records. A record is kept until its cluster was left.</summary>
    /// <param name="parent">The folder for records; null for the system's temporary folder.</param>
    /// <param name="stop">Ends the attempts.</param>
    internal async Task LeaveAllAsync(string? parent, CancellationToken stop)
    {
        var found = new List<(string Folder, GossipMembershipOptions Options, bool IsEncrypted)>();
        ClusterFolder.RemoveAbandoned(folder =>
        {
            if (MemberRecord.Find(folder) is not { } record)
            {
                return true;
            }

            found.Add((folder, record.Options, record.IsEncrypted));
            return false;
        }, parent);
        await Task.WhenAll(found.Select(one => LeaveAsync(one.Folder, one.Options, one.IsEncrypted, stop)));
        ClusterFolder.RemoveAbandoned(folder => MemberRecord.Find(folder) is null, parent);
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) => LeaveAllAsync(null, stoppingToken);

    private async Task LeaveAsync(
        string folder, GossipMembershipOptions options, bool isEncrypted, CancellationToken stop)
    {
        // Other users of this machine can write to the folder for temporary files.
        options.AllowsAddress = new AllowedNetworks(limits.Networks).Contains;
        string? problem;
        try
        {
            problem = isEncrypted ? "the cluster is encrypted, and its key is not stored"
                : (await LeaveAsync(options, stop))?.Text;
        }
        catch (Exception invalid) when (invalid is not OperationCanceledException)
        {
            problem = invalid.Message; // A record is external input.
        }

        if (problem is null || isEncrypted)
        {
            MemberRecord.Delete(folder);
        }

        if (problem is null)
        {
            LogLeft(options.Name);
        }
        else
        {
            LogStays(options.Name, options.Contacts.FirstOrDefault(),
                isEncrypted ? problem : $"{problem} The next start tries again, unless you delete {folder}");
        }
    }

    [LoggerMessage(Level = LogLevel.Information,
        Message = "Left the cluster that a killed dashboard had joined as {Name}")]
    private partial void LogLeft(string name);

    [LoggerMessage(Level = LogLevel.Warning,
        Message = "A killed dashboard had joined the cluster of {Contact} as {Name}, which is listed there as failed: "
            + "{Problem}. \"serf force-leave\" removes it")]
    private partial void LogStays(string name, string? contact, string problem);
}
