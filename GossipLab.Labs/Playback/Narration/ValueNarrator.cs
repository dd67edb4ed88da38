using System.Collections.Immutable;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Values;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using static System.FormattableString;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>Tells how the newest generation of the value spreads.</summary>
internal sealed class ValueNarrator(IClusterFacts facts)
{
    private const string SetTopic = "set";
    private const int MaxNamed = 3;
    private const int MaxNamedRounds = 12;

    // In smaller clusters the last nodes do not take noticeably longer.
    private const int MinNodesWithTail = 8;

    private ImmutableList<SetValue> _requested = [];
    private ImmutableList<SetValue> _sets = [];
    private Generation _generation = Generation.Zero;
    private Instant _setAt;
    private long? _messagesAtSet;
    private (NodeId Node, NodeId From)? _learned;
    private int _round;
    private bool _isTieSaid;
    private bool _isTieWon;
    private StageSentence? _ending;

    /// <summary>Whether a value was set and has not reached all running nodes.</summary>
    public bool IsOpen => _generation != Generation.Zero && _ending is null;

    public static Tone ToneOf(int slot) => slot switch
    {
        2 => Tone.SecondValue,
        3 => Tone.ThirdValue,
        _ => Tone.Value,
    };

    public ValueNarrator Copy() => (ValueNarrator)MemberwiseClone();

    /// <summary>Returns the round in which a node learns the value now; 0 if it is unknown or a latecomer.</summary>
    public int RoundAt(Instant at) => IsOpen && !_sets.IsEmpty ? facts.RoundOf(_setAt, at) ?? 0 : 0;

    public void OnRequested(Instant at, SetValue set, RemarkLog log)
    {
        if (!log.HasJustSaid(SetTopic, at))
        {
            _requested = [set];
            var sentence = new StageSentence(Invariant($"A client sets {set.Value} at {set.Node}."), Tone.Value);
            log.Add(new Remark(at, RemarkRank.Essential, sentence with { Node = set.Node }) { Topic = SetTopic },
                Invariant($"set {set.Value}"));
        }
        else if (_requested.Count < MaxNamed)
        {
            _requested = _requested.Add(set);
            log.Amend(
                new StageSentence(NameSets(_requested, "Clients set"), ""),
                "set " + string.Join(" and ", _requested.Select(one => Invariant($"{one.Value}"))));
        }
    }

    public void OnSet(in TraceStamp stamp, in NodeEvent what, RemarkLog log)
    {
        var set = new SetValue(stamp.Node, what.Value);
        if (what.Number > _generation.Number)
        {
            Begin(new Generation(what.Number));
        }

        var isNewest = what.Number == _generation.Number;
        if (isNewest && _sets.Count < MaxNamed)
        {
            (_setAt, _messagesAtSet) = _sets.IsEmpty ? (stamp.At, facts.ValueMessages) : (_setAt, _messagesAtSet);
            (_sets, _ending) = (_sets.Add(set), null);
        }

        if (log.Last?.Topic != SetTopic || !_requested.Exists(one => one.Node == set.Node))
        {
            OnRequested(stamp.At, set, log); // A client of a real node, or a set that waited for a majority.
        }

        if (!facts.HasGenerations)
        {
            return;
        }

        var isTie = isNewest && _sets.Count > 1 && facts.TieBreak != TieBreak.Sum;
        log.Amend(isTie
            ? new StageSentence(
                NameSets(_sets, "Clients set"),
                Invariant($"{(_sets.Count == 2 ? "Both" : "All")} get generation {what.Number}."))
            : log.Last!.Sentence with // A remark was just made.
            {
                Detail = isNewest
                    ? Invariant($"The generation rises to {what.Number}.")
                    : Invariant($"It gets generation {what.Number}, but a newer one exists."),
            });
    }

    public void OnLearned(in TraceStamp stamp, in NodeEvent what, RemarkLog log)
    {
        if (what.Number != _generation.Number)
        {
            return;
        }

        _learned = what.From.IsValid ? (stamp.Node, what.From) : null;
        _isTieWon |= what.Rule == Rule.ValueTieWon;
        if (RoundAt(stamp.At) is var round and <= MaxNamedRounds && round > _round)
        {
            _round = round;
            log.Mark(new Moment(stamp.At, Invariant($"round {round}"), Tone.Value, IsMinor: true));
        }
    }

    public void OnTie(in TraceStamp stamp, in NodeEvent what, RemarkLog log)
    {
        if (_isTieSaid || !IsOpen || what.Number != _generation.Number)
        {
            return;
        }

        _isTieSaid = true;
        var offered = what.Value;
        var tone = ToneOf(facts.Holders.Values.FirstOrDefault(held => held.Value == offered).Slot);
        if (RemarkLog.SentenceOf(stamp, what, tone) is { } sentence)
        {
            log.Add(new Remark(stamp.At, RemarkRank.Notable, sentence), "tie");
        }
    }

