using System.Threading;
using System.Threading.Tasks;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Core.Hosting.Memberlist;

/// <summary>
/// The way of a member into and out of its cluster: what a <see cref="JoinProcedure"/> changes in it, what others
/// accuse it of, and its leave.
/// </summary>
internal sealed class Participation(HostedMember self, MessageReceiver receiver, BatchWaiters waiters)
{
    // Serf's protocol: supports 2 to 5, speaks 5.
    private static readonly ProtocolVersions Serf = new(2, 5, 5);

    private readonly TaskCompletionSource<bool> _left = self.Loop.CreateSource<bool>();
    private volatile TaskCompletionSource<bool> _joined = self.Loop.CreateSource<bool>();
    private volatile bool _isLeaving;
    private bool _isAdmitted;
    private AccusationReader? _accusations;

    /// <summary>Called with each new <see cref="Problem"/>.</summary>
    public required Action<string> Refused { get; init; }

    /// <summary>Called when the member learns that others suspected it or declared it dead.</summary>
    public required Action<Accusation> Accused { get; init; }

    /// <summary>Reason why the cluster does not accept the member at present; null if there is none.</summary>
    public string? Problem { get; private set; }

    /// <summary>Completes when the member has joined, and fails with the reason why it cannot.</summary>
    public Task Joined => _joined.Task;

    public bool IsLeaving => _isLeaving;

    /// <summary>Whether the member was admitted and does not leave.</summary>
    public bool IsMember => _isAdmitted && !_isLeaving;

    /// <summary>Starts SWIM, and lets it ask the contacts.</summary>
    public void Begin()
    {
        self.Translator.Program = Serf;
        self.Start();
        foreach (var contact in self.Options.Contacts)
        {
            if (contact != self.Options.Address && self.Book.AddContact(contact) is { IsValid: true } id)
            {
                self.RunTurn((in turn) => self.Swim.Join(turn, id, self.Book.GetOrAddAddress(contact)));
            }
        }

        if (!self.Swim.IsJoining)
        {
            NoteJoined();
        }
    }

