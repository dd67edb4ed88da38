using System.Collections.Immutable;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;
using static System.FormattableString;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>Tells how the cluster learns that one member failed, left, joined or is alive after all.</summary>
internal sealed class MemberNarrator(IClusterFacts facts, MemberWords words, NodeId member)
{
    // Time no longer slows for a member that has answered late this often.
    private const int MaxLateAnswers = 3;

    // With less time left after a confirmation, a reader sees the timer jump to its end.
    private const long MinVisibleWaitMicroseconds = 1_000_000;

    // The next probe has other helpers, so the arrows of one that was answered must not look permanent.
    private static readonly TimeSpan AnsweredProbeStays = TimeSpan.FromSeconds(10);

    private readonly string _name = member.ToString();

    // The flight of each node's latest own ping to the member; null if it was lost on its way.
    private ImmutableDictionary<NodeId, long?> _ownPings = ImmutableDictionary<NodeId, long?>.Empty;
    private ProbeArrows? _probe;
    private Instant _probedAt;
    private NodeId? _contact;
    private (long? Flight, Instant? LostAt) _join; // The first request to the contact.
    private NodeId? _accuser;
    private ImmutableHashSet<NodeId> _cutShort = [];
    private Instant? _killedAt;
    private Instant? _startedAt;
    private MemberState _spreading = MemberState.Alive;
    private Milestones _said;
    private int _lateAnswers;
    private bool _isFailing;
    private bool _mayReturn; // All believe it dead, but it runs, and the network has healed.
    private bool _wasBelievedDead; // Before its fault. Such a verdict is no knowledge of the fault.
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
    public bool IsOpen => _startedAt is not null || _mayReturn || Has(Milestones.Refuted)
        || (!Has(Milestones.Gone) && (_isFailing || Has(Milestones.Accused)));

    /// <summary>Whether probes of the member matter: no node has accused it yet.</summary>
    public bool AwaitsSuspicion => !Has(Milestones.Accused | Milestones.Answered);

    /// <summary>Whether the member runs, and some node does not list it as alive.</summary>
    public bool IsDoubted =>
        facts.ProcessOf(member) == ProcessState.Running && Tally() is var all && all[MemberState.Alive] < all.Others;

    /// <summary>Whether the member is suspected, and no timer has run out yet.</summary>
    public bool HasTimer => Has(Milestones.Suspected) && !Has(Milestones.Declared | Milestones.Refuted);

    /// <summary>The probe that got no answer, or the request to join.</summary>
    public IEnumerable<PastMessage> Messages
    {
        get
        {
            if (_probe is { } probe && !(Has(Milestones.Answered) && facts.Now - _probedAt > AnsweredProbeStays))
            {
                return probe.ToMessages(Has(Milestones.Answered) ? "ping: no answer in time" : "ping: no answer");
            }

            return _contact is { } contact && !(facts.Now - _join.LostAt > AnsweredProbeStays)
                ? [new(member.Index, contact.Index, "join", IsDirect: true) { IsLost = _join.LostAt is not null }] : [];
        }
    }

    public StateSentence Describe() =>
        Tally().Describe(words, IsOpen ? _spreading : null, Has(Milestones.Refuted) && _startedAt is null);

    public MemberNarrator Copy() => (MemberNarrator)MemberwiseClone();

    public void OnCommand(Instant at, ClusterCommand command)
    {
        _isFailing = command is KillNode or PauseNode or LeaveNode;
        _killedAt = command is KillNode ? at : null;
        _wasBelievedDead = _isFailing && Tally()[MemberState.Dead] > 0;
        _startedAt = command is RestartNode or AddNode ? at : null;
        _said &= _isFailing ? Milestones.Suspected | Milestones.Declared : ~Milestones.Unanswered;
        _contact = null;
        _join = default;
        _isContactSaid = false;
        _mayReturn = false;
        if (command is not ResumeNode)
        {
            _probe = null;
        }
    }

    /// <summary>Takes the end of a partition.</summary>
    public void OnHealed() => _mayReturn = Has(Milestones.Gone) && facts.ProcessOf(member) == ProcessState.Running;

