using System.Collections.Concurrent;
using System.Globalization;
using System.Text;
using GossipLab.Analysis.Detectors;
using GossipLab.Analysis.Programs;
using GossipLab.Analysis.Programs.Redis;
using GossipLab.Core.Nodes;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.Polling;

namespace GossipLab.Operations.RealClusters.Programs.Redis;

/// <summary>
/// Asks the nodes of a Redis, Valkey or Garnet cluster with CLUSTER NODES. An own client opens no connections
/// by itself, and keeps to the allowed networks; the user needs only the permission +cluster|nodes. With +time and
/// +cluster|count-failure-reports it also learns the age of the last pong and the votes for a failure, with
/// +cluster|info the state of the cluster, and with +info the program, its version and the link of a replica.
/// The first question asks for the node timeout, which needs +config|get. If a node tells it, later questions ask for
/// the number of replicas that a write needs, and for the kind of host in redirects. With +multi and +evalsha they
/// notice a pause of writes, with +ping whether a node that cannot save its data refuses writes, and with +info the
/// errors that clients get. A node that sends clients to another address than the asked one is also asked there.
/// </summary>
/// <param name="connections">Opens the connections.</param>
/// <param name="access">The user and the encryption.</param>
internal sealed class RedisQuery(GuardedConnections connections, RedisAccess access) : IMemberQuery
{
    /// <summary>The port that Redis uses by default.</summary>
    public const int DefaultPort = 6379;

    private const int MaxBytes = 1 << 20;
    private const string Closed = "the connection was closed without an answer: the node may be down behind a proxy";
    private const string VotesCommand = "CLUSTER COUNT-FAILURE-REPORTS";
    private const string TimeoutCommand = "CONFIG GET cluster-node-timeout";
    private const string MinReplicasCommand = "CONFIG GET min-replicas-to-write";
    private const string EndpointCommand = "CONFIG GET cluster-preferred-endpoint-type";
    private const string ErrorsCommand = "INFO errorstats";

    // A node that refuses writes because it cannot save its data also refuses this command.
    private const string SaveCommand = "PING";

    // During CLIENT PAUSE WRITE, a node postpones a command that may write before it queues it. Nothing runs: EXEC is
    // never sent, and QUIT drops the transaction. If MULTI is refused, no script can have this name.
    private const string BeginCommand = "MULTI";
    private const string PauseCommand = "EVALSHA none 0";

    // The traffic of Redis grows with the square of this number, and so does the time for 200 simulated deaths.
    private const int MaxSimulatedNodes = 100;

    // Votes are asked for a few nodes only: each costs the server a command.
    private const int MaxVotes = 8;

    private static readonly string[] FactCommands =
    [
        "CLUSTER INFO", "INFO server", "INFO replication", "INFO persistence", "INFO memory", "INFO keyspace",
        "INFO clients", "INFO stats",
    ];

    private readonly ConcurrentDictionary<string, string[]> _failing = new(StringComparer.Ordinal);

    // Each address has at most one question under way.
    private readonly ConcurrentDictionary<string, RedisTrend> _trends = new(StringComparer.Ordinal);

    // A refused command is an entry in the security log of the node, so it is not sent again.
    private readonly ConcurrentDictionary<string, bool> _skipped = new(StringComparer.Ordinal);

    // Garnet gets no test of writes, so the first question has none.
    private volatile bool _testsWrites;

    // A redirect leads to an address at which a question can be under way.
    private readonly GuardedConnections _redirectConnections = connections.CreateSeparate();
    private readonly RedisRedirects _redirects = new();
    private readonly RedisKeyLosses _keyLosses = new();

    public ProgramQuery Rules => RedisProgram.Query;

    /// <summary>The setting <c>cluster-node-timeout</c> of the first node; null if it did not tell.</summary>
    public TimeSpan? NodeTimeout { get; private set; }

