using System.Collections.Concurrent;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using GossipLab.Core.Hosting;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.Polling;

namespace GossipLab.Operations.RealClusters.Programs.Redis;

/// <summary>
/// Follows the address that a node announces to clients. The nodes themselves use only the cluster bus, so they do not
/// notice a wrong port or host name. An attempt runs beside the questions, because it can take longer than an answer
/// stays fresh.
/// </summary>
/// <param name="identify">Asks for the node list at an address.</param>
internal sealed class RedisRedirects(Func<string, CancellationToken, Task<PollAnswer>> identify)
{
    // About 10 s in a small cluster.
    private const int AnswersPerAttempt = 20;

    // By the address at which a node is asked. Each has at most one question under way.
    private readonly ConcurrentDictionary<string, Attempts> _nodes = new(StringComparer.Ordinal);

    /// <summary>Returns the latest result for a node, and starts the next attempt if it is due.</summary>
    /// <param name="address">The address at which the node was asked.</param>
    /// <param name="answer">Its answer.</param>
    /// <param name="endpoint">The IP address and port that gave the answer.</param>
    /// <param name="cancel">Cancels the attempt.</param>
    /// <returns>Null if clients are not sent to the node, or if its address is unknown.</returns>
    public RedirectCheck? Check(string address, PollAnswer answer, IPEndPoint? endpoint, CancellationToken cancel)
    {
        if (answer is not { Self: { } name, ClientAddress: { } target })
        {
            _nodes.TryRemove(address, out _);
            return null;
        }

        if (target == address || target == $"{endpoint}")
        {
            return new RedirectCheck.Reached(target);
        }

        if (!_nodes.TryGetValue(address, out var attempts) || attempts.Name != name || attempts.Last.Address != target)
        {
            attempts = new Attempts(name, new RedirectCheck.Pending(target));
            _nodes[address] = attempts;
        }

        if (attempts.Running is { IsCompleted: true } ended)
        {
            attempts.Running = null;
            attempts.Last = ended.IsCompletedSuccessfully
                ? ended.Result : new RedirectCheck.Missed(target, "the answer cannot be read");
        }

        if (attempts.Running is null && --attempts.AnswersToWait <= 0)
        {
            attempts.AnswersToWait = AnswersPerAttempt;
            attempts.Running = FollowAsync(target, name, endpoint, cancel);
            attempts.Running.Observe();
        }

        return attempts.Last;
    }

    /// <summary>Forgets all nodes.</summary>
    public void Clear() => _nodes.Clear();

    private async Task<RedirectCheck> FollowAsync(
        string target, string name, IPEndPoint? endpoint, CancellationToken cancel)
    {
        if (await LeadsToAsync(target, endpoint, cancel))
        {
            return new RedirectCheck.Reached(target);
        }

        return await identify(target, cancel) switch
        {
            { Problem: { } problem } => new RedirectCheck.Missed(target, problem.Text),
            { Self: var other } when other != name =>
                new RedirectCheck.Missed(target, $"{other} answers there") { LeadsToOther = true },
            _ => new RedirectCheck.Reached(target),
        };
    }

    // Usually a name has the address that has answered, which needs no further connection.
    private static async Task<bool> LeadsToAsync(string target, IPEndPoint? endpoint, CancellationToken cancel)
    {
        var colon = target.LastIndexOf(':');
        if (endpoint?.Port != int.Parse(target.AsSpan(colon + 1), CultureInfo.InvariantCulture))
        {
            return false;
        }

        using var late = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        late.CancelAfter(PollConnection.Timeout);
        try
        {
            var addresses = await GuardedConnections.ResolveAsync(target[..colon].Trim('[', ']'), late.Token);
            return addresses.Contains(endpoint.Address);
        }
        catch (Exception unknown) when (unknown is SocketException or OperationCanceledException)
        {
            return false; // The question fails in the same way, and tells the reason.
        }
    }

    private sealed class Attempts(string name, RedirectCheck first)
    {
        public string Name => name;

        public RedirectCheck Last { get; set; } = first;

        public Task<RedirectCheck>? Running { get; set; }

        public int AnswersToWait { get; set; }
    }
}
