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
/// would change that state runs on the newest.
/// </summary>
internal sealed class KeyValueNode : INode
{
    /// <summary>The name of the node on the stage.</summary>
    public const string Label = "kv";

    private const string Sequential = "seq-kv";
    private const int KeptStates = 32;
    private const int MaxShownKeys = 8;
    private static readonly Entries Empty = ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    // Keys and values are JSON texts.
    private Entries _linear = Empty;
    private ImmutableList<Entries> _states = [Empty];
    private long _newest;
    private ImmutableDictionary<int, long> _seen = ImmutableDictionary<int, long>.Empty;

    public static bool IsService(string name) => name is Sequential or "lin-kv";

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
        else
        {
            (_linear, fields) = Run(_linear, request);
        }

        var number = line.Id is { } id ? FormattableString.Invariant($",\"in_reply_to\":{id}") : "";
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

    public void SyncState(StateSerializer state) => (_linear, _states, _newest, _seen) =
        state.SyncValue((_linear, _states, _newest, _seen), static immutable => immutable);

    public IReadOnlyList<NodeFact> Inspect() => [new(Sequential, TextOf(_states[^1])), new("lin-kv", TextOf(_linear))];

    private static string TextOf(Entries entries)
    {
        if (entries.IsEmpty)
        {
            return "empty";
        }

        var shown = string.Join(", ", entries.Take(MaxShownKeys).Select(entry => $"{entry.Key}: {entry.Value}"));
        return NodeLine.Shorten(entries.Count > MaxShownKeys ? $"{shown}, …" : shown);
    }

    private static (Entries After, string Fields) Run(Entries entries, JsonElement request)
    {
        var key = request.Field("key").Canonical();
        var exists = entries.TryGetValue(key, out var held);
        var type = request.Field("type").AsText();
        var written = request.Field(type == "cas" ? "to" : "value");
        var mayCreate = request.Field("create_if_not_exists").ValueKind == JsonValueKind.True;
        return type switch
        {
            not ("read" or "write" or "cas") => (entries, Error(10, "the requests are read, write and cas")),
            "read" => (entries, exists ? $"\"type\":\"read_ok\",\"value\":{held}" : Error(20, "key does not exist")),
            _ when written.ValueKind == JsonValueKind.Undefined => (entries, Error(12, "the new value is missing")),
            "cas" when !exists && !mayCreate => (entries, Error(20, "key does not exist")),
            "cas" when held is not null && JsonElement.Parse(held).Canonical() != request.Field("from").Canonical() =>
                (entries, Error(22, "the value differs from the expected one")),
            _ => (entries.SetItem(key, written.GetRawText()), $"\"type\":\"{type}_ok\""),
        };
    }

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
}
