using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <content>
/// Claims that a single member cannot establish: implausibly high incarnations, and members that have never answered
/// this node.
/// </content>
public sealed partial class SwimMembership
{
    /// <summary>Whether the node has heard of members whose first answer it still waits for.</summary>
    public bool IsVerifying => _optional is { UnverifiedMembers.IsEmpty: false };

    /// <summary>
    /// Returns the address of a member, as announced by itself or by others; the default value if it is unknown.
    /// </summary>
    /// <param name="id">Any member.</param>
    public NodeAddress AddressOf(NodeId id)
    {
        if (_table.TryFind(id, out var member))
        {
            return member.Address;
        }

        return _optional is { } optional && optional.UnverifiedMembers.TryFind(id, out var told)
            ? told.Address : default;
    }

    // No incarnation is higher than the last one. A member that is accused with it could never refute again.
    private bool IsPlausible<TEffects>(in Turn<TEffects> turn, NodeId sender, in MemberUpdate update)
        where TEffects : struct, IEffects
    {
        if (update.Incarnation.Number <= IncarnationClaims.MaxPlausible)
        {
            return true;
        }

        _table.StateOf(update.Subject, out var known);
        if (update.Incarnation.Number <= (ulong)known.Number + IncarnationClaims.MaxStep
            || (sender == update.Subject && update.State == MemberState.Alive)
            || Optional.Claims.Confirm(update, sender))
        {
            return true;
        }

        turn.Report(NodeEvent.Of(
            NodeEventKind.Upkeep, Rule.IncarnationRefused, update.Subject, update.Incarnation.Number, sender));
        return false;
    }

    private void AddUnverified<TEffects>(in Turn<TEffects> turn, in MemberUpdate alive)
        where TEffects : struct, IEffects
    {
        // Half of the capacity is reserved for members that announce themselves.
        Optional.UnverifiedMembers.Add(alive, Math.Max(1, _options.MaxMembers / 2));
        PingUnverified(turn);
    }

    private void PingUnverified<TEffects>(in Turn<TEffects> turn)
        where TEffects : struct, IEffects
    {
        while (Optional.UnverifiedMembers.TryPing(_sequence + 1, out var id))
        {
            _sequence++;
            turn.Send(id, Message.Ping(id, _sequence));
            turn.After(_options.ProbeTimeout, new Timer(TimerKind.RelayTimeout, _sequence, id));
        }
    }

    private bool TryVerify<TEffects>(in Turn<TEffects> turn, NodeId from, uint sequence)
        where TEffects : struct, IEffects
    {
        if (_optional is not { } optional || !optional.UnverifiedMembers.TryTake(sequence, out var alive))
        {
            return false;
        }

        // Only an answer of the member itself counts.
        if (from == alive.Subject)
        {
            HandleAlive(turn, from, alive);
        }

        PingUnverified(turn);
        return true;
    }
}
