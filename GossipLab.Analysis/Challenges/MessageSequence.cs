using System.Text.Json;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.UserNodes;

namespace GossipLab.Analysis.Challenges;

/// <summary>The few messages and faults that lead to a failure: the content of a sequence diagram.</summary>
/// <param name="Parties">The columns: <see cref="Client"/>, nodes and services; at most 8.</param>
/// <param name="Steps">The rows, in order of time.</param>
/// <param name="Omitted">Number of messages between nodes and services that no row stands for.</param>
public sealed record MessageSequence(IReadOnlyList<string> Parties, IReadOnlyList<MessageStep> Steps, int Omitted)
{
    /// <summary>The party that stands for all clients.</summary>
    public const string Client = "client";
}

/// <summary>One row of a sequence diagram: a message, or the beginning or the end of a fault.</summary>
/// <param name="At">Time at which the message is sent.</param>
/// <param name="From">The sender; null for a fault.</param>
/// <param name="To">The receiver; null for a fault.</param>
/// <param name="Text">The type and the fields of the message, or the fault as a sentence.</param>
public sealed record MessageStep(Instant At, string? From, string? To, string Text)
{
    private const int MaxLength = 70;

    /// <summary>What is special about the message. Default nothing.</summary>
    public StepMark Mark { get; init; }

    /// <summary>That in a few words, and how often the message was repeated; null if there is nothing to say.</summary>
    public string? Note { get; init; }

    /// <summary>Returns the type and the fields of a body, without msg_id and in_reply_to.</summary>
    internal static string Summarize(string body)
    {
        var text = Describe(body);
        var end = text.Length > MaxLength && char.IsHighSurrogate(text[MaxLength - 1]) ? MaxLength - 1 : MaxLength;
        return text.Length <= MaxLength ? text : $"{text[..end]}…";
    }

    /// <summary>As <see cref="Summarize"/>, but of any length.</summary>
    internal static string Describe(string body)
    {
        var json = JsonElement.Parse(body);
        var fields = json.EnumerateObject().Where(field => field.RawName() is not ("type" or "msg_id" or "in_reply_to"))
            .Select(field => $"{field.RawName()}: {field.Value.Canonical()}");
        var type = json.Field("type").AsText() ?? "";
        return (string.Join(", ", fields) is [_, ..] rest ? $"{type} {{{rest}}}" : type).Trim();
    }
}

/// <summary>What is special about a message in a sequence diagram.</summary>
public enum StepMark
{
    /// <summary>Nothing about it is special.</summary>
    None,

    /// <summary>It did not arrive.</summary>
    Lost,

    /// <summary>A service has answered from an old state.</summary>
    OldState,

    /// <summary>It is a wrong reply, a part of a conflict, or a request that needed a reply and got none.</summary>
    Evidence,
}
