using System.Text.Json;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges;

/// <summary>One request of a client that has reached a user node, and its reply.</summary>
/// <param name="Number">The place of its command in the run, from 1.</param>
/// <param name="Node">The node that received the request.</param>
/// <param name="Start">Time at which the node read it.</param>
/// <param name="Request">The body of the request.</param>
public sealed record ClientOperation(int Number, NodeId Node, Instant Start, JsonElement Request)
{
    /// <summary>The type of the request, such as <c>read</c>.</summary>
    public string Type { get; } = Request.Field("type").AsText() ?? "";

    /// <summary>The name of the client that sent it. Default empty.</summary>
    public string Client { get; init; } = "";

    /// <summary>Whether it is one of the last reads, after all faults have ended.</summary>
    public bool IsFinal { get; init; }

    /// <summary>Time of the reply; <see cref="Instant.Max"/> if none came in time.</summary>
    public Instant End { get; init; } = Instant.Max;

    /// <summary>The body of the reply; undefined if none came in time.</summary>
    public JsonElement Reply { get; init; }

    /// <summary>The code of the reply if it is an error; otherwise null.</summary>
    public long? ErrorCode { get; init; }

    /// <summary>Whether the request succeeded in time.</summary>
    public bool IsOk => End < Instant.Max && ErrorCode is null;

    /// <summary>
    /// Whether the request certainly had no effect. Without this or a success, it may happen any time.
    /// </summary>
    public bool IsRefused => ErrorCode is 1 or 10 or 11 or 12 or 14 or 20 or 21 or 22 or 30;

    /// <summary>What became of a request that did not succeed, for the end of a sentence.</summary>
    internal string Outcome => End == Instant.Max ? "got no reply in time"
        : $"got the reply {NodeLine.Shorten(Reply.GetRawText())}";

    /// <summary>Returns the request with its node and time, for the beginning of a sentence.</summary>
    public override string ToString() => $"The {(IsFinal ? "final " : "")}{Type} at {Node} ({Start})";
}