    /// <summary>Says the ending if the value has reached all running nodes.</summary>
    public void Settle(Instant at, RemarkLog log)
    {
        var (newest, values, informed, running) = facts.Holders;
        if (newest != _generation)
        {
            Begin(newest);
        }

        if (!IsOpen || running == 0 || informed < running || (values.Count > 1 && facts.TieBreak != TieBreak.KeepMine))
        {
            return;
        }

        _ending = values.Count > 1
            ? new StageSentence(NameCamps(values), "The generations are equal, so this stays until the next set.")
            : new StageSentence(All(running, values[0].Value), ToneOf(values[0].Slot), CostOf(at, values[0].Value));
        log.Add(new Remark(at, RemarkRank.Essential, _ending),
            values.Count > 1 ? "split" : Invariant($"all have {values[0].Value}"));
    }

    /// <summary>Returns the present state. Sentences of the same phase differ only in numbers and names.</summary>
    public (StageSentence Sentence, int Phase) Describe()
    {
        var (newest, values, informed, running) = facts.Holders;
        if (newest == Generation.Zero || values.Count == 0)
        {
            return (DescribeStart(running), 0);
        }

        if (values.Count > 1)
        {
            return (new(NameCamps(values), _ending?.Detail ?? Invariant($"They share generation {newest.Number}.")), 1);
        }

        var (value, tone) = (values[0].Value, ToneOf(values[0].Slot));
        if (informed == running)
        {
            return (new(All(running, value), tone), 2);
        }

        var lead = Invariant(
            $"{Quantity.Of(informed)} of {Quantity.Of(running)} nodes {(informed == 1 ? "has" : "have")} {value}.");
        return running >= MinNodesWithTail && 4 * informed >= 3 * running
            ? (new(lead, tone, "Most messages are redundant now."), 3)
            : (new(lead, tone, _learned is var (node, from) ? $"{from} told {node}." : "") { Node = _learned?.Node },
                4);
    }

    private static string All(int running, long value) => running switch
    {
        1 => Invariant($"The only node has {value}."),
        2 => Invariant($"Both nodes have {value}."),
        _ => Invariant($"All {Quantity.Of(running)} nodes have {value}."),
    };

    private static ColoredText[] NameSets(ImmutableList<SetValue> sets, string start) =>
    [
        .. sets.Select((set, place) => new ColoredText(
            Invariant($"{(place == 0 ? start : "and")} {set.Value} at {set.Node}")
            + (place == sets.Count - 1 ? "." : ""),
            ToneOf(place + 1))),
    ];

    private static ColoredText[] NameCamps(IReadOnlyList<ValueCensus.HeldValue> values) =>
    [
        .. values.OrderBy(held => held.Slot).Take(MaxNamed).Select((held, place) => new ColoredText(
            (place == 0 ? Quantity.Holders(held.Holders, held.Value)
                : Invariant($"{Quantity.Of(held.Holders, "has", "have")} {held.Value}"))
            + (place == values.Count - 1 ? "." : place == MaxNamed - 1 ? ", and so on." : ","),
            ToneOf(held.Slot))),
    ];

    private StageSentence DescribeStart(int running)
    {
        var (known, value) = (0, 0L);
        for (var index = 0; index < facts.NodeCount; index++)
        {
            var id = new NodeId(index);
            if (facts.ProcessOf(id) is ProcessState.Running or ProcessState.Paused && facts.ValueOf(id) is { } held)
            {
                (known, value) = (known + 1, held.Value);
            }
        }

        return running == 0 && facts.ProcessOf(new NodeId(0)) != ProcessState.Unknown ? new("No node runs.", Tone.Plain)
            : known == 0 ? StageSentence.None
            : new(known == running ? All(running, value) : $"{Quantity.Holders(known, value)}.", Tone.Plain);
    }

    private string CostOf(Instant at, long winner)
    {
        if (_isTieWon && _sets.Find(set => set.Value != winner) is { } loser)
        {
            return Invariant($"It won the tie-break, and {loser.Value} is lost.");
        }

        return _sets.IsEmpty || at <= _setAt ? ""
            : facts.RoundOf(_setAt, at) is { } rounds && facts.ValueMessages - _messagesAtSet is { } messages
                ? $"That took {Quantity.Of(rounds, "round")} and {Quantity.Of(messages, "message")}."
                : $"That took {Quantity.Of(at - _setAt)}.";
    }

    private void Begin(Generation generation)
    {
        _generation = generation;
        _sets = [];
        (_learned, _ending, _round) = (null, null, 0);
        (_isTieSaid, _isTieWon) = (false, false);
    }
}
