using GossipLab.Tests.TestKit;
using System.Collections.Concurrent;
using GossipLab.Core.Hosting;

namespace GossipLab.Tests.Node;

/// <summary>Behavior that every transport must have.</summary>
public abstract class TransportContract : IAsyncDisposable
{
    private readonly List<ITransport> _opened = [];

    /// <summary>Opens a free address.</summary>
    /// <param name="receive">Receives the messages.</param>
    /// <returns>The transport for sending, and the opened address.</returns>
    protected abstract Task<(ITransport Transport, string Address)> OpenAsync(
        Func<ReadOnlyMemory<byte>, ValueTask> receive);

    /// <summary>An address on which no receiver listens.</summary>
    protected abstract string Nowhere { get; }

    /// <summary>Maximum number of queued messages per receiver.</summary>
    protected abstract int MaxWaiting { get; }

    public virtual async ValueTask DisposeAsync()
    {
        foreach (var transport in _opened)
        {
            await transport.DisposeAsync();
        }

        GC.SuppressFinalize(this);
    }

    [Fact]
    public async Task A_message_arrives_as_it_was_sent()
    {
        var (sender, _) = await OpenAndKeepAsync(static _ => default);
        var arrived = new TaskCompletionSource<byte[]>();
        var (_, address) = await OpenAndKeepAsync(bytes => Note(arrived, bytes));
        var message = Enumerable.Range(0, 200_000).Select(each => (byte)each).ToArray();

        sender.Send(address, message);

        Assert.Equal(message, await arrived.Task.WaitAsync(Patience.Max, Xunit.TestContext.Current.CancellationToken));
    }

    [Fact]
    public async Task A_message_to_an_unused_address_is_lost_without_an_error()
    {
        var (sender, _) = await OpenAndKeepAsync(static _ => default);

        sender.Send(Nowhere, new byte[1]);
        sender.Send(Nowhere, new byte[1]);

        await sender.DisposeAsync();
    }

    [Fact]
    public async Task A_slow_receiver_does_not_delay_others()
    {
        var (sender, _) = await OpenAndKeepAsync(static _ => default);
        var goOn = new TaskCompletionSource();
        var (_, slow) = await OpenAndKeepAsync(async _ => await goOn.Task);
        var arrived = new TaskCompletionSource<byte[]>();
        var (_, quick) = await OpenAndKeepAsync(bytes => Note(arrived, bytes));

        sender.Send(slow, new byte[1]);
        sender.Send(slow, new byte[1]);
        sender.Send(quick, new byte[] { 7 });

        Assert.Equal([7], await arrived.Task.WaitAsync(Patience.Max, Xunit.TestContext.Current.CancellationToken));
        goOn.SetResult();
    }

    [Fact]
    public async Task The_queue_for_a_slow_receiver_is_bounded_and_drops_the_oldest_message()
    {
        var (sender, _) = await OpenAndKeepAsync(static _ => default);
        var goOn = new TaskCompletionSource();
        var begun = new TaskCompletionSource();
        var arrived = new ConcurrentQueue<int>();
        var last = new TaskCompletionSource();
        var most = MaxWaiting * 3;
        var (_, slow) = await OpenAndKeepAsync(async bytes =>
        {
            var number = BitConverter.ToInt32(bytes.Span);
            begun.TrySetResult();
            await goOn.Task;
            arrived.Enqueue(number);
            if (number == most)
            {
                last.SetResult();
            }
        });
        sender.Send(slow, BitConverter.GetBytes(0));
        await begun.Task.WaitAsync(Patience.Max, Xunit.TestContext.Current.CancellationToken);

        for (var number = 1; number <= most; number++)
        {
            sender.Send(slow, BitConverter.GetBytes(number));
        }

        goOn.SetResult();
        await last.Task.WaitAsync(Patience.Max, Xunit.TestContext.Current.CancellationToken);

        Assert.InRange(arrived.Count, 2, MaxWaiting + 3);
        Assert.Equal(arrived.Order(), arrived);
    }

    [Fact]
    public async Task A_disposed_transport_sends_nothing_and_does_not_throw()
    {
        var (sender, _) = await OpenAndKeepAsync(static _ => default);
        await sender.DisposeAsync();

        sender.Send(Nowhere, new byte[1]);
    }

    private static ValueTask Note(TaskCompletionSource<byte[]> arrived, ReadOnlyMemory<byte> bytes)
    {
        arrived.TrySetResult(bytes.ToArray());
        return default;
    }

    private async Task<(ITransport Transport, string Address)> OpenAndKeepAsync(
        Func<ReadOnlyMemory<byte>, ValueTask> receive)
    {
        var opened = await OpenAsync(receive);
        _opened.Add(opened.Transport);
        return opened;
    }
}
