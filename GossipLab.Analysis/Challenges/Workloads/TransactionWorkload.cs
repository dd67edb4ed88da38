using System.Text.Json;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.UserNodes;
using static System.FormattableString;

namespace GossipLab.Analysis.Challenges.Workloads;

/// <summary>
/// Maelstrom's workload <c>txn-rw-register</c>: transactions of one to four reads and writes. At the end one
/// transaction at each node reads written keys. <see cref="TransactionHistory"/> has the rules.
/// </summary>
/// <param name="readsCommitted">Whether the isolation level is read committed, and not read uncommitted.</param>
internal sealed class TransactionWorkload(bool readsCommitted) : Workload
{
    private const int MaxSteps = 4;

    // Only a key that is not written again shows that a write has not reached a node.
    private const int MinWritesPerRareKey = 24;

    // A node may send its whole map in one line, and Maelstrom's library for Go reads lines of up to 64 kB. So a long
    // run must not have many more keys than in Maelstrom.
    private const int RareKeysOfLongRun = 24;

    // A node may ask a service for each key, and must still answer in time.
    private const int MaxFinalKeys = 48;
    private const int KeysPerStretch = 8;

    internal override string? FinalRead => ReadOf([0]);

    internal override IReadOnlyList<string> MustSucceed => ["txn"];

    internal override UserNodeOptions Prepare(Challenge challenge, UserNodeOptions setup) =>
        setup with { Write = $$"""{"type":"txn","txn":[["w",0,{{UserNodeOptions.ValueMark}}]]}""" };

    internal override IEnumerable<TimedCommand> LastRequests(Challenge challenge, IReadOnlyList<TimedCommand> requests)
    {
        var read = FinalReadOf(requests);
        return base.LastRequests(challenge, requests).Select(timed => WithFinalRead(timed, read));
    }

    // The final reads of a shrunk run need only the keys that it still writes.
    internal override Scenario? MakeTraceable(Scenario scenario)
    {
        var read = FinalReadOf(scenario.Commands);
        var commands = scenario.Commands.Select(timed => WithFinalRead(timed, read)).ToList();
        return commands.SequenceEqual(scenario.Commands) ? null : scenario with { Commands = [.. commands] };
    }

    internal override RunFailure? Check(IReadOnlyList<ClientOperation> operations, Scenario scenario) =>
        new TransactionHistory(operations, readsCommitted).Check();

    private protected override Drawer CreateDrawer(Challenge challenge)
    {
        var keys = new ActiveKeys(challenge);
        var requests = (int)(challenge.Rate * challenge.Duration.TotalSeconds);
        var writesPerRareKey = Math.Max(MinWritesPerRareKey, requests / RareKeysOfLongRun);
        return (NodeId node, int number, ref Rng rng) => Draw(keys, writesPerRareKey, node, number, ref rng);
    }

    private protected override string? FieldOf(string type) => type == "txn" ? "txn" : null;

    private protected override string? FindProblem(JsonElement value) =>
        value.AsList()?.All(step => step.AsList() is [var kind, _, _] && kind.AsText() is "r" or "w") is true ? null
        : """Its txn must be a list of steps ["r", key, value] and ["w", key, value].""";

    private static SendRequest Draw(ActiveKeys keys, int writesPerRareKey, NodeId node, int number, ref Rng rng)
    {
        var steps = new string[1 + rng.Below(MaxSteps)];
        for (var place = 0; place < steps.Length; place++)
        {
            if (IsRead(number, ref rng))
            {
                steps[place] = Invariant($"""["r",{keys.Read(ref rng)},null]""");
            }
            else
            {
                var (key, value) = rng.Below(writesPerRareKey) == 0 ? keys.WriteOnce() : keys.Write(ref rng);
                steps[place] = Invariant($"""["w",{key},{value}]""");
            }
        }

        return new SendRequest(node, BodyOf(steps));
    }

    private static string BodyOf(IEnumerable<string> steps) =>
        $$"""{"type":"txn","txn":[{{string.Join(',', steps)}}]}""";

    private static string ReadOf(IEnumerable<long> keys) =>
        BodyOf(keys.Select(key => Invariant($"""["r",{key},null]""")));

    // Of many keys it reads two kinds. Those that only one node writes show missing replication. Stretches of the
    // others show dirty writes, because keys that are close were written by the same transactions.
    private static string FinalReadOf(IEnumerable<TimedCommand> commands)
    {
        var writers = (
            from request in commands.Select(timed => timed.Command).OfType<SendRequest>()
            from step in JsonElement.Parse(request.Body).Field("txn").AsList() ?? []
            let key = step.AsList() is [var kind, var written, _] && kind.AsText() == "w" ? written.AsWhole() : null
            where key is not null
            select (Key: key.Value, request.Node)).Distinct().ToLookup(write => write.Key);
        var keys = writers.Select(nodes => nodes.Key).Order().DefaultIfEmpty(0).ToList();
        if (keys.Count <= MaxFinalKeys)
        {
            return ReadOf(keys);
        }

        var ofOneNode = Sample(keys.FindAll(key => writers[key].Count() == 1), stretch: 1);
        return ReadOf(ofOneNode.Union(Sample(keys, KeysPerStretch)).Order());
    }

    // Returns about half of the final keys, spread over the run.
    private static IEnumerable<long> Sample(List<long> keys, int stretch)
    {
        var stride = (2 * keys.Count + MaxFinalKeys - 1) / MaxFinalKeys;
        return keys.Where((_, place) => place / stretch % stride == 0).Take(MaxFinalKeys / 2);
    }

    private static TimedCommand WithFinalRead(TimedCommand timed, string read) =>
        timed.Command is SendRequest { IsFinal: true } last
            ? timed with { Command = last with { Body = read } } : timed;
}