    public async Task<PollAnswer> AskAsync(string address, CancellationToken cancel)
    {
        var votes = (_failing.GetValueOrDefault(address) ?? []).Select(id => $"{VotesCommand} {id}");
        string[] settings = NodeTimeout is null ? [TimeoutCommand] : [MinReplicasCommand, EndpointCommand];
        string[] extras = [.. votes.Concat(["TIME", .. FactCommands, .. settings])
            .Where(one => !_skipped.ContainsKey(KindOf(one))), .. WriteTests()];
        var before = access.Password.Length > 0 ? 2 : 1; // AUTH and CLUSTER NODES.
        var question = new PollQuestion(Encoding.UTF8.GetBytes(CommandsFor(extras)), MaxBytes)
        {
            Encrypt = access.UsesTls ? access.EncryptAsync : null,
            CanBeHeldAfter = extras is [.., PauseCommand]
                ? start => RepliesOf(start.Span).Count == before + extras.Length - 1 : null,
        };
        var reply = await PollConnection.AskAsync(connections, address, question, cancel);
        if (reply.Problem is not null || reply.Length > MaxBytes)
        {
            _trends.TryRemove(address, out _); // Errors during an outage tell nothing about the time after it.
            return PollAnswer.Failed(reply.Problem ?? ReachProblem.Other("the answer is too large"));
        }

        if (reply.Length == 0)
        {
            _trends.TryRemove(address, out _);
            return PollAnswer.Failed(access.UsesTls ? Closed : $"{Closed}, or it accepts only TLS");
        }

        var replies = RepliesOf(reply.Bytes);
        var trend = _trends.GetOrAdd(address, _ => new RedisTrend());
        var answer = Read(replies, address, reply.IsHeldBack ? extras[..^1] : extras, access, trend);
        if (answer.Problem is null)
        {
            _testsWrites = answer.DetectsFailures;
        }
        else
        {
            _trends.TryRemove(address, out _);
        }

        if (_failing.Count >= 2 * PolledCluster.MaxMembers)
        {
            _failing.Clear(); // Nodes come and go.
            _trends.Clear();
            _redirects.Clear();
        }

        _failing[address] = [.. answer.FailingIds.Take(MaxVotes)];
        foreach (var (command, result) in extras.Zip(replies.Skip(before)))
        {
            if (answer.Problem is null && result.IsError && result.Text.StartsWith("NOPERM", StringComparison.Ordinal))
            {
                _skipped[KindOf(command)] = true;
            }
            else if (answer.Problem is null && command == TimeoutCommand && _skipped.TryAdd(command, true)
                && answer.DetectsFailures && NumberOf(result.Text) is { } milliseconds)
            {
                NodeTimeout = TimeSpan.FromMilliseconds(milliseconds);
            }
        }

        var redirect = _redirects.Check(address, answer, reply.Endpoint, target => IdentifyAsync(target, cancel));
        return answer with { Redirect = redirect, DataLoss = _keyLosses.Check(answer, trend.Latest) };
    }

    /// <summary>Asks a port that has left another question unanswered whether it is one of these programs.</summary>
    /// <param name="connections">Opens the connection.</param>
    /// <param name="address">The host and port.</param>
    /// <param name="cancel">Cancels the question.</param>
    /// <returns>The problem to report; null if it is another program.</returns>
    public static async Task<ReachProblem?> RecognizeAsync(
        GuardedConnections connections, string address, CancellationToken cancel)
    {
        var question = new PollQuestion(Encoding.UTF8.GetBytes(Command("PING") + Command("QUIT")), MaxBytes);
        var reply = await PollConnection.AskAsync(connections, address, question, cancel);
        return RepliesOf(reply.Bytes) is [_, { Text: "OK" }]
            ? new ReachProblem(ReachProblemKind.OtherProgram, "this is a port of Redis or Valkey: choose that program")
            : null;
    }

