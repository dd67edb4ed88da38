using System.Net;
using GossipLab.Core.Wire.Memberlist;
using GossipLab.Operations.RealClusters.Nodes;

namespace GossipLab.Operations.RealClusters.Polling;

/// <summary>
/// Asks a server at its RPC port for its leader, its Raft peers and the last index of its log. The calls only read, and
/// need no token. A leader is also asked for the voters, which ACLs can forbid. Each request and each response is a
/// header and a body in msgpack.
/// </summary>
internal static class LeaderQuery
{
    /// <summary>Maximum size of an answer, in bytes. That of three servers has about 250.</summary>
    public const int MaxBytes = 16_384;

    /// <summary>Time for an answer. A single check waits this long for a port that a firewall blocks.</summary>
    public static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);

    private const string LeaderMethod = "Status.Leader";
    private const string PeersMethod = "Status.Peers";
    private const string StatsMethod = "Status.RaftStats";
    private const string VotersMethod = "Operator.RaftGetConfiguration";

    /// <summary>Asks a server. A failure is an answer with a problem.</summary>
    /// <param name="connections">Opens the connection.</param>
    /// <param name="address">The address at which it answers gossip. Only this host is asked.</param>
    /// <param name="rpc">The RPC port that it announces.</param>
    /// <param name="cancel">Cancels the question.</param>
    public static async Task<LeaderAnswer> AskAsync(
        GuardedConnections connections, string address, RpcPort rpc, CancellationToken cancel)
    {
        using var late = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        late.CancelAfter(Timeout);
        var target = FormattableString.Invariant($"{address[..address.LastIndexOf(':')]}:{rpc.Address.Port}");
        var stats = rpc.TellsLastIndex ? RequestOf(StatsMethod, 3) : [];
        byte[] bytes = [rpc.FirstByte, .. RequestOf(LeaderMethod, 1), .. RequestOf(PeersMethod, 2), .. stats];
        var question = new PollQuestion(bytes, MaxBytes) { EndsSending = true };
        var reply = await PollConnection.AskAsync(connections, target, question, late.Token);
        if (reply.Problem is { } problem)
        {
            return new LeaderAnswer { Problem = problem.Text };
        }

        var answer = reply.Length > MaxBytes ? Rejected("the answer is too large") : Read(reply.Bytes);
        if (answer.Leader != $"{rpc.Address}" || rpc.Datacenter is not { } datacenter)
        {
            return answer;
        }

        // This call can wait for an election or for ACLs, so it must not hold up the others on their connection.
        var body = MsgpackValue.Map(("AllowStale", true), ("Datacenter", datacenter));
        bytes = [rpc.FirstByte, .. HeaderOf(VotersMethod, 1), .. body.ToBytes()];
        question = new PollQuestion(bytes, MaxBytes) { EndsSending = true };
        reply = await PollConnection.AskAsync(connections, target, question, late.Token);
        return answer with { NonVoters = reply.Problem is null ? ReadNonVoters(reply.Bytes) : null };
    }

    /// <summary>Reads the addresses of the peers without a vote; null if the server does not tell.</summary>
    internal static string[]? ReadNonVoters(ReadOnlyMemory<byte> bytes)
    {
        Take(ref bytes); // The header. After an error, its body has no servers.
        var servers = Take(ref bytes).Field("Servers").Items.ToArray();
        var idle = servers.Where(server => server.Field("Voter") is { Kind: MsgpackKind.Boolean, Number: 0 });
        return servers.Length == 0 ? null : [.. idle.Select(server => PollText.Clean(server.Field("Address").Text))];
    }

    /// <summary>Reads the responses to the calls.</summary>
    internal static LeaderAnswer Read(ReadOnlyMemory<byte> bytes)
    {
        if (bytes.IsEmpty)
        {
            return Rejected("the server closed the connection without an answer, as it does if it requires TLS");
        }

        var header = Take(ref bytes);
        var leader = Take(ref bytes);
        Take(ref bytes); // The second header. After an error, its body has no peers.
        var peers = Take(ref bytes);
        Take(ref bytes); // The third header, if that call was made.
        var lastIndex = Take(ref bytes).Field("LastIndex");
        if (header.Field("Error").Text is { Length: > 0 } error)
        {
            return Rejected($"the server refused the question: {PollText.Clean(error)}");
        }

        if (header.Field("ServiceMethod").Text != LeaderMethod || leader.Kind != MsgpackKind.Raw)
        {
            return Rejected("the answer cannot be read");
        }

        return new LeaderAnswer
        {
            Leader = leader.Bytes.IsEmpty ? null : PollText.Clean(leader.Text),
            Peers = [.. peers.Items.ToArray().Select(peer => PollText.Clean(peer.Text))],
            LastIndex = lastIndex.Kind == MsgpackKind.Number ? lastIndex.Number : null,
        };
    }

    // Without AllowStale, a server can pass the question to its leader, or wait for one.
    private static byte[] RequestOf(string method, int sequence) =>
        [.. HeaderOf(method, sequence), .. MsgpackValue.Map(("AllowStale", true)).ToBytes()];

    private static byte[] HeaderOf(string method, int sequence) =>
        MsgpackValue.Map(("Seq", sequence), ("ServiceMethod", method)).ToBytes();

    // Returns nil if the next value is incomplete or malformed.
    private static MsgpackValue Take(ref ReadOnlyMemory<byte> bytes)
    {
        if (SerfRpc.TryRead(bytes, out var value, out var length) != MemberlistError.None)
        {
            return default;
        }

        bytes = bytes[length..];
        return value;
    }

    private static LeaderAnswer Rejected(string problem) => new() { Problem = problem, IsRejected = true };
}

/// <summary>The RPC port of a server.</summary>
/// <param name="Address">The announced host with this port. Raft usually knows the server by this address.</param>
/// <param name="FirstByte">The byte that selects plain RPC on a new connection.</param>
internal sealed record RpcPort(IPEndPoint Address, byte FirstByte)
{
    /// <summary>Whether the server is also asked for the last index of its Raft log.</summary>
    public bool TellsLastIndex { get; init; }

    /// <summary>The datacenter for whose voters the server is asked while it leads; null if it is not asked.</summary>
    public string? Datacenter { get; init; }
}

/// <summary>What a server says about Raft.</summary>
internal sealed record LeaderAnswer
{
    /// <summary>The address of its leader; null if it has none, or did not answer.</summary>
    public string? Leader { get; init; }

    /// <summary>The addresses of the servers in its Raft configuration, with or without a vote.</summary>
    public IReadOnlyList<string> Peers { get; init; } = [];

    /// <summary>The addresses of those without a vote; null unless it is the leader, and tells.</summary>
    public IReadOnlyList<string>? NonVoters { get; init; }

    /// <summary>The index of the last entry that it has stored in its Raft log; null if it does not tell.</summary>
    public long? LastIndex { get; init; }

    /// <summary>The reason why there is no answer; null after an answer.</summary>
    public string? Problem { get; init; }

    /// <summary>Whether the server took the connection but not the question. It may have logged a warning.</summary>
    public bool IsRejected { get; init; }
}