    /// <summary>Takes a request that a helper should ping the member.</summary>
    public void OnHelperAsked(in Flight request)
    {
        ForgetAnsweredProbe();
        NoteProbe(request.From, request.SentAt);
        if (_probe?.Prober == request.From)
        {
            _probe = _probe.WithRequest(request.To, request.Id);
        }
    }

    /// <summary>Takes a ping to the member, and the node that asked for it, if one did.</summary>
    public void OnPinged(in Flight ping, NodeId askedBy)
    {
        if (!askedBy.IsValid)
        {
            _ownPings = _ownPings.SetItem(ping.From, ping.Id);
        }
        else if (_probe?.Prober == askedBy)
        {
            _probe = _probe.WithPingOf(ping.From, ping.Id);
        }
    }

    /// <summary>Takes a request of the member for the list of another node.</summary>
    public void OnSyncAsked(in Flight request)
    {
        if (request.To == _contact)
        {
            _join.Flight ??= request.Id;
        }
    }

    /// <summary>Takes the loss of a ping or a request on its way.</summary>
    public void OnLost(in Flight flight)
    {
        if (_join.Flight == flight.Id)
        {
            _join.LostAt = flight.SentAt;
        }

        if (_ownPings.GetValueOrDefault(flight.From) == flight.Id)
        {
            _ownPings = _ownPings.SetItem(flight.From, null);
        }

        _probe = _probe?.WithLoss(flight.Id);
    }

    /// <summary>Takes an event about the member, and returns whether it is a step worth showing as a rule.</summary>
    public bool OnReported(in TraceStamp stamp, in NodeEvent what, RemarkLog log)
    {
        if (what is { Rule: Rule.SuspectConfirmed, Value: < MinVisibleWaitMicroseconds })
        {
            _cutShort = _cutShort.Add(stamp.Node);
        }
        else if (what.Rule == Rule.SuspectAccepted)
        {
            _cutShort = _cutShort.Remove(stamp.Node); // A new timer begins.
        }

        if (what.Rule == Rule.ProbeIndirect)
        {
            ForgetAnsweredProbe();
        }

        switch (what.Rule)
        {
            case Rule.ProbeIndirect when AwaitsSuspicion:
                NoteProbe(stamp.Node, stamp.At);
                return SayOnce(Milestones.Unanswered, (stamp, what), Tone.Plain, "ping lost", log);
            case Rule.ProbeNacked when _probe?.Prober == stamp.Node && what.From.IsValid:
                _probe = _probe.WithRequest(what.From, flight: null).WithPingOf(what.From, flight: null);
                return false;
            case Rule.ProbeAcked or Rule.ProbeStreamAcked when _probe?.Prober == stamp.Node && AwaitsSuspicion:
                return SayOnce(Milestones.Answered, (stamp, what), Tone.Alive, "answered", log);
            case Rule.SuspectConfirmed when HasTimer && what.From != _accuser:
                return SayOnce(Milestones.Confirmed, (stamp, what), Tone.Suspect, "confirmed", log);
            case Rule.SelfRefuted:
                _probe = null;
                _spreading = MemberState.Alive;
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
            SayContact(last, contact, log);
        }

        if (Has(Milestones.Declared) && !Has(Milestones.Gone) && _startedAt is null && AllBelieve(isAlive: false))
        {
            _said = (_said | Milestones.Gone) & ~Milestones.Refuted;
            var (sentence, label) = DescribeGone(at);
            SayEnding(at, sentence with { Node = member }, label, log);
        }
        else if ((_startedAt is not null || Has(Milestones.Accused)) && !_isFailing
            && facts.ProcessOf(member) == ProcessState.Running && AllBelieve(isAlive: true))
        {
            var (sentence, label) = DescribeUnaccused(at, log);
            SayEnding(at, sentence, label, log);
            _said = Milestones.None;
            _startedAt = null;
            _probe = null;
            _mayReturn = false;
        }
    }

