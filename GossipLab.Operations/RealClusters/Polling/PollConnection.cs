using System.Buffers;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Security.Authentication;
using GossipLab.Core.Hosting;
using GossipLab.Operations.RealClusters.Nodes;

namespace GossipLab.Operations.RealClusters.Polling;

/// <summary>Sends a question over a new connection and reads the answer until the other side closes it.</summary>
internal static class PollConnection
{
    /// <summary>Time for a question and its answer.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);

    private const int BufferBytes = 16_384;

    // More is not read, even to be discarded.
    private const long MaxSkippedBytes = 64 << 20;

    /// <summary>Asks a question. Does not throw: a failure is a reply with a problem.</summary>
    /// <param name="connections">Opens the connection if the address is allowed.</param>
    /// <param name="address">The host and port.</param>
    /// <param name="question">The question.</param>
    /// <param name="cancel">Cancels the question.</param>
    public static async Task<PollReply> AskAsync(
        GuardedConnections connections, string address, PollQuestion question, CancellationToken cancel)
    {
        if (!AddressBook.IsAddress(address))
        {
            return PollReply.Failed("its address is unknown");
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
            if (question.EndsSending && plain is NetworkStream network)
            {
                EndSending(network.Socket);
            }

            var (bytes, length) = await ReadToEndAsync(stream, question.MaxAnswerBytes, late.Token);
            return new PollReply(Problem: null) { Bytes = bytes, Length = length, Endpoint = endpoint };
        }
        catch (OperationCanceledException)
        {
            return new PollReply(ReachProblem.TimedOut);
        }
        catch (SocketException refused)
        {
            return PollReply.Failed(ReachText.Of(refused));
        }
        catch (AuthenticationException untrusted)
        {
            return PollReply.Failed(untrusted.InnerException is null
                ? "its TLS certificate is not trusted: enter that of its authority"
                : $"TLS failed ({PollText.Clean(untrusted.InnerException.Message)})");
        }
        catch (IOException failed) when (question.Encrypt is not null && failed is not AddressRefusedException)
        {
            return PollReply.Failed("TLS failed: the node does not use it, or wants a client certificate");
        }
        catch (IOException broken)
        {
            return PollReply.Failed(broken is AddressRefusedException
                ? broken.Message : $"the connection broke ({PollText.Clean(broken.Message)})");
        }
    }

    private static void EndSending(Socket socket)
    {
        try
        {
            socket.Shutdown(SocketShutdown.Send);
        }
        catch (SocketException)
        {
            // The other side has already closed the connection. Reading shows that too.
        }
    }

    // The rest of a long answer is read too, because the member would log a broken connection.
    private static async Task<(byte[] Start, long Length)> ReadToEndAsync(
        Stream stream, int maxBytes, CancellationToken cancel)
    {
        var answer = new ArrayBufferWriter<byte>();
        var length = 0L;
        try
        {
            while (length < MaxSkippedBytes
                && await stream.ReadAsync(answer.GetMemory(BufferBytes), cancel) is > 0 and var read)
            {
                answer.Advance(Math.Min(read, maxBytes - answer.WrittenCount));
                length += read;
            }
        }
        catch (IOException reset) when (reset.InnerException is SocketException
        {
            SocketErrorCode: SocketError.ConnectionReset,
        })
        {
            // The other side closed the connection before it had read the whole question.
        }

        return (answer.WrittenSpan.ToArray(), length);
    }
}

/// <summary>What a member sent.</summary>
/// <param name="Problem">The reason why the connection failed; null if it did not.</param>
internal sealed record PollReply(ReachProblem? Problem)
{
    /// <summary>The answer, or its start if it is too long.</summary>
    public byte[] Bytes { get; init; } = [];

    /// <summary>Size of the whole answer in bytes.</summary>
    public long Length { get; init; }

    /// <summary>The address that answered.</summary>
    public IPEndPoint? Endpoint { get; init; }

    /// <summary>Returns the reply for a failure that is no timeout.</summary>
    public static PollReply Failed(string text) => new(ReachProblem.Other(text));
}

/// <summary>A question to a member.</summary>
/// <param name="Bytes">The bytes to send.</param>
/// <param name="MaxAnswerBytes">Number of bytes of the answer that are kept.</param>
internal sealed record PollQuestion(byte[] Bytes, int MaxAnswerBytes)
{
    /// <summary>Whether to close the sending half, because the other side would wait for more questions.</summary>
    public bool EndsSending { get; init; }

    /// <summary>Encrypts the connection; null for a plain one.</summary>
    public Func<Stream, CancellationToken, Task<Stream>>? Encrypt { get; init; }
}
