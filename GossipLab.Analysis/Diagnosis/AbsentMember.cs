namespace GossipLab.Analysis.Diagnosis;

/// <summary>Why a member takes no part at the end of the logs.</summary>
public enum Absence
{
    /// <summary>Its process has ended or does not run on.</summary>
    Down,

    /// <summary>It ran when it was first missed, but the others do not reach it.</summary>
    Unreached,

    /// <summary>Others list it as failed, and the logs do not tell whether it runs.</summary>
    ListedAsFailed,

    /// <summary>It was suspected in the last seconds of the logs.</summary>
    Suspected,

    /// <summary>Some have declared it failed without a confirmation, although it had answered again.</summary>
    Disputed,

    /// <summary>It has left, or was shut down on request.</summary>
    Left,

    /// <summary>Others report its leave, which can also be its removal after a failure.</summary>
    LeftOrRemoved,

    /// <summary>Others listed it as failed, and then removed it.</summary>
    Removed,

    /// <summary>It failed before the logs begin, and others still try to reach it.</summary>
    FailedEarlier,

    /// <summary>Others list it as failed only in the pool between data centers.</summary>
    FailedInSecondPool,

    /// <summary>It has left the pool between data centers, or was removed from it. The lines are the same.</summary>
    GoneFromSecondPool,

    /// <summary>It takes part again under a new id. No line tells whether its old id was removed.</summary>
    Replaced,

    /// <summary>Nobody reports it as failed, but its log lacks lines that a running member writes.</summary>
    Silent,

    /// <summary>It was started, and no line shows it in the cluster since.</summary>
    NotRejoined,

    /// <summary>It runs, but some have yet to clear their verdict on it.</summary>
    StillFlagged,

    /// <summary>It had left or was removed, but it ran later, or no log covers the time since.</summary>
    LeftEarlier,

    /// <summary>It was told to forget its cluster, and no line shows it there since.</summary>
    Reset,

    /// <summary>It was a server, and a new one has its vote.</summary>
    Retired,
}

/// <summary>A member that takes no part at the end of the logs.</summary>
/// <param name="Member">Index of the member.</param>
/// <param name="Kind">What the logs show about it.</param>
/// <param name="Since">The first line that shows it, and what that tells about its start.</param>
public sealed record AbsentMember(int Member, Absence Kind, StatedTime Since)
{
    /// <summary>The last line of its witnesses, if none is known to run at the end; otherwise null.</summary>
    /// <remarks>The absence then holds for that time, and the logs do not tell the state at their end.</remarks>
    public TimeSpan? AsOf { get; internal init; }

    /// <summary>Its own last line, if it wrote that after the last line against it; otherwise null.</summary>
    public TimeSpan? RanUntil { get; internal init; }

    /// <summary>Whether a leader has only missed it in the gossip, which can also be apart from it.</summary>
    internal bool IsOnlyUnlisted { get; init; }

    /// <summary>Whether it rests only on a few witnesses, which may be cut off themselves.</summary>
    internal bool IsOneSided { get; init; }

    /// <summary>Whether those that list it as failed miss more members than they are.</summary>
    internal bool HasOutnumberedListers { get; init; }

    /// <summary>The few that missed it well before, while others that ran did not; otherwise empty.</summary>
    internal IReadOnlyList<int> EarlyAccusers { get; init; } = [];

    /// <summary>Returns whether it was retired, or has been away for so long that this is likely.</summary>
    internal bool IsOld(TimeSpan end) => Kind == Absence.Retired || end - Since.At > TimeSpan.FromDays(1);
}