    // The state of the process, and the number of nodes with each belief, are the same as now.
    private static RemarkCondition Stays(IClusterFacts present, NodeId member)
    {
        var tally = new BeliefTally(present, member);
        var condition = RemarkCondition.ProcessStays(present, member)
            .And(facts => new BeliefTally(facts, member).HasCountsOf(tally));
        return condition with { IsFleeting = present.ProcessOf(member) == ProcessState.Running };
    }

    private BeliefTally Tally() => new(facts, member);

    private bool Has(Milestones any) => (_said & any) != Milestones.None;

    private RemarkRank RankOf(RemarkRank rank) => IsRoutine ? RemarkRank.Routine : rank;

    private void SayEnding(Instant at, StageSentence sentence, string label, RemarkLog log)
    {
        var condition = Stays(facts, member);
        if (facts.PartitionSides.Any())
        {
            condition = condition with { IsEndedBy = CommandSentences.ChangesPartitions };
        }

        log.Add(new Remark(at, RankOf(RemarkRank.Essential), sentence, condition) { Member = member }, label);
    }

    private void SayContact(Remark start, NodeId contact, RemarkLog log)
    {
        if (facts.AreSeparated(member, contact))
        {
            var isRecent = start.Condition.And(later => later.Now - start.At <= AnsweredProbeStays);
            var stopped = start.Sentence with { Detail = $"A partition stops its request to join {contact}." };
            log.Amend(stopped, isRecent with { IsEndedBy = CommandSentences.ChangesPartitions });
            return;
        }

        if (facts.ValueOf(member) is not { } held)
        {
            log.Amend(start.Sentence with { Detail = $"It asks {contact} to let it join." }, start.Condition);
            return;
        }

        var detail = Invariant($"It has {held.Value} and asks {contact} to let it join.");
        var condition = start.Condition.And(ValueNarrator.Holds(member, held.Value));
        var isBehind = held.Generation < facts.Holders.Newest;
        log.Amend(start.Sentence with { Detail = detail }, condition with { IsFleeting = isBehind });
    }

    private string WhyAlive(Instant at, RemarkLog log) => _startedAt switch
    {
        _ when facts.PartitionSides.Any() => "Behind the partition, that belief may be outdated.",
        { } start when log.FindHealAfter(start) is { } heal =>
            $"That took {Quantity.Of(at - heal)} after the network healed.",
        { } start when at > start => $"That took {Quantity.Of(at - start)}.",
        not null => "So far, no node suspects it.", // A probe that began before the restart can still fail.
        null when Has(Milestones.Refuted) => "The higher incarnation won.",
        null => "",
    };

    private void ForgetAnsweredProbe()
    {
        if (Has(Milestones.Answered) && !Has(Milestones.Accused))
        {
            _said &= ~(Milestones.Unanswered | Milestones.Answered);
            _probe = null;
            _lateAnswers++;
            IsRoutine |= _lateAnswers >= MaxLateAnswers;
        }
    }

    private void NoteProbe(NodeId prober, Instant at)
    {
        if (_probe is null && AwaitsSuspicion)
        {
            var isLost = _ownPings.TryGetValue(prober, out var flight) && flight is null;
            _probe = new ProbeArrows(prober, member, isLost);
            _probedAt = at;
        }
    }

