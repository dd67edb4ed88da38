using System.Text.Json;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Protocols;
using Timer = GossipLab.Core.Protocol.Timer;

namespace GossipLab.Simulation.UserNodes;

/// <summary>Shows the <c>dead</c> or <c>members</c> that a user node last gave a client as its beliefs.</summary>
internal sealed class UserDetectorNode : FailureDetectorNode
{
    private readonly IRoster _machines;
    private readonly UserNodeOptions _setup;
    private NodeLine? _reply;

    public UserDetectorNode(NodeContext context, UserNode inner, UserNodeOptions setup)
        : base(context)
    {
        _machines = context.Machines;
        _setup = setup;
        Inner = inner;
        inner.Replied = line => _reply = line;
    }

    public UserNode Inner { get; }

    public override void Start(in Turn<DriverEffects> turn, ReadOnlySpan<NodeId> known)
    {
        var named = _setup.ListsMembers ? _setup.Nodes : _machines.Count;
        base.Start(turn, [.. Enumerable.Range(0, named).Select(place => _machines[place])]);
        Inner.Start(turn, known);
    }

    public override void Receive(in Turn<DriverEffects> turn, NodeId from, in Message message)
    {
        Inner.Receive(turn, from, message);
        ShowReply(turn);
    }

    public override void Fire(in Turn<DriverEffects> turn, in Timer timer)
    {
        Inner.Fire(turn, timer);
        ShowReply(turn);
    }

    public override void Execute(in Turn<DriverEffects> turn, ClientRequest request)
    {
        Inner.Execute(turn, request);
        ShowReply(turn);
    }

    public override void SyncState(StateSerializer state)
    {
        base.SyncState(state);
        Inner.SyncState(state);
    }

    public override IReadOnlyList<NodeFact> Inspect() => Inner.Inspect();

    private void ShowReply(in Turn<DriverEffects> turn)
    {
        if (_reply is null)
        {
            return;
        }

        var reply = JsonElement.Parse(_reply.Body);
        _reply = null;
        for (var place = 0; place < _machines.Count; place++)
        {
            var member = _machines[place];
            if (member != Self && FindState(reply, member.ToString()) is { } state)
            {
                Meet(turn, member);
                Believe(turn, member, state, UserNodeProtocol.Listed.Id, Self);
            }
        }
    }

    private MemberState? FindState(JsonElement reply, string member)
    {
        if (_setup.ListsMembers)
        {
            var members = reply.Field("members");
            return (members.ValueKind == JsonValueKind.Object ? members.Field(member).AsText() : null) switch
            {
                "alive" => MemberState.Alive,
                "dead" => MemberState.Dead,
                "left" => MemberState.Left,
                _ => null,
            };
        }

        if (reply.Field("dead").AsList() is not { } dead)
        {
            return null;
        }

        return Array.Exists(dead, name => name.AsText() == member) ? MemberState.Dead : MemberState.Alive;
    }
}
