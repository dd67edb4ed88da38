using System.Globalization;
using System.Text.Json;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.UserNodes;

/// <summary>
/// The protocol whose nodes run user code. It is not in the catalog, because each run has its own. A scenario
/// that was read from a file executes nothing: it replays its record, or waits for <see cref="Attach"/>.
/// </summary>
public sealed class UserNodeProtocol : ProtocolDefinition
{
    /// <summary>The kind of membership in scenario files.</summary>
    public const string KindName = "program";

    /// <summary>Creates the protocol of one run.</summary>
    /// <param name="setup">How the nodes are started.</param>
    /// <param name="code">Runs the code; null to replay the record of the setup.</param>
    public UserNodeProtocol(UserNodeOptions setup, IUserCode? code = null)
        : base(KindName, "your node", Creator(setup, code ?? new RecordedCode([])))
    {
        Setup = setup;
        MaxNodes = setup.Nodes + setup.Joins + (setup.HasServices ? 1 : 0);
        DetectsFailures = setup.DetectsFailures;
        HandlesWrites = true;
        MessageType[] ofServices = [UserNodeMessage.ServiceRequest, UserNodeMessage.ServiceReply];
        MessageType[] ofNodes = [UserNodeMessage.Request, UserNodeMessage.Reply, UserNodeMessage.Plain];
        MessageType[] forwarded = setup.ForwardsOnce ? [UserNodeMessage.Forwarded] : [];
        Messages = [.. ofNodes, .. setup.HasServices ? ofServices : [], .. forwarded];
        Timers = [UserNode.OwnTimer, UserNode.StartTimer];
        Rules = [Replied, Stopped, Listed];
    }

    /// <summary>A node writes to a client. The number is that of the request, the value a hash of the reply.</summary>
    public static ProtocolRule Replied { get; } =
        new(0, "Program.Replied", "{node} answers a client, with in_reply_to {number}");

    /// <summary>The code of a node ends with an error.</summary>
    public static ProtocolRule Stopped { get; } = new(1, "Program.Stopped", "{node} stops with an error");

    /// <summary>A failure detector gives a client another list of dead nodes than before.</summary>
    public static ProtocolRule Listed { get; } =
        new(2, "Program.Listed", "{node} gives a client a new verdict on {subject}");

    /// <summary>How the nodes are started.</summary>
    public UserNodeOptions Setup { get; }

    /// <summary>The pairs of neighbors that the request <c>topology</c> suggests, the lower number first.</summary>
    public IReadOnlyList<(int From, int To)> SuggestedLinks => field ??= ReadLinks(Setup);

    /// <summary>Returns a scenario whose nodes run user code.</summary>
    /// <param name="scenario">The scenario.</param>
    /// <param name="setup">How the nodes are started.</param>
    /// <param name="code">Runs the code; null to replay the record of the setup.</param>
    public static Scenario Attach(Scenario scenario, UserNodeOptions setup, IUserCode? code = null) =>
        scenario with
    {
        Nodes = setup.Nodes + (setup.HasServices ? 1 : 0),
        NodeNames = setup.HasServices ? [.. Enumerable.Repeat("", setup.Nodes), KeyValueNode.Label] : [],
        Node = scenario.Node with
        {
            MembershipKind = new UserNodeProtocol(setup, code ?? RecordedCode.Read(setup.Record ?? "")),
        },
    };

    /// <inheritdoc/>
    public override SendRequest? RequestOf(SetValue set)
    {
        var value = set.Value.ToString(CultureInfo.InvariantCulture);
        var body = Setup.Write?.Replace(UserNodeOptions.ValueMark, value, StringComparison.Ordinal);
        if (body is null || !NodeLine.IsRequest(body))
        {
            return null;
        }

        return new SendRequest(set.Node, body) { Follows = Setup.FollowsValues ? set.Value : null };
    }

    private static (int From, int To)[] ReadLinks(UserNodeOptions setup)
    {
        var topology = JsonElement.Parse(setup.AfterInit ?? "{}").Field("topology");
        if (topology.ValueKind != JsonValueKind.Object)
        {
            return [];
        }

        var numbers = Enumerable.Range(0, setup.Nodes).ToDictionary(node => new NodeId(node).ToString());
        var links =
            from node in numbers
            from neighbor in topology.Field(node.Key).AsList() ?? []
            let other = numbers.GetValueOrDefault(neighbor.AsText() ?? "", node.Value)
            where other != node.Value
            select (Math.Min(node.Value, other), Math.Max(node.Value, other));
        return [.. links.Distinct().Order()];
    }

    private static Func<NodeContext, INode> Creator(UserNodeOptions setup, IUserCode code) => context =>
    {
        if (setup.HasServices && context.Self.Index >= setup.Nodes)
        {
            return new KeyValueNode();
        }

        var node = new UserNode(setup, code, context.Machines);
        return setup.DetectsFailures ? new UserDetectorNode(context, node, setup) : node;
    };
}

/// <summary>What a scenario says about the code of its nodes.</summary>
/// <param name="Challenge">The name of the challenge that judges the run.</param>
/// <param name="Nodes">Number of nodes that run the code; 1 to 50.</param>
public sealed record UserNodeOptions(string Challenge, int Nodes)
{
    /// <summary>Maximum number of nodes that run user code.</summary>
    public const int MaxNodes = 50;

