using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using Timer = GossipLab.Core.Protocol.Timer;

namespace GossipLab.Simulation.Protocols.Manual;

/// <summary>What came of asking a friend about a member.</summary>
public enum FriendAnswer
{
    /// <summary>The friend has not reported yet.</summary>
    Pending,

    /// <summary>The member has answered the friend.</summary>
    Reached,

    /// <summary>The member has not answered the friend in time.</summary>
    Unreached,
}

/// <summary>The last question to a friend about a member.</summary>
/// <param name="Friend">The node that was asked.</param>
/// <param name="Answer">What came of it.</param>
/// <param name="At">The time of the report; until then, of the question.</param>
public sealed record FriendInquiry(NodeId Friend, FriendAnswer Answer, Instant At);

/// <summary>All that the node of the player knows about a member.</summary>
/// <param name="Member">The member.</param>
/// <param name="Silence">Time since its last answer to this node.</param>
/// <param name="IsDeclaredDead">Whether the player has declared it dead, and nothing was heard of it since.</param>
public sealed record MemberContact(NodeId Member, TimeSpan Silence, bool IsDeclaredDead)
{
    /// <summary>Whether an answer is overdue: by half an interval, which is far more than the usual latency.</summary>
    public bool IsSilent => Silence > 1.5 * ManualProtocol.Interval;

    /// <summary>The last question to a friend since the member's last answer; null if there was none.</summary>
    public FriendInquiry? Asked { get; init; }

    /// <summary>Whether a verdict about the member was taken back.</summary>
    public bool WasRetracted { get; init; }
}

/// <summary>A node of <see cref="ManualProtocol"/>. That of the player probes; all others only answer.</summary>
/// <param name="context">What the node is given.</param>
public sealed class ManualNode(NodeContext context) : FailureDetectorNode(context)
{
    private readonly IRoster _machines = context.Machines;
    private Entry[] _entries = [];
    private uint _lastToken;

    private IEnumerable<NodeId> Others =>
        Enumerable.Range(0, _entries.Length).Select(index => new NodeId(index)).Where(member => member != Self);

    /// <summary>Returns what the node knows about each other member, in the order of their numbers.</summary>
    /// <param name="now">The current time.</param>
    public IReadOnlyList<MemberContact> ReadContacts(Instant now) =>
    [
        .. Others.Select(member => new MemberContact(member, SilenceOf(member, now), IsDead(member))
        {
            Asked = _entries[member.Index].Asked,
            WasRetracted = _entries[member.Index].WasRetracted,
        }),
    ];

    /// <inheritdoc/>
    public override void Start(in Turn<DriverEffects> turn, ReadOnlySpan<NodeId> known)
    {
        base.Start(turn, [.. Enumerable.Range(0, _machines.Count).Select(place => _machines[place])]);
        MeetAll(turn);
        ScheduleRound(turn, ManualProtocol.Interval / 10, ManualMessages.Round);
    }

    /// <inheritdoc/>
    public override void Fire(in Turn<DriverEffects> turn, in Timer timer)
    {
        if (timer.Kind == ManualMessages.Round.Kind)
        {
            RunRound(turn);
        }
        else if (_entries[timer.Subject.Index].ProbeToken == timer.Token)
        {
            Report(turn, timer.Subject, hasAnswered: false);
        }
    }

    /// <inheritdoc/>
    public override void Receive(in Turn<DriverEffects> turn, NodeId from, in Message message)
    {
        MeetAll(turn);
        switch (message.Body)
        {
            case FriendQuestion question:
                ProbeForPlayer(turn, question.Member);
                break;
            case FriendReport report:
                TakeReport(turn, from, report);
                break;
            case null when message.Type == ManualMessages.Probe:
                turn.Send(from, ManualMessages.Answer.Create());
                break;
            case null when message.Type == ManualMessages.Answer:
                TakeAnswer(turn, from);
                break;
        }
    }

