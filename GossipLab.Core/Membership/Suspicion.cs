using System.Runtime.InteropServices;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Membership;

/// <summary>A running suspicion of one member, with its accusers and its deadline.</summary>
[StructLayout(LayoutKind.Auto)]
internal struct Suspicion
{
    // Enough for the LAN settings. The accusers after these are in a table that all suspicions of a node share.
    private const int FewAccusers = 3;
    private const int AccuserBits = 20;

    private long _first;
    private ushort _scale;
    private byte _wanted;
    private byte _confirmations;

    /// <summary>Starts a suspicion with its first accuser.</summary>
    /// <param name="accuser">The accuser. Its repeated accusations do not count as confirmations.</param>
    /// <param name="started">The start time.</param>
    /// <param name="options">The settings.</param>
    /// <param name="members">The number of known members. Later changes do not affect the timeout.</param>
    public Suspicion(NodeId accuser, Instant started, MembershipOptions options, int members)
    {
        _first = accuser.Index;
        _scale = (ushort)SuspicionTimeout.ScaleFor(members);
        _wanted = (byte)SuspicionTimeout.WantedFor(options, members);
        Started = started;
    }

    public Instant Started { get; private set; }

    /// <summary>Distinguishes the current timer from timers that were set before the suspicion was shortened.</summary>
    public uint Token { get; set; }

    public readonly int Confirmations => _confirmations;

    public readonly int Wanted => _wanted;

    /// <summary>Returns the time until which the suspect can refute.</summary>
    public readonly Instant Deadline(MembershipOptions options) =>
        Started + SuspicionTimeout.Of(options, _scale, _wanted).After(Confirmations);

    /// <summary>Returns one of the accusers.</summary>
    /// <param name="subject">The suspect.</param>
    /// <param name="index">0 to <see cref="Confirmations"/>, in the order of the accusations.</param>
    /// <param name="further">Holds the node's table of further accusers.</param>
    public readonly NodeId Accuser(NodeId subject, int index, OptionalMembershipState? further) =>
        index < FewAccusers
            ? new NodeId((int)(_first >> AccuserBits * index) & ((1 << AccuserBits) - 1))
            : further!.FurtherAccusers.Find(KeyOf(subject, index)); // Confirm has created it.

    /// <summary>Adds a confirmation by another accuser.</summary>
    /// <param name="suspect">The accusation.</param>
    /// <param name="further">Holds the node's table of further accusers.</param>
    /// <returns>Whether it counted: the accuser is new and confirmations still shorten the suspicion.</returns>
    public bool Confirm(in MemberUpdate suspect, ref OptionalMembershipState? further)
    {
        if (Confirmations >= Wanted)
        {
            return false;
        }

        for (var index = 0; index <= Confirmations; index++)
        {
            if (Accuser(suspect.Subject, index, further) == suspect.From)
            {
                return false;
            }
        }

        if (++_confirmations < FewAccusers)
        {
            _first |= (long)suspect.From.Index << AccuserBits * Confirmations;
        }
        else
        {
            further ??= new();
            further.FurtherAccusers.Put(KeyOf(suspect.Subject, Confirmations), suspect.From);
        }

        return true;
    }

    /// <summary>Removes the accusers of a suspicion that ends from the node's table of further accusers.</summary>
    public readonly void RemoveAccusers(NodeId subject, OptionalMembershipState? further)
    {
        for (var index = FewAccusers; index <= Confirmations; index++)
        {
            further?.FurtherAccusers.Remove(KeyOf(subject, index));
        }
    }

    /// <summary>Returns the suspicion after its state was written to a serializer or read from one.</summary>
    public readonly Suspicion SyncState(StateSerializer state)
    {
        var passed = this;
        passed._scale = (ushort)state.Sync(_scale);
        passed.Started = state.Sync(Started);
        passed.Token = state.Sync(Token);
        passed._wanted = (byte)state.Sync(_wanted);
        passed._confirmations = (byte)state.Sync(_confirmations);
        passed._first = state.Sync(_first);
        return passed;
    }

    // Member numbers are below 2^20.
    private static int KeyOf(NodeId subject, int index) => subject.Index << 8 | index;
}
