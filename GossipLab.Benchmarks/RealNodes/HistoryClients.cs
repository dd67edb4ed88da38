using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using GossipLab.Core.Hosting;
using GossipLab.Node.Json;

namespace GossipLab.Benchmarks.RealNodes;

/// <summary>Two clients per node that read and set the value at the same time, and record what they see.</summary>
internal sealed class HistoryClients : IAsyncDisposable
{
    private const int ClientsPerNode = 2;

    private readonly ConcurrentQueue<Operation> _operations = new();
    private readonly Stopwatch _clock = Stopwatch.StartNew();
    private readonly HttpClient _client;
    private readonly string _token;
    private readonly Task _running;
    private long _lastValue = 1_000;
    private volatile bool _isStopping;

    /// <summary>Starts the clients.</summary>
    public HistoryClients(ChildCluster cluster, string token, Random random)
    {
        _client = cluster.Client;
        _token = token;
        _running = Task.WhenAll(cluster.Nodes.SelectMany(node => Enumerable.Repeat(node, ClientsPerNode))
            .Select(node => RunAsync(node, new Random(random.Next()))));
    }

    /// <summary>The time of the history.</summary>
    public TimeSpan Now => _clock.Elapsed;

    /// <summary>The operations that have ended.</summary>
    public IReadOnlyCollection<Operation> Operations => _operations;

    /// <summary>Waits until each of the nodes has answered a set that begins after now.</summary>
    /// <param name="nodes">The nodes.</param>
    /// <param name="mustBeDone">Whether only acknowledged sets count.</param>
    public Task UntilSetsAnsweredAsync(IEnumerable<ChildNode> nodes, bool mustBeDone)
    {
        var since = Now;
        var before = _operations.Count;
        return ChildNode.UntilAsync(() => Task.FromResult(!nodes.Select(node => node.Name).Except(_operations
            .Skip(before).Where(one => one.Set is not null && one.Start > since
                && (mustBeDone ? one.Outcome == RequestOutcome.Done : one.Outcome != RequestOutcome.Unanswered))
            .Select(set => set.Node)).Any()));
    }

    /// <summary>Lets each client end its request, and then stops it.</summary>
    public async ValueTask DisposeAsync()
    {
        _isStopping = true;
        await _running;
    }

    // The read after each set would show a refused value before other sets replace it.
    private async Task RunAsync(ChildNode node, Random random)
    {
        while (!_isStopping)
        {
            var read = await AskAsync(node, set: null, expected: null);
            await Task.Delay(random.Next(20, 200));
            await AskAsync(node, Interlocked.Increment(ref _lastValue), random.Next(3) == 0 ? read?.Generation : null);
            await Task.Delay(random.Next(20));
        }
    }

    private async Task<NamedValue?> AskAsync(ChildNode node, long? set, long? expected)
    {
        using var request = new HttpRequestMessage(set is null ? HttpMethod.Get : HttpMethod.Put, node.Of("/v1/value"));
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", _token);
        request.Content = set is { } value
            ? JsonContent.Create(new SetRequest(value), NodeJson.Default.SetRequest) : null;
        if (expected is not null)
        {
            request.Headers.IfMatch.Add(new EntityTagHeaderValue(FormattableString.Invariant($"\"{expected}\"")));
        }

        var start = Now;
        var (outcome, answer) = await SendAsync(request);
        _operations.Enqueue(new Operation(node.Name, start, Now, outcome, answer) { Set = set, Expected = expected });
        return answer;
    }

    private async Task<(RequestOutcome, NamedValue?)> SendAsync(HttpRequestMessage request)
    {
        try
        {
            using var answer = await _client.SendAsync(request);
            return answer.StatusCode switch
            {
                HttpStatusCode.OK =>
                    (RequestOutcome.Done, await answer.Content.ReadFromJsonAsync(NodeJson.Default.NamedValue)),
                HttpStatusCode.GatewayTimeout => (RequestOutcome.Unconfirmed, null),
                _ => (RequestOutcome.Refused, null),
            };
        }
        catch (Exception lost) when (lost is HttpRequestException or IOException or OperationCanceledException
            or System.Net.Sockets.SocketException)
        {
            return (RequestOutcome.Unanswered, null);
        }
    }
}
