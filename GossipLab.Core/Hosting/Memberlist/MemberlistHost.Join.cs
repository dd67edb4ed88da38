using System.Threading;
using System.Threading.Tasks;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Core.Hosting.Memberlist;

/// <content>What a <see cref="JoinProcedure"/> changes in the node, and the leave.</content>
public sealed partial class MemberlistHost
{
    // Serf's protocol: supports 2 to 5, speaks 5.
    private static readonly ProtocolVersions Serf = new(2, 5, 5);

    private readonly NodeId _nonMember;
    private readonly TaskCompletionSource<bool> _left;
    private volatile TaskCompletionSource<bool> _joined;
    private volatile bool _isLeaving;
    private bool _isAdmitted;
    private AccusationReader? _accusations;

    /// <summary>Reason why the cluster does not accept the node at present; null if there is none.</summary>
    public string? JoinProblem { get; private set; }

    /// <summary>Waits until another member lists the node as alive, and the members were reported.</summary>
    /// <param name="cancel">Cancels the waiting.</param>
    /// <exception cref="InvalidOperationException">
    /// The node left before it joined. Or a contact answers but does not list the node, which stops trying. Or another
    /// member uses the name: the node continues to try, and after it has joined, the method succeeds.
    /// </exception>
    public Task WaitForJoinAsync(CancellationToken cancel = default) => _joined.Task.WaitAsync(cancel);

    /// <summary>Makes one attempt to join the cluster of a member, in addition to the present one.</summary>
    /// <param name="contact">The host and port of the member.</param>
    /// <param name="cancel">Cancels the attempt.</param>
    /// <returns>Null, or the reason why the contact does not list the node.</returns>
    public async Task<string?> JoinAsync(string contact, CancellationToken cancel = default)
    {
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancel, _loop.Stopping);
        var outcome = await AttemptJoinAsync(_nonMember, contact, either.Token).ConfigureAwait(false);
        if (outcome is JoinAdmission admission)
        {
            await DoAndPublishAsync(() => Admit(_nonMember, admission), cancel).ConfigureAwait(false);
        }

        return (outcome as JoinRefusal)?.Problem;
    }

    /// <summary>
    /// Leaves the cluster, so that the other members list the node as left and not as failed. Completes when the
    /// announcement has spread, or after <see cref="Membership.MembershipOptions.LeaveTimeout"/>.
    /// </summary>
    /// <param name="cancel">Cancels the waiting.</param>
    public async Task LeaveAsync(CancellationToken cancel = default)
    {
        await _loop.DoAsync(BeginLeave, cancel).ConfigureAwait(false);
        await _left.Task.WaitAsync(cancel).ConfigureAwait(false);
    }

    private void Begin()
    {
        _translator.Program = Serf;
        RunTurn((in turn) => _swim.Start(turn, [], last: default, together: false, ToMeta(_options.Meta)));
        foreach (var contact in _options.Contacts)
        {
            if (contact != _options.Address && _book.AddContact(contact) is { IsValid: true } id)
            {
                RunTurn((in turn) => _swim.Join(turn, id, _book.GetOrAddAddress(contact)));
            }
        }

        if (!_swim.IsJoining)
        {
            NoteJoined();
        }

        TickContact();
    }

    private Task<JoinOutcome> AttemptJoinAsync(NodeId contact, string address, CancellationToken cancel) =>
        new JoinProcedure(_options, _transport, _time, address, cancel)
            .RunAsync(list => _loop.AskAsync(() => CreateJoinRequest(contact, list), cancel));

    // If it fails, the membership repeats the request.
    private async Task RequestJoinAsync(NodeId contact, string address)
    {
        var outcome = await AttemptJoinAsync(contact, address, _loop.Stopping).ConfigureAwait(false);
        await _loop.PostAsync(outcome is JoinAdmission admission
            ? () => Admit(contact, admission) : () => Refuse((JoinRefusal)outcome), default).ConfigureAwait(false);
    }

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
            _translator.Program = member.Versions.Span[4] == 0 ? default : Serf;
        }

        if (list.Members.FirstOrDefault(member => member.Name == Name) is { State: not MemberState.Alive } own
            && !JoinProcedure.IsAtOtherAddress(own, _options.Address))
        {
            // The node refutes the record of its previous run. Otherwise the contact would ignore the request.
            Receive(contact, Message.SyncReply(_translator.ReadList([own]), joins: false));
        }

        return new PushPullMessage(IsJoin: true, ListMembers(), State());
    }

    private void Admit(NodeId contact, JoinAdmission admission)
    {
        if (_options.Membership is null && (!_isAdmitted || _peers.IsOnlyMember))
        {
            _swim.Options = Protocol(ClusterProgram.Of(admission.Proof).MemberOptions);
        }

        var isNew = _swim.IsJoining || contact == _nonMember;
        TakeAnswer(contact, admission.Request, admission.Answer);
        if (isNew && !_swim.IsJoining && !_isLeaving)
        {
            NoteJoined();
        }
    }

    private void NoteJoined()
    {
        JoinProblem = null;
        _isAdmitted = true;
        _accusations ??= new AccusationReader(Name, _loop.Timers.Now, _swim.Incarnation.Number);
        if (IsSerf)
        {
            _serf.Join();
        }

        // The name was in use before.
        if (_joined.Task.IsFaulted)
        {
            _joined = _loop.CreateSource<bool>();
        }

        _afterBatch.Add(_joined);
    }

    private void Refuse(JoinRefusal refusal)
    {
        if (!_swim.IsJoining || _isLeaving)
        {
            return; // Another contact has accepted the node, or it has given up.
        }

        if (refusal.Problem != JoinProblem)
        {
            JoinProblem = refusal.Problem;
            JoinRefused?.Invoke(refusal.Problem);
        }

        if (refusal.Failure == JoinFailure.Final)
        {
            _isLeaving = true;
            RunTurn((in turn) => _swim.Leave(turn));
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
            _joined = _loop.CreateSource<bool>();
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

        if (IsSerf)
        {
            _serf.Leave(spread: () => RunTurn((in turn) => _swim.Leave(turn)));
        }
        else
        {
            RunTurn((in turn) => _swim.Leave(turn));
        }
    }

    private void NoteAccusation(MemberlistMessage message)
    {
        if (!_isLeaving && _accusations?.Read(message, _loop.Timers.Now) is { } accusation)
        {
            Accused?.Invoke(accusation);
        }
    }
}
