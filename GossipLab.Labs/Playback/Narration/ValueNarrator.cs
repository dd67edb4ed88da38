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
    /// <summary>The topic of the remark that a value has spread.</summary>
    public const string EndingTopic = "spread";

    private const string SetTopic = "set";
    private const int MaxNamed = 3;
    private const int MaxNamedRounds = 12;

    // In smaller clusters the last nodes do not take noticeably longer.
    private const int MinNodesWithTail = 8;

    // After this time of the run, a set is no longer the news if its value has spread.
    private static readonly TimeSpan MaxRequestAge = TimeSpan.FromSeconds(3);

    private ImmutableList<SetValue> _requested = [];
    private ImmutableList<SetValue> _sets = [];
    private ImmutableList<Instant> _setTimes = []; // Of _sets.
    private Generation _generation = Generation.Zero;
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

    /// <summary>Returns the color of the discs that hold a value. An older value has none.</summary>
    public Tone ToneOfValue(long value) => facts.Holders.Values.Where(held => held.Value == value)
        .Select(held => ToneOf(held.Slot)).FirstOrDefault(Tone.Plain);

    /// <summary>Returns the demand that a node is not known to have another value.</summary>
    public static Func<IClusterFacts, bool> Holds(NodeId node, long value) =>
        facts => (facts.ValueOf(node)?.Value ?? value) == value;

    public ValueNarrator Copy() => (ValueNarrator)MemberwiseClone();

    /// <summary>
    /// Returns the round in which a node learns a value now; 0 if it is unknown or a latecomer. Conflicting values each
    /// count from their own set, and a merged one from the last.
    /// </summary>
    public int RoundAt(Instant at, long value)
    {
        if (!IsOpen || _setTimes.IsEmpty)
        {
            return 0;
        }

        var place = _sets.FindIndex(set => set.Value == value);
        return facts.RoundOf(place < 0 ? _setTimes[^1] : _setTimes[place], at) ?? 0;
    }

    public void OnRequested(Instant at, SetValue set, RemarkLog log)
    {
        if (!log.HasJustSaid(SetTopic, at))
        {
            _requested = [set];
            var sentence = new StageSentence(Invariant($"A client sets {set.Value} at {set.Node}."), Tone.Value);
            var remark = new Remark(at, RemarkRank.Command, sentence with { Node = set.Node }, Requested(at));
            log.Add(remark with { Topic = SetTopic }, Invariant($"set {set.Value}"));
        }
        else if (_requested.Count < MaxNamed)
        {
            _requested = _requested.Add(set);
            log.Amend(
                new StageSentence(NameSets(_requested, "Clients set"), ""),
                Requested(at),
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
            if (_sets.IsEmpty)
            {
                _messagesAtSet = facts.ValueMessages;
            }

            _sets = _sets.Add(set);
            _setTimes = _setTimes.Add(stamp.At);
            _ending = null;
        }

        if (log.Last?.Topic != SetTopic || !_requested.Exists(one => one.Node == set.Node))
        {
            OnRequested(stamp.At, set, log); // A client of a real node, or a set that waited for a majority.
        }

        if (log.Last is not { } request)
        {
            return;
        }

        if (facts.Storage == ValueStorage.MemoryOfOneShard)
        {
            var detail = $"{stamp.Node} acknowledges it without waiting for a replica.";
            log.Amend(request.Sentence with { Detail = detail }, request.Condition.And(Holds(stamp.Node, what.Value)));
        }
        else if (facts.HasGenerations)
        {
            SayGeneration(request.Sentence, what.Number, log);
        }
    }

    public void OnLearned(in TraceStamp stamp, in NodeEvent what, RemarkLog log)
    {
        if (what.Number != _generation.Number)
        {
            return;
        }

        _learned = what.From.IsValid ? (stamp.Node, what.From) : null;
        _isTieWon |= what.Rule == Rule.ValueTieWon;
        if (RoundAt(stamp.At, what.Value) is var round and <= MaxNamedRounds && round > _round)
        {
            _round = round;
            log.Mark(new Moment(stamp.At, Invariant($"round {round}"), Tone.Value, IsMinor: true));
        }
    }

    /// <summary>Says that the member which is the subject has caught up with the value.</summary>
    public void SayLearned(in TraceStamp stamp, in NodeEvent what, RemarkLog log)
    {
        var from = what.From.IsValid ? $" from {what.From}" : "";
        var sentence = new StageSentence(Invariant($"{stamp.Node} learns {what.Value}{from}."),
            ToneOfValue(what.Value), Invariant($"Generation {what.Number} is higher than its own."));
        var condition = RemarkCondition.ProcessStays(facts, stamp.Node)
            .And(Holds(stamp.Node, what.Value));
        var dated = sentence with { Node = stamp.Node, At = stamp.At };
        log.Add(new Remark(stamp.At, RemarkRank.Essential, dated, condition), Invariant($"learns {what.Value}"));
    }

    public void OnTie(in TraceStamp stamp, in NodeEvent what, RemarkLog log)
    {
        if (_isTieSaid || !IsOpen || what.Number != _generation.Number)
        {
            return;
        }

        // With a tie-break, equal generations are not the reason for a refusal. The winning value explains the tie.
        if (what.Rule == Rule.ValueTieLost && facts.TieBreak is TieBreak.HighestWriter or TieBreak.HighestValue)
        {
            return;
        }

        _isTieSaid = true;
        var offered = what.Value;
        var tone = ToneOf(facts.Holders.Values.FirstOrDefault(held => held.Value == offered).Slot);
        if (RemarkLog.RemarkOf(facts, stamp, what, tone) is { } remark)
        {
            log.Add(remark, "tie");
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
            : new(All(running, values[0].Name()), ToneOf(values[0].Slot), CostOf(at, values[0].Value, log));
        log.Add(new Remark(at, RemarkRank.Essential, _ending, Stays(facts)) { Topic = EndingTopic },
            values.Count > 1 ? "split" : $"all have {values[0].Name()}");
    }

    /// <summary>Returns the present state.</summary>
    public StateSentence Describe()
    {
        var (newest, values, informed, running) = facts.Holders;
        if (newest == Generation.Zero || values.Count == 0)
        {
            return new(DescribeStart(running), "start");
        }

        if (values.Count > 1)
        {
            var detail = _ending?.Detail ?? Invariant($"They share generation {newest.Number}.");
            return new(new(NameCamps(values), detail), detail);
        }

        var value = values[0].Name();
        var tone = ToneOf(values[0].Slot);
        if (informed == running)
        {
            return new(new(All(running, value), tone), $"all have {value}");
        }

        var verb = informed == 1 ? "has" : "have";
        var lead = $"{Quantity.Of(informed)} of {Quantity.Of(running)} nodes {verb} {value}.";
        if (facts.Storage == ValueStorage.MemoryOfOneShard)
        {
            return new(new(lead, tone, "Only the nodes of one shard store it."), $"shard has {value}");
        }

        if (facts.HasPushingStopped)
        {
            return new(new(lead, tone, "They have all stopped pushing it."), $"nobody pushes {value}");
        }

        if (running >= MinNodesWithTail && 4 * informed >= 3 * running)
        {
            return new(new(lead, tone, "Most messages are redundant now."), $"most have {value}");
        }

        var told = _learned is var (node, from) ? $"{from} told {node}." : "";
        return new(new(lead, tone, told) { Node = _learned?.Node }, $"some have {value}");
    }

    // A request has been made, whatever becomes of it. The next one is added to its sentence, or replaces it.
    private static RemarkCondition Requested(Instant at) => RemarkCondition.Until(static later => later is SetValue)
        .And(present => present.Now - at <= MaxRequestAge || present.Holders.Informed <= MaxNamed);

    // The same number of nodes run, and hold each value, as now.
    private static RemarkCondition Stays(IClusterFacts present)
    {
        var (newest, values, _, running) = present.Holders;
        var camps = values.Select(held => (held.Value, held.Others.Count, held.Holders)).ToList();
        return new RemarkCondition(facts => facts.Holders.Newest == newest && facts.Holders.Running == running
            && facts.Holders.Values.Select(held => (held.Value, held.Others.Count, held.Holders)).SequenceEqual(camps));
    }

    private static string All(int running, string value) => running switch
    {
        1 => $"The only node has {value}.",
        2 => $"Both nodes have {value}.",
        _ => $"All {Quantity.Of(running)} nodes have {value}.",
    };

    private static ColoredText[] NameSets(ImmutableList<SetValue> sets, string start) =>
    [
        .. sets.Select((set, place) => new ColoredText(
            Invariant($"{(place == 0 ? start : "and")} {set.Value} at {set.Node}")
            + (place == sets.Count - 1 ? "." : ""),
            ToneOf(place + 1))),
    ];

    // Nodes that keep different siblings form one camp if these have the same numbers.
    private static ColoredText[] NameCamps(IReadOnlyList<ValueCensus.HeldValue> values)
    {
        var camps = values.OrderBy(held => held.Slot).GroupBy(held => (held.Name(), held.Writer))
            .Select(same => same.First() with { Holders = same.Sum(held => held.Holders) }).ToList();
        return
        [
            .. camps.Take(MaxNamed).Select((held, place) => new ColoredText(
                NameCamp(held, place) + MemberNames.None.WriterOf(held, camps) + MarkAfter(place, camps.Count),
                ToneOf(held.Slot))),
        ];
    }

    private static string NameCamp(ValueCensus.HeldValue held, int place) => place == 0
        ? Quantity.Holders(held)
        : $"{Quantity.Of(held.Holders, "has", "have")} {held.Name()}";

    private static string MarkAfter(int place, int camps) => (place + 1) switch
    {
        var named when named == camps => ".",
        MaxNamed => ", and so on.",
        _ => ",",
    };

    private void SayGeneration(StageSentence request, long generation, RemarkLog log)
    {
        if (generation != _generation.Number)
        {
            var set = _sets.Count > 1 ? "One" : "It";
            var detail = Invariant($"{set} gets generation {generation}, but a newer one exists.");
            var isBehind = Requested(facts.Now).And(facts => facts.Holders.Newest.Number > generation);
            log.Amend(request with { Detail = detail }, isBehind);
            return;
        }

        var isNewest = Requested(facts.Now).And(facts => facts.Holders.Newest.Number == generation);
        if (_sets.Count > 1 && facts.TieBreak != TieBreak.Sum)
        {
            var detail = Invariant($"{(_sets.Count == 2 ? "Both" : "All")} get generation {generation}.");
            log.Amend(new StageSentence(NameSets(_sets, "Clients set"), detail), isNewest);
            return;
        }

        log.Amend(request with { Detail = Invariant($"The generation rises to {generation}.") }, isNewest);
    }

    private StageSentence DescribeStart(int running)
    {
        var known = 0;
        var value = 0L;
        for (var index = 0; index < facts.NodeCount; index++)
        {
            var id = new NodeId(index);
            if (facts.ProcessOf(id) is ProcessState.Running or ProcessState.Paused && facts.ValueOf(id) is { } held)
            {
                known++;
                value = held.Value;
            }
        }

        if (running == 0 && facts.ProcessOf(new NodeId(0)) != ProcessState.Unknown)
        {
            return new("No node runs.", Tone.Plain);
        }

        if (known == 0)
        {
            return StageSentence.None;
        }

        if (!facts.HasInitialValue)
        {
            return new($"The cluster has {Quantity.Of(facts.NodeCount, "node")}.", Tone.Plain);
        }

        var lead = known == running ? All(running, Invariant($"{value}")) : $"{Quantity.Holders(known, value)}.";
        return new(lead, Tone.Plain);
    }

    private string CostOf(Instant at, long winner, RemarkLog log)
    {
        if (_isTieWon && _sets.Find(set => set.Value != winner) is { } loser)
        {
            return Invariant($"It won the tie-break, and {loser.Value} is lost.");
        }

        if (_setTimes is not [var setAt, ..] || at <= setAt)
        {
            return "";
        }

        if (log.FindHealAfter(setAt) is { } heal)
        {
            var late = facts.RoundOf(heal, at) is > 0 and var count
                ? Quantity.Of(count, "round") : Quantity.Of(at - heal);
            return $"That took {late} after the network healed.";
        }

        if (facts.RoundOf(setAt, at) is not { } rounds || facts.ValueMessages - _messagesAtSet is not { } messages)
        {
            return $"That took {Quantity.Of(at - setAt)}.";
        }

        // For a later value, the count would include the messages that still carry an earlier one.
        return _generation.Number > 1
            ? $"That took {Quantity.Of(rounds, "round")}."
            : $"That took {Quantity.Of(rounds, "round")} and {Quantity.Of(messages, "message")}.";
    }

    private void Begin(Generation generation)
    {
        _generation = generation;
        _sets = [];
        _setTimes = [];
        _learned = null;
        _ending = null;
        _round = 0;
        _isTieSaid = false;
        _isTieWon = false;
    }
}
