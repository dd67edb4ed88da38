using System.Threading;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Hosting;

/// <summary>Whether a node knows the current value.</summary>
internal enum OwnValueStatus
{
    /// <summary>The node serves its value.</summary>
    Known,

    /// <summary>
    /// The node is new or was down, and members may have a newer value. A write at this time could get a generation
    /// that is already used up, and would be lost. Writes therefore wait.
    /// </summary>
    Unconfirmed,

    /// <summary>The disk lost acknowledged states. The node neither serves nor sends a value.</summary>
    Lost,
}

/// <summary>
/// After its start, a node asks the members for their value. Writes wait for the answers. Before its end, the node
/// sends them its own.
/// </summary>
internal sealed class CatchUp(HostedNode hosted, StoreLoadResult found)
{
    private const int MaxAskedMembers = 16;

    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);

    private readonly Queue<Action> _waitingSets = new();
    private readonly HashSet<NodeId> _answered = [];
    private Instant _waitsSince;
    private Instant _askAgainAt;
    private uint _nextAsked;
    private int _othersWhenAsked;

    public OwnValueStatus Status { get; private set; } = FirstStatus(hosted.Options, found);

    /// <summary>Whether the node has accepted the value of a message in this batch.</summary>
    public bool WasTold { get; private set; }

    /// <summary>Whether the node knows enough about the value of the cluster to set a new one.</summary>
    public bool AllowsSets => Status != OwnValueStatus.Lost && CanDecideSets;

    /// <summary>Whether <see cref="TakeWaitingSet"/> has a result.</summary>
    public bool HasDecidableSets => _waitingSets.Count > 0 && CanDecideSets;

    private bool HasWaited => hosted.Now >= _waitsSince + hosted.Options.MaxCatchUp;

    private bool CanDecideSets => Status == OwnValueStatus.Known || HasWaited;

    /// <summary>Notes a message that the node has handled.</summary>
    public void NoteReceived(NodeId from, in Message message)
    {
        // A value that is out of bounds was not accepted. An initial value does not replace the lost state.
        var told = message.Value.Generation;
        var isTold = message.CarriesValue && told <= hosted.Node.Store.Current.Generation
            && (Status != OwnValueStatus.Lost || told > Generation.Zero);
        WasTold |= isTold;

        // Only an answer shows what a member holds now. Other messages may have waited in its queue during the restart.
        if (isTold && message.Kind == MessageKind.PullReply && _askAgainAt > Instant.Zero
            && _answered.Count < MaxAskedMembers)
        {
            _answered.Add(from);
        }
    }

    /// <summary>Updates the status at the end of a batch, and asks the members whose answer is missing.</summary>
    /// <param name="isSaved">False if the changes of the batch were undone.</param>
    public void EndBatch(bool isSaved)
    {
        if (!isSaved)
        {
            _answered.Clear(); // Their value was undone.
        }

        if (Status == OwnValueStatus.Lost && WasTold && isSaved)
        {
            Status = OwnValueStatus.Unconfirmed;
            _waitsSince = hosted.Now;
        }

        if (Status == OwnValueStatus.Unconfirmed && (HasWaited || HaveMembersAnswered()))
        {
            Status = OwnValueStatus.Known;
        }

        WasTold = false;
        AskMembers();
    }

    /// <summary>Runs a set now, or keeps it for <see cref="TakeWaitingSet"/>.</summary>
    public void WhenCaughtUp(Action set, CancellationToken cancel)
    {
        if (CanDecideSets || _waitingSets.Count == NodeHost.MaxWaiting)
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

    /// <summary>Returns a set whose waiting has ended; null if there is none.</summary>
    public Action? TakeWaitingSet() => CanDecideSets && _waitingSets.TryDequeue(out var set) ? set : null;

    /// <summary>Sends the value to some members, because the process may end before the next gossip round.</summary>
    public void HandOverValue()
    {
        var store = hosted.Node.Store;
        if (!store.IsWritten)
        {
            return;
        }

        var roster = hosted.Node.Roster;
        var members = Enumerable.Range(0, roster.PlaceCount).Select(place => roster[place])
            .Where(member => member != AddressBook.Self && roster.IsLive(member));
        foreach (var member in members.Take(MaxAskedMembers))
        {
            hosted.Output.Messages.Add((member, Message.Push(store.Siblings[0])));
        }
    }

    private static OwnValueStatus FirstStatus(NodeHostOptions options, StoreLoadResult found)
    {
        if (found.LostStates > 0)
        {
            return OwnValueStatus.Lost;
        }

        var expectsMembers = options.Contacts.Any(contact => contact != options.Address)
            || options.MemberFile is { Loaded.Count: > 0 };
        return expectsMembers && options.MaxCatchUp > TimeSpan.Zero ? OwnValueStatus.Unconfirmed : OwnValueStatus.Known;
    }

    // One answer is not enough: it may come from a member that has just started, too.
    private bool HaveMembersAnswered()
    {
        var roster = hosted.Node.Roster;
        for (var place = 0; place < roster.PlaceCount; place++)
        {
            if (roster.IsLive(roster[place]) && OwesAnswer(roster[place]))
            {
                return _answered.Count == MaxAskedMembers;
            }
        }

        return _answered.Count > 0 && hosted.Node.Swim is not { IsVerifying: true };
    }

    private bool OwesAnswer(NodeId member) => member != AddressBook.Self && !_answered.Contains(member);

    private void AskMembers()
    {
        // The first members are asked as soon as they are known.
        var roster = hosted.Node.Roster;
        var others = Math.Min(roster.Count - 1, MaxAskedMembers);
        if (Status == OwnValueStatus.Known || (hosted.Now < _askAgainAt && others == _othersWhenAsked))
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
                hosted.Output.Messages.Add((member, Message.Pull()));
                _askAgainAt = hosted.Now + RetryInterval;
                asked++;
            }
        }
    }
}
