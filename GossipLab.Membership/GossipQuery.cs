using GossipLab.Core.Hosting.Memberlist;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Membership;

/// <summary>A question that a user or a program sent to the members, for example with "serf query".</summary>
public sealed class GossipQuery
{
    private readonly SerfQuery _query;
    private readonly MemberlistHost _host;

    internal GossipQuery(SerfQuery query, MemberlistHost host)
    {
        _query = query with { Payload = query.Payload.ToArray() }; // Without the rest of the received message.
        _host = host;
    }

    /// <summary>The name of the query.</summary>
    public string Name => _query.Name;

    /// <summary>The content of the query.</summary>
    public ReadOnlyMemory<byte> Payload => _query.Payload;

    /// <summary>The name of the member that asks.</summary>
    public string From => _query.Source.Node;

    /// <summary>Number of queries before this one that the reader lost, because it was too slow.</summary>
    public int Missed { get; private init; }

    /// <summary>Sends an answer to the asking member. It may get lost, or arrive too late.</summary>
    /// <param name="answer">The answer; about 900 bytes at most, depending on the name of this member.</param>
    /// <param name="cancel">Cancels the waiting.</param>
    /// <exception cref="ArgumentException">The answer is too large; the message names the limit.</exception>
    public Task RespondAsync(ReadOnlyMemory<byte> answer, CancellationToken cancel = default) =>
        _host.RespondAsync(_query, answer, cancel);

    internal GossipQuery WithMissed(int missed) => new(_query, _host) { Missed = missed };
}
