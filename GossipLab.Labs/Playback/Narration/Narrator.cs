using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>A sentence about the present state. Unlike a remark, it is made anew whenever it is shown.</summary>
/// <param name="Sentence">The sentence.</param>
/// <param name="Claim">
/// What it says apart from its numbers. Its explanation is true as long as the state has the same claim.
/// </param>
public sealed record StateSentence(StageSentence Sentence, string Claim);

/// <summary>
/// Follows the events of a simulated or real cluster, and knows what to say about its subject. It has no clock, so the
/// same events give the same sentences; <see cref="CaptionWriter"/> decides when they are shown.
/// </summary>
/// <param name="facts">The present state of the cluster.</param>
/// <param name="words">The protocol's words for the states of members.</param>
/// <param name="items">The narrator of a payload; null with the one value.</param>
public sealed class Narrator(IClusterFacts facts, MemberWords words, ItemNarrator? items = null)
{
    // Without a command, time slows for this many accused members. Further ones are routine.
    private const int MaxNotableMembers = 2;

    // An accused member becomes the subject if the present one has had the first time and is finished, or has not
    // changed for the second.
    private static readonly TimeSpan MinSubjectTime = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan MaxSubjectSilence = TimeSpan.FromSeconds(30);

    // For this time an event of a protocol hides less important ones.
    private static readonly TimeSpan MaxLead = TimeSpan.FromSeconds(1);

    // After this time, "n3 answers after all" gives way to what the nodes believe now.
    private static readonly TimeSpan MaxEventAge = TimeSpan.FromSeconds(10);

    private ValueNarrator _value = new(facts);
    private CommandNarrator _commands = new(facts);
    private MemberNarrator? _member;
    private (TraceStamp Stamp, Rule Rule, Tone Tone)? _rule;
    private (Instant At, int Importance) _event;
    private Instant? _followedAt;
    private int _adopted;
    private bool _isChanged;
    private bool _isPartitionShown;
    private NodeId? _shutsDown;

    /// <summary>The latest remarks and the named moments.</summary>
    public RemarkLog Log { get; private set; } = new();

    /// <summary>Who told whom.</summary>
    public InfectionTrees Trees { get; private set; } = new();

    /// <summary>The narrator of a payload; null with the one value.</summary>
    public ItemNarrator? Items { get; private set; } = items;

    /// <summary>The protocol's words for the states of members.</summary>
    public MemberWords Words => words;

    /// <summary>Number of commands so far.</summary>
    public int Commands { get; private set; }

    /// <summary>The chosen subject, and the number of commands until which it holds; null for the whole run.</summary>
    internal (StageSubject Subject, int? Commands)? Choice { get; set; }

    /// <summary>The subject: a visitor's choice until the next command, or else that of the last command.</summary>
    public StageSubject Subject => Chosen ?? Followed;

    /// <summary>The subject of the last command, or a member that was accused since.</summary>
    public StageSubject Followed => _member is null ? StageSubject.Value : StageSubject.Of(_member.Member);

    /// <summary>Whether an ending is still to come.</summary>
    public bool IsOpen => IsDataOpen || _member is { IsOpen: true, IsRoutine: false };

    /// <summary>Whether a suspicion of the followed member counts down.</summary>
    public bool HasTimer => _member is { HasTimer: true, IsRoutine: false };

    /// <summary>Whether the probes of the followed member will decide what happens next.</summary>
    public bool AwaitsSuspicion => _member is { AwaitsSuspicion: true, IsRoutine: false };

    /// <summary>Whether so many members were accused that time no longer slows for them.</summary>
    public bool IsRoutine => _member is { IsRoutine: true };

    /// <summary>The present time of the cluster.</summary>
    public Instant Now => facts.Now;

    /// <summary>
    /// The latest remark, if it is true and nothing has happened to the subject since. Where the view of one node is
    /// described, only a remark of this moment.
    /// </summary>
    public Remark? Remark => Log.IsAtRemark && (Subject == Followed || Subject.IsAllMessages)
        && Log.Last is { } last && CanSay(last) && !IsOld(last) && (Viewer is null || last.At == Now) ? last : null;

    /// <summary>The messages that stay on the stage besides the infection tree.</summary>
    public IEnumerable<PastMessage> PastMessages => Subject == Followed ? _member?.Messages ?? [] : [];

    /// <summary>The rule that a node ran last for the followed subject; null if none ran since the command.</summary>
    public RunningRule? RunningRule =>
        (_rule ?? facts.Broadcast?.LastRule ?? facts.Figure?.LastRule) is var (stamp, rule, tone)
        && CodeOf(stamp, rule) is { } code ? new RunningRule(stamp.Node, stamp.NameOf(rule), code, tone) : null;

