using System.Text.Json;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges.Workloads;

/// <summary>
/// Maelstrom's workload <c>kafka</c>: clients append to logs, poll them, and commit what they have polled. At the end
/// they read the rest of each log at each node. <see cref="LogHistory"/> has the rules.
/// </summary>
internal sealed class LogWorkload : Workload
{
    public const string Send = "send";
    public const string Poll = "poll";
    public const string Commit = "commit_offsets";
    public const string List = "list_committed_offsets";

    private const int KeysPerLastPoll = 8;
    private static readonly TimeSpan BetweenLastPolls = TimeSpan.FromMilliseconds(25);

    internal override string? FinalRead => null;

    internal override IReadOnlyList<string> MustSucceed => [Send, Poll, Commit, List];

    internal override UserNodeOptions Prepare(Challenge challenge, UserNodeOptions setup) =>
        setup with { Write = $$"""{"type":"send","key":"0","msg":{{UserNodeOptions.ValueMark}}}""" };

    // They are ordinary polls, which may fail. Each has few keys, because a node may ask a service for each message.
    internal override IEnumerable<TimedCommand> LastRequests(Challenge challenge, IReadOnlyList<TimedCommand> requests)
    {
        var at = Challenge.Begin + challenge.Duration + Challenge.QuietTime;
        var keys = requests.Select(timed => JsonElement.Parse(((SendRequest)timed.Command).Body).Field("key"))
            .Where(key => key.ValueKind == JsonValueKind.String).Select(key => key.GetRawText()).Distinct();
        foreach (var group in keys.Chunk(KeysPerLastPoll))
        {
            for (var node = 0; node < challenge.Nodes; node++)
            {
                var poll = WithOffsets(new NodeId(node), Poll, group, $"\"{LogPositions.Rest}\"");
                yield return new TimedCommand(at + TimeSpan.FromMilliseconds(node), poll);
            }

            at += BetweenLastPolls;
        }
    }

    internal override RunFailure? Check(IReadOnlyList<ClientOperation> operations, Scenario scenario) =>
        new LogHistory(operations, scenario).Check();

    private protected override Drawer CreateDrawer(Challenge challenge)
    {
        var keys = new ActiveKeys(challenge);
        return (NodeId node, int number, ref Rng rng) => Draw(keys, node, number, ref rng);
    }

    private protected override string? FieldOf(string type) => type switch
    {
        Send => "offset",
        Poll => "msgs",
        List => "offsets",
        _ => null,
    };

    private protected override string? FindProblem(string type, JsonElement value) => type switch
    {
        Send when value.AsWhole() is null => "Its offset must be a whole number.",
        Send when value.AsWhole() < 0 => "Its offset must be 0 or more, because clients poll from offset 0 on.",
        Poll when !IsMap(value, log => log.AsList()?.All(IsPair) is true) =>
            "Its msgs must be an object with a list of pairs [offset, message] for each key.",
        List when !IsMap(value, offset => offset.AsWhole() is not null) =>
            "Its offsets must be an object with a whole number for each key.",
        _ => null,
    };

    private static bool IsPair(JsonElement pair) => pair.AsList() is [var offset, _] && offset.AsWhole() is not null;

    private static bool IsMap(JsonElement map, Func<JsonElement, bool> isValue) => map.ValueKind == JsonValueKind.Null
        || (map.ValueKind == JsonValueKind.Object && map.EnumerateObject().All(field => isValue(field.Value)));

    private static SendRequest Draw(ActiveKeys keys, NodeId node, int number, ref Rng rng)
    {
        var percent = number == 1 ? 0 : rng.Below(100);
        if (percent < 42)
        {
            var (key, value) = keys.Write(ref rng);
            return Request(node, $$"""{"type":"send","key":"{{key}}","msg":{{value}}}""");
        }

        int[] drawn = [keys.Read(ref rng), keys.Read(ref rng)];
        var names = drawn.Distinct().Select(key => FormattableString.Invariant($"\"{key}\""));
        return percent switch
        {
            < 74 => WithOffsets(node, Poll, names, $"\"{LogPositions.Next}\""),
            < 78 => WithOffsets(node, Poll, names, "0"),

            // Maelstrom's clients also poll before they have chosen a key.
            < 79 => WithOffsets(node, Poll, [], "0"),
            < 94 => WithOffsets(node, Commit, names, $"\"{LogPositions.Last}\""),
            _ => Request(node, $$"""{"type":"{{List}}","keys":[{{string.Join(',', names)}}]}"""),
        };
    }

    private static SendRequest WithOffsets(NodeId node, string type, IEnumerable<string> keys, string offset)
    {
        var offsets = string.Join(',', keys.Select(key => $"{key}:{offset}"));
        return new SendRequest(node, $"{{\"type\":\"{type}\",\"offsets\":{{{offsets}}}}}");
    }
}
