using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges;

/// <summary>What is wrong in a run.</summary>
/// <param name="Kind">The kind of failure. Shrinking keeps it.</param>
/// <param name="Text">The evidence, as sentences.</param>
/// <param name="Operations">
/// The requests that show the failure; may be empty. A wrong reply comes first, except that of a final read which
/// lacks a value.
/// </param>
public sealed record RunFailure(FailureKind Kind, string Text, params IReadOnlyList<ClientOperation> Operations)
{
    /// <summary>The error of a user node, and where and when it ended; null for other kinds.</summary>
    public (UserCodeError Error, NodeId Node, Instant At)? Crash { get; init; }

    /// <summary>The value that a node lacks at the end; null for other kinds.</summary>
    public (long Value, NodeId Node)? Missing { get; init; }

    /// <summary>The figure that has missed its goal; null for other failures.</summary>
    public RunFigure? Figure { get; init; }

    /// <summary>Why Maelstrom could pass this run, as sentences; null if it would fail it too.</summary>
    public string? Maelstrom { get; init; }

    /// <summary>The kind of failure as a short heading.</summary>
    public string Title => Kind switch
    {
        FailureKind.UserCodeError => "The node stopped, or had to be stopped",
        FailureKind.BrokenAssertion => "An assertion is broken",
        FailureKind.InvalidReply => "A reply has the wrong form",
        FailureKind.NotAnswered => "A request did not succeed",
        FailureKind.NothingTested => "Nothing was tested",
        FailureKind.WrongReply => "A reply is wrong",
        FailureKind.LostValue => "A value was lost",
        FailureKind.TooHigh => "The counter is too high",
        FailureKind.TooLow => "The counter is too low",
        FailureKind.Disagreement => "The nodes disagree",
        FailureKind.NotLinearizable => "No order explains a reply",
        FailureKind.OffsetConflict => "Offsets and messages do not match",
        FailureKind.SkippedOffset => "A poll skipped a message",
        FailureKind.ReorderedOffset => "Offsets went back",
        FailureKind.WrongCommit => "A committed offset is wrong",
        FailureKind.DirtyWrite => "Dirty write (G0)",
        FailureKind.AbortedRead => "Aborted read (G1a)",
        FailureKind.IntermediateRead => "Intermediate read (G1b)",
        FailureKind.CircularFlow => "Circular information flow (G1c)",
        FailureKind.OwnWriteMissed => "A transaction missed its own write",
        FailureKind.FalseDeath => "A running node was called dead",
        FailureKind.MissedCrash => "A crash was not detected",
        FailureKind.MissedJoin => "A running node is not listed",
        FailureKind.MissedLeave => "A leave was not noticed",
        FailureKind.MissedGoal => "A goal was missed",
        _ => "No verdict",
    };

    /// <summary>Whether a smaller run can show the same. Figures and missing evidence need the whole run.</summary>
    public bool CanShrink => Kind is not (FailureKind.NothingTested or FailureKind.MissedGoal or FailureKind.Undecided);

    /// <summary>Whether a right node can fail in this way if the machine is too slow for it.</summary>
    public bool DependsOnSpeed => Kind switch
    {
        FailureKind.UserCodeError => Crash?.Error.IsTimeout is true,
        FailureKind.NotAnswered or FailureKind.NothingTested or FailureKind.LostValue or FailureKind.TooLow => true,
        FailureKind.Disagreement or FailureKind.FalseDeath or FailureKind.MissedCrash => true,
        FailureKind.MissedJoin or FailureKind.MissedLeave => true,
        FailureKind.MissedGoal => Figure?.IsTime ?? true,
        _ => false,
    };
}

/// <summary>The kinds of failure of a run.</summary>
public enum FailureKind
{
    /// <summary>A user node ended, reached a limit or broke the protocol.</summary>
    UserCodeError,

    /// <summary>A user node has written <c>@broken</c> to its log.</summary>
    BrokenAssertion,

    /// <summary>A reply has the wrong type or the wrong fields.</summary>
    InvalidReply,

    /// <summary>A request that must succeed did not.</summary>
    NotAnswered,

    /// <summary>Too few requests succeeded to show anything.</summary>
    NothingTested,

    /// <summary>A reply has a value that it must not have.</summary>
    WrongReply,

    /// <summary>An acknowledged write is missing at the end.</summary>
    LostValue,

    /// <summary>A final read exceeds what was added.</summary>
    TooHigh,

    /// <summary>A final read lacks a part of what was added.</summary>
    TooLow,

    /// <summary>The final reads of two nodes differ.</summary>
    Disagreement,

    /// <summary>No order of the requests explains their replies.</summary>
    NotLinearizable,

    /// <summary>An offset of a log has two messages, or a message has two offsets.</summary>
    OffsetConflict,

    /// <summary>A poll returns a message, but not an earlier one that was asked for.</summary>
    SkippedOffset,

    /// <summary>The offsets of a poll, or of the sends of a client, do not rise.</summary>
    ReorderedOffset,

    /// <summary>A node lists a committed offset that is too high, or has forgotten one.</summary>
    WrongCommit,

    /// <summary>Transactions overwrite each other in a cycle: G0 of Adya 1999.</summary>
    DirtyWrite,

    /// <summary>A read returns a value of a request that was refused: G1a.</summary>
    AbortedRead,

    /// <summary>A transaction reads a value that its writer went on to replace: G1b.</summary>
    IntermediateRead,

    /// <summary>Transactions read from each other in a cycle: G1c.</summary>
    CircularFlow,

    /// <summary>A transaction writes a key, and then reads something else from it.</summary>
    OwnWriteMissed,

    /// <summary>A node lists a running node as dead.</summary>
    FalseDeath,

    /// <summary>A node does not list a killed node in time.</summary>
    MissedCrash,

    /// <summary>A node does not list a node that has joined in time.</summary>
    MissedJoin,

    /// <summary>A node does not list a node as left in time, or lists it as dead.</summary>
    MissedLeave,

    /// <summary>A figure is above its limit.</summary>
    MissedGoal,

    /// <summary>The checker could not decide within its limits.</summary>
    Undecided,
}
