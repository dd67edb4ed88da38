using GossipLab.Core.Hosting;
using GossipLab.Node.Security;

namespace GossipLab.Node.Transport;

/// <summary>
/// Sends messages as HTTP POST requests. Each receiver has a short queue and its own worker, so a slow receiver does
/// not delay the others. Messages that exceed the queue or get no response in time are lost.
/// </summary>
public sealed class HttpTransport : ITransport
{
    /// <summary>HTTP path to which messages are sent.</summary>
    public const string Path = "/v1/message";

    /// <summary>Maximum number of queued messages per receiver.</summary>
    public const int MaxWaiting = 64;

    /// <summary>Maximum number of queued bytes per receiver.</summary>
    public const int MaxWaitingBytes = 4 << 20;

    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(2);

    // Receivers respond without a body or with a short problem description.
    private const int MaxAnswerBytes = 8192;

    private readonly string _scheme;
    private readonly HttpClient _client;
    private readonly SignedClient _signed;
    private readonly Dictionary<string, SendQueue> _sendQueues = new(StringComparer.Ordinal);
    private readonly Lock _lock = new(); // The node's loop adds messages to the queues, and workers take them.
    private readonly CancellationTokenSource _stop = new();
    private int _isOver;

    /// <summary>Creates a transport.</summary>
    /// <param name="handler">HTTP connections. The owner disposes of them.</param>
    /// <param name="credentials">Credentials for signed requests; default is none.</param>
    /// <param name="usesTls">Whether all nodes of the cluster use TLS.</param>
    /// <param name="time">Clock; default is the system clock.</param>
    public HttpTransport(
        HttpMessageHandler handler, PeerCredentials? credentials = null, bool usesTls = false,
        TimeProvider? time = null)
    {
        _scheme = usesTls ? Uri.UriSchemeHttps : Uri.UriSchemeHttp;
        _client = new HttpClient(handler, disposeHandler: false)
        {
            Timeout = RequestTimeout,
            MaxResponseContentBufferSize = MaxAnswerBytes,
        };
        _signed = new SignedClient(_client, credentials ?? PeerCredentials.None);
        Refusals = new PeerRefusals(time ?? TimeProvider.System);
    }

    /// <summary>Receivers that currently reject messages of this node.</summary>
    public PeerRefusals Refusals { get; }

    /// <summary>Counters of the sent messages.</summary>
    public TransportCounters Counters { get; } = new();

    /// <summary>Returns an HTTP handler with the settings that nodes need.</summary>
    public static SocketsHttpHandler Connections() => new()
    {
        MaxConnectionsPerServer = 2,
        PooledConnectionIdleTimeout = TimeSpan.FromSeconds(10),
        PooledConnectionLifetime = TimeSpan.FromSeconds(30), // Only a new connection looks up a host name.
        ConnectTimeout = TimeSpan.FromSeconds(1),
        MaxResponseDrainSize = 4096,
        UseProxy = false,
        UseCookies = false,
        AllowAutoRedirect = false,
    };

    /// <inheritdoc/>
    public void Send(string address, ReadOnlyMemory<byte> message)
    {
        lock (_lock)
        {
            if (_stop.IsCancellationRequested)
            {
                return;
            }

            if (!_sendQueues.TryGetValue(address, out var sendQueue))
            {
                sendQueue = new SendQueue();
                _sendQueues[address] = sendQueue;
                Counters.CountDropped(sendQueue.Add(message));
                sendQueue.Work = Task.Run(() => SendQueuedAsync(address, sendQueue));
                return;
            }

            Counters.CountDropped(sendQueue.Add(message));
        }
    }

    /// <summary>Waits until all queues are empty or the time is over.</summary>
    /// <param name="atMost">Maximum waiting time.</param>
    public async Task DrainAsync(TimeSpan atMost)
    {
        Task[] work;
        lock (_lock)
        {
            work = [.. _sendQueues.Values.Select(sendQueue => sendQueue.Work)];
        }

        await Task.WhenAny(Task.WhenAll(work), Task.Delay(atMost, _stop.Token));
    }

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _isOver, 1) == 1)
        {
            return;
        }

        await _stop.CancelAsync();
        Task[] work;
        lock (_lock)
        {
            work = [.. _sendQueues.Values.Select(sendQueue => sendQueue.Work)];
        }

        await Task.WhenAll(work);
        _client.Dispose();
        _stop.Dispose();
    }

    // A queue exists only while it contains messages, because two nodes of a large cluster rarely communicate.
    private async Task SendQueuedAsync(string address, SendQueue sendQueue)
    {
        var target = new Uri($"{_scheme}://{address}{Path}");
        try
        {
            while (TryTake(address, sendQueue) is { } message)
            {
                await PostAsync(address, target, message);
            }
        }
        catch (OperationCanceledException) when (_stop.IsCancellationRequested)
        {
            // The transport was disposed.
        }
    }

    private ReadOnlyMemory<byte>? TryTake(string address, SendQueue sendQueue)
    {
        lock (_lock)
        {
            if (!_stop.IsCancellationRequested && sendQueue.TryTake(out var message))
            {
                return message;
            }

            _sendQueues.Remove(address);
            return null;
        }
    }

    private async Task PostAsync(string address, Uri target, ReadOnlyMemory<byte> message)
    {
        try
        {
            using var answer = await _signed.SendAsync(
                new SignedRequest(HttpMethod.Post, target, message, "application/octet-stream"),
                HttpCompletionOption.ResponseContentRead, _stop.Token);
            Counters.Count(answer.StatusCode);
            await Refusals.NoteAsync(address, answer, _stop.Token);
        }
        catch (Exception lost) when (lost is HttpRequestException or IOException
            || (lost is OperationCanceledException && !_stop.IsCancellationRequested))
        {
            Counters.CountLost();
        }
    }

    private sealed class SendQueue
    {
        private readonly Queue<ReadOnlyMemory<byte>> _messages = new();
        private long _bytes;

        public Task Work { get; set; } = Task.CompletedTask;

        /// <summary>Adds a message. A full queue drops its oldest messages.</summary>
        /// <returns>Number of dropped messages.</returns>
        public int Add(ReadOnlyMemory<byte> message)
        {
            var lost = 0;
            while (_messages.Count >= MaxWaiting || (_messages.Count > 0 && _bytes + message.Length > MaxWaitingBytes))
            {
                _bytes -= _messages.Dequeue().Length;
                lost++;
            }

            _messages.Enqueue(message);
            _bytes += message.Length;
            return lost;
        }

        public bool TryTake(out ReadOnlyMemory<byte> message)
        {
            var found = _messages.TryDequeue(out message);
            _bytes -= message.Length;
            return found;
        }
    }
}
