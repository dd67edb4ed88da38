using System.Collections.Immutable;
using System.Globalization;
using System.Text.Json;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using Timer = GossipLab.Core.Protocol.Timer;

namespace GossipLab.Simulation.UserNodes;

/// <summary>
/// A node that runs user code. It starts the code as Maelstrom does, gives it lines and timers, and sends
/// what it writes.
/// </summary>
public sealed class UserNode : INode
{
    /// <summary>Maximum number of messages and timers of one node within one simulated second.</summary>
    public const int MaxPerSecond = 10_000;

    /// <summary>Maximum of <see cref="UserNodeMessage.Hops"/>. It ends messages that run in circles.</summary>
    public const int MaxHops = 500;

    /// <summary>The client that sends <c>init</c> and <c>topology</c>.</summary>
    public const string Starter = "c0";

    private const int MaxLogLines = 40;
    private const int MaxLogTurns = 5_000;
    private const int MaxStartDelayMicroseconds = 100_000;
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(10);

    private readonly UserNodeOptions _setup;
    private readonly IUserCode _code;
    private readonly IRoster _machines;
    private UserNodeTurn? _last;
    private ImmutableList<UserNodeMessage> _waiting = [];
    private NodeClients _clients;

    // The types that clients have asked for, if such requests are forwarded only once.
    private ImmutableHashSet<string> _askedTypes = [];
    private Instant _timerAt = Instant.Max;
    private long _second;
    private int _inSecond;

    // Number of requests of the starter that were answered.
    private int _answered;

    internal UserNode(UserNodeOptions setup, IUserCode code, IRoster machines)
    {
        _machines = machines;
        _setup = setup;
        _code = code;
        _clients = new NodeClients(setup);
    }

    /// <summary>Why the node no longer runs; null while it does.</summary>
    public UserCodeError? Error { get; private set; }

    /// <summary>The newest followed value that has reached the node. It may not have kept it.</summary>
    public VersionedValue? Value { get; private set; }

    /// <summary>The last state that the node has shown; empty for none. See <see cref="LogMarks"/>.</summary>
    public string State => _last?.State ?? "";

    internal static TimerType OwnTimer { get; } = new(0, "node's");

    internal static TimerType StartTimer { get; } = new(1, "start");

    /// <summary>Receives each reply to a client, within the turn.</summary>
    internal Action<NodeLine>? Replied { get; set; }

    // The nodes that run the code, or have run it.
    private int Started => _setup.Joins > 0 ? _machines.Count : _setup.Nodes;

    private bool IsReady => _answered == (_setup.AfterInit is null ? 1 : 2);

    /// <summary>Returns the part of a node that runs user code; null for all other nodes.</summary>
    /// <param name="node">A node of any protocol.</param>
    public static UserNode? Of(GossipNode node) =>
        node.Protocol as UserNode ?? (node.Protocol as UserDetectorNode)?.Inner;

    /// <summary>Returns the reply to a client that an event of the last turn stands for; null if it has none.</summary>
    /// <param name="replied">The event. Its number is not enough, because each client counts from 1.</param>
    public NodeLine? FindReply(NodeEvent replied) => _last?.Output.FirstOrDefault(
        line => line.IsForClient && line.InReplyTo == replied.Number && RecordedCode.HashOf(line) == replied.Value);

    /// <summary>Returns the last 40 lines of standard error and of talks with clients, oldest first.</summary>
    public IReadOnlyList<string> ReadLog()
    {
        var lines = new List<string>();
        for (var turn = _last; turn?.Number > _last?.Number - MaxLogTurns && lines.Count < MaxLogLines;
            turn = turn.Previous)
        {
            var asked = turn.Input.Line is { IsFromClient: true } line
                ? [$"← {line.Source} {line.Body}"] : (string[])[];
            var time = turn.Input.At.Seconds.ToString("0.000", CultureInfo.InvariantCulture);
            lines.InsertRange(0, asked.Concat(turn.Log)
                .Concat(turn.Output.Where(one => one.IsForClient).Select(one => $"→ {one.Destination} {one.Body}"))
                .Select(text => $"{time} {NodeLine.Shorten(text)}"));
        }

        return [.. lines.TakeLast(MaxLogLines)];
    }

    /// <inheritdoc/>
    public IReadOnlyList<NodeFact> Inspect() =>
    [
        .. State.Length == 0 ? [] : new[] { new NodeFact("State", State) },
        new("Code", Error?.ToString() ?? (IsReady ? "running" : "starting")),
        new("Next timer", Error is null && _last?.Wake < Instant.Max ? _last.Wake.ToString() : "none"),
    ];

    /// <inheritdoc/>
    public void Start(in Turn<DriverEffects> turn, ReadOnlySpan<NodeId> known)
    {
        // Nodes that start in step would also send their batches in step, which changes latencies.
        var rng = turn.Draw(DrawPurpose.Protocol);
        turn.After(TimeSpan.FromMicroseconds(1 + rng.Below(MaxStartDelayMicroseconds)), StartTimer.Create());
    }