    /// <summary>Maximum number of clients of one node.</summary>
    public const int MaxClientsPerNode = 100;

    /// <summary>Maximum number of commands of a run that is drawn. A file has at most 10,000.</summary>
    public const int MaxCommands = 250_000;

    /// <summary>Maximum length of a script, in characters.</summary>
    public const int MaxScriptLength = 65_536;

    /// <summary>The number in <see cref="Write"/> that stands for the value.</summary>
    public const string ValueMark = "999999";

    /// <summary>Whether one more node hosts the services, such as <c>seq-kv</c>. Default false.</summary>
    public bool HasServices { get; init; }

    /// <summary>Number of clients of each node, of which each has one open request; 1 to 100. Default 8.</summary>
    public int ClientsPerNode { get; init; } = 8;

    /// <summary>Time for which a client waits for a reply; 1 ms to 10 min. Default 5 s, as in Maelstrom.</summary>
    public TimeSpan ClientTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>Share of the requests that must succeed. Default 0.</summary>
    public Ratio Availability { get; init; }

    /// <summary>Whether the figures of the run count, because it has the stated settings. Default false.</summary>
    public bool IsMeasured { get; init; }

    /// <summary>The clock of each process is ahead by a random time up to this; 0 to 10 min. Default 0.</summary>
    public TimeSpan MaxClockSkew { get; init; }

    /// <summary>
    /// Whether a request of a client that a node passes on takes a connection, so that it never arrives twice. The
    /// protocol gives such a request no name by which its receiver could know it again. Default false.
    /// </summary>
    public bool ForwardsOnce { get; init; }

    /// <summary>Whether the list <c>dead</c> in a reply is shown as the node's beliefs. Default false.</summary>
    public bool DetectsFailures { get; init; }

    /// <summary>
    /// Whether a failure detector replies with the object <c>members</c> in place of the list <c>dead</c>, and gets
    /// the request <c>leave</c> when it is made to leave. Default false.
    /// </summary>
    public bool ListsMembers { get; init; }

    /// <summary>
    /// Number of further nodes that commands may add, in a run without services. Their <c>init</c> names only
    /// themselves and the first <see cref="Nodes"/> nodes. Default 0.
    /// </summary>
    public int Joins { get; init; }

    /// <summary>Whether the stage follows a value that a client sets from node to node. Default false.</summary>
    public bool FollowsValues { get; init; }

    /// <summary>The request that follows <c>init</c> at each start, such as the topology. Default none.</summary>
    public string? AfterInit { get; init; }

    /// <summary>The request with which a client sets a value. Default none: sets have no effect.</summary>
    public string? Write { get; init; }

    /// <summary>The JavaScript source code. Default none.</summary>
    public string? Script { get; init; }

    /// <summary>The turns of a user node that is no script; see <see cref="RecordedCode"/>. Default none.</summary>
    public string? Record { get; init; }
}

/// <summary>A line that one node sends to another.</summary>
/// <param name="Line">The line as its sender wrote it.</param>
public sealed record UserNodeMessage(NodeLine Line) : MessageBody
{
    internal static MessageType Request { get; } = new(0, "request") { Mark = MessageMark.Arrow };

    internal static MessageType Reply { get; } = new(1, "reply") { Mark = MessageMark.Arrow with { IsHollow = true } };

    internal static MessageType Plain { get; } = new(2, "message") { Mark = MessageMark.Diamond };

    // Services are reached over connections, so that their messages are never lost, reordered or duplicated.
    internal static MessageType ServiceRequest { get; } =
        new(3, "service request") { Mark = MessageMark.Square, IsStream = true };

    internal static MessageType ServiceReply { get; } =
        new(4, "service reply") { Mark = MessageMark.Square with { IsHollow = true }, IsStream = true };

    internal static MessageType Forwarded { get; } =
        new(5, "forwarded request") { Mark = MessageMark.Diamond with { IsHollow = true }, IsStream = true };

    /// <summary>Whether it is the request of a client; see <see cref="UserNodeOptions.ForwardsOnce"/>.</summary>
    public bool IsForwarded { get; init; }

    /// <summary>Whether a service is the sender or the receiver.</summary>
    public bool IsService { get; init; }

    /// <summary>If a service has answered from an old state: the body that its newest state would have given.</summary>
    public string? NewestAnswer { get; init; }

    /// <summary>The value that the stage follows, if the sender has it and the line contains it.</summary>
    public VersionedValue? Value { get; init; }

    /// <summary>
    /// 0 unless messages lead from the request of a client to this one without a timer. Otherwise the number of
    /// messages of its type that were passed on in a row, this one included.
    /// </summary>
    public int Hops { get; init; }

    /// <inheritdoc/>
    public override int Bytes => Line.Body.Length;

    /// <inheritdoc/>
    public override string Text => Line.Body;

    internal Message ToMessage() => Line switch
    {
        _ when IsService && KeyValueNode.IsService(Line.Destination) => ServiceRequest.Create(this),
        _ when IsService => ServiceReply.Create(this),
        _ when IsForwarded => Forwarded.Create(this),
        { InReplyTo: not null } => Reply.Create(this),
        { Id: not null } => Request.Create(this),
        _ => Plain.Create(this),
    };
}
