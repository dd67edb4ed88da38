using System.Collections.Immutable;
using System.Text.Json;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using Entries = System.Collections.Immutable.ImmutableSortedDictionary<string, string>;
using Timer = GossipLab.Core.Protocol.Timer;

namespace GossipLab.Simulation.UserNodes;

/// <summary>
/// The node that hosts Maelstrom's key-value services. <c>lin-kv</c> runs each request on the newest state.
/// <c>seq-kv</c> runs it on a random state between the one that its sender saw last and the newest; a request that
/// would change that state runs on the newest. <c>lww-kv</c> runs it on one of two replicas, which merge at random.
/// <c>lin-tso</c> counts.
/// </summary>
internal sealed class KeyValueNode : INode
{
    /// <summary>The name of the node on the stage.</summary>
    public const string Label = "kv";

    private const string Sequential = "seq-kv";
    private const string Eventual = "lww-kv";
    private const string Oracle = "lin-tso";
    private const int KeptStates = 32;
    private const int MaxShownKeys = 8;
    private static readonly Entries Empty = ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);
    private static readonly JsonElement Null = JsonElement.Parse("null");

    // Keys and values are JSON texts.
    private Entries _linear = Empty;
    private ImmutableList<Entries> _states = [Empty];
    private long _newest;
    private ImmutableDictionary<int, long> _seen = ImmutableDictionary<int, long>.Empty;
    private ImmutableList<Replica> _replicas = [Replica.New, Replica.New];
    private long _timestamps;

    public static bool IsService(string name) => name is Sequential or Eventual or Oracle or "lin-kv";

    public void Start(in Turn<DriverEffects> turn, ReadOnlySpan<NodeId> known)
    {
    }

    public void Fire(in Turn<DriverEffects> turn, in Timer timer)
    {
    }

    public void Execute(in Turn<DriverEffects> turn, ClientRequest request)
    {
    }

    public void Receive(in Turn<DriverEffects> turn, NodeId from, in Message message)
    {
        if (message.Body is not UserNodeMessage { Line: var line } received)
        {
            return;
        }

        var request = JsonElement.Parse(line.Body);
        string fields;
        string? newest = null;
        if (line.Destination == Sequential)
        {
            (fields, newest) = RunSequential(turn, from, request);
        }
        else if (line.Destination == Eventual)
        {
            (fields, newest) = RunEventual(turn, from, request);
        }
        else if (line.Destination == Oracle)
        {
            fields = line.Type == "ts" ? NextTimestamp() : Error(10, "the only request is ts");
        }
        else
        {
            (_linear, fields) = Run(_linear, request);
        }

        var id = request.Field("msg_id");
        var number = id.ValueKind == JsonValueKind.Undefined ? "" : $",\"in_reply_to\":{id.GetRawText()}";
        var body = $"{{{fields}{number}}}";
        var type = JsonElement.Parse(body).Field("type").AsText() ?? "";
        var reply = new NodeLine(line.Destination, from.ToString(), body) { Type = type, InReplyTo = line.Id };
        turn.Send(from, new UserNodeMessage(reply)
        {
            Hops = Math.Min(received.Hops, 1),
            IsService = true,
            NewestAnswer = newest is null || newest == fields ? null : $"{{{newest}}}",
        }.ToMessage());
    }

    public void SyncState(StateSerializer state) => (_linear, _states, _newest, _seen, _replicas, _timestamps) =
        state.SyncValue((_linear, _states, _newest, _seen, _replicas, _timestamps), static immutable => immutable);

    public IReadOnlyList<NodeFact> Inspect() =>
    [
        new(Sequential, TextOf(_states[^1])),
        new("lin-kv", TextOf(_linear)),
        new(Eventual, TextOf(_replicas[0].Merge(_replicas[1]).Values)),
        new(Oracle, FormattableString.Invariant($"next: {_timestamps}")),
    ];

    private static string TextOf(Entries entries)
    {
        if (entries.IsEmpty)
        {
            return "empty";
        }

        var shown = string.Join(", ", entries.Take(MaxShownKeys).Select(entry => $"{entry.Key}: {entry.Value}"));
        return NodeLine.Shorten(entries.Count > MaxShownKeys ? $"{shown}, …" : shown);
    }

    // A missing field is null, as in Maelstrom. Go leaves out empty fields.
    private static JsonElement FieldOf(JsonElement request, string name) =>
        request.Field(name) is { ValueKind: not JsonValueKind.Undefined } field ? field : Null;

    private static (Entries After, string Fields) Run(Entries entries, JsonElement request, bool casCreates = true)
    {
        var key = FieldOf(request, "key").Canonical();
        var exists = entries.TryGetValue(key, out var held);
        var type = request.Field("type").AsText();
        var written = FieldOf(request, type == "cas" ? "to" : "value");
        var expected = FieldOf(request, "from");
        var mayCreate = casCreates
            && FieldOf(request, "create_if_not_exists").ValueKind is not (JsonValueKind.False or JsonValueKind.Null);
        return type switch
        {
            not ("read" or "write" or "cas") => (entries, Error(10, "the requests are read, write and cas")),
            "read" => (entries, exists ? $"\"type\":\"read_ok\",\"value\":{held}" : Error(20, "key does not exist")),
            "cas" when !exists && !mayCreate => (entries, Error(20, "key does not exist")),
            "cas" when held is not null && !AreEqual(held, expected) => (entries, Mismatch(held, expected)),
            _ => (entries.SetItem(key, written.GetRawText()), $"\"type\":\"{type}_ok\""),
        };
    }

    private static bool AreEqual(string held, JsonElement expected) =>
        held == expected.GetRawText() || JsonElement.Parse(held).Canonical() == expected.Canonical();

    // Some nodes read the current number from this text.
    private static string Mismatch(string held, JsonElement expected) =>
        JsonElement.Parse(held).AsWhole() is { } current && expected.AsWhole() is { } wanted
            ? Error(22, FormattableString.Invariant($"current value {current} is not {wanted}"))
            : Error(22, "current value is not the expected one");

    private static string Error(int code, string text) =>
        FormattableString.Invariant($"\"type\":\"error\",\"code\":{code},\"text\":\"{text}\"");

    // Returns the fields of the reply, and those that the newest state gives.
    private (string Fields, string Newest) RunSequential(in Turn<DriverEffects> turn, NodeId from, JsonElement request)
    {
        var oldest = Math.Max(_seen.GetValueOrDefault(from.Index), _newest - _states.Count + 1);
        var chosen = oldest + turn.Draw(DrawPurpose.Protocol, (ulong)from.Index).Below(_newest - oldest + 1);
        var before = _states[^(int)(_newest - chosen + 1)];
        var (after, fields) = Run(before, request);
        var (next, newest) = Run(_states[^1], request);
        if (after != before)
        {
            fields = newest;
            _states = (_states.Count == KeptStates ? _states.RemoveAt(0) : _states).Add(next);
            chosen = ++_newest;
        }

        _seen = _seen.SetItem(from.Index, chosen);
        return (fields, newest);
    }

    private string NextTimestamp()
    {
        var fields = FormattableString.Invariant($"\"type\":\"ts_ok\",\"ts\":{_timestamps}");
        _timestamps++;
        return fields;
    }

    // Returns the fields of the reply, and those that the merged replicas give. As in Maelstrom, cas creates no key.
    private (string Fields, string Newest) RunEventual(in Turn<DriverEffects> turn, NodeId from, JsonElement request)
    {
        var rng = turn.Draw(DrawPurpose.Protocol, (ulong)from.Index);
        if (rng.Below(2) == 0)
        {
            var target = rng.Below(2);
            _replicas = _replicas.SetItem(target, _replicas[target].Merge(_replicas[1 - target]));
            _replicas = _replicas.SetItem(1 - target, _replicas[1 - target] with { Unsent = [] });
        }

        var place = rng.Below(2);
        var replica = _replicas[place];
        var key = FieldOf(request, "key").Canonical();
        var (after, fields) = Run(replica.Values, request, casCreates: false);
        var winner = _replicas[1 - place].Beats(replica, key) ? _replicas[1 - place] : replica;
        var newest = Run(winner.Values, request, casCreates: false).Fields;
        if (fields is "\"type\":\"write_ok\"" or "\"type\":\"cas_ok\"")
        {
            var stamp = (replica.Clock + 1, place);
            var written = new Replica(after, replica.Stamps.SetItem(key, stamp), replica.Clock + 1);
            _replicas = _replicas.SetItem(place, written with { Unsent = replica.Unsent.Add(key) });
        }

        return (fields, newest);
    }

    // A stamp is a Lamport time, and the replica that took the write.
    private sealed record Replica(Entries Values, ImmutableDictionary<string, (long, int)> Stamps, long Clock)
    {
        public static Replica New { get; } = new(Empty, ImmutableDictionary<string, (long, int)>.Empty, 0);

        // The keys that were written here since the other replica last merged this one.
        public ImmutableList<string> Unsent { get; init; } = [];

        public bool Beats(Replica other, string key) =>
            Stamps.GetValueOrDefault(key).CompareTo(other.Stamps.GetValueOrDefault(key)) > 0;

        public Replica Merge(Replica other)
        {
            var newer = other.Unsent.Where(key => other.Beats(this, key)).ToList();
            return this with
            {
                Values = Values.SetItems(newer.Select(key => KeyValuePair.Create(key, other.Values[key]))),
                Stamps = Stamps.SetItems(newer.Select(key => KeyValuePair.Create(key, other.Stamps[key]))),
                Clock = Math.Max(Clock, other.Clock),
            };
        }
    }
}
