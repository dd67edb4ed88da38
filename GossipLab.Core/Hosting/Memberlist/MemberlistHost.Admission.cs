using System.Threading.Tasks;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Core.Hosting.Memberlist;

/// <content>
/// The proof of a join. memberlist answers a request before its program accepts or refuses the sender, so only a later
/// member list shows the outcome. Until then the node does not take over the members: it probes and accuses nobody.
/// </content>
public sealed partial class MemberlistHost
{
    // The contact merges a request after it has answered, and a host name can lead to another member each time.
    private static readonly int[] PausesBeforeRequestsMs = [0, 100, 400, 1_600];

    // If the contact stops answering, or lists the name at another address, the membership repeats the join.
    private async Task RequestAdmissionAsync(NodeId contact, string address, PushPullMessage list)
    {
        foreach (var pause in PausesBeforeRequestsMs)
        {
            await Task.Delay(TimeSpan.FromMilliseconds(pause), _time, _loop.Stopping).ConfigureAwait(false);
            var request = await _loop.AskAsync(() => CreateJoinRequest(contact, list), _loop.Stopping)
                .ConfigureAwait(false);
            if (request is null
                || await _transport.AskAsync(address, request, _loop.Stopping).ConfigureAwait(false) is not { } answer
                || await ReadListAsync(address).ConfigureAwait(false) is not { } later)
            {
                return;
            }

            list = later;
            var own = list.Members.FirstOrDefault(member => member.Name == Name);
            if (own is not null && IsAtOtherAddress(own))
            {
                return;
            }

            if (own is { State: MemberState.Alive })
            {
                _loop.TryPost(() =>
                {
                    AdoptSettings(list);
                    TakeAnswer(contact, request, answer);
                });
                return;
            }
        }

        var program = ClusterProgram.Of(list);
        Refuse($"The join was refused: {address} answers, but does not list \"{Name}\" as a member. "
            + (program.Admission ?? "Its log has the reason."), JoinFailure.Final);
    }

    private PushPullMessage? CreateJoinRequest(NodeId contact, PushPullMessage list)
    {
        if (_swim.IsLeaving)
        {
            return null;
        }

        NoteProgram(list);
        if (list.Members.FirstOrDefault(member => member.Name == Name) is { State: not MemberState.Alive } own
            && !IsAtOtherAddress(own))
        {
            // The node refutes the record of its previous run. Otherwise the contact would ignore the request.
            Receive(contact, Message.SyncReply(_translator.ReadList([own]), joins: false));
        }

        return new PushPullMessage(IsJoin: true, ListMembers(), State());
    }

    private bool IsAtOtherAddress(ListedMember own) =>
        own.State != MemberState.Left && AddressOf(own) != _options.Address;

    private void AdoptSettings(PushPullMessage list)
    {
        if (_options.Membership is null && !_hasJoined)
        {
            _swim.Options = Protocol(ClusterProgram.Of(list).MemberOptions);
        }
    }
}
