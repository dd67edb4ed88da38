using System.Collections.Immutable;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;
using static System.FormattableString;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>A message that stays on the stage as an arrow, because it explains the state of the subject.</summary>
/// <param name="From">The index of the sender.</param>
/// <param name="To">The index of the receiver.</param>
/// <param name="Text">The label; may be empty.</param>
/// <param name="IsDirect">Whether it is the message itself, not one of a helper.</param>
public readonly record struct PastMessage(int From, int To, string Text, bool IsDirect);

/// <summary>Tells how the cluster learns that one member failed, left, joined or is alive after all.</summary>
internal sealed class MemberNarrator(IClusterFacts facts, MemberWords words, NodeId member)
{
    private const int MaxHelpers = 3;

    private readonly string _name = member.ToString();
    private ImmutableList<NodeId> _helpers = [];
    private (NodeId Node, Instant At)? _probe;
    private NodeId? _contact;
    private NodeId? _accuser;
    private Instant? _killedAt;
    private Instant? _startedAt;
    private MemberState _spreading = MemberState.Alive;
    private Milestones _said;
    private bool _isFailing;
    private bool _isContactSaid;

    [Flags]
    private enum Milestones
    {
        None = 0,
        Unanswered = 1,
        Answered = 2,
        Suspected = 4,
        Confirmed = 8,
        Declared = 16,
        Gone = 32,
        Refuted = 64,
        Accused = Suspected | Declared | Refuted,
    }

    public NodeId Member => member;

    /// <summary>Whether such things happened so often that time no longer slows for them.</summary>
    public bool IsRoutine { get; set; }

    /// <summary>Whether an ending is still to come.</summary>
    public bool IsOpen => _startedAt is not null || Has(Milestones.Refuted)
        || (!Has(Milestones.Gone) && (_isFailing || Has(Milestones.Accused)));

    /// <summary>Whether probes of the member matter: no node has accused it yet.</summary>
    public bool AwaitsSuspicion => !Has(Milestones.Accused | Milestones.Answered);

    /// <summary>Whether the member is suspected, and no timer has run out yet.</summary>
    public bool HasTimer => Has(Milestones.Suspected) && !Has(Milestones.Declared | Milestones.Refuted);

    /// <summary>The probe that got no answer, or the request to join.</summary>
    public IEnumerable<PastMessage> Messages => _probe is var (prober, _)
        ? _helpers.SelectMany(helper => new PastMessage[]
            {
                new(prober.Index, helper.Index, $"ping {member} for me", IsDirect: false),
                new(helper.Index, member.Index, "", IsDirect: false),
            }).Prepend(new(prober.Index, member.Index, "ping: no answer", IsDirect: true))
        : _contact is { } contact ? [new(member.Index, contact.Index, "join", IsDirect: true)] : [];

    public static Tone ToneOf(MemberState state) => state switch
    {
        MemberState.Alive => Tone.Alive,
        MemberState.Suspect => Tone.Suspect,
        MemberState.Dead => Tone.Dead,
        _ => Tone.Plain,
    };

    /// <summary>Returns how many other nodes hold a belief about a member; the same phase differs in numbers.</summary>
    public static (StageSentence Sentence, int Phase) Describe(
        IClusterFacts facts, MemberWords words, NodeId member, MemberState? spreading)
    {
        var (counts, others) = Count(facts, member);
        var state = spreading is { } latest && counts[(int)latest] > 0 ? latest
            : (MemberState)Math.Max(0, Array.FindLastIndex(counts, count => count > 0));
        var count = counts[(int)state];
        var (detail, phase) = (state, facts.ProcessOf(member)) switch
        {
            _ when count == 0 => ("", 0),
            (MemberState.Dead, ProcessState.Running) => ($"But {member} still runs.", 1),
            _ when count < others && (spreading is not null || state != MemberState.Alive) => (words.Undecided, 2),
            (MemberState.Suspect, _) => (words.SuspicionEnd, 3),
            _ => ("", 4),
        };
        var lead = count == 0 ? $"No other node is known to list {member}."
            : $"{Share(count, others)} {words.Of(state).Verb(count, member.ToString())}.";
        return (new(lead, count == 0 ? Tone.Plain : ToneOf(state), detail) { Node = member }, phase);
    }

    public (StageSentence Sentence, int Phase) Describe() =>
        Describe(facts, words, member, IsOpen ? _spreading : null);

