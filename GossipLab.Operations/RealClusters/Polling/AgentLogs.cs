using System.Net.Sockets;
using System.Threading.Channels;
using GossipLab.Analysis.Diagnosis;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;
using GossipLab.Node.Settings;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.Watching;

namespace GossipLab.Operations.RealClusters.Polling;

/// <summary>
/// Reads the logs of Serf agents whose RPC interface can be reached, and reports the lines about the cluster. They tell
/// who accused whom, which no member list contains.
/// </summary>
internal sealed class AgentLogs
{
    /// <summary>Maximum number of agents whose logs are read.</summary>
    public const int MaxAgents = 50;

    // An agent first sends the last lines of its log. New lines come later than these.
    private static readonly TimeSpan Backlog = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(15);

    private readonly IReadOnlyList<string> _addresses;
    private readonly string _key;
    private readonly GuardedConnections _connections;
    private readonly TimeProvider _time;

    private AgentLogs(IReadOnlyList<string> addresses, string key, GuardedConnections connections, TimeProvider time)
    {
        _addresses = addresses;
        _key = key;
        _connections = connections;
        _time = time;
    }

    /// <summary>Reads the addresses that a visitor entered.</summary>
    /// <param name="request">The addresses and the key.</param>
    /// <param name="hosts">The hosts of the members, for an entry such as ":7373", which means all of them.</param>
    /// <param name="connections">Opens the connections.</param>
    /// <param name="time">The clock.</param>
    /// <returns>The logs, or null if none were asked for, and an error message.</returns>
    public static (AgentLogs? Logs, string? Error) Of(
        WatchRequest request, IEnumerable<string> hosts, GuardedConnections connections, TimeProvider time)
    {
        var addresses = new List<string>();
        foreach (var entry in request.AgentAddresses.Split(
            [',', ' ', ';'], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
        {
            string[] meant = entry[0] == ':' ? [.. hosts.Distinct().Select(host => host + entry)] : [entry];
            foreach (var one in meant)
            {
                if (OwnAddress.TryComplete(one, SerfRpc.DefaultPort) is not { } address)
                {
                    return (null, $"Agent logs: \"{entry}\" is not a host:port, such as 127.0.0.1:7373.");
                }

                addresses.Add(address);
            }
        }

        if (addresses.Count > MaxAgents)
        {
            return (null,
                FormattableString.Invariant($"Agent logs: {addresses.Count} addresses; enter 1 to {MaxAgents}."));
        }

        return (addresses.Count == 0 ? null : new AgentLogs(addresses, request.AgentKey, connections, time), null);
    }

    /// <summary>Reads all logs until canceled.</summary>
    public Task ReadAsync(ChannelWriter<NodeObservation> observations, CancellationToken cancel) =>
        Task.WhenAll(_addresses.Select(address => ReadAsync(address, observations, cancel)));

    private async Task ReadAsync(
        string address, ChannelWriter<NodeObservation> observations, CancellationToken cancel)
    {
        while (!cancel.IsCancellationRequested)
        {
            string problem;
            try
            {
                await using var agent = await AgentConnection.OpenAsync(_connections, address, _key, cancel);
                await observations.WriteAsync(new AgentLogOpened(address, agent.Name, Problem: null), cancel);
                await ReportAsync(agent, observations, cancel);
                return;
            }
            catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
            {
                problem = ReachText.TimedOut;
            }
            catch (SocketException refused)
            {
                problem = ReachText.Of(refused);
            }
            catch (IOException broken)
            {
                problem = broken is AgentException or AddressRefusedException ? broken.Message : "the connection broke";
            }

            await observations.WriteAsync(new AgentLogOpened(address, Agent: null, problem), cancel);
            await Task.Delay(Pause, _time, cancel);
        }
    }

    private async Task ReportAsync(
        AgentConnection agent, ChannelWriter<NodeObservation> observations, CancellationToken cancel)
    {
        var openedAt = _time.GetTimestamp();
        await foreach (var line in agent.ReadLogAsync(cancel))
        {
            if (LogLine.TryRead(line) is { } known)
            {
                await observations.WriteAsync(new AgentLogged(
                    agent.Name, known, line, IsNew: _time.GetElapsedTime(openedAt) > Backlog), cancel);
            }
        }
    }
}
