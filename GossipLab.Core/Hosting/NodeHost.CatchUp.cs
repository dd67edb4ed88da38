using System.Threading;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Hosting;

/// <content>
/// After its start, the node asks the members for their value. Writes wait for the answers. Before its end, the node
/// sends them its own.
/// </content>
public sealed partial class NodeHost
{
    private const int MaxAskedMembers = 16;

    private readonly Queue<Action> _waitingSets = new();
    private readonly HashSet<NodeId> _answered = [];
    private Instant _waitsSince;
    private Instant _askAgainAt;
    private uint _nextAsked;
    private int _othersWhenAsked;

    private bool HasWaited => Now >= _waitsSince + _options.MaxCatchUp;

    private bool CanDecideSets => _status == OwnValueStatus.Known || HasWaited;

    // One answer is not enough: it may come from a member that has just started, too.
    private bool HaveMembersAnswered()
    {
        var roster = _node.Roster;
        for (var place = 0; place < roster.PlaceCount; place++)
        {
            if (roster.IsLive(roster[place]) && OwesAnswer(roster[place]))
            {
                return _answered.Count == MaxAskedMembers;
            }
        }

        return _answered.Count > 0 && _node.Swim is not { IsVerifying: true };
    }

    private bool OwesAnswer(NodeId member) => member != AddressBook.Self && !_answered.Contains(member);

    private void AskMembers()
    {
        // The first members are asked as soon as they are known.
        var roster = _node.Roster;
        var others = Math.Min(roster.Count - 1, MaxAskedMembers);
        if (_status == OwnValueStatus.Known || (Now < _askAgainAt && others == _othersWhenAsked))
        {
            return;
        }

        _othersWhenAsked = others;
        var asked = 0;
        for (var place = 0; place < roster.PlaceCount && asked < MaxAskedMembers; place++)
        {
            var member = roster[(int)(_nextAsked++ % (uint)roster.PlaceCount)];
            if (member.IsValid && OwesAnswer(member))
            {
                _outbox.Add((member, Message.Pull()));
                _askAgainAt = Now + RetryInterval;
                asked++;
            }
        }
    }

    // The process may end before the next gossip round.
    private void HandOverValue()
    {
        var roster = _node.Roster;
        var members = Enumerable.Range(0, roster.PlaceCount).Select(place => roster[place])
            .Where(member => member != AddressBook.Self && roster.IsLive(member));
        foreach (var member in members.Take(_node.Store.IsWritten ? MaxAskedMembers : 0))
        {
            _outbox.Add((member, Message.Push(_node.Store.Siblings[0])));
        }
    }

    private void WhenCaughtUp(Action set, CancellationToken cancel)
    {
        if (CanDecideSets || _waitingSets.Count == MaxWaiting)
        {
            set();
            return;
        }

        _waitingSets.Enqueue(() =>
        {
            // If the caller canceled, the value must not be set later.
            if (!cancel.IsCancellationRequested)
            {
                set();
            }
        });
    }
}
