using System.Buffers;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;
using GossipLab.Core.Hosting;
using GossipLab.Services.RealClusters.Nodes;

namespace GossipLab.Services.RealClusters.Polling;

/// <summary>Sends a question over a new connection and reads the answer until the other side closes it.</summary>
internal static class PollConnection
{
    /// <summary>Time for a question and its answer.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    private const int BufferBytes = 16_384;

    /// <summary>Asks a question. Does not throw: a failure is returned as text.</summary>
    /// <param name="connections">Opens the connection if the address is allowed.</param>
    /// <param name="address">The host and port.</param>
    /// <param name="question">The question.</param>
    /// <param name="cancel">Cancels the question.</param>
    public static async Task<(byte[] Answer, IPEndPoint? Endpoint, string? Problem)> AskAsync(
        GuardedConnections connections, string address, PollQuestion question, CancellationToken cancel)
    {
        if (!AddressBook.IsAddress(address))
        {
            return ([], null, "its address is unknown");
        }

        using var late = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        late.CancelAfter(Timeout);
        var colon = address.LastIndexOf(':');
        var port = int.Parse(address.AsSpan(colon + 1), CultureInfo.InvariantCulture);
        try
        {
            await using var plain = await connections.ConnectAsync(
                new DnsEndPoint(address[..colon].Trim('[', ']'), port), late.Token);
            var endpoint = (plain as NetworkStream)?.Socket.RemoteEndPoint as IPEndPoint;
            await using var stream = question.Encrypt is { } encrypt ? await encrypt(plain, late.Token) : plain;
            await stream.WriteAsync(question.Bytes, late.Token);
            return await ReadToEndAsync(stream, question.MaxAnswerBytes, late.Token) is { } answer
                ? (answer, endpoint, null) : ([], null, "the answer is too large");
        }
        catch (OperationCanceledException)
        {
            return ([], null, ReachText.TimedOut);
        }
        catch (SocketException refused)
        {
            return ([], null, ReachText.Of(refused));
        }
        catch (AuthenticationException untrusted)
        {
            return ([], null, untrusted.InnerException is null
                ? "its TLS certificate is not trusted: enter that of its authority"
                : $"TLS failed ({PollText.Clean(untrusted.InnerException.Message)})");
        }
        catch (IOException failed) when (question.Encrypt is not null && failed is not AddressRefusedException)
        {
            return ([], null, "TLS failed: the node does not use it, or wants a client certificate");
        }
        catch (IOException broken)
        {
            return ([], null, broken is AddressRefusedException
                ? broken.Message : $"the connection broke ({PollText.Clean(broken.Message)})");
        }
    }

    // Returns null if the answer is larger than allowed.
    private static async Task<byte[]?> ReadToEndAsync(Stream stream, int maxBytes, CancellationToken cancel)
    {
        var answer = new ArrayBufferWriter<byte>();
        try
        {
            while (await stream.ReadAsync(answer.GetMemory(BufferBytes), cancel) is > 0 and var read)
            {
                answer.Advance(read);
                if (answer.WrittenCount > maxBytes)
                {
                    return null;
                }
            }
        }
        catch (IOException reset) when (reset.InnerException is SocketException
        {
            SocketErrorCode: SocketError.ConnectionReset,
        })
        {
            // The other side closed the connection before it had read the whole question.
        }

        return answer.WrittenSpan.ToArray();
    }
}

/// <summary>A question to a member.</summary>
/// <param name="Bytes">The bytes to send.</param>
/// <param name="MaxAnswerBytes">Maximum size of the answer.</param>
internal sealed record PollQuestion(byte[] Bytes, int MaxAnswerBytes)
{
    /// <summary>Encrypts the connection; null for a plain one.</summary>
    public Func<Stream, CancellationToken, Task<Stream>>? Encrypt { get; init; }
}
