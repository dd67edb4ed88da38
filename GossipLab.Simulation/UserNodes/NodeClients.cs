using System.Collections.Immutable;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Simulation.UserNodes;

/// <summary>
/// The clients of one node. As in Maelstrom, a client has one open request, counts its <c>msg_id</c> from 1, and is
/// replaced by a new one after a timeout. A client is named after the place of its first request in the run. Immutable.
/// </summary>
/// <param name="Setup">The number of clients, and their timeout.</param>
internal sealed record NodeClients(UserNodeOptions Setup)
{
    /// <summary>A request for which no client becomes free within this time is never sent.</summary>
    public static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan Microsecond = TimeSpan.FromMicroseconds(1);

    /// <summary>Time at which a timeout frees a client for a waiting request; otherwise the end of time.</summary>
    public Instant NextTimeout => Waiting.IsEmpty || Clients.IsEmpty
        ? Instant.Max : Clients.Min(client => client.GivesUpAt ?? Instant.Max);

    // The client whose last request is oldest comes first.
    private ImmutableList<Client> Clients { get; init; } = [];

    private ImmutableQueue<(ClientRequest.Call Call, Instant Since)> Waiting { get; init; } = [];

    private LogPositions Positions { get; init; } = LogPositions.Start;

    /// <summary>Adds a request that waits for a client.</summary>
    public NodeClients Add(ClientRequest.Call call, Instant now) =>
        this with { Waiting = WithoutExpired(now).Enqueue((call, now)) };

    /// <summary>Gives the oldest waiting request to a free client.</summary>
    /// <returns>The clients afterwards, and the request; null if none can be sent now.</returns>
    public (NodeClients After, UserNodeMessage? Request) Send(NodeId node, Instant now)
    {
        if (Clients.Find(client => client is { GivesUpAt: null, Repeats: not null }) is { Repeats: { } again } reader)
        {
            return SendAs(reader, again, node, now);
        }

        if (Waiting.IsEmpty)
        {
            return (this, null);
        }

        var waiting = WithoutExpired(now);
        var clients = Clients.RemoveAll(client => client.GivesUpAt <= now);
        var isComplete = clients.Count >= Setup.ClientsPerNode;
        var free = isComplete ? clients.Find(client => client.GivesUpAt is null) : null;
        while (!waiting.IsEmpty && (!isComplete || free is not null))
        {
            waiting = waiting.Dequeue(out var next);
            var call = next.Call;
            var name = free?.Name ?? FormattableString.Invariant($"c{call.Number}");
            var repeated = LogPositions.ReadsRest(call.Body) ? call : null;
            var sender = new Client(name, free?.LastId ?? 0, null) { Repeats = repeated };
            var sent = (this with { Clients = clients, Waiting = waiting }).SendAs(sender, call, node, now);
            if (sent.Request is not null)
            {
                return sent;
            }
        }

        return (this with { Clients = clients, Waiting = waiting }, null);
    }

    /// <summary>Frees the client that waits for a reply. Other lines change nothing.</summary>
    public NodeClients Receive(NodeLine reply, Instant now)
    {
        var asker = Clients.Find(
            client => client.Name == reply.Destination && client.LastId == reply.InReplyTo && now < client.GivesUpAt);
        if (asker is null)
        {
            return this;
        }

        var positions = Positions.After(reply);
        var empty = ReferenceEquals(positions, Positions) ? asker.EmptyPolls + 1 : 0;
        var goesOn = empty < LogPositions.EmptyPolls && asker.Polls + 1 < LogPositions.MaxPolls;
        var freed = asker with
        {
            GivesUpAt = null,
            Repeats = goesOn ? asker.Repeats : null,
            Polls = asker.Polls + 1,
            EmptyPolls = empty,
        };
        return this with { Clients = Clients.Replace(asker, freed), Positions = positions };
    }

    // The request is null if it would commit nothing.
    private (NodeClients After, UserNodeMessage? Request) SendAs(
        Client client, ClientRequest.Call call, NodeId node, Instant now)
    {
        if (Positions.Fill(call.Body) is not { } body)
        {
            return (this, null);
        }

        var sender = client with { LastId = client.LastId + 1, GivesUpAt = now + Setup.ClientTimeout + Microsecond };
        var line = NodeLine.Request(sender.Name, node.ToString(), body, sender.LastId) with { Command = call.Number };
        var after = this with { Clients = Clients.RemoveAll(one => one.Name == sender.Name).Add(sender) };
        return (after, new UserNodeMessage(line) { Value = call.Value, Hops = 1 });
    }

    private ImmutableQueue<(ClientRequest.Call Call, Instant Since)> WithoutExpired(Instant now)
    {
        var waiting = Waiting;
        while (!waiting.IsEmpty && now - waiting.Peek().Since > MaxWait)
        {
            waiting = waiting.Dequeue();
        }

        return waiting;
    }

    // GivesUpAt is null while it has no open request.
    private sealed record Client(string Name, long LastId, Instant? GivesUpAt)
    {
        // The poll that it sends again after the reply.
        public ClientRequest.Call? Repeats { get; init; }

        // Replies to its current command, and how many of the last ones had nothing new.
        public int Polls { get; init; }

        public int EmptyPolls { get; init; }
    }
}