    public MemberNarrator Copy() => (MemberNarrator)MemberwiseClone();

    public void OnCommand(Instant at, ClusterCommand command)
    {
        _isFailing = command is KillNode or PauseNode or LeaveNode;
        _killedAt = command is KillNode ? at : null;
        _startedAt = command is RestartNode or AddNode ? at : null;
        _said &= _isFailing ? Milestones.Suspected | Milestones.Declared : ~Milestones.Unanswered;
        (_contact, _isContactSaid) = (null, false);
        if (command is not ResumeNode)
        {
            _probe = null;
        }
    }

    public void OnHelperAsked(NodeId prober, NodeId helper, Instant at)
    {
        NoteProbe(prober, at);
        if (_probe?.Node == prober && _helpers.Count < MaxHelpers && !_helpers.Contains(helper))
        {
            _helpers = _helpers.Add(helper);
        }
    }

    /// <summary>Takes an event about the member, and returns whether it is a step worth showing as a rule.</summary>
    public bool OnReported(in TraceStamp stamp, in NodeEvent what, RemarkLog log)
    {
        switch (what.Rule)
        {
            case Rule.ProbeIndirect when AwaitsSuspicion:
                NoteProbe(stamp.Node, stamp.At);
                return SayOnce(Milestones.Unanswered, (stamp, what), Tone.Plain, "ping lost", log);
            case Rule.ProbeNacked when _probe?.Node == stamp.Node && what.From.IsValid:
                OnHelperAsked(stamp.Node, what.From, stamp.At);
                return false;
            case Rule.ProbeAcked or Rule.ProbeStreamAcked when _probe?.Node == stamp.Node && AwaitsSuspicion:
                return SayOnce(Milestones.Answered, (stamp, what), Tone.Alive, "answered", log);
            case Rule.SuspectConfirmed when HasTimer && what.From != _accuser:
                return SayOnce(Milestones.Confirmed, (stamp, what), Tone.Suspect, "confirmed", log);
            case Rule.SelfRefuted:
                (_probe, _spreading) = (null, MemberState.Alive);
                SayOnce(Milestones.Refuted, (stamp, what), Tone.Alive, "refuted", log);
                return true;
            case Rule.JoinTried when _startedAt is not null && what.Subject.IsValid:
                _contact ??= what.Subject;
                return true;
            case not Rule.MemberReaped when what.Kind == NodeEventKind.BeliefChanged && stamp.Node != member:
                OnBelief(stamp, what, log);
                return true;
            default:
                return false;
        }
    }

    /// <summary>Says the ending if all other nodes agree about the member.</summary>
    public void Settle(Instant at, RemarkLog log)
    {
        if (_contact is { } contact && !_isContactSaid && log.Last is { } last && last.Topic == _name)
        {
            _isContactSaid = true;
            var has = facts.ValueOf(member) is { } held ? Invariant($"has {held.Value} and ") : "";
            log.Amend(last.Sentence with { Detail = $"It {has}asks {contact} to let it join." });
        }

        if (Has(Milestones.Declared) && !Has(Milestones.Gone) && _startedAt is null && AllBelieve(isAlive: false))
        {
            _said = (_said | Milestones.Gone) & ~Milestones.Refuted;
            var (sentence, label) = DescribeGone(at);
            log.Add(new Remark(at, RankOf(RemarkRank.Essential), sentence with { Node = member }), label);
        }
        else if ((_startedAt is not null || Has(Milestones.Accused)) && !_isFailing
            && facts.ProcessOf(member) == ProcessState.Running && AllBelieve(isAlive: true))
        {
            var detail = _startedAt is { } start
                ? at > start ? $"That took {Quantity.Of(at - start)}." : "The restart was too quick to be noticed."
                : Has(Milestones.Refuted) ? "The higher incarnation won." : "";
            var sentence = Describe(facts, words, member, MemberState.Alive).Sentence with { Detail = detail };
            log.Add(new Remark(at, RankOf(RemarkRank.Essential), sentence),
                _startedAt is null ? "cleared" : $"{member} joined");
            (_said, _startedAt, _probe) = (Milestones.None, null, null);
        }
    }

    private static string Share(int count, int others) =>
        count < others ? $"{Quantity.Of(count)} of {Quantity.Of(others)}"
        : count == 1 ? "The other node" : count == 2 ? "Both others" : $"All {Quantity.Of(count)}";