    private bool IsDataOpen => Items?.IsOpen ?? !facts.Broadcast?.Shown.IsDone ?? _value.IsOpen;

    private StageSubject? Chosen =>
        Choice is var (chosen, commands) && (commands ?? Commands) == Commands
        && !(chosen.Member?.Index >= facts.NodeCount) && !(chosen.Key >= (facts.Items?.Count ?? 0)) ? chosen : null;

    private StageSubject Described => Subject.IsAllMessages ? Followed : Subject;

    // The node whose member list is described in place of the subject.
    private NodeId? Viewer => Described.Member is null ? null : facts.Lens;

    /// <summary>Returns whether a remark of <see cref="Log"/> is true now, and about what the stage shows.</summary>
    public bool CanSay(Remark remark) => !remark.IsEnded && IsOnStage(remark) && remark.Condition.Holds(facts);

    /// <summary>Returns the present state of the subject, or the member list of the node whose view is shown.</summary>
    public StateSentence Describe()
    {
        if (Viewer is { } viewer && ViewNarrator.Describe(facts, words, viewer) is { } view)
        {
            return view;
        }

        if (Described.Member is not { } member)
        {
            var state = Items?.Describe(Described.Key) ?? facts.Broadcast?.Describe() ?? _value.Describe();
            return facts.Figure?.Describe(state) ?? state;
        }

        return _member?.Member == member ? _member.Describe()
            : new BeliefTally(facts, member).Describe(words, spreading: null);
    }

    /// <summary>
    /// Chooses the subject until the next command, and a key until the next choice. Null or an unknown member or key
    /// follows the run again.
    /// </summary>
    public void Choose(StageSubject? subject) => Choice = subject switch
    {
        null or { Member.Index: < 0 } or { Key: < 0 } => null,
        { Key: not null } key => (key, null),
        { } chosen => (chosen, Commands),
    };

    /// <summary>Returns an independent copy.</summary>
    public Narrator Copy()
    {
        var copy = (Narrator)MemberwiseClone();
        copy._value = _value.Copy();
        copy._commands = _commands.Copy();
        copy.Items = Items?.Copy();
        copy._member = _member?.Copy();
        copy.Log = Log.Copy();
        copy.Trees = Trees.Copy();
        return copy;
    }

    /// <summary>Takes a command that is possible, before it takes effect.</summary>
    public void OnCommand(Instant at, ClusterCommand command)
    {
        var node = command is AddNode ? new NodeId(facts.NodeCount) : CommandValidator.NodeOf(command);
        _isChanged = true;
        if (command is ProtectMessage || (command is KillNode && facts.ProcessOf(node) == ProcessState.Left))
        {
            return; // The first belongs to a what-if run, and the second ends the process of a node that left.
        }

        if (command is KillNode && node == _shutsDown)
        {
            _shutsDown = null;
            Trees.Clear(node);
            return; // Nobody has killed it.
        }

        Items?.OnCommand(at, command);
        if (command is PutKey { IsOfLoad: true } or SetValue { IsOfLoad: true })
        {
            return;
        }

        Log.EndBy(command);
        _isPartitionShown &= command is not CreatePartition;
        if (command is SendRequest request)
        {
            _commands.OnRequest(at, request, Log);
            return;
        }

        if (command is not (DropMessage or HoldMessage or DeliverMessage or DuplicateMessage))
        {
            _adopted = 0;
            _rule = null;
            Commands++;
        }

        if (command is KeyCommand or ApplyLoad or SetClock || (command is SetValue && facts.HasPayload))
        {
            FollowValue(at);
            Items?.Say(at, command, Log);
            return;
        }

        if (command is SetValue set)
        {
            FollowValue(at);
            _value.OnRequested(at, set, Log);
            return;
        }

        if (command is KillNode or RestartNode)
        {
            Trees.Clear(node);
        }

        if (command is HealNetwork or RemovePartition)
        {
            _member?.OnHealed();
        }

        _commands.Say(at, command, node, Log);
        var member = command is CutLink cut ? cut.To : node;
        if (member.IsValid && facts is { DetectsFailures: true, Aggregate: null })
        {
            Follow(member, at).OnCommand(at, command);
        }
    }

