using System.Globalization;
using System.Net;
using System.Net.ServerSentEvents;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Node.Api;
using GossipLab.Node.Json;
using GossipLab.Node.Security;
using GossipLab.Operations.RealClusters.Watching;

namespace GossipLab.Operations.RealClusters.Nodes;

/// <summary>Sends requests to the nodes of one cluster over HTTP and receives their event streams.</summary>
internal sealed class NodeClient : IDisposable
{
    private const int MaxEventBytes = 1_000_000;

    private static readonly ReachProblem BrokenStream = ReachProblem.Other("the event stream was interrupted");
    private static readonly ReachProblem EndedStream = ReachProblem.Other("the event stream ended");
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan ListenTimeout = TimeSpan.FromSeconds(10);

    private readonly NodeReach _reach;
    private readonly HttpClient _client;
    private readonly NodeReportMapper _reports;
    private readonly SignedClient _signed;
    private readonly DateTimeOffset _bornAt;

    /// <summary>Creates a client.</summary>
    /// <param name="secret">The secret of the cluster; null if it has none.</param>
    /// <param name="card">Maps the names in node reports to node ids.</param>
    /// <param name="bornAt">The moment from which the cluster's time is counted.</param>
    /// <param name="reach">The connection settings; the client disposes the connections.</param>
    public NodeClient(string? secret, NodeReportMapper card, DateTimeOffset bornAt, NodeReach reach)
    {
        _reports = card;
        _bornAt = bornAt;
        _reach = reach;
        _client = new HttpClient(reach.Connections) { Timeout = Timeout.InfiniteTimeSpan };
        _client.DefaultRequestHeaders.ConnectionClose = true; // Another member may use the address later.
        _signed = new SignedClient(_client, new PeerCredentials(
            secret is null ? null : new RequestSigner([secret], TimeProvider.System), new KnownReceivers(),
            AcceptsVersion1: true));
    }

    /// <summary>Sets the value of a node.</summary>
    /// <returns>Null, or the reason why the value was not set.</returns>
    public Task<Refusal?> SetValueAsync(NodeEndpoint node, long value, CancellationToken cancel) =>
        PutAsync(node, "/v1/value", Bytes(new SetRequest(value), NodeJson.Default.SetRequest), cancel);

    /// <summary>Reads the value of a node by the route of the article.</summary>
    /// <returns>The value; null if the node does not answer with one.</returns>
    public async Task<long?> ReadValueAsync(NodeEndpoint node, CancellationToken cancel)
    {
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        patience.CancelAfter(ListenTimeout);
        try
        {
            var text = await _client.GetStringAsync(node.Of("/get"), patience.Token).ConfigureAwait(false);
            return long.TryParse(text, CultureInfo.InvariantCulture, out var value) ? value : null;
        }
        catch (Exception error) when (error is HttpRequestException or OperationCanceledException)
        {
            return null;
        }
    }

    /// <summary>Configures the faults that a node injects into its own messages.</summary>
    /// <returns>Null, or the reason why the faults were not configured.</returns>
    public Task<Refusal?> SetFaultsAsync(NodeEndpoint node, FaultSettings faults, CancellationToken cancel) =>
        PutAsync(node, "/v1/faults", Bytes(faults, NodeJson.Default.FaultSettings), cancel);

