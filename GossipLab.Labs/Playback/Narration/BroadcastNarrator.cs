using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Broadcasts;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>Tells how the shown message of a broadcast spreads, and how slow time must be to follow it.</summary>
public sealed class BroadcastNarrator
{
    // On the screen, the wait of a node takes the first time, and one copy of a large message the second.
    private static readonly TimeSpan WatchableWait = TimeSpan.FromSeconds(3.5);
    private static readonly TimeSpan WatchableTransfer = TimeSpan.FromMilliseconds(250);

    // After this time of the run, a command is no longer told in the present tense.
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(1);

    private readonly RunNarration _run;
    private bool _isCommanded;
    private bool _wasCutOff;
    private bool _isAskingTold;
    private bool _isEndTold;
    private bool _wasTree;
    private bool _hasChanged;
    private (object? Census, long Event, Instant At, BroadcastState? State) _described;

    internal BroadcastNarrator(RunNarration run, ShownBroadcast shown)
    {
        _run = run;
        Shown = shown;
    }

    /// <summary>The message that the stage shows.</summary>
    public ShownBroadcast Shown { get; private set; }

    /// <summary>
    /// The highest speed at which the timers of waiting nodes and the transfers of a large message can be followed, in
    /// seconds of virtual time per second; infinite while there are none.
    /// </summary>
    public double MaxSpeed
    {
        get
        {
            if (Shown.IsDone || Shown.IsRoutine || _run.Narrator.Subject.Member is not null)
            {
                return double.PositiveInfinity;
            }

            if (Shown.TransferTime is { } transfer)
            {
                return transfer / WatchableTransfer;
            }

            var speeds = from node in Shown.Waiting
                         let wait = Shown.WaitOf(node).GetValueOrDefault()
                         where !wait.HasAsked
                         select (wait.Until - wait.Since) / WatchableWait;
            return speeds.DefaultIfEmpty(double.PositiveInfinity).Min();
        }
    }

    /// <summary>The rule that a node ran last for the shown message.</summary>
    internal (TraceStamp Stamp, Rule Rule, Tone Tone)? LastRule { get; private set; }

    private RemarkLog Log => _run.Narrator.Log;

    private BroadcastState State
    {
        get
        {
            var cluster = Shown.Cluster;
            if (_described is not (var census, var events, var at, { } state)
                || (census, events, at) != (Shown.Census, cluster.EventCount, cluster.Now))
            {
                state = BroadcastSentences.Of(Shown, _run, _wasCutOff);
                _described = (Shown.Census, cluster.EventCount, cluster.Now, state);
            }

            return state;
        }
    }

    /// <summary>Returns whether Auto speed slows down for a network message.</summary>
    public bool IsWatched(in Flight flight, in Message message) => Shown is { IsRoutine: false, TransferTime: null }
        && Shown.RoleOf(flight, message) is BroadcastRole.Copy or BroadcastRole.Duplicate or BroadcastRole.Request
        && _run.ProcessOf(flight.To) == ProcessState.Running && !_run.AreSeparated(flight.From, flight.To);

    internal BroadcastNarrator Copy()
    {
        var copy = (BroadcastNarrator)MemberwiseClone();
        copy.Shown = Shown.Copy();
        copy._described = default;
        return copy;
    }

    internal StateSentence Describe() => new(State.Sentence, $"{State.Phase} {Shown.Number} {State.Sentence.Detail}");

    /// <summary>Takes a command that is possible, after the narrator and before it takes effect.</summary>
    internal void OnCommand(Instant at, ClusterCommand command)
    {
        Shown.OnCommand(command);
        _isCommanded = command is SetValue { IsOfLoad: false };
        if (command is ApplyLoad load)
        {
            var lead = $"Clients send {Quantity.Of(load.Writes, "message")} in {CommandText.Span(load.Duration)}.";
            var sentence = new StageSentence(lead, Tone.Value, BroadcastSentences.OneAtATime);
            Log.Add(new Remark(at, RemarkRank.Command, sentence, new(facts => facts.Now - at <= MaxAge)), "load");
        }
    }

