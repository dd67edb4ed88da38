using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Hosting.Memberlist;

/// <summary>
/// Collects the events of a batch, as users see them: SWIM's beliefs, corrected by what Serf knows about leaves.
/// </summary>
internal sealed class MemberEvents(HostedMember self)
{
    private readonly List<NodeEvent> _events = [];

    /// <summary>Called at once when the leave of the member itself has spread.</summary>
    public required Action LeaveSpread { get; init; }

    /// <summary>Handles an event of SWIM.</summary>
    public void Add(in NodeEvent what)
    {
        var name = self.Book.NameOf(what.Subject) ?? "";
        switch (what.Rule)
        {
            case Rule.AliveJoined or Rule.AliveRevives:
                self.Serf.Member.NoteAlive(name);
                break;
            case Rule.MemberReaped:
                self.Swim.QueuedUpdates?.Remove(what.Subject); // Another member can get its number.
                break;
            case Rule.ProbeAcked or Rule.ProbeStreamAcked:
                self.Contact.NoteAnswer();
                break;
            case Rule.LeaveSpread:
                LeaveSpread();
                break;
            case Rule.AliveConflict:
                self.Drop(DropReason.NameConflict, $"\"{name}\" is listed at {self.AddressOf(what.Subject)}");
                break;
            case Rule.MessageRefused:
                self.Drop(DropReason.MemberRefused, "a member has incompatible protocol versions, or too many tags");
                break;
        }

        var state = self.StateOf(name, what.State);
        _events.Add(what with { Subject = Known(what.Subject), From = Known(what.From), State = state });
        if (what.Kind != NodeEventKind.BeliefChanged)
        {
            return;
        }

        // A reconnect needs the address of a failed member long after it was removed from the table.
        self.Book.SetAddress(what.Subject, self.Swim.AddressOf(what.Subject));
        if (state == MemberState.Left && what.Rule != Rule.MemberReaped)
        {
            self.Swim.ForgetFailed(what.Subject);
            NotePruned(name, what);
        }
    }

    /// <summary>Handles the intention of a member to leave, which Serf has received.</summary>
    public void NoteLeave(string member, bool wasLeaving)
    {
        var id = self.Book.Find(member);
        self.Swim.ForgetFailed(id);
        if (self.Swim.TryFind(id, out var known) && known.IsGone)
        {
            var left = NodeEvent.OfBelief(Rule.LeftAccepted, MemberUpdate.Dead(id, known.Incarnation, id));
            if (known.State == MemberState.Dead && !wasLeaving)
            {
                _events.Add(left);
            }

            NotePruned(member, left);
        }
    }

    /// <summary>Passes on the collected events, with names instead of numbers.</summary>
    public void Publish(Action<HostEvent> handler)
    {
        foreach (var what in _events)
        {
            handler(HostEvent.Of(what, self.Book, self.Time));
        }

        _events.Clear();
    }

    // SWIM keeps the record for its usual time, so that old gossip does not revive the member.
    private void NotePruned(string member, in NodeEvent left)
    {
        if (self.Serf.Member.IsPruned(member))
        {
            _events.Add(left with { Rule = Rule.MemberReaped, State = MemberState.Left });
        }
    }

    private NodeId Known(NodeId id) => id == self.NonMember ? NodeId.None : id;
}