    /// <summary>Carries out a decision of the player, and ignores all other requests.</summary>
    /// <inheritdoc/>
    public override void Execute(in Turn<DriverEffects> turn, ClientRequest request)
    {
        if (request is not ClientRequest.Call call || Self != ManualProtocol.Player)
        {
            return;
        }

        var body = call.Body.Replace(" ", "", StringComparison.Ordinal);
        foreach (var member in Others)
        {
            if (body == ManualProtocol.AskFriend(member).Body)
            {
                AskFriend(turn, member);
            }
            else if (body == ManualProtocol.DeclareDead(member).Body)
            {
                Believe(turn, member, MemberState.Dead, ManualProtocol.Declared.Id, Self);
            }
        }
    }

    /// <inheritdoc/>
    public override void SyncState(StateSerializer state)
    {
        base.SyncState(state);
        _entries = state.SyncArray(_entries);
        _lastToken = state.Sync(_lastToken);
    }

    private bool IsDead(NodeId member) => StateOf(member) == MemberState.Dead;

    private void MeetAll(in Turn<DriverEffects> turn)
    {
        for (var place = _entries.Length; place < _machines.Count; place++)
        {
            Meet(turn, _machines[place]);
        }

        Array.Resize(ref _entries, _machines.Count);
    }

    private void RunRound(in Turn<DriverEffects> turn)
    {
        ScheduleRound(turn, ManualProtocol.Interval, ManualMessages.Round);
        MeetAll(turn);
        if (Self != ManualProtocol.Player)
        {
            return;
        }

        foreach (var member in Others)
        {
            turn.Send(member, ManualMessages.Probe.Create());
        }
    }

    // The friend is the member that has answered last.
    private void AskFriend(in Turn<DriverEffects> turn, NodeId member)
    {
        var now = turn.Now;
        var friends = Others.Where(other => other != member).OrderBy(other => SilenceOf(other, now));
        if (friends.ToList() is [var friend, ..])
        {
            _entries[member.Index].Asked = new FriendInquiry(friend, FriendAnswer.Pending, now);
            turn.Report(ManualProtocol.Asked.Create(member, from: friend));
            turn.Send(friend, ManualMessages.Question.Create(new FriendQuestion(member)));
        }
    }

    // A second question does not prolong the wait for the answer to the first.
    private void ProbeForPlayer(in Turn<DriverEffects> turn, NodeId member)
    {
        turn.Send(member, ManualMessages.Probe.Create());
        if (_entries[member.Index].ProbeToken == 0)
        {
            _lastToken++;
            _entries[member.Index].ProbeToken = _lastToken;
            turn.After(ManualProtocol.Interval, ManualMessages.FriendTimeout.Create(_lastToken, member));
        }
    }

    private void TakeAnswer(in Turn<DriverEffects> turn, NodeId member)
    {
        ResetSilence(member, turn.Now);
        _entries[member.Index].Asked = null;
        Retract(turn, member);
        if (_entries[member.Index].ProbeToken != 0)
        {
            Report(turn, member, hasAnswered: true);
        }
    }

    private void Report(in Turn<DriverEffects> turn, NodeId member, bool hasAnswered)
    {
        _entries[member.Index].ProbeToken = 0;
        turn.Send(ManualProtocol.Player, ManualMessages.Report.Create(new FriendReport(member, hasAnswered)));
    }

    private void TakeReport(in Turn<DriverEffects> turn, NodeId friend, FriendReport report)
    {
        var answer = report.HasAnswered ? FriendAnswer.Reached : FriendAnswer.Unreached;
        var rule = report.HasAnswered ? ManualProtocol.Reached : ManualProtocol.Unreached;
        _entries[report.Member.Index].Asked = new FriendInquiry(friend, answer, turn.Now);
        turn.Report(rule.Create(report.Member, from: friend));
        if (report.HasAnswered)
        {
            Retract(turn, report.Member);
        }
    }

    private void Retract(in Turn<DriverEffects> turn, NodeId member)
    {
        if (Believe(turn, member, MemberState.Alive, ManualProtocol.Retracted.Id, Self))
        {
            _entries[member.Index].WasRetracted = true;
        }
    }

    // The token is that of the probe for which a friend waits; 0 for none.
    private record struct Entry(FriendInquiry? Asked, bool WasRetracted, uint ProbeToken);
}
