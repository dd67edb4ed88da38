using System.Collections.Concurrent;
using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Threading.Channels;
using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;
using GossipLab.Node.Security;
using GossipLab.Node.Json;

namespace GossipLab.Node.Api;

/// <summary>
/// Streams the events of the node as server-sent events: first the complete state, then each event. A listener that is
/// too slow is disconnected; it can reconnect and gets the complete state again.
/// </summary>
public sealed class EventsApi
{
    /// <summary>Path of the event stream.</summary>
    public const string Path = "/v1/events";

    /// <summary>Name of the server-sent event that carries the complete state.</summary>
    public const string StateName = "state";

    /// <summary>Name of the server-sent event that carries a single event.</summary>
    public const string EventName = "event";

    /// <summary>Maximum number of simultaneous listeners.</summary>
    public const int MaxListeners = 8;

    private const int MaxWaiting = 4_096;

    private readonly ConcurrentDictionary<Channel<HostEvent>, bool> _listeners = new();
    private readonly NodeHost _host;
    private readonly RequestGate _gate;
    private readonly CancellationToken _over;

    /// <summary>Creates the API and subscribes to the events of the node.</summary>
    /// <param name="host">The node to observe.</param>
    /// <param name="gate">Authorizes the listeners.</param>
    /// <param name="over">Ends all streams when canceled.</param>
    public EventsApi(NodeHost host, RequestGate gate, CancellationToken over)
    {
        _host = host;
        _gate = gate;
        _over = over;
        host.EventReported += OnEvent;
    }

    /// <summary>Adds the route of the event stream.</summary>
    /// <param name="routes">Builder that receives the route.</param>
    public void Map(IEndpointRouteBuilder routes) => routes.MapGet(Path, (Delegate)StreamAsync).WithName("GetEvents")
        .WithSummary("Events of the node as a stream (server-sent events)")
        .WithDescription("First a \"state\" with the complete state of the node, then an \"event\" for each event.")
        .Produces<string>(StatusCodes.Status200OK, "text/event-stream")
        .Produces<ProblemResponse>(StatusCodes.Status401Unauthorized, Problems.MediaType)
        .Produces<ProblemResponse>(StatusCodes.Status429TooManyRequests, Problems.MediaType);

    private async Task StreamAsync(HttpContext context)
    {
        if (!await _gate.AuthorizeAsync(context))
        {
            return;
        }

        using var end = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted, _over);
        var ear = Channel.CreateBounded<HostEvent>(MaxWaiting);

        // Runs in the loop of the node, so that no event is missed between the state and the stream.
        var state = await _host.ReportAsync(report => TryListen(ear) ? report : null, end.Token);
        if (state is null)
        {
            await Problems.WriteAsync(context, StatusCodes.Status429TooManyRequests, "there are already 8 listeners");
            return;
        }

        context.Response.ContentType = "text/event-stream";
        context.Response.Headers.CacheControl = "no-store";
        try
        {
            await SseFormatter.WriteAsync(ItemsAsync(state, ear, end.Token), context.Response.Body, end.Token);
        }
        finally
        {
            _listeners.TryRemove(ear, out _);
        }
    }

    private bool TryListen(Channel<HostEvent> ear) => _listeners.Count < MaxListeners && _listeners.TryAdd(ear, true);

    private static async IAsyncEnumerable<SseItem<string>> ItemsAsync(
        HostReport state, Channel<HostEvent> ear, [EnumeratorCancellation] CancellationToken cancel)
    {
        yield return new SseItem<string>(JsonSerializer.Serialize(state, NodeJson.Default.HostReport), StateName);
        await foreach (var word in ear.Reader.ReadAllAsync(cancel))
        {
            yield return new SseItem<string>(JsonSerializer.Serialize(word, NodeJson.Default.HostEvent), EventName);
        }
    }

    // Routine events of a healthy cluster are omitted, because they would hide the changes.
    private static bool IsNewEvent(Rule rule) => rule is not (Rule.ProbeStarted or Rule.ProbeAcked or Rule.SyncMerged
        or Rule.ValueKnown or Rule.ValueOlder);

    private void OnEvent(NodeEvent what)
    {
        if (_listeners.IsEmpty || !IsNewEvent(what.Rule))
        {
            return;
        }

        var word = _host.ToHostEvent(what);
        foreach (var ear in _listeners.Keys)
        {
            if (!ear.Writer.TryWrite(word))
            {
                ear.Writer.TryComplete();
                _listeners.TryRemove(ear, out _);
            }
        }
    }
}