    /// <inheritdoc/>
    public void Fire(in Turn<DriverEffects> turn, in Timer timer)
    {
        if (timer.Kind == StartTimer.Kind && _last is null)
        {
            var listed = Enumerable.Range(0, _setup.Nodes).Union([turn.Self.Index]);
            var names = string.Join(',', listed.Select(node => $"\"{new NodeId(node)}\""));
            var init = $$"""{"type":"init","node_id":"{{turn.Self}}","node_ids":[{{names}}]}""";
            Run(turn, null);
            Run(turn, new UserNodeMessage(NodeLine.Request(Starter, turn.Self.ToString(), init, 1)));
            turn.After(StartTimeout, StartTimer.Create());
        }
        else if (timer.Kind == StartTimer.Kind && !IsReady)
        {
            var type = _answered == 0 ? "init" : "topology";
            var advice = _last?.Unsent
                ?? $"It must reply with the type {type}_ok, and with the msg_id of the request as in_reply_to.";
            Stop(turn, new UserCodeError($"The node did not answer {type} within 10 s. {advice}") { IsTimeout = true });
        }

        Continue(turn, null);
    }

    /// <inheritdoc/>
    public void Receive(in Turn<DriverEffects> turn, NodeId from, in Message message)
    {
        if (message.Body is UserNodeMessage received)
        {
            Continue(turn, received);
        }
    }

    /// <inheritdoc/>
    public void Execute(in Turn<DriverEffects> turn, ClientRequest request)
    {
        if (request is ClientRequest.Call call)
        {
            _clients = _clients.Add(call, turn.Now);
            NoteValue(call.Value);
            if (_setup.ForwardsOnce)
            {
                _askedTypes = _askedTypes.Add(JsonElement.Parse(call.Body).Field("type").AsText() ?? "");
            }

            Continue(turn, null);
        }
        else if (request is ClientRequest.Leave && _setup.ListsMembers)
        {
            var leave = NodeLine.Request(Starter, turn.Self.ToString(), """{"type":"leave"}""", 3);
            Continue(turn, new UserNodeMessage(leave));
        }
    }

    /// <inheritdoc/>
    public void SyncState(StateSerializer state) =>
        (_last, _waiting, _clients, _askedTypes, _timerAt, _second, _inSecond, _answered, Error, Value) =
        state.SyncValue(
            (_last, _waiting, _clients, _askedTypes, _timerAt, _second, _inSecond, _answered, Error, Value),
            static immutable => immutable);

    /// <summary>Returns whether its clients will send a poll again at a time or later.</summary>
    internal bool RepeatsFrom(Instant at) => _clients.RepeatsFrom(at);

    private void NoteValue(VersionedValue? value)
    {
        if (Error is null && value?.Generation > (Value?.Generation ?? Generation.Zero))
        {
            Value = value;
        }
    }

    // Timers that are due come before a line, so the order of the engine's events at one instant does not matter.
    private void Continue(in Turn<DriverEffects> turn, UserNodeMessage? received)
    {
        if (received is not null && Error is null)
        {
            _waiting = _waiting.Add(received);
            NoteValue(received.Value);
        }

        while (Error is null && _last is not null)
        {
            if (_last.Wake <= turn.Now)
            {
                Run(turn, null);
            }
            else if ((TakeMessage() ?? TakeRequest(turn)) is { } next)
            {
                Run(turn, next);
            }
            else
            {
                var chance = _clients.NextChance(turn.Now);
                SetTimer(turn, chance < _last.Wake ? chance : _last.Wake);
                return;
            }
        }
    }

    // A node that starts gets only answers to its own requests. It may need a service before it can answer init.
    private UserNodeMessage? TakeMessage()
    {
        var place = _waiting.FindIndex(message => IsReady || message.IsService || message.Line.InReplyTo is not null);
        if (place < 0)
        {
            return null;
        }

        var next = _waiting[place];
        _waiting = _waiting.RemoveAt(place);
        return next;
    }

    private UserNodeMessage? TakeRequest(in Turn<DriverEffects> turn)
    {
        if (!IsReady)
        {
            return null;
        }

        (_clients, var request) = _clients.Send(turn.Self, turn.Now);
        return request;
    }

    private TurnInput InputOf(in Turn<DriverEffects> turn, NodeLine? line)
    {
        if (_last is not null)
        {
            return new TurnInput(turn.Self, turn.Now, line);
        }

        var rng = turn.Draw(DrawPurpose.Protocol, 1);
        var seed = (uint)rng.Next();
        var skew = TimeSpan.FromMilliseconds(rng.Below((long)_setup.MaxClockSkew.TotalMilliseconds + 1));
        return new TurnInput(turn.Self, turn.Now, line, seed, skew);
    }

