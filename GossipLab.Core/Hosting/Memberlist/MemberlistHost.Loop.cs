using System.Text;
using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Core.Hosting.Memberlist;

/// <content>The loop: handles inputs and timers, and reports events.</content>
public sealed partial class MemberlistHost
{
    private readonly List<NodeEvent> _events = [];

    // The answer to the stream that is being handled.
    private MemberlistMessage? _answer;

    private delegate void TurnAct(in Turn<Effects> turn);

    private static MembershipOptions Protocol(MembershipOptions options) => options with
    {
        MaxMembers = MemberlistCodec.MaxMembers,
        Rejoin = true,

        // With memberlist's 100 %, nacks arrive too late with its LAN settings.
        NackAtShareOfTimeout = Ratio.Percent(80),
    };

    private void RunTurn(TurnAct act)
    {
        var effects = new Effects(this);
        act(new Turn<Effects>(AddressBook.Self, _loop.Timers.Now, _random, ref effects));
    }

    private void Fire(Timer timer) =>
        RunTurn(timer.Kind == TimerKind.ValueTick ? SpreadSerf : (in turn) => _swim.Fire(turn, timer));

    private void CancelWaiting()
    {
        _joined.TrySetCanceled();
        _left.TrySetCanceled();
    }

    private static MemberMeta ToMeta(ReadOnlyMemory<byte> meta) =>
        new(meta.IsEmpty ? null : Encoding.Latin1.GetString(meta.Span));

    private void Publish()
    {
        if (_events.Exists(what => what.Kind is NodeEventKind.BeliefChanged or NodeEventKind.Self)
            || Members.Count == 0)
        {
            Members = ListMembers();
        }

        foreach (var what in _events)
        {
            EventReported?.Invoke(HostEvent.Of(what, _book, _time));
        }

        _events.Clear();
        _book.RemoveUnused();
    }

    private ListedMember[] ListMembers()
    {
        var members = new List<ListedMember>(_swim.Roster.Count);
        for (var place = 0; place < _swim.Roster.PlaceCount; place++)
        {
            if (Find(_swim.Roster[place]) is { } member)
            {
                members.Add(member);
            }
        }

        return [.. members];
    }

    private ListedMember? Find(NodeId id)
    {
        if (!_swim.TryFind(id, out var member))
        {
            return null;
        }

        var listed = _translator.ToListed(member.ToUpdate(AddressBook.Self));
        return listed with { State = StateOf(listed.Name, listed.State) };
    }

    // The death of a member that said that it leaves is no failure, whoever reports it.
    private MemberState StateOf(string member, MemberState state) =>
        state == MemberState.Dead && _serf.IsLeaving(member) ? MemberState.Left : state;

    private void NoteLeave(string member)
    {
        var id = _book.Find(member);
        if (_swim.TryFind(id, out var known) && known.State == MemberState.Dead)
        {
            _events.Add(NodeEvent.OfBelief(Rule.LeftAccepted, MemberUpdate.Dead(id, known.Incarnation, id)));
        }
    }

    private void Report(in NodeEvent what)
    {
        // A reconnect needs the address of a failed member long after it was removed from the table.
        if (what.Kind == NodeEventKind.BeliefChanged)
        {
            _book.SetAddress(what.Subject, _swim.AddressOf(what.Subject));
        }

        var name = _book.NameOf(what.Subject) ?? "";
        if (what.Rule is Rule.AliveJoined or Rule.AliveRevives)
        {
            _serf.NoteAlive(name);
        }

        _events.Add(what with
        {
            Subject = Known(what.Subject),
            From = Known(what.From),
            State = StateOf(name, what.State),
        });
        if (what.Rule == Rule.LeaveSpread)
        {
            _left.TrySetResult();
        }
    }

    private NodeId Known(NodeId id) => id == _nonMember ? NodeId.None : id;

    /// <summary>The side effects of the protocol.</summary>
    private readonly struct Effects(MemberlistHost host) : IEffects
    {
        public void Send(NodeId to, in Message message) => host.Dispatch(to, message);

        public void After(TimeSpan delay, in Timer timer) => host._loop.Timers.Add(delay, timer);

        public void Report(in NodeEvent what) => host.Report(what);
    }
}
