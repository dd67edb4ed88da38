using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <summary>Records which members reported implausibly high incarnations.</summary>
internal struct IncarnationClaims
{
    /// <summary>Maximum number of stored claims; a new claim replaces the oldest.</summary>
    public const int MaxClaims = 64;

    /// <summary>
    /// Highest incarnation that is accepted from a single member. A member that refutes once per second reaches 2^31
    /// after 68 years.
    /// </summary>
    public const uint MaxPlausible = 1u << 31;

    /// <summary>
    /// Maximum step from the known incarnation to one above <see cref="MaxPlausible"/> that is still accepted.
    /// </summary>
    public const uint MaxStep = 16;

    private List<(NodeId Subject, uint Incarnation, NodeId Teller)>? _claims;

    /// <summary>Records a claim and checks whether another member confirms it.</summary>
    /// <param name="update">The update that contains the incarnation.</param>
    /// <param name="sender">The member that sent the update.</param>
    /// <returns>Whether another member reported an incarnation of about the same height.</returns>
    public bool Confirm(in MemberUpdate update, NodeId sender)
    {
        _claims ??= [];
        var subject = update.Subject;
        var incarnation = update.Incarnation.Number;
        if (_claims.Exists(claim =>
            claim.Subject == subject && claim.Teller != sender && claim.Incarnation >= incarnation - MaxStep))
        {
            return true;
        }

        _claims.RemoveAll(claim => claim.Subject == subject && claim.Teller == sender);
        if (_claims.Count == MaxClaims)
        {
            _claims.RemoveAt(0);
        }

        _claims.Add((subject, incarnation, sender));
        return false;
    }

    /// <summary>Writes the state to a serializer, or reads it from one.</summary>
    public void SyncState(StateSerializer state) => _claims = state.Sync(_claims, static claims => [.. claims]);
}
