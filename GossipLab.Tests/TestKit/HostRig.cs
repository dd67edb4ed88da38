using GossipLab.Core.Dissemination;
using GossipLab.Core.Hosting;
using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire;

namespace GossipLab.Tests.TestKit;

/// <summary>
/// Real nodes in one process, connected by a network without sockets, and methods that wait for their state.
/// </summary>
internal sealed class HostRig : IAsyncDisposable
{
    private readonly List<(NodeHost Host, ITransport Transport)> _all = [];
    private readonly SemaphoreSlim _heard = new(0);
    private volatile Task _delivery = Task.CompletedTask;

    public LoopbackNetwork Network { get; } = new();

    /// <summary>
    /// Settings for fast tests: a member is detected as dead within 1 s, and a value spreads within 0.1 s.
    /// </summary>
    public static GossipNodeOptions Quick { get; } = GossipNodeOptions.Swim with
    {
        Dissemination = new DisseminationOptions { Interval = TimeSpan.FromMilliseconds(20) },
        Membership = MembershipOptions.Local with
        {
            ProbeInterval = TimeSpan.FromMilliseconds(100),
            ProbeTimeout = TimeSpan.FromMilliseconds(40),
            GossipInterval = TimeSpan.FromMilliseconds(20),
            SyncInterval = TimeSpan.FromMilliseconds(500), // Gossip about a join can miss a member.
            KeepIncarnation = true, // As in real nodes.
        },
    };

    public static string AddressOf(int index) => FormattableString.Invariant($"127.0.0.1:{9000 + index}");

    /// <summary>Returns the options of a node that joins through the first one.</summary>
    public static NodeHostOptions Options(int index) => new()
    {
        Name = FormattableString.Invariant($"n{index}"),
        Address = AddressOf(index),
        Node = Quick,
        Contacts = index == 0 ? [] : [AddressOf(0)],
    };

    /// <summary>Encodes a message from the owner of an address book.</summary>
    /// <param name="sender">The address book of the sender.</param>
    /// <param name="message">The message.</param>
    /// <param name="to">The receiver in that book; null for any node.</param>
    public static byte[] Encode(AddressBook sender, Message message, NodeId? to = null)
    {
        var envelope = new Envelope(AddressBook.Self, NodeAddress.Of(AddressBook.Self), to ?? NodeId.None, message);
        var bytes = new byte[WireCodec.MaxBytesOf(message)];
        return bytes[..WireCodec.Write(envelope, sender, bytes)];
    }

    /// <summary>Starts a node.</summary>
    public NodeHost Start(NodeHostOptions options, INodeStore? store = null)
    {
        // Other nodes may send messages to it before it is created.
        var made = new TaskCompletionSource<NodeHost>(TaskCreationOptions.RunContinuationsAsynchronously);
        var transport = Network.Open(options.Address, async bytes =>
        {
            try
            {
                await _delivery;
                await (await made.Task).ReceiveAsync(bytes);
            }
            catch (OperationCanceledException)
            {
                // The node ended while the message was in flight.
            }
        });
        var host = new NodeHost(options, transport, store);
        host.EventReported += _ => _heard.Release();
        _all.Add((host, transport));
        host.Start();
        made.SetResult(host);
        return host;
    }

    /// <summary>Starts a number of nodes, the first one first.</summary>
    public NodeHost[] Start(int nodes) => [.. Enumerable.Range(0, nodes).Select(index => Start(Options(index)))];

    /// <summary>Delays all messages until an action has ended, so that no node hears of it before.</summary>
    public async Task<T> WithoutDeliveryAsync<T>(Func<Task<T>> action)
    {
        var ended = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _delivery = ended.Task;
        try
        {
            return await action();
        }
        finally
        {
            ended.SetResult();
        }
    }

    /// <summary>Stops a node as in a crash.</summary>
    public async Task CrashAsync(NodeHost host)
    {
        var (_, transport) = _all.Find(one => one.Host == host);
        await transport.DisposeAsync();
        await host.DisposeAsync();
        _all.RemoveAll(one => one.Host == host);
    }

    /// <summary>Waits until a condition holds. It is checked after each event of any node.</summary>
    public async Task UntilAsync(Func<Task<bool>> holds)
    {
        using var patience = new CancellationTokenSource(Patience.Max);
        while (!await holds())
        {
            await _heard.WaitAsync(patience.Token);
        }
    }

    /// <summary>Waits until the given nodes have a belief about another node.</summary>
    public Task UntilAsync(IEnumerable<NodeHost> hosts, string subject, MemberState state) => UntilAsync(async () =>
        (await Task.WhenAll(hosts.Select(host => host.ReportAsync()))).All(report =>
            report.Members.Any(member => member.Name == subject && member.State == state)));

    public async ValueTask DisposeAsync()
    {
        foreach (var (host, transport) in _all)
        {
            await transport.DisposeAsync();
            await host.DisposeAsync();
        }

        _heard.Dispose();
    }
}
