using System.Text.Json;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Protocols;
using Timer = GossipLab.Core.Protocol.Timer;

namespace GossipLab.Simulation.UserNodes;

/// <summary>Shows the list <c>dead</c> that a user node last gave a client as its beliefs.</summary>
internal sealed class UserDetectorNode : FailureDetectorNode
{
    private readonly IRoster _machines;
    private NodeLine? _reply;

    public UserDetectorNode(NodeContext context, UserNode inner)
        : base(context)
    {
        _machines = context.Machines;
        Inner = inner;
        inner.Replied = line => _reply = line;
    }

    public UserNode Inner { get; }

    public override void Start(in Turn<DriverEffects> turn, ReadOnlySpan<NodeId> known)
    {
        base.Start(turn, [.. Enumerable.Range(0, _machines.Count).Select(place => _machines[place])]);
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
        var dead = _reply is null ? null : JsonElement.Parse(_reply.Body).Field("dead").AsList();
        _reply = null;
        for (var place = 0; dead is not null && place < _machines.Count; place++)
        {
            var member = _machines[place];
            if (member != Self)
            {
                var isDead = Array.Exists(dead, name => name.AsText() == member.ToString());
                Believe(turn, member, isDead ? MemberState.Dead : MemberState.Alive, UserNodeProtocol.Listed.Id, Self);
            }
        }
    }
}