    /// <summary>Takes an event of a node.</summary>
    /// <param name="stamp">The node and the time of the event.</param>
    /// <param name="what">The event.</param>
    /// <param name="sender">The sender of the message that caused it; <see cref="NodeId.None"/> if unknown.</param>
    public void OnReported(in TraceStamp stamp, in NodeEvent what, NodeId sender)
    {
        // The ack of another member does not answer the ping that a remark is about.
        if (what.Kind != NodeEventKind.Probe || what.Subject == _member?.Member)
        {
            Log.EndBy(stamp, what.Rule);
        }

        if (what.Kind == NodeEventKind.ValueChanged || what.Rule == Rule.ValueTieLost)
        {
            OnValue(stamp, what);
            return;
        }

        if (what.IsAboutItem)
        {
            OnItem(stamp, what);
            return;
        }

        Trees.OnMemberEvent(stamp, what, sender);
        if (what.Kind == NodeEventKind.BeliefChanged)
        {
            AdoptIfAccused(stamp, what);
            _isChanged |= what.Rule == Rule.MemberReaped && what.Subject == _member?.Member;
        }

        if (stamp.Protocols?.FindRule(what.Rule) is { EndsProcess: true })
        {
            OnShutdown(stamp, what);
            return;
        }

        var about = what.Rule is Rule.JoinTried or Rule.SelfRefuted ? stamp.Node : what.Subject;
        if (_member is { } member && member.Member == about && member.OnReported(stamp, what, Log))
        {
            var tone = what.Kind == NodeEventKind.Probe ? Tone.Plain : BeliefTally.ToneOf(what.State);
            _rule = (stamp, what.Rule, tone);
            _isChanged = true;
        }
        else if (what.Kind != NodeEventKind.BeliefChanged
            && RemarkLog.RuleOf(stamp, what.Rule) is { Importance: > 0 } rule)
        {
            OnOther(stamp, what, rule.Importance);
        }
    }

    /// <summary>Takes a message that is sent, with the sender of the message that led to it, or none.</summary>
    public void OnSent(in Flight flight, in Message message, NodeId causedBy)
    {
        switch (message.Kind)
        {
            case MessageKind.PingRequest when _member?.Member == message.Subject:
                _member.OnHelperAsked(flight);
                break;
            case MessageKind.Ping when _member?.Member == flight.To:
                _member.OnPinged(flight, causedBy);
                break;
            case MessageKind.SyncRequest when _member?.Member == flight.From:
                _member.OnSyncAsked(flight);
                break;
        }
    }

    /// <summary>Takes a message that ends on its way.</summary>
    public void OnLost(in Flight flight, in Message message)
    {
        var about = message.Kind is MessageKind.Ping or MessageKind.PingRequest ? message.Subject : flight.From;
        if (_member?.Member == about)
        {
            _member.OnLost(flight);
        }
    }

    /// <summary>Says the endings that were reached. Call it when the facts contain all events so far.</summary>
    /// <param name="at">The present time.</param>
    /// <param name="isChanged">Whether the facts may have changed without an event.</param>
    public void Settle(Instant at, bool isChanged = false)
    {
        Items?.Settle(at, Log);
        if (_isChanged || isChanged)
        {
            _isChanged = false;
            _value.Settle(at, Log);
            _member?.Settle(at, Log);
        }
    }

    private static Pseudocode? CodeOf(in TraceStamp stamp, Rule rule) =>
        stamp.Protocols?.FindRule(rule) is { } own ? own.Code : BuiltInCode.Find(rule);

    private bool IsOld(Remark remark) => remark switch
    {
        { Rank: RemarkRank.Notable, Member: not null, Sentence.At: null } => Now - remark.At > MaxEventAge,
        { Topic: ValueNarrator.EndingTopic } => _member is not null && Now > remark.At, // The stage shows a member.
        { Member: null } => Now - remark.At > MaxEventAge && _member is { IsDoubted: true },
        _ => false,
    };

    private bool IsOnStage(Remark remark)
    {
        if (remark.Member is not { } member)
        {
            return remark.Key is null || (Subject.Key ?? remark.Key) == remark.Key;
        }

        if (facts.Lens is { } lens)
        {
            return remark.Observer == lens;
        }

        return Chosen?.Member is not { } shown || shown == member;
    }

    private void FollowValue(Instant at)
    {
        _member = null;
        _followedAt = at;
    }

    private MemberNarrator Follow(NodeId member, Instant at)
    {
        if (_member is null || _member.Member != member)
        {
            _member = new MemberNarrator(facts, words, member);
        }

        _member.IsRoutine = _adopted > MaxNotableMembers;
        Trees.AgeValues();
        _followedAt = at;
        return _member;
    }

