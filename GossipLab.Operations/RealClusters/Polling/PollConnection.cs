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

    /// <summary>
    /// Time after which a reply counts as held back. An answer takes milliseconds, and so does the pause of a manual
    /// failover of Redis.
    /// </summary>
    public static readonly TimeSpan HoldTime = TimeSpan.FromSeconds(1);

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

            var reply = await ReadToEndAsync(stream, question, late.Token);
            return reply with { Endpoint = endpoint };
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
        catch (AddressRefusedException refused)
        {
            return new PollReply(refused.Problem);
        }
        catch (IOException) when (question.Encrypt is not null)
        {
            return PollReply.Failed(
                "TLS failed: the node does not use it, or wants a client certificate that is trusted and not expired");
        }
        catch (IOException broken)
        {
            return PollReply.Failed($"the connection broke ({PollText.Clean(broken.Message)})");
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
    private static async Task<PollReply> ReadToEndAsync(Stream stream, PollQuestion question, CancellationToken cancel)
    {
        var answer = new ArrayBufferWriter<byte>();
        var length = 0L;
        int? read = 0;
        try
        {
            do
            {
                read = await ReadAsync(stream, answer, question, cancel);
                answer.Advance(Math.Min(read ?? 0, question.MaxAnswerBytes - answer.WrittenCount));
                length += read ?? 0;
            }
            while (read > 0 && length < MaxSkippedBytes);
        }
        catch (IOException reset) when (reset.InnerException is SocketException
        {
            SocketErrorCode: SocketError.ConnectionReset,
        })
        {
            // The other side closed the connection before it had read the whole question.
        }

        return new(Problem: null) { Bytes = answer.WrittenSpan.ToArray(), Length = length, IsHeldBack = read is null };
    }

    // Returns the number of new bytes: 0 at the end, and null if the other side holds back the rest.
    private static async Task<int?> ReadAsync(
        Stream stream, ArrayBufferWriter<byte> answer, PollQuestion question, CancellationToken cancel)
    {
        if (question.CanBeHeldAfter is not { } canBeHeldAfter)
        {
            return await stream.ReadAsync(answer.GetMemory(BufferBytes), cancel);
        }

        using var held = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var reading = stream.ReadAsync(answer.GetMemory(BufferBytes), held.Token).AsTask();
        await ((Task)reading).WaitAsync(HoldTime, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (reading.IsCompleted || cancel.IsCancellationRequested || !canBeHeldAfter(answer.WrittenMemory))
        {
            return await reading;
        }

        await held.CancelAsync();
        await ((Task)reading).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return reading.IsCompletedSuccessfully ? await reading : null;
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

    /// <summary>Whether the rest did not come: see <see cref="PollQuestion.CanBeHeldAfter"/>.</summary>
    public bool IsHeldBack { get; init; }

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

    /// <summary>
    /// Returns whether the other side can hold back on purpose what follows this start of an answer. A second of
    /// silence then ends the answer. Null if it never does.
    /// </summary>
    public Func<ReadOnlyMemory<byte>, bool>? CanBeHeldAfter { get; init; }

    /// <summary>Encrypts the connection; null for a plain one.</summary>
    public Func<Stream, CancellationToken, Task<Stream>>? Encrypt { get; init; }
}
