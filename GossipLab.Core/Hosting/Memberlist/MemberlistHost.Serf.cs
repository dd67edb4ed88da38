using GossipLab.Core.Dissemination;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Core.Hosting.Memberlist;

/// <content>Serf's messages. Other programs do not get them.</content>
public sealed partial class MemberlistHost
{
    private const int MaxToldDirectly = 64;

    private bool _hasSerfTick;
    private bool _isLeaving;

    /// <summary>Whether the programs of the cluster use Serf, which passes on events and queries.</summary>
    public bool IsSerf => _translator.Program.IsStated;

    private byte[] State() => !IsSerf ? [] : SerfCodec.Write(_serf.State(
        [.. Members.Where(member => member.State == MemberState.Left).Select(member => member.Name)]));

    private void MergeSerf(ReadOnlyMemory<byte> bytes, bool isFirst)
    {
        if (IsSerf && SerfCodec.TryRead(bytes, out var message) == MemberlistError.None && message is SerfState state)
        {
            _serf.Merge(state, isFirst);
            _serf.RemoveUnused(name => _swim.StateOf(_book.Find(name)) is not null);
            ScheduleSerfTick();
        }
    }

    private void TakeSerf(UserMessage user)
    {
        if (!IsSerf || SerfCodec.TryRead(user.Payload, out var message) != MemberlistError.None)
        {
            return;
        }

        if (message is SerfRelay relay)
        {
            SendSerf(relay.To, relay.Message);
        }
        else if (_serf.Receive(message!)) // It was read.
        {
            TakeQuery(message as SerfQuery);
            ScheduleSerfTick();
        }
    }

    private void TakeQuery(SerfQuery? query)
    {
        if (query is null || !query.Filters.All(filter => SerfFilter.Matches(filter, Name, OwnTags())))
        {
            return;
        }

        if (query.WantsAck)
        {
            SendSerf(query.Source,
                SerfCodec.Write(new SerfQueryResponse(query.Time, query.Id, Name, Flags: 1, default)));
        }

        if (!query.IsInternal)
        {
            QueryReceived?.Invoke(query);
        }
    }

    private IReadOnlyList<(string Name, string Value)> OwnTags() =>
        SerfTags.Read(Members.FirstOrDefault(member => member.Name == Name)?.Meta ?? default);

    private void SendSerf(MemberSource to, ReadOnlyMemory<byte> message)
    {
        if (MemberlistTranslator.ToText(to.Address, to.Port) is { } address)
        {
            _transport.Send(address, [new UserMessage(message)]);
        }
    }

    // The timer that the simulator uses to spread the value. Here, events of users are the values.
    private void ScheduleSerfTick()
    {
        if (!_hasSerfTick && _serf.Queue.Count > 0)
        {
            _hasSerfTick = true;
            _loop.Timers.Add(_swim.Options.GossipInterval, Timer.Of(TimerKind.ValueTick));
        }
    }

    private void SpreadSerf(in Turn<Effects> turn)
    {
        _hasSerfTick = false;
        var limit = RumorQueue.LimitFor(_swim.Options.RetransmitMultiplier, _swim.Roster.Count);
        Span<NodeId> peers = stackalloc NodeId[_swim.Options.GossipNodes];
        var count = PeerPicker.Of(PeerSelection.Uniform).Pick(turn, _swim.Roster, peers);
        foreach (var peer in peers[..count])
        {
            var sent = _serf.Queue.Take(MessageSize.MaxPacketBytes, limit);
            if (sent.Count > 0 && AddressOf(peer) is { } address)
            {
                _transport.Send(address, sent);
            }
        }

        if (count == 0)
        {
            _serf.Queue.Clear(); // Members that join later receive the state.
        }

        if (_isLeaving && _serf.IsLeaveSpread)
        {
            _swim.Leave(turn);
        }

        ScheduleSerfTick();
    }

    // Serf's members list a node as left only if they know its intention before its death.
    private void BeginLeave()
    {
        if (_isLeaving)
        {
            return;
        }

        _isLeaving = true;
        if (IsSerf)
        {
            TellDirectly(_serf.Leave());
            ScheduleSerfTick();
        }
        else
        {
            RunTurn((in turn) => _swim.Leave(turn));
        }
    }

    // In a small cluster, gossip ends after one round. A member that it missed could hear of the death first, and
    // report a failure.
    private void TellDirectly(UserMessage message)
    {
        var roster = _swim.Roster;
        var members = Enumerable.Range(0, roster.PlaceCount).Select(place => roster[place])
            .Where(member => member != AddressBook.Self && roster.IsLive(member));
        foreach (var member in members.Take(MaxToldDirectly))
        {
            if (AddressOf(member) is { } address)
            {
                _transport.Send(address, [message]);
            }
        }
    }
}