    private static (int[] ByState, int Others) Count(IClusterFacts facts, NodeId member)
    {
        var (counts, others) = (new int[(int)MemberState.Left + 1], 0);
        for (var index = 0; index < facts.NodeCount; index++)
        {
            if (index != member.Index && facts.BeliefOf(new NodeId(index), member) is { } belief)
            {
                others++;
                if (belief >= ObservedBelief.Alive)
                {
                    counts[belief - ObservedBelief.Alive]++;
                }
            }
        }

        return (counts, others);
    }

    private bool Has(Milestones any) => (_said & any) != Milestones.None;

    private RemarkRank RankOf(RemarkRank rank) => IsRoutine ? RemarkRank.Routine : rank;

    private void NoteProbe(NodeId prober, Instant at)
    {
        if (_probe is null && AwaitsSuspicion)
        {
            (_probe, _helpers) = ((prober, at), []);
        }
    }

    private void OnBelief(in TraceStamp stamp, in NodeEvent what, RemarkLog log)
    {
        log.NoteChange(stamp.At);
        _spreading = Has(Milestones.Refuted) ? MemberState.Alive
            : Has(Milestones.Declared) && what.State == MemberState.Suspect ? _spreading : what.State;
        if (what.State == MemberState.Suspect && !Has(Milestones.Declared) && _startedAt is null)
        {
            _accuser = Has(Milestones.Suspected) ? _accuser : what.From;
            SayOnce(Milestones.Suspected, (stamp, what), Tone.Suspect, "suspected", log);
        }
        else if (what.State is MemberState.Dead or MemberState.Left && _startedAt is null)
        {
            _probe = null;
            SayOnce(Milestones.Declared, (stamp, what), Tone.Dead, $"declared {words.Dead.Label}", log);
        }
    }

    private bool SayOnce(
        Milestones milestone, (TraceStamp Stamp, NodeEvent What) cause, Tone tone, string label, RemarkLog log)
    {
        if (Has(milestone))
        {
            return false;
        }

        _said |= milestone;
        var what = cause.What.From.IsValid ? cause.What : cause.What with { From = cause.Stamp.Node };
        if (RemarkLog.SentenceOf(cause.Stamp, what, tone) is { } sentence)
        {
            log.Add(new Remark(cause.Stamp.At, RankOf(RemarkRank.Notable), sentence), label);
        }

        return true;
    }

    // Called after each change, so it must not read all nodes unless nearly all agree.
    private bool AllBelieve(bool isAlive)
    {
        var isListed = false;
        for (var index = 0; index < facts.NodeCount; index++)
        {
            var belief = index == member.Index ? null : facts.BeliefOf(new NodeId(index), member);
            var agrees = isAlive
                ? belief == ObservedBelief.Alive : belief is ObservedBelief.Dead or ObservedBelief.Left;
            if (!agrees && belief is not null && (belief != ObservedBelief.Absent || _startedAt is not null))
            {
                return false;
            }

            isListed |= agrees;
        }

        return isListed;
    }

    private (StageSentence Sentence, string Label) DescribeGone(Instant at)
    {
        var (counts, others) = Count(facts, member);
        var (dead, left) = (counts[(int)MemberState.Dead], counts[(int)MemberState.Left]);
        if (left > dead)
        {
            return (new($"{Share(left, others)} {words.Left.Verb(left, _name)}.", Tone.Plain), "all know");
        }

        var process = facts.ProcessOf(member);
        if (process == ProcessState.Ended)
        {
            var lead = $"{Share(dead, others)} " + (words.Dead != MemberWords.Default.Dead
                ? words.Dead.Verb(dead, _name)
                : $"{(dead == 1 ? "knows" : "know")} that {member} is dead");
            return (_killedAt is { } crash
                ? new($"{lead},", Tone.Dead, $"{Quantity.Of(at - crash)} after the crash.")
                : new($"{lead}.", Tone.Dead), "all know");
        }

        return (new($"{Share(dead, others)} {words.Dead.Verb(dead, _name)}.", Tone.Dead, process switch
        {
            ProcessState.Paused => "But it is only paused.",
            ProcessState.Running => "But it still runs.",
            _ => "",
        }), "all believe it");
    }
}