    /// <summary>Reads the replies of a node.</summary>
    /// <param name="replies">
    /// The replies to AUTH, if it was sent, CLUSTER NODES and the further commands.
    /// </param>
    /// <param name="address">The address of the node.</param>
    /// <param name="extras">The further commands, without one that the node has postponed.</param>
    /// <param name="access">The user and the encryption.</param>
    /// <param name="trend">The earlier answers of the node, to which this one is added; null without any.</param>
    internal static PollAnswer Read(
        IReadOnlyList<RedisReply> replies, string address, IReadOnlyList<string> extras, RedisAccess access,
        RedisTrend? trend = null)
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
            return PollAnswer.Failed(new ReachProblem(ReachProblemKind.ErrorReply, TextOf(nodes.Text)));
        }

        if (rest.Count <= extras.Count)
        {
            return PollAnswer.Failed("the answer is incomplete");
        }

        var results = extras.Zip(rest.Skip(1)).Where(pair => !pair.Second.IsError).DistinctBy(pair => pair.First)
            .ToDictionary(pair => pair.First, pair => pair.Second.Text);
        var facts = string.Join('\n', FactCommands.Append(ErrorsCommand).Select(results.GetValueOrDefault));
        var isPaused = extras is [.., BeginCommand];
        trend ??= new RedisTrend();
        trend.Add(new RedisFacts(facts), rest);
        var list = new RedisNodeList(address)
        {
            Now = RedisNodeList.TimeOf(results.GetValueOrDefault("TIME", "")),
            Votes = results.Where(result => KindOf(result.Key) == VotesCommand)
                .ToDictionary(result => result.Key.Split(' ')[^1], result => result.Value),
            Facts = facts,
            Trend = trend,
            EndpointType = results.GetValueOrDefault(EndpointCommand, "").Split('\n')[^1],
            HidesSettings = !results.ContainsKey(EndpointCommand) && !results.ContainsKey(TimeoutCommand),
            MinReplicas = NumberOf(results.GetValueOrDefault(MinReplicasCommand, "")),
            IsPaused = isPaused || results.ContainsKey(PauseCommand) ? isPaused : null,
            IsMisconfigured = extras.Zip(rest.Skip(1)).FirstOrDefault(pair => pair.First == SaveCommand).Second switch
            {
                { Text: "PONG" } => false,
                { IsError: true } error when error.Text.StartsWith("MISCONF", StringComparison.Ordinal) => true,
                _ => null,
            },
        };
        return list.Read(nodes.Text);
    }

    /// <summary>Returns the query with the user, the password and the certificates of a request.</summary>
    /// <exception cref="FormatException">The certificates are invalid.</exception>
    public static RedisQuery For(WatchRequest request, GuardedConnections connections)
    {
        var access = new RedisAccess(request.User, request.Secret);
        return new(connections, request.UsesTls ? access.OverTls(request.Certificates) : access);
    }

    // All nodes are simulated as primaries, so with replicas the runs show the flags, but no refused writes.
    public GossipNodeOptions? FindProtocol(IReadOnlyList<PolledMember> members) =>
        NodeTimeout is { TotalSeconds: >= 0.5 and <= 600 } timeout && members.Count <= MaxSimulatedNodes
        ? ComparedDetector.RedisWith(timeout.TotalSeconds, requiresFullCoverage: members.All(one => one.HasSlots))
        : null;

    // Valkey 9.1 notices a kill seconds later than the simulated rules of Redis do.
    public bool IsSlowerThanSimulated(string program) => program.StartsWith("Valkey", StringComparison.Ordinal);

    // Latin1 keeps one letter per byte, so that lengths are right.
    private static IReadOnlyList<RedisReply> RepliesOf(ReadOnlySpan<byte> bytes) =>
        RedisReply.ReadAll(Encoding.Latin1.GetString(bytes));

    // The reply to CONFIG GET has the name and the value.
    private static int? NumberOf(string reply) =>
        int.TryParse(reply.Split('\n')[^1], CultureInfo.InvariantCulture, out var number) ? number : null;

    private static string KindOf(string command) =>
        command.StartsWith(VotesCommand, StringComparison.Ordinal) ? VotesCommand : command;

    private static string Command(params string[] words) => $"*{words.Length}\r\n"
        + string.Concat(words.Select(word => $"${Encoding.UTF8.GetByteCount(word)}\r\n{word}\r\n"));

    private static string TextOf(string error) => error.Split(' ')[0] switch
    {
        "NOAUTH" => "the node needs a password",
        "WRONGPASS" => "the user or the password is wrong",
        "NOPERM" => "the user needs the permission +cluster|nodes",
        "BUSY" => "a script blocks the node, so its requests fail. If SCRIPT KILL cannot end it, run CLUSTER FAILOVER "
            + "FORCE on its replica before SHUTDOWN NOSAVE: that one can otherwise copy an empty primary",
        "ERR" when error.Contains("cluster support disabled", StringComparison.Ordinal) =>
            "this Redis server is not part of a cluster",
        _ => $"the node refused the question: {PollText.Clean(error)}",
    };

    private async Task<PollAnswer> IdentifyAsync(string address, CancellationToken cancel)
    {
        var question = new PollQuestion(Encoding.UTF8.GetBytes(CommandsFor([])), MaxBytes)
        {
            Encrypt = access.UsesTls ? access.EncryptAsync : null,
        };
        var reply = await PollConnection.AskAsync(_redirectConnections, address, question, cancel);
        return reply.Problem is { } problem
            ? PollAnswer.Failed(problem) : Read(RepliesOf(reply.Bytes), address, [], access);
    }

    // They come last, so that a pause holds back no other reply.
    private List<string> WriteTests()
    {
        var tests = new List<string>();
        if (_testsWrites && !_skipped.ContainsKey(ErrorsCommand))
        {
            tests.Add(ErrorsCommand);
        }

        if (_testsWrites && !_skipped.ContainsKey(SaveCommand))
        {
            tests.Add(SaveCommand);
        }

        if (_testsWrites && !_skipped.ContainsKey(BeginCommand) && !_skipped.ContainsKey(PauseCommand))
        {
            tests.AddRange([BeginCommand, PauseCommand]);
        }

        return tests;
    }

    // Redis closes the connection after QUIT, which ends the answer.
    private string CommandsFor(string[] extras)
    {
        var login = access switch
        {
            { Password: "" } => "",
            { User: "" } => Command("AUTH", access.Password),
            _ => Command("AUTH", access.User, access.Password),
        };
        var more = string.Concat(extras.Select(command => Command(command.Split(' '))));
        return login + Command("CLUSTER", "NODES") + more + Command("QUIT");
    }
}