    /// <summary>Makes one more attempt to join, and returns why it has failed, or null.</summary>
    public async Task<string?> JoinAsync(string contact, CancellationToken cancel)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancel, self.Loop.Stopping);
        var outcome = await AttemptJoinAsync(self.NonMember, contact, expected: null, either.Token)
            .ConfigureAwait(false);
        if (outcome is JoinAdmission admission)
        {
            await waiters.DoAsync(() => Admit(self.NonMember, admission), cancel).ConfigureAwait(false);
        }

        return (outcome as JoinRefusal)?.Problem;
    }

    /// <summary>Makes an attempt to join for SWIM, which repeats the request if it fails.</summary>
    public async Task RequestJoinAsync(NodeId contact, string address)
    {
        var outcome = await AttemptJoinAsync(contact, address, expected: null, self.Loop.Stopping)
            .ConfigureAwait(false);
        Action take = outcome is JoinAdmission admission
            ? () => Admit(contact, admission)
            : () => Refuse((JoinRefusal)outcome);
        await self.Loop.PostAsync(take, default).ConfigureAwait(false);
    }

    /// <summary>Makes an attempt to join at a member of the previous run. A refusal changes nothing.</summary>
    public async Task RejoinAsync(RememberedMember member)
    {
        var outcome = await AttemptJoinAsync(self.NonMember, member.Address, member, self.Loop.Stopping)
            .ConfigureAwait(false);
        if (outcome is JoinAdmission admission)
        {
            await self.Loop.PostAsync(() => Admit(self.NonMember, admission), default).ConfigureAwait(false);
        }
    }

    public async Task LeaveAsync(CancellationToken cancel)
    {
        await self.Loop.DoAsync(BeginLeave, cancel).ConfigureAwait(false);
        await _left.Task.WaitAsync(cancel).ConfigureAwait(false);
    }

    public void NoteLeaveSpread() => waiters.Add(_left);

    public void NoteAccusation(MemberlistMessage message)
    {
        if (!_isLeaving && _accusations?.Read(message, self.Loop.Timers.Now) is { } accusation)
        {
            Accused(accusation);
        }
    }

    public void CancelWaiting()
    {
        _joined.TrySetCanceled();
        _left.TrySetCanceled();
    }

    private Task<JoinOutcome> AttemptJoinAsync(
        NodeId contact, string address, RememberedMember? expected, CancellationToken cancel) =>
        new JoinProcedure(self.Options, self.Transport, self.Time, address, cancel) { Expected = expected }
            .RunAsync(list => self.Loop.AskAsync(() => CreateJoinRequest(contact, list), cancel));

    private PushPullMessage? CreateJoinRequest(NodeId contact, PushPullMessage list)
    {
        if (_isLeaving)
        {
            return null;
        }

        NoteAccusation(list);
        if (list.Members.FirstOrDefault(member => member.Versions.Length == 6) is { } member)
        {
            // Programs without a protocol of their own announce 0 as its highest version.
            self.Translator.Program = member.Versions.Span[4] == 0 ? default : Serf;
        }

        if (list.Members.FirstOrDefault(member => member.Name == self.Name) is { State: not MemberState.Alive } own
            && !JoinProcedure.IsAtOtherAddress(own, self.Options.Address))
        {
            // The node refutes the record of its previous run. Otherwise the contact would ignore the request.
            self.Receive(contact, Message.SyncReply(self.Translator.ReadList([own]), joins: false));
        }

        return new PushPullMessage(IsJoin: true, self.ListMembers(), self.SerfState());
    }

    private void Admit(NodeId contact, JoinAdmission admission)
    {
        if (self.Options.Membership is null && (!_isAdmitted || self.Peers.IsOnlyMember))
        {
            self.Adopt(ClusterProgram.Of(admission.Proof).MemberOptions);
        }

        var isNew = self.Swim.IsJoining || contact == self.NonMember;
        receiver.TakeAnswer(contact, admission.Request, admission.Answer);
        if (isNew && !self.Swim.IsJoining && !_isLeaving)
        {
            NoteJoined();
        }
    }

    private void NoteJoined()
    {
        Problem = null;
        _isAdmitted = true;
        _accusations ??= new AccusationReader(self.Name, self.Loop.Timers.Now, self.Swim.Incarnation.Number);
        if (self.IsSerf)
        {
            self.Serf.Join();
        }

        // The name was in use before.
        if (_joined.Task.IsFaulted)
        {
            _joined = self.Loop.CreateSource<bool>();
        }

        waiters.Add(_joined);
    }

    private void Refuse(JoinRefusal refusal)
    {
        if (!self.Swim.IsJoining || _isLeaving)
        {
            return; // Another contact has accepted the node, or it has given up.
        }

        if (refusal.Problem != Problem)
        {
            Problem = refusal.Problem;
            Refused(refusal.Problem);
        }

        if (refusal.Failure == JoinFailure.Final)
        {
            _isLeaving = true;
            self.Leave();
        }

        if (refusal.Failure != JoinFailure.Temporary)
        {
            FailJoin(refusal.Problem);
        }
    }

    private void FailJoin(string problem)
    {
        // An earlier reason is replaced.
        if (_joined.Task.IsFaulted)
        {
            _joined = self.Loop.CreateSource<bool>();
        }

        _joined.TrySetException(new InvalidOperationException(problem));
    }

    // Serf's members list a node as left only if they know its intention before its death.
    private void BeginLeave()
    {
        if (_isLeaving)
        {
            return;
        }

        _isLeaving = true;
        if (!_isAdmitted)
        {
            FailJoin("The member left before it had joined a cluster.");
        }

        if (self.IsSerf)
        {
            self.Serf.Leave(spread: self.Leave);
        }
        else
        {
            self.Leave();
        }
    }
}
