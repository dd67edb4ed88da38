using System.Globalization;
using System.Net;
using System.Net.Sockets;
using GossipLab.Core.Hosting;
using GossipLab.Core.Hosting.Memberlist;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Membership;

/// <content>Messages over TCP: a connection carries one message and perhaps its answer.</content>
internal sealed partial class MemberlistTransport
{
    /// <summary>Time for a connection with its message and its answer, as in memberlist's LAN profile.</summary>
    public static readonly TimeSpan StreamTimeout = TimeSpan.FromSeconds(10);

    // Enough for the label and the header of the encryption.
    private const int FirstBytes = 512;

    // An incomplete message is read again with each part that arrives.
    private const int MaxReadings = 1 << 10;

    private static readonly TimeSpan AcceptPause = TimeSpan.FromMilliseconds(100);

    /// <inheritdoc/>
    public Task<MemberlistMessage?> AskAsync(string address, MemberlistMessage message, CancellationToken cancel) =>
        ExchangeAsync(address, message, async (socket, late) =>
            (await ReadAsync(socket, isRequest: false, late).ConfigureAwait(false)).Message, cancel);

    /// <inheritdoc/>
    public Task<bool> TellAsync(string address, MemberlistMessage message, CancellationToken cancel) =>
        ExchangeAsync(address, message, async (socket, late) =>
            await socket.ReceiveAsync(new byte[1], SocketFlags.None, late).ConfigureAwait(false) == 0, cancel);

    // Returns the default value if the connection fails.
    private async Task<T?> ExchangeAsync<T>(
        string address, MemberlistMessage message, Func<Socket, CancellationToken, Task<T>> read,
        CancellationToken cancel)
    {
        using var late = CancellationTokenSource.CreateLinkedTokenSource(cancel, _stop.Token);
        late.CancelAfter(StreamTimeout);
        try
        {
            using var socket = await ConnectAsync(address, late.Token).ConfigureAwait(false);
            if (socket is null)
            {
                return default;
            }

            await SendAsync(socket, message, isAnswer: false, late.Token).ConfigureAwait(false);
            return await read(socket, late.Token).ConfigureAwait(false);
        }
        catch (Exception lost) when (lost is SocketException or OperationCanceledException or NotSupportedException)
        {
            cancel.ThrowIfCancellationRequested();
            return default;
        }
    }

    private async Task<Socket?> ConnectAsync(string address, CancellationToken cancel)
    {
        var colon = address.LastIndexOf(':');
        var port = int.Parse(address.AsSpan(colon + 1), CultureInfo.InvariantCulture);
        var host = address[..colon].Trim('[', ']');
        IPAddress[] found = IPAddress.TryParse(host, out var literal)
            ? [literal] : await Dns.GetHostAddressesAsync(host, cancel).ConfigureAwait(false);

        // A name can also lead to this member, for example that of a Kubernetes service with its own pod.
        var allowed = Array.FindAll(found, ip => Allows(ip) && !new IPEndPoint(ip, port).Equals(_self));
        if (allowed.Length == 0)
        {
            return null;
        }

        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(allowed, port, cancel).ConfigureAwait(false);
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private async Task SendAsync(Socket socket, MemberlistMessage message, bool isAnswer, CancellationToken cancel)
    {
        var bytes = _coder.WriteStream(message, isAnswer);
        for (var sent = 0; sent < bytes.Length;)
        {
            sent += await socket.SendAsync(bytes.AsMemory(sent), SocketFlags.None, cancel).ConfigureAwait(false);
        }
    }

    // A message has no length, so it is complete when it can be read.
    private async Task<(MemberlistMessage? Message, MemberlistError Error)> ReadAsync(
        Socket socket, bool isRequest, CancellationToken cancel)
    {
        var buffer = new byte[FirstBytes];
        var length = 0;
        var from = socket.RemoteEndPoint;
        var message = default(MemberlistMessage);
        var error = MemberlistError.Truncated;
        var count = 1;
        var reading = 0;
        while (count > 0 && error == MemberlistError.Truncated)
        {
            if (length == buffer.Length)
            {
                var size = Math.Min(2 * length, MemberlistCodec.MaxBytes + FirstBytes);
                ObjectDisposedException.ThrowIf(isRequest && !_budget.TryResize(socket, size), socket);
                Array.Resize(ref buffer, size);
            }

            count = await socket.ReceiveAsync(buffer.AsMemory(length), SocketFlags.None, cancel).ConfigureAwait(false);
            length += count;
            if (length >= MemberlistCodec.MaxBytes + FirstBytes || reading == MaxReadings)
            {
                error = MemberlistError.TooLarge;
            }
            else if (length <= FirstBytes || socket.Available == 0)
            {
                reading++;
                error = _coder.TryReadStream(buffer.AsMemory(0, length), isRequest, out message);
            }
        }

        // A load balancer checks a port with a connection that carries nothing.
        _coder.Log.CountReceived(length, length == 0 ? MemberlistError.None : error, from);
        return (message, error);
    }

    private async Task AcceptAsync(MemberlistHost host)
    {
        while (!_stop.IsCancellationRequested)
        {
            try
            {
                var socket = await _streams.AcceptSocketAsync(_stop.Token).ConfigureAwait(false);
                AnswerAsync(host, socket).Observe(host.Fail);
            }
            catch (SocketException)
            {
                // The other side gave up, or too many files are open: an attempt without a pause would fail again.
                await Task.Delay(AcceptPause, _stop.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
            catch (Exception ended) when (ended is OperationCanceledException or ObjectDisposedException)
            {
                // The transport ends.
            }
        }
    }

    private async Task AnswerAsync(MemberlistHost host, Socket socket)
    {
        using var closes = socket;
        using var late = new CancellationTokenSource(StreamTimeout);
        try
        {
            _budget.Add(socket);
            var (message, error) = await ReadAsync(socket, isRequest: true, late.Token).ConfigureAwait(false);
            var answer = message is null ? MessageCoder.RefusalOf(error)
                : await host.AnswerAsync(message, late.Token).ConfigureAwait(false);
            if (answer is not null)
            {
                await SendAsync(socket, answer, isAnswer: true, late.Token).ConfigureAwait(false);
            }
        }
        catch (OperationCanceledException) when (late.IsCancellationRequested)
        {
            _coder.Log.Drop(DropReason.ConnectionClosed, $"it took more than {StreamTimeout.TotalSeconds} s");
        }
        catch (Exception lost) when (lost is SocketException or OperationCanceledException or ObjectDisposedException)
        {
            // The other side gets no answer and tries again.
        }
        finally
        {
            _budget.Remove(socket);
        }
    }
}
