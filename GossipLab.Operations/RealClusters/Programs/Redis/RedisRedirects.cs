using System.Collections.Concurrent;
using System.Net;
using GossipLab.Core.Hosting;
using GossipLab.Operations.RealClusters.Polling;

namespace GossipLab.Operations.RealClusters.Programs.Redis;

/// <summary>
/// Follows the address that a node announces to clients. The nodes themselves use only the cluster bus, so they do not
/// notice a wrong port or host name. An attempt runs beside the questions, because it can take longer than an answer
/// stays fresh.
/// </summary>
internal sealed class RedisRedirects
{
    // About 10 s in a small cluster.
    private const int AnswersPerAttempt = 20;

    // By the address at which a node is asked. Each has at most one question under way.
    private readonly ConcurrentDictionary<string, Attempts> _nodes = new(StringComparer.Ordinal);

    /// <summary>Returns the latest result for a node, and starts the next attempt if it is due.</summary>
    /// <param name="address">The address at which the node was asked.</param>
    /// <param name="answer">Its answer.</param>
    /// <param name="endpoint">The IP address and port that gave the answer.</param>
    /// <param name="identify">Asks for the node list at an address.</param>
    /// <returns>Null if clients are not sent to the node, or if its address is unknown.</returns>
    public RedirectCheck? Check(
        string address, PollAnswer answer, IPEndPoint? endpoint, Func<string, Task<PollAnswer>> identify)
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
            attempts.Running = FollowAsync(target, name, identify);
            attempts.Running.Observe();
        }

        return attempts.Last;
    }

    /// <summary>Forgets all nodes.</summary>
    public void Clear() => _nodes.Clear();

    private static async Task<RedirectCheck> FollowAsync(
        string target, string name, Func<string, Task<PollAnswer>> identify) => await identify(target) switch
    {
        { Problem: { } problem } => new RedirectCheck.Missed(target, problem.Text),
        { Self: var other } when other != name =>
            new RedirectCheck.Missed(target, $"{other} answers there") { LeadsToOther = true },
        _ => new RedirectCheck.Reached(target),
    };

    private sealed class Attempts(string name, RedirectCheck first)
    {
        public string Name => name;

        public RedirectCheck Last { get; set; } = first;

        public Task<RedirectCheck>? Running { get; set; }

        public int AnswersToWait { get; set; }
    }
}