    private void SetTimer(in Turn<DriverEffects> turn, Instant wake)
    {
        if (wake < Instant.Max && (wake < _timerAt || _timerAt <= turn.Now))
        {
            // A far timer is set in steps, so that no number from a user node overflows a time.
            _timerAt = new Instant(Math.Min(wake.Microseconds, turn.Now.Microseconds + TimeSpan.MicrosecondsPerDay));
            turn.After(_timerAt - turn.Now, OwnTimer.Create());
        }
    }

    private void Run(in Turn<DriverEffects> turn, UserNodeMessage? input)
    {
        if (Error is not null)
        {
            return;
        }

        var done = _code.Next(_last, InputOf(turn, input?.Line));
        _last = done;
        var second = turn.Now.Microseconds / TimeSpan.MicrosecondsPerSecond;
        _inSecond = (second == _second ? _inSecond : 0) + done.Output.Count + (input is null ? 1 : 0);
        _second = second;
        var answered = _answered;
        foreach (var line in done.Output)
        {
            Send(turn, line, HopsOf(line, input));
        }

        if (done.Error is { } error)
        {
            Stop(turn, error);
        }
        else if (_inSecond > MaxPerSecond)
        {
            Stop(turn, new UserCodeError("The node has more than 10,000 messages and timers within one second. Does "
                + "it pass on what it has passed on before?"));
        }
        else if (answered == 0 && _answered == 1 && _setup.AfterInit is { } next)
        {
            Run(turn, new UserNodeMessage(NodeLine.Request(Starter, turn.Self.ToString(), next, 2)));
        }
    }

    // Only passing a message on makes a chain longer. A node that serves a queue begins the next request in the turn
    // that ends the last one, so under load its requests and replies follow each other without an end.
    private static int HopsOf(NodeLine line, UserNodeMessage? cause) => cause switch
    {
        null or { Hops: 0 } => 0,
        { Line.InReplyTo: null } when cause.Line.Type == line.Type => cause.Hops + 1,
        _ => 1,
    };

    private void Send(in Turn<DriverEffects> turn, NodeLine line, int hops)
    {
        if (!IsKnown(line.Source))
        {
            Stop(turn, new UserCodeError($"The node sends a message with the src {line.Source}, which does not exist. "
                + "Its own name is the node_id of init."));
        }
        else if (line.Destination == Starter)
        {
            OnStarterAnswered(turn, line);
        }
        else if (line.IsForClient)
        {
            _clients = _clients.Receive(line, turn.Now);
            Replied?.Invoke(line);
            turn.Report(UserNodeProtocol.Replied.Create(turn.Self, line.InReplyTo ?? 0) with
            {
                Value = RecordedCode.HashOf(line),
            });
        }
        else if (hops > MaxHops)
        {
            Stop(turn, new UserCodeError("One request has caused a chain of 500 messages, and it still goes on with "
                + $"{NodeLine.Shorten(line.Body)}. Do the nodes pass on what they have passed on before?"));
        }
        else if (FindReceiver(line.Destination) is { } receiver)
        {
            var value = Value is { } held && line.Contains(held.Value) ? Value : null;
            var isService = KeyValueNode.IsService(line.Destination);
            var message = new UserNodeMessage(line)
            {
                Value = value,
                Hops = hops,
                IsService = isService,
                IsForwarded = !isService && _askedTypes.Contains(line.Type),
            };
            turn.Send(receiver, message.ToMessage());
        }
        else
        {
            var isService = KeyValueNode.IsService(line.Destination);
            Stop(turn, new UserCodeError(isService ? $"This run has no service {line.Destination}."
                : $"The node sends a message to {line.Destination}, which does not exist. The last node is "
                + $"{new NodeId(Started - 1)}, and there are the services lin-kv, seq-kv, lww-kv and lin-tso.")
            { NeedsServices = isService && _setup.Joins == 0 });
        }
    }

    // A node that passes a request on may keep its sender.
    private bool IsKnown(string name) =>
        name is ['c', >= '0' and <= '9', ..] || KeyValueNode.IsService(name) || FindReceiver(name) is not null;

    private void OnStarterAnswered(in Turn<DriverEffects> turn, NodeLine line)
    {
        if (IsReady || line.InReplyTo != _answered + 1)
        {
            return;
        }

        var expected = _answered == 0 ? "init_ok" : "topology_ok";
        if (line.Type == expected)
        {
            _answered++;
            return;
        }

        Stop(turn, new UserCodeError($"The reply must have the type {expected}, but is {NodeLine.Shorten(line.Body)}"));
    }

    private NodeId? FindReceiver(string name)
    {
        if (KeyValueNode.IsService(name))
        {
            return _setup.HasServices ? new NodeId(_setup.Nodes) : null;
        }

        if (name[0] != 'n'
            || !int.TryParse(name.AsSpan(1), NumberStyles.None, CultureInfo.InvariantCulture, out var index))
        {
            return null;
        }

        return index < Started ? new NodeId(index) : null;
    }

    private void Stop(in Turn<DriverEffects> turn, UserCodeError error)
    {
        if (Error is null)
        {
            Error = error;
            _waiting = [];
            turn.Report(UserNodeProtocol.Stopped.Create(turn.Self));
        }
    }
}
