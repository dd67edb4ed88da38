using System.Collections.Concurrent;
using System.Text;
using GossipLab.Services.RealClusters.Nodes;

namespace GossipLab.Services.RealClusters.Polling;

/// <summary>
/// Asks the nodes of a Redis or Valkey cluster with CLUSTER NODES. An own client needs no package, opens no connections
/// by itself, and keeps to the allowed networks; the user needs only the permission +cluster|nodes. With +time and
/// +cluster|count-failure-reports it also learns the age of the last pong and the votes for a failure.
/// </summary>
/// <param name="connections">Opens the connections.</param>
/// <param name="access">The user and the encryption.</param>
internal sealed class RedisQuery(GuardedConnections connections, RedisAccess access) : IMemberQuery
{
    /// <summary>The port that Redis uses by default.</summary>
    public const int DefaultPort = 6379;

    private const int MaxBytes = 1 << 20;

    // Votes are asked for a few nodes only: each costs the server a command.
    private const int MaxVotes = 8;

    private readonly ConcurrentDictionary<string, string[]> _failing = new(StringComparer.Ordinal);

    // A refused command is an entry in the security log of the node, so it is not sent again.
    private volatile bool _hasOnlyNodes;

    public async Task<PollAnswer> AskAsync(string address, CancellationToken cancel)
    {
        var failing = _failing.GetValueOrDefault(address) ?? [];
        var question = new PollQuestion(Encoding.UTF8.GetBytes(CommandsFor(failing)), MaxBytes)
        {
            Encrypt = access.UsesTls ? access.EncryptAsync : null,
        };
        var (bytes, _, problem) = await PollConnection.AskAsync(connections, address, question, cancel);
        if (problem is not null)
        {
            return PollAnswer.Failed(problem);
        }

        // Latin1 keeps one letter per byte, so that lengths are right.
        var replies = RedisReply.ReadAll(Encoding.Latin1.GetString(bytes)).ToList();
        var answer = Read(replies, address, failing, access);
        _failing[address] = [.. answer.FailingIds.Take(MaxVotes)];
        _hasOnlyNodes |= answer.Problem is null
            && replies.Exists(reply => reply.IsError && reply.Text.StartsWith("NOPERM", StringComparison.Ordinal));
        return answer;
    }

    /// <summary>Reads the replies of a node.</summary>
    /// <param name="replies">
    /// The replies to AUTH, if it was sent, CLUSTER NODES, TIME and the questions for votes.
    /// </param>
    /// <param name="address">The address of the node.</param>
    /// <param name="failing">The ids of the nodes for whose votes it was asked.</param>
    /// <param name="access">The user and the encryption.</param>
    internal static PollAnswer Read(
        IReadOnlyList<RedisReply> replies, string address, IReadOnlyList<string> failing, RedisAccess access)
    {
        var rest = access.Password.Length > 0 && replies is [{ IsError: false }, ..]
            ? replies.Skip(1).ToArray() : replies;
        if (rest is not [var nodes, ..])
        {
            return PollAnswer.Failed(access.UsesTls ? "the program at this address is not Redis"
                : "the program at this address is not Redis, or it accepts only TLS");
        }

        if (nodes.IsError)
        {
            return PollAnswer.Failed(TextOf(nodes.Text));
        }

        var list = new RedisNodeList(address)
        {
            Now = rest.Count > 1 && !rest[1].IsError ? RedisNodeList.TimeOf(rest[1].Text) : null,
            Votes = failing.Zip(rest.Skip(2)).Where(pair => !pair.Second.IsError)
                .ToDictionary(pair => pair.First, pair => pair.Second.Text),
        };
        return list.Read(nodes.Text);
    }

    private static string Command(params string[] words) => $"*{words.Length}\r\n"
        + string.Concat(words.Select(word => $"${Encoding.UTF8.GetByteCount(word)}\r\n{word}\r\n"));

    private static string TextOf(string error) => error.Split(' ')[0] switch
    {
        "NOAUTH" => "the node needs a password",
        "WRONGPASS" => "the user or the password is wrong",
        "NOPERM" => "the user needs the permission +cluster|nodes",
        "ERR" when error.Contains("cluster support disabled", StringComparison.Ordinal) =>
            "this Redis server is not part of a cluster",
        _ => $"the node refused the question: {PollText.Clean(error)}",
    };

    // Redis closes the connection after QUIT, which ends the answer.
    private string CommandsFor(string[] failing)
    {
        var login = access.Password.Length == 0 ? "" : access.User.Length == 0 ? Command("AUTH", access.Password)
            : Command("AUTH", access.User, access.Password);
        var votes = failing.Select(id => Command("CLUSTER", "COUNT-FAILURE-REPORTS", id));
        var more = _hasOnlyNodes ? "" : Command("TIME") + string.Concat(votes);
        return login + Command("CLUSTER", "NODES") + more + Command("QUIT");
    }
}
