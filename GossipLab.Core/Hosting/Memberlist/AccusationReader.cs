using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Core.Hosting.Memberlist;

/// <summary>
/// Finds out from received messages that others suspect the node or have declared it dead. SWIM refutes both in the
/// same way, and ignores a death that arrives after the refuted suspicion.
/// </summary>
/// <param name="self">The name of the node.</param>
/// <param name="joinedAt">The time of the join.</param>
/// <param name="incarnation">The incarnation at the join. Lower ones belong to an earlier run.</param>
internal sealed class AccusationReader(string self, Instant joinedAt, uint incarnation)
{
    // After this time, memberlist removes a dead member from its list with all profiles.
    private static readonly TimeSpan Removal = TimeSpan.FromSeconds(15);

    private (uint Incarnation, MemberState State) _last = (incarnation, MemberState.Alive);
    private Instant _deadAt = joinedAt;

    /// <summary>Returns the accusation in a message; null if it has none, or one that was returned before.</summary>
    public Accusation? Read(MemberlistMessage message, Instant now) => message switch
    {
        SuspectMessage suspect when suspect.Node == self =>
            Take(suspect.Incarnation, new Accusation(MemberState.Suspect, suspect.From), now),
        DeadMessage dead when dead.Node == self =>
            Take(dead.Incarnation, new Accusation(MemberState.Dead, dead.From), now),
        PushPullMessage { Members.Count: > 0 } list => Read(list, now),
        _ => null,
    };

    private Accusation? Read(PushPullMessage list, Instant now)
    {
        if (list.Members.FirstOrDefault(member => member.Name == self) is { } own)
        {
            return own.State is MemberState.Suspect or MemberState.Dead
                ? Take(own.Incarnation, new Accusation(own.State, Accuser: null), now) : null;
        }

        // Serf remembers a failed member long after memberlist has removed it.
        if (now - _deadAt < Removal || SerfCodec.TryRead(list.State, out var read) != MemberlistError.None
            || read is not SerfState state || !state.StatusTimes.Any(status => status.Node == self))
        {
            return null;
        }

        _deadAt = now;
        return new Accusation(MemberState.Dead, Accuser: null);
    }

    private Accusation? Take(uint accused, Accusation accusation, Instant now)
    {
        if ((accused, accusation.State).CompareTo(_last) <= 0)
        {
            return null;
        }

        _last = (accused, accusation.State);
        if (accusation.State == MemberState.Dead)
        {
            _deadAt = now;
        }

        return accusation;
    }
}

/// <summary>What other members believed about the node itself.</summary>
/// <param name="State">Suspect or dead.</param>
/// <param name="Accuser">The member that reported it; null if a member list showed it.</param>
public sealed record Accusation(MemberState State, string? Accuser);
