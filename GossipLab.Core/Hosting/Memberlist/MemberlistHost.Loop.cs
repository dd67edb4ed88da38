using System.Text;
using System.Threading.Tasks;
using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Core.Hosting.Memberlist;

/// <content>The loop: handles inputs and timers, and reports events.</content>
public sealed partial class MemberlistHost
{
    // The simulator spreads its value with this kind of timer. Here, the tokens tell its uses apart.
    private static readonly Timer ContactTimer = Timer.Of(TimerKind.ValueTick, 1);

    private readonly List<NodeEvent> _events = [];

    // Callers that expect to see what the batch has changed.
    private readonly List<TaskCompletionSource<bool>> _afterBatch = [];

    // The answer to the stream that is being handled.
    private MemberlistMessage? _answer;
    private bool _hasLostContact;

    private delegate void TurnAct(in Turn<Effects> turn);

    /// <summary>Returns all listed members. Call only from a handler.</summary>
    internal ListedMember[] ListMembers() =>
    [
        .. Enumerable.Range(0, _swim.Roster.PlaceCount).Select(place => Find(_swim.Roster[place]))
            .OfType<ListedMember>(),
    ];

    private static MembershipOptions Protocol(MembershipOptions options) => options with
    {
        MaxMembers = MaxNames,
        Rejoin = true,

        // With memberlist's 100 %, nacks arrive too late with its LAN settings.
        NackAtShareOfTimeout = Ratio.Percent(80),
    };

    private static MemberMeta ToMeta(ReadOnlyMemory<byte> meta) =>
        new(meta.IsEmpty ? null : Encoding.Latin1.GetString(meta.Span));

    private void RunTurn(TurnAct act)
    {
        var effects = new Effects(this);
        act(new Turn<Effects>(AddressBook.Self, _loop.Timers.Now, _random, ref effects));
    }

    private void Fire(Timer timer)
    {
        if (timer == ContactTimer)
        {
            TickContact();
        }
        else if (timer == SerfGossip.GossipTimer)
        {
            _serf.Tick();
        }
        else
        {
            RunTurn((in turn) => _swim.Fire(turn, timer));
        }
    }

    private void TickContact()
    {
        _loop.Timers.Add(_swim.Options.ProbeInterval, ContactTimer);
        if (!_isAdmitted || _isLeaving)
        {
            return;
        }

        _contact.Tick();
        if (_hasLostContact == _contact.IsInContact)
        {
            _hasLostContact = !_hasLostContact;
            ContactChanged?.Invoke(!_hasLostContact);
        }
    }

    private void CancelWaiting()
    {
        _joined.TrySetCanceled();
        _left.TrySetCanceled();
    }

    private void Publish()
    {
        ForgetOldest();
        foreach (var what in _events)
        {
            EventReported?.Invoke(HostEvent.Of(what, _book, _time));
        }

        _events.Clear();
        _book.RemoveUnused();
        _serf.SendWaiting(_contact.IsAnswered);
        _afterBatch.ForEach(waiting => waiting.TrySetResult(true));
        _afterBatch.Clear();
    }

    // A quarter more than necessary is removed, so that not every batch has to sort.
    private void ForgetOldest()
    {
        if (_swim.CountOf(MemberState.Dead) + _swim.CountOf(MemberState.Left) > MaxGone)
        {
            RunTurn((in turn) => _swim.KeepNewestGone(turn, MaxGone * 3 / 4));
        }

        if (_swim.FailedCount is > MaxFailed and var failed)
        {
            _swim.KeepNewestFailed(MaxFailed * 3 / 4);
            Drop(DropReason.FailedMembersForgotten,
                $"{failed} members have failed; the oldest {failed - _swim.FailedCount} are no longer asked to return");
        }
    }

    private ListedMember? Find(NodeId id) =>
        _peers.Find(id) is { } listed ? listed with { State = StateOf(listed.Name, listed.State) } : null;

    // The death of a member that said that it leaves is no failure, whoever reports it.
    private MemberState StateOf(string member, MemberState state) =>
        state == MemberState.Dead && _serf.Member.IsLeaving(member) ? MemberState.Left : state;

    private void NoteLeave(string member, bool wasLeaving)
    {
        var id = _book.Find(member);
        _swim.ForgetFailed(id);
        if (_swim.TryFind(id, out var known) && known.IsGone)
        {
            var left = NodeEvent.OfBelief(Rule.LeftAccepted, MemberUpdate.Dead(id, known.Incarnation, id));
            if (known.State == MemberState.Dead && !wasLeaving)
            {
                _events.Add(left);
            }

            NotePruned(member, left);
        }
    }

    // SWIM keeps the record for its usual time, so that old gossip does not revive the member.
    private void NotePruned(string member, in NodeEvent left)
    {
        if (_serf.Member.IsPruned(member))
        {
            _events.Add(left with { Rule = Rule.MemberReaped, State = MemberState.Left });
        }
    }

    private void Report(in NodeEvent what)
    {
        var name = _book.NameOf(what.Subject) ?? "";
        switch (what.Rule)
        {
            case Rule.AliveJoined or Rule.AliveRevives:
                _serf.Member.NoteAlive(name);
                break;
            case Rule.MemberReaped:
                _swim.QueuedUpdates?.Remove(what.Subject); // Another member can get its number.
                break;
            case Rule.ProbeAcked or Rule.ProbeStreamAcked:
                _contact.NoteAnswer();
                break;
            case Rule.LeaveSpread:
                _afterBatch.Add(_left);
                break;
            case Rule.AliveConflict:
                Drop(DropReason.NameConflict, $"\"{name}\" is listed at {AddressOf(what.Subject)}");
                break;
            case Rule.MessageRefused:
                Drop(DropReason.MemberRefused, "a member has incompatible protocol versions, or too many tags");
                break;
        }

        var state = StateOf(name, what.State);
        _events.Add(what with { Subject = Known(what.Subject), From = Known(what.From), State = state });
        if (what.Kind != NodeEventKind.BeliefChanged)
        {
            return;
        }

        // A reconnect needs the address of a failed member long after it was removed from the table.
        _book.SetAddress(what.Subject, _swim.AddressOf(what.Subject));
        if (state == MemberState.Left && what.Rule != Rule.MemberReaped)
        {
            _swim.ForgetFailed(what.Subject);
            NotePruned(name, what);
        }
    }

    private NodeId Known(NodeId id) => id == _nonMember ? NodeId.None : id;

    private void Drop(DropReason reason, string detail) => Dropped?.Invoke(reason, detail);

    /// <summary>The side effects of the protocol.</summary>
    private readonly struct Effects(MemberlistHost host) : IEffects
    {
        public void Send(NodeId to, in Message message) => host.Dispatch(to, message);

        public void After(TimeSpan delay, in Timer timer) => host._loop.Timers.Add(delay, timer);

        public void Report(in NodeEvent what) => host.Report(what);
    }
}
