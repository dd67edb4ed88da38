using System.Threading.Tasks;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Core.Hosting.Memberlist;

/// <content>
/// The join. Before the node announces itself, it reads the member list of the contact: it must announce the same
/// program as the others, and its name must be free.
/// </content>
public sealed partial class MemberlistHost
{
    // Serf's protocol: supports 2 to 5, speaks 5.
    private static readonly ProtocolVersions Serf = new(2, 5, 5);

    private static readonly PushPullMessage Question = new(IsJoin: false, [], default);

    private readonly NodeId _nonMember;
    private volatile bool _hasJoined;

    private enum JoinFailure
    {
        // Callers continue to wait.
        Temporary,

        // Callers get an error, and the node continues to try.
        NameInUse,

        // Callers get an error, and the node stops.
        Final,
    }

    /// <summary>Reason why the cluster does not accept the node at present; null if there is none.</summary>
    public string? JoinProblem { get; private set; }

    /// <summary>Called in the loop with each new <see cref="JoinProblem"/>. The handler must be fast.</summary>
    public Action<string>? JoinRefused { get; set; }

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
    }

    private void NoteJoined()
    {
        (JoinProblem, _hasJoined) = (null, true);
        if (IsSerf)
        {
            _serf.Join();
            ScheduleSerfTick();
        }

        if (!_joined.TrySetResult())
        {
            // The name was in use before.
            _joined = new TaskCompletionSource();
            _joined.SetResult();
        }
    }

    // If it fails, the membership repeats the request.
    private async Task JoinAsync(NodeId contact, string address)
    {
        if (await ReadListAsync(address).ConfigureAwait(false) is not { } list)
        {
            return;
        }

        var own = list.Members.FirstOrDefault(member => member.Name == Name);
        if (own is null || await TryFreeNameAsync(address, own).ConfigureAwait(false))
        {
            await RequestAdmissionAsync(contact, address, list).ConfigureAwait(false);
        }
    }

    private async Task<PushPullMessage?> ReadListAsync(string address)
    {
        if (await _transport.AskAsync(address, Question, _loop.Stopping)
            .ConfigureAwait(false) is not PushPullMessage list)
        {
            Refuse($"{address} does not answer, has another key or label, or is this member itself.");
            return null;
        }

        if (list.Members is [var only] && only.Name == Name && AddressOf(only) == _options.Address)
        {
            Refuse($"{address} is this member itself.");
            return null;
        }

        return list;
    }

    private void Refuse(string problem, JoinFailure failure = JoinFailure.Temporary) => _loop.TryPost(() =>
    {
        if (!_swim.IsJoining)
        {
            return; // Another contact has accepted the node.
        }

        if (problem != JoinProblem)
        {
            JoinProblem = problem;
            JoinRefused?.Invoke(problem);
        }

        if (failure == JoinFailure.Final && !_hasJoined)
        {
            RunTurn((in turn) => _swim.Leave(turn));
            _joined = _joined.Task.IsCompleted ? new TaskCompletionSource() : _joined; // The name was in use before.
        }

        if (failure != JoinFailure.Temporary)
        {
            _joined.TrySetException(new InvalidOperationException(problem));
        }
    });

    private void NoteProgram(PushPullMessage list)
    {
        if (list.Members.FirstOrDefault(member => member.Versions.Length == 6) is { } member)
        {
            // Programs without a protocol of their own announce 0 as its highest version.
            _translator.Program = member.Versions.Span[4] == 0 ? default : Serf;
        }
    }

    // After a crash, the cluster keeps the name for the old address. When it lists the old record as dead, the node
    // makes that record leave: only then may the name have another address. A dead member cannot leave, so it returns
    // first.
    private async Task<bool> TryFreeNameAsync(string contact, ListedMember own)
    {
        var old = AddressOf(own);
        if (own.State == MemberState.Left || old is null || old == _options.Address)
        {
            return true;
        }

        if (await _transport.AskAsync(old, new PingMessage(Name, 1, Source: null), _loop.Stopping).ConfigureAwait(false)
            is AckMessage)
        {
            Refuse($"The name \"{Name}\" is in use by the member at {old}.", JoinFailure.NameInUse);
            return false;
        }

        if (own.State != MemberState.Dead)
        {
            // The cluster may reach the owner even if this node does not.
            Refuse(
                $"The name \"{Name}\" belongs to the member at {old} until the cluster lists that one as failed.");
            return false;
        }

        var returned = own with { State = MemberState.Alive, Incarnation = own.Incarnation + 1 };
        foreach (var step in (ListedMember[])[returned, returned with { State = MemberState.Left }])
        {
            await _transport.AskAsync(contact, new PushPullMessage(IsJoin: false, [step], default), _loop.Stopping)
                .ConfigureAwait(false);
        }

        return true;
    }

    private static string? AddressOf(ListedMember member) => MemberlistTranslator.ToText(member.Address, member.Port);
}