    private void OnBelief(in TraceStamp stamp, in NodeEvent what, RemarkLog log)
    {
        log.NoteChange(stamp.At);
        if (Has(Milestones.Refuted))
        {
            _spreading = MemberState.Alive;
        }
        else if (!Has(Milestones.Declared) || what.State != MemberState.Suspect)
        {
            _spreading = what.State;
        }

        if (what.State == MemberState.Suspect && !Has(Milestones.Declared) && _startedAt is null)
        {
            if (!Has(Milestones.Suspected))
            {
                _accuser = what.From;
                if (_probe?.Prober != what.From)
                {
                    _probe = null; // The probe of another node would look like the reason for this suspicion.
                }
            }

            SayOnce(Milestones.Suspected, (stamp, what), Tone.Suspect, "suspected", log);
        }
        else if (what.State is MemberState.Dead or MemberState.Left && _startedAt is null)
        {
            _probe = null;
            var label = what.State == MemberState.Left ? "leave noticed" : $"declared {words.Dead.Label}";
            SayOnce(Milestones.Declared, (stamp, what), BeliefTally.ToneOf(what.State), label, log);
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
        var isLate = milestone is Milestones.Suspected or Milestones.Declared && HasSpread(cause.Stamp.Node, what);
        if (!isLate && RemarkLog.RemarkOf(facts, cause.Stamp, what, tone) is { } remark)
        {
            log.Add(WithReason(remark, cause.Stamp.Node, what) with { Rank = RankOf(RemarkRank.Notable) }, label);
        }

        return true;
    }

    // A rule does not know why its node got no answer, nor that its timer has just been shortened.
    private Remark WithReason(Remark remark, NodeId observer, in NodeEvent what)
    {
        var sentence = remark.Sentence;
        if (what.Rule == Rule.SuspicionTimeout && _cutShort.Contains(observer))
        {
            return remark with { Sentence = sentence with { Detail = "a confirmation has cut its timer short." } };
        }

        var isFirstAccusation = what.Kind == NodeEventKind.BeliefChanged && what.State switch
        {
            MemberState.Suspect => true,
            MemberState.Dead => what.From == observer && !Has(Milestones.Suspected),
            _ => false,
        };
        if (!isFirstAccusation || !facts.AreSeparated(what.From, member))
        {
            return remark;
        }

        return remark with
        {
            Sentence = sentence with { Detail = $"{(sentence.HasWholeLead ? 'A' : 'a')} partition separates them." },
            Condition = remark.Condition with { IsEndedBy = CommandSentences.ChangesPartitions },
        };
    }

    // A member can become the subject when more nodes than the accuser and this one know. "n2 declares" is past then.
    private bool HasSpread(NodeId observer, in NodeEvent what) =>
        what.From != observer && Tally()[what.State] > 2;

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

    // An accusation also ends when those who believed it remove the member from their lists.
    private (StageSentence Sentence, string Label) DescribeUnaccused(Instant at, RemarkLog log)
    {
        var tally = Tally();
        var unlisting = tally.Others - tally[MemberState.Alive];
        if (unlisting > 0)
        {
            var lead = $"{tally.Share(unlisting)} {(unlisting == 1 ? "does" : "do")} not list {member}.";
            return (new(lead, Tone.Plain, "But it still runs.") { Node = member }, "not listed");
        }

        var sentence = tally.Describe(words, MemberState.Alive).Sentence with { Detail = WhyAlive(at, log) };
        return (sentence, _startedAt is null ? $"{member} cleared" : $"{member} joined");
    }

    private (StageSentence Sentence, string Label) DescribeGone(Instant at)
    {
        var tally = Tally();
        var dead = tally[MemberState.Dead];
        var left = tally[MemberState.Left];
        if (left > dead)
        {
            return (new($"{tally.Share(left)} {words.Left.Verb(left, _name)}.", Tone.Plain), "all know");
        }

        // Behind a partition, the nodes would believe the same of a member that runs.
        var separated = new Dissent(facts, member, MemberState.Dead).SeparatedBelievers;
        var process = facts.ProcessOf(member);
        if (process == ProcessState.Ended && !_wasBelievedDead && separated == 0)
        {
            var known = new StateWords("dead", "knows that {subject} is dead", "know that {subject} is dead");
            var verbs = words.Dead == MemberWords.Default.Dead ? known : words.Dead;
            var lead = $"{tally.Share(dead)} {verbs.Verb(dead, _name)}";
            return (_killedAt is { } crash
                ? new($"{lead},", Tone.Dead, $"{Quantity.Of(at - crash)} after the crash.")
                : new($"{lead}.", Tone.Dead), "all know");
        }

        return (new($"{tally.Share(dead)} {words.Dead.Verb(dead, _name)}.", Tone.Dead, process switch
        {
            ProcessState.Paused => "But it is only paused.",
            ProcessState.Running when separated == dead => "But it runs behind the partition.",
            ProcessState.Running => "But it still runs.",
            _ when separated == dead => "They could not reach it anyway.",
            _ when separated > 0 => $"{Quantity.Of(separated)} of them could not reach it anyway.",
            _ => "",
        }), "all believe it");
    }
}
