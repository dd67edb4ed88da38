using System.Collections.Immutable;

namespace GossipLab.Membership;

/// <summary>A query that this member asks.</summary>
/// <param name="Name">The name of the query, by which programs and event handlers choose their answer.</param>
/// <param name="Payload">The content of the query.</param>
public sealed record GossipQuestion(string Name, ReadOnlyMemory<byte> Payload = default)
{
    /// <summary>The names of the members that are asked. Default: empty, for all.</summary>
    public IReadOnlyList<string> Members { get; init; } = [];

    /// <summary>
    /// Only members whose tags match these regular expressions are asked. The syntax is that of Go. Default: none.
    /// </summary>
    public IReadOnlyDictionary<string, string> Tags { get; init; } = ImmutableDictionary<string, string>.Empty;

    /// <summary>
    /// Time for the answers; above 0 and at most 1 hour. Default null, for Serf's: 16 gossip intervals for each digit
    /// of the number of members, which is 3.2 s for up to 9 members with the LAN profile.
    /// </summary>
    public TimeSpan? Timeout { get; init; }
}

/// <summary>The result of a query.</summary>
/// <param name="Answers">The answer of each member that answered, by name.</param>
/// <param name="Silent">The listed members that were asked and did not answer in time.</param>
public sealed record GossipAnswers(
    IReadOnlyDictionary<string, ReadOnlyMemory<byte>> Answers, IReadOnlyList<string> Silent);

/// <summary>A message that was sent to this member only.</summary>
/// <param name="From">The name that the sender states; null in a cluster without Serf.</param>
/// <param name="Payload">The content of the message.</param>
public sealed record GossipMessage(string? From, ReadOnlyMemory<byte> Payload)
{
    /// <summary>Number of messages before this one that the reader lost, because it was too slow.</summary>
    public int Missed { get; init; }
}
