using System.Buffers;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Runtime.CompilerServices;
using GossipLab.Core.Wire.Memberlist;
using GossipLab.Operations.RealClusters.Nodes;

namespace GossipLab.Operations.RealClusters.Polling;

/// <summary>
/// Reads the log of a running Serf agent over its RPC interface, at any level and without changing the agent's own log.
/// </summary>
/// <param name="stream">The connection to the agent.</param>
internal sealed class AgentConnection(Stream stream) : IAsyncDisposable
{
    private const int BufferBytes = 16_384;
    private static readonly TimeSpan AnswerTimeout = TimeSpan.FromSeconds(5);

    private byte[] _buffer = new byte[BufferBytes];
    private int _start;
    private int _end;
    private int _sequence;

    /// <summary>The name of the agent.</summary>
    public string Name { get; private set; } = "";

    /// <summary>Connects to an agent and signs in.</summary>
    /// <param name="connections">Opens the connection if the address is allowed.</param>
    /// <param name="address">The host and port.</param>
    /// <param name="key">The agent's "rpc_auth"; empty if it has none.</param>
    /// <param name="cancel">Cancels the attempt.</param>
    /// <exception cref="AgentException">The agent refused the request; the message says why.</exception>
    public static async Task<AgentConnection> OpenAsync(
        GuardedConnections connections, string address, string key, CancellationToken cancel)
    {
        using var late = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        late.CancelAfter(AnswerTimeout);
        var colon = address.LastIndexOf(':');
#pragma warning disable CA2000 // The caller disposes of the agent, which owns the connection.
        var agent = new AgentConnection(await connections.ConnectAsync(
            new DnsEndPoint(address[..colon].Trim('[', ']'),
                int.Parse(address.AsSpan(colon + 1), CultureInfo.InvariantCulture)), late.Token));
#pragma warning restore CA2000
        try
        {
            await agent.AskAsync("handshake", late.Token, ("Version", 1L));
            if (key.Length > 0)
            {
                await agent.AskAsync("auth", late.Token, ("AuthKey", key));
            }

            await agent.AskAsync("stats", late.Token);
            var stats = await agent.ReadAsync(late.Token);
            agent.Name = PollText.Clean(stats.Field("agent").Field("name").Text);
            return agent;
        }
        catch
        {
            await agent.DisposeAsync();
            throw;
        }
    }

    /// <summary>Returns the last lines of the log, then each new one, at level DEBUG.</summary>
    public async IAsyncEnumerable<string> ReadLogAsync([EnumeratorCancellation] CancellationToken cancel)
    {
        await AskAsync("monitor", cancel, ("LogLevel", "DEBUG"));
        while (true)
        {
            await ReadAsync(cancel); // The header, which repeats the number of the request.
            yield return PollText.Clean((await ReadAsync(cancel)).Field("Log").Text);
        }
    }

    public ValueTask DisposeAsync() => stream.DisposeAsync();

    private async Task AskAsync(string command, CancellationToken cancel, params (string, MsgpackValue)[] body)
    {
        await stream.WriteAsync(SerfRpc.Request(command, ++_sequence, body), cancel);
        if ((await ReadAsync(cancel)).Field("Error").Text is { Length: > 0 } error)
        {
            throw new AgentException(error switch
            {
                "Authentication required" => "the agent needs its RPC key (rpc_auth)",
                "Invalid authentication token" => "the RPC key is wrong",
                _ => $"the agent refused the request: {PollText.Clean(error)}",
            });
        }
    }

    private async ValueTask<MsgpackValue> ReadAsync(CancellationToken cancel)
    {
        while (true)
        {
            var error = SerfRpc.TryRead(_buffer.AsMemory(_start.._end), out var value, out var length);
            if (error == MemberlistError.None)
            {
                _start += length;
                return value;
            }

            if (error != MemberlistError.Truncated || _end - _start > SerfRpc.MaxBytes)
            {
                throw new AgentException("the program at this address is not a Serf agent");
            }

            await FillAsync(cancel);
        }
    }

    // A value refers to the buffer, so the buffer is replaced, not reused.
    private async Task FillAsync(CancellationToken cancel)
    {
        if (_buffer.Length - _end < BufferBytes / 4)
        {
            var rest = _buffer.AsSpan(_start.._end);
            var larger = new byte[Math.Max(BufferBytes, 2 * rest.Length)];
            rest.CopyTo(larger);
            _buffer = larger;
            _start = 0;
            _end = rest.Length;
        }

        var read = await stream.ReadAsync(_buffer.AsMemory(_end), cancel);
        _end += read > 0 ? read : throw new AgentException("the agent closed the connection");
    }
}

/// <summary>An agent does not answer as expected; the message says why.</summary>
internal sealed class AgentException(string message) : IOException(message);
