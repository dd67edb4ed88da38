using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using Timer = GossipLab.Core.Protocol.Timer;

namespace GossipLab.Labs.Expressions;

/// <summary>
/// Determines which statements about a member override others, by applying both to a membership table, one after the
/// other.
/// </summary>
internal static class StatementStrength
{
    private static readonly (MemberState State, uint Incarnation)[] Statements =
    [
        .. from incarnation in (uint[])[1, 2]
           from state in (MemberState[])[MemberState.Alive, MemberState.Suspect, MemberState.Dead]
           select (state, incarnation),
    ];

    /// <summary>The states that can be compared.</summary>
    public static IReadOnlyList<string> States { get; } = ["alive", "suspect", "dead"];

    /// <summary>
    /// Returns the number of the six statements (alive, suspect and dead at incarnations 1 and 2) that one of them
    /// overrides.
    /// </summary>
    public static int Of(string state, uint incarnation) =>
        Statements.Count(other => Overrides((Enum.Parse<MemberState>(state, ignoreCase: true), incarnation), other));

    private static bool Overrides(
        (MemberState State, uint Incarnation) statement, (MemberState State, uint Incarnation) held)
    {
        var self = new NodeId(0);
        var subject = new NodeId(1);
        var node = new SwimMembership(self, NodeAddress.Of(self), MembershipOptions.Lan);
        var effects = default(NoEffects);
        var turn = new Turn<NoEffects>(self, Instant.Zero, new KeyedRandom(1, 0), ref effects);
        node.Start(turn, [subject], Incarnation.Zero, together: true);
        node.Receive(turn, new NodeId(2), Message.Gossip(MemberUpdates.Of(Update(subject, held))));
        if (!Holds(node, subject, held) || statement == held)
        {
            return false;
        }

        node.Receive(turn, new NodeId(2), Message.Gossip(MemberUpdates.Of(Update(subject, statement))));
        return Holds(node, subject, statement);
    }

    private static bool Holds(SwimMembership node, NodeId subject, (MemberState State, uint Incarnation) statement) =>
        node.TryFind(subject, out var member)
            && (member.State, member.Incarnation.Number) == (statement.State, statement.Incarnation);

    private static MemberUpdate Update(NodeId subject, (MemberState State, uint Incarnation) what)
    {
        var incarnation = new Incarnation(what.Incarnation);
        return what.State switch
        {
            MemberState.Alive => MemberUpdate.Alive(subject, incarnation, NodeAddress.Of(subject)),
            MemberState.Suspect => MemberUpdate.Suspect(subject, incarnation, new NodeId(2)),
            _ => MemberUpdate.Dead(subject, incarnation, new NodeId(2)),
        };
    }

    /// <summary>Discards all effects: only the resulting beliefs matter.</summary>
    private readonly struct NoEffects : IEffects
    {
        public void Send(NodeId to, in Message message)
        {
        }

        public void After(TimeSpan delay, in Timer timer)
        {
        }

        public void Report(in NodeEvent what)
        {
        }
    }
}