    /// <summary>Takes an event of the kind <see cref="NodeEventKind.Broadcast"/>.</summary>
    internal void OnStep(in TraceStamp stamp, Rule rule, in BroadcastEvent step)
    {
        var unfinished = Shown.IsDone ? 0 : Shown.Number;
        Shown.OnStep(stamp, step);
        if (step.Message != Shown.Number)
        {
            return;
        }

        var isWait = step.Step is BroadcastStep.Awaited or BroadcastStep.Requested;
        LastRule = (stamp, rule, isWait ? Tone.Suspect : Tone.Value);
        _hasChanged |= step.Step == BroadcastStep.Requested;
        if (step.Step == BroadcastStep.Published)
        {
            OnShown(stamp, unfinished);
        }
        else if (step.Step == BroadcastStep.Delivered && _run.Narrator.Followed.Member is null)
        {
            Log.NoteChange(stamp.At);
        }
    }

    /// <summary>Takes a network message that has arrived or is lost.</summary>
    internal void OnEnded(in Flight flight) => _hasChanged |= Shown.OnEnded(flight) && !Shown.HasFlights;

    /// <summary>Says what the last event has led to.</summary>
    internal void Settle(Instant at)
    {
        var hasNews = Shown.Settle() || _hasChanged;
        _hasChanged = false;
        if (!hasNews || _isEndTold || Shown.IsRoutine || _run.Narrator.Followed.Member is not null)
        {
            return;
        }

        _described = default;
        switch (State.Phase)
        {
            case BroadcastPhase.Lost when Shown.IsDone:
                Say(at, RemarkRank.Essential, isFleeting: false);
                break;
            case BroadcastPhase.CutOff when !_wasCutOff:
                _wasCutOff = true;
                Say(at, RemarkRank.Notable, isFleeting: false);
                Log.Mark(new Moment(at, "cut off", Tone.Suspect, IsMinor: true));
                break;
            case BroadcastPhase.Asking when !_isAskingTold:
                _wasCutOff = true;
                _isAskingTold = true;
                Say(at, RemarkRank.Essential, isFleeting: true);
                break;
            case BroadcastPhase.Complete or BroadcastPhase.Tree:
                SayEnding(at);
                break;
        }
    }

    private void OnShown(in TraceStamp stamp, int unfinished)
    {
        _wasCutOff = false;
        _isAskingTold = false;
        _isEndTold = false;
        if (!_isCommanded)
        {
            return;
        }

        var number = Shown.Number;
        var name = BroadcastSentences.NameOf(number);
        var detail = Shown switch
        {
            _ when unfinished > 0 => $"The stage no longer shows {BroadcastSentences.NameOf(unfinished)}.",
            { TransferTime: not null, Spread.Message.Bytes: var bytes } => $"It has {Quantity.Size(bytes)}.",
            _ => "",
        };
        var at = stamp.At;
        var sentence = new StageSentence($"{stamp.Node} sends {name}.", Tone.Value, detail) { Node = stamp.Node };
        var condition = RemarkCondition.ProcessStays(_run, stamp.Node)
            .And(facts => facts.Now - at <= MaxAge && facts.Broadcast?.Shown.Number == number)
            .And(static facts => facts.Broadcast?.State.Phase is not (BroadcastPhase.Complete or BroadcastPhase.Tree));
        Log.Add(new Remark(at, RemarkRank.Command, sentence, condition), $"message {Quantity.Of(number)}");
    }

    private void SayEnding(Instant at)
    {
        var isTree = State.Phase == BroadcastPhase.Tree;
        var isNewTree = isTree && (_wasCutOff || !_wasTree);
        var label = (isNewTree, _wasCutOff) switch
        {
            (true, true) => "tree repaired",
            (true, false) => "tree formed",
            _ => "all have it",
        };
        _isEndTold = true;
        _wasTree = isTree;
        Say(at, RemarkRank.Essential, isFleeting: false);
        Log.Mark(new Moment(at, label, Tone.Value, IsMinor: !isNewTree));
    }

    // The remark is the present state, and is true as long as the state has the same words.
    private void Say(Instant at, RemarkRank rank, bool isFleeting)
    {
        var text = State.Sentence.Text;
        var condition = new RemarkCondition(facts => facts.Broadcast?.State.Sentence.Text == text)
        {
            IsFleeting = isFleeting,
        };
        Log.Add(new Remark(at, rank, State.Sentence, condition) { Topic = ValueNarrator.EndingTopic });
    }
}