    private void AdoptIfAccused(in TraceStamp stamp, in NodeEvent what)
    {
        if (what.State == MemberState.Alive || what.Rule == Rule.MemberReaped || !what.Subject.IsValid
            || what.Subject == stamp.Node || what.Subject.Index >= facts.NodeCount)
        {
            return;
        }

        var isBusy = _member?.IsOpen ?? IsDataOpen;
        var isEarly = stamp.At - _followedAt < MinSubjectTime;
        var isAdopted = _member?.Member == what.Subject
            ? !isBusy && what.State == MemberState.Suspect
            : !isBusy || stamp.At - Log.ChangedAt > MaxSubjectSilence;
        if (!isAdopted || isEarly)
        {
            return;
        }

        // Across a partition all are accused for one reason. One member shows it, and that of the smaller side.
        if (facts.AreSeparated(stamp.Node, what.Subject))
        {
            if (_isPartitionShown || facts.SizeOfSide(stamp.Node) < facts.SizeOfSide(what.Subject))
            {
                return;
            }

            _isPartitionShown = true;
        }

        _adopted++;
        Follow(what.Subject, stamp.At);
    }

    private void OnValue(in TraceStamp stamp, in NodeEvent what)
    {
        var isChange = what.Kind == NodeEventKind.ValueChanged;
        _isChanged |= isChange;
        if (what.Rule == Rule.ValueSet)
        {
            FollowValue(stamp.At);
            _value.OnSet(stamp, what, Log);
        }
        else if (isChange)
        {
            _value.OnLearned(stamp, what, Log);
            OnLearned(stamp, what);
        }

        if (isChange)
        {
            Trees.OnValue(stamp.Node, what.From, _value.RoundAt(stamp.At, what.Value));
        }

        if (what.Rule is Rule.ValueTieLost or Rule.ValueTieWon or Rule.ValueSiblingKept)
        {
            _value.OnTie(stamp, what, Log);
        }

        if (_member is null || (isChange && _member.Member == stamp.Node))
        {
            _rule = (stamp, what.Rule, Tone.Value);
        }

        if (stamp.Protocols?.FindRule(what.Rule) is { Importance: > 0 } own)
        {
            // The value has overwritten another. An older arrow to its sender would point against this one.
            Trees.OnValue(what.From, NodeId.None, round: 0);
            OnOther(stamp, what, own.Importance);
        }
    }

    private void OnItem(in TraceStamp stamp, in NodeEvent what)
    {
        Items?.OnItem(stamp, what);
        if (what.Kind != NodeEventKind.ItemChanged || _member is not null || (Subject.Key ?? what.Item) != what.Item)
        {
            return;
        }

        _rule = (stamp, what.Rule, Tone.Value);

        // The sentence of a write describes the change at its own node.
        if (what.From != stamp.Node)
        {
            Log.NoteChange(stamp.At);
        }
    }

    private void OnLearned(in TraceStamp stamp, in NodeEvent what)
    {
        if (_member is null)
        {
            Log.NoteChange(stamp.At);
        }
        else if (_member is { IsRoutine: false } && _member.Member == stamp.Node && what.Rule == Rule.ValueAccepted)
        {
            _value.SayLearned(stamp, what, Log);
        }
    }

    private void OnShutdown(in TraceStamp stamp, in NodeEvent what)
    {
        _shutsDown = stamp.Node;
        _rule = (stamp, what.Rule, Tone.Dead);
        if (RemarkLog.RemarkOf(facts, stamp, what, Tone.Plain) is { } remark)
        {
            Log.Add(remark with { Rank = RemarkRank.Essential }, $"{stamp.Node} shuts down");
        }
    }

    // Rules that are no part of the course of a value or a member. Time slows only for urgent ones.
    private void OnOther(in TraceStamp stamp, in NodeEvent what, int importance)
    {
        const int Urgent = 8;
        var isHidden = importance <= _event.Importance && stamp.At - _event.At < MaxLead;
        var isUnrelated = what.Rule == Rule.ReconnectTried && (_member?.Member != what.Subject || !_member.IsOpen);
        if (!isHidden && !isUnrelated && RemarkLog.RemarkOf(facts, stamp, what, Tone.Plain) is { } remark)
        {
            _event = (stamp.At, importance);
            _rule = (stamp, what.Rule, Tone.Plain);
            var rank = importance >= Urgent ? RemarkRank.Notable : RemarkRank.Routine;
            var sentence = remark.Sentence with { At = stamp.At };
            if (what.Rule == Rule.ReconnectTried && facts.AreSeparated(stamp.Node, what.Subject))
            {
                sentence = sentence with { Detail = $"{sentence.Detail} A partition stops that.".TrimStart() };
            }

            Log.Add(remark with { Rank = rank, Sentence = sentence });
        }
    }
}