    /// <summary>
    /// Receives the event stream of a node until cancelled. After an interruption it reconnects, with a pause that
    /// doubles each time. After a stream that lasted longer than the longest pause, the shortest pause is used again.
    /// </summary>
    /// <param name="node">The node.</param>
    /// <param name="say">Receives the observations.</param>
    /// <param name="cancel">Ends the stream.</param>
    public async Task ListenAsync(NodeEndpoint node, Func<NodeObservation, ValueTask> say, CancellationToken cancel)
    {
        var pause = _reach.FirstPause;
        try
        {
            while (!cancel.IsCancellationRequested)
            {
                await _reach.Pace.WaitAsync(cancel).ConfigureAwait(false);
                var began = _reach.Time.GetTimestamp();
                var why = await ListenOnceAsync(node, say, cancel).ConfigureAwait(false);
                if (_reach.Time.GetElapsedTime(began) > _reach.MaxPause)
                {
                    pause = _reach.FirstPause;
                }

                await say(new StreamLost(node.Id, node.Life, why ?? EndedStream)).ConfigureAwait(false);
                await Task.Delay(pause, _reach.Time, cancel).ConfigureAwait(false);
                pause = 2 * pause < _reach.MaxPause ? 2 * pause : _reach.MaxPause;
            }
        }
        catch (OperationCanceledException)
        {
            // The node or the cluster was stopped.
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _client.Dispose();

    // Returns null if the stream was opened and then ended; otherwise the reason for the failure.
    private async Task<ReachProblem?> ListenOnceAsync(
        NodeEndpoint node, Func<NodeObservation, ValueTask> say, CancellationToken cancel)
    {
        try
        {
            using var answer = await OpenEventsAsync(node, cancel).ConfigureAwait(false);
            if (!answer.IsSuccessStatusCode)
            {
                return ReachProblem.Other(ReachText.Of(answer));
            }

            using var stream = new BoundedStream(
                await answer.Content.ReadAsStreamAsync(cancel).ConfigureAwait(false), MaxEventBytes);
            await say(new StreamOpened(node.Id, node.Life)).ConfigureAwait(false);
            var events = SseParser.Create(stream, static (_, bytes) => bytes.ToArray());
            await foreach (var item in events.EnumerateAsync(cancel).ConfigureAwait(false))
            {
                stream.ResetLimit();
                if (!TryParse(node, item, out var heard))
                {
                    return BrokenStream;
                }

                if (heard is StreamLost lost)
                {
                    return lost.Why;
                }

                if (heard is not null)
                {
                    await say(heard).ConfigureAwait(false);
                }
            }

            return null;
        }
        catch (HttpRequestException fault)
        {
            return ReachProblem.Other(ReachText.Of(fault));
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            return ReachProblem.TimedOut;
        }
        catch (Exception fault) when (fault is IOException or JsonException)
        {
            return BrokenStream;
        }
    }

    // The timeout covers only the response headers, because events may be far apart.
    private async Task<HttpResponseMessage> OpenEventsAsync(NodeEndpoint node, CancellationToken cancel)
    {
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        patience.CancelAfter(ListenTimeout);
        return await _signed.SendAsync(
            new SignedRequest(HttpMethod.Get, node.Of(EventsApi.Path)), HttpCompletionOption.ResponseHeadersRead,
            patience.Token).ConfigureAwait(false);
    }

    /// <summary>
    /// Parses an event from the stream of a node. The content is not trusted, because any program can listen at the
    /// address.
    /// </summary>
    /// <param name="node">The node.</param>
    /// <param name="item">The event.</param>
    /// <param name="heard">The parsed observation; null for other kinds of event.</param>
    /// <returns>Whether the event could be parsed.</returns>
    internal bool TryParse(NodeEndpoint node, SseItem<byte[]> item, out NodeObservation? heard)
    {
        NodeObservation? found = null;
        var error = ParserGuard.FindError(() => found = Parse(node, item));
        heard = found;
        return error is null;
    }

    private NodeObservation? Parse(NodeEndpoint node, in SseItem<byte[]> item)
    {
        if (item.EventType == EventsApi.StateName)
        {
            var state = JsonSerializer.Deserialize(item.Data, NodeJson.Default.HostReport);
            if (state is null)
            {
                return null;
            }

            return node.Name is { } name && name != state.Name
                ? new StreamLost(node.Id, node.Life, ReachProblem.Other("another node answers at this address"))
                : new StateStated(node.Id, node.Life, _reports.ReportOf(state));
        }

        if (item.EventType == EventsApi.EventName
            && JsonSerializer.Deserialize(item.Data, NodeJson.Default.HostEvent) is { } word)
        {
            var (at, what) = _reports.EventOf(word, _bornAt);
            return new EventReported(node.Id, node.Life, at, what);
        }

        return null;
    }

    private static byte[] Bytes<T>(T word, JsonTypeInfo<T> type) => JsonSerializer.SerializeToUtf8Bytes(word, type);

    private async Task<Refusal?> PutAsync(NodeEndpoint node, string path, byte[] body, CancellationToken cancel)
    {
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        patience.CancelAfter(RequestTimeout);
        try
        {
            using var answer = await _signed.SendAsync(
                new SignedRequest(HttpMethod.Put, node.Of(path), body), HttpCompletionOption.ResponseContentRead,
                patience.Token).ConfigureAwait(false);
            if (answer.StatusCode is HttpStatusCode.OK or HttpStatusCode.NoContent)
            {
                return null;
            }

            return new Refusal(RefusalKind.Failed, answer.StatusCode switch
            {
                HttpStatusCode.InsufficientStorage => $"{node.Id} did not store the value: its disk is full or failing",
                HttpStatusCode.ServiceUnavailable => $"{node.Id} has not received the cluster's value yet",
                HttpStatusCode.Conflict => $"{node.Id} rejects the value: its generation would be out of range",
                var status => $"{node.Id} replies with HTTP status {(int)status}",
            });
        }
        catch (OperationCanceledException) when (!cancel.IsCancellationRequested)
        {
            return new Refusal(
                RefusalKind.Failed, $"{node.Id} does not reply within {RequestTimeout.TotalSeconds:0} s");
        }
        catch (HttpRequestException fault)
        {
            return new Refusal(RefusalKind.Failed, $"{node.Id} cannot be reached: {fault.Message}");
        }
    }
}

/// <summary>The endpoint of one run of a node.</summary>
/// <param name="Id">The id of the node.</param>
/// <param name="Life">The number of the run, counted by the starts of the node.</param>
/// <param name="Address">The host and port at which the node listens.</param>
/// <param name="Name">
/// The name that the node must report; null for nodes started by this server, because only they can reply.
/// </param>
internal sealed record NodeEndpoint(NodeId Id, int Life, string Address, string? Name = null)
{
    /// <summary>Returns the URL for a path.</summary>
    public Uri Of(string path) => new($"http://{Address}{path}");
}
