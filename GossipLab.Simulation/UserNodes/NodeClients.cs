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

    /// <summary>Time without news after which clients no longer poll for a missing message, as in Maelstrom.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan PollPause = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan Microsecond = TimeSpan.FromMicroseconds(1);

    // The client whose last request is oldest comes first.
    private ImmutableList<Client> Clients { get; init; } = [];

    private ImmutableQueue<(ClientRequest.Call Call, Instant Since)> Waiting { get; init; } = [];

    private LogPositions Positions { get; init; } = LogPositions.Start;

    // The polls that will be sent again. They do not keep a client busy in between.
    private ImmutableList<RepeatedPoll> Repeats { get; init; } = [];

    /// <summary>Returns the next time at which a request may be sent; otherwise the end of time.</summary>
    public Instant NextChance(Instant now)
    {
        var isWaiting = !Waiting.IsEmpty || Repeats.Exists(poll => poll.Due <= now);
        var timeouts = isWaiting ? Clients.Select(client => client.GivesUpAt ?? Instant.Max) : [];
        return timeouts.Concat(Repeats.Select(poll => poll.Due)).Where(at => at > now).Append(Instant.Max).Min();
    }

    /// <summary>Returns whether a poll will be sent again at a time or later.</summary>
    public bool RepeatsFrom(Instant at) => Repeats.Exists(poll => poll.Due >= at);

    /// <summary>Adds a request that waits for a client.</summary>
    public NodeClients Add(ClientRequest.Call call, Instant now) =>
        this with { Waiting = WithoutExpired(now).Enqueue((call, now)) };

    /// <summary>Gives the oldest waiting request to a free client.</summary>
    /// <returns>The clients afterwards, and the request; null if none can be sent now.</returns>
    public (NodeClients After, UserNodeMessage? Request) Send(NodeId node, Instant now)
    {
        if (Repeats.Find(poll => poll.Due <= now) is { } again
            && Clients.Find(client => client.GivesUpAt is null) is { } reader)
        {
            return (this with { Repeats = Repeats.Remove(again) })
                .SendAs(reader with { Poll = again }, again.Call, node, now);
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
            var repeated = LogPositions.ReadsRest(call.Body) ? new RepeatedPoll(call, now, now, 0) : null;
            var sender = new Client(name, free?.LastId ?? 0, null) { Poll = repeated };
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

        var positions = reply.Type == "send_ok" ? Positions.AfterSend(asker.Request, reply) : Positions.After(reply);
        var again = asker.Poll is null ? null : Repeat(asker.Poll, reply, !ReferenceEquals(positions, Positions), now);
        return this with
        {
            Clients = Clients.Replace(asker, asker with { GivesUpAt = null, Poll = null }),
            Positions = positions,
            Repeats = again is null ? Repeats : Repeats.Add(again),
        };
    }

    // A node may answer from a cache that this very poll refreshes, so an empty reply is not yet the end of a log.
    private RepeatedPoll? Repeat(RepeatedPoll poll, NodeLine reply, bool hasNews, Instant now)
    {
        if (poll.Count + 1 >= LogPositions.MaxPolls)
        {
            return null;
        }

        if (hasNews)
        {
            return new RepeatedPoll(poll.Call, now, now, poll.Count + 1);
        }

        var isOpen = reply.Type == "error" || Positions.IsBehind(poll.Call.Body);
        return isOpen && now - poll.NewsAt < Patience
            ? poll with { Due = now + PollPause, Count = poll.Count + 1 } : null;
    }

    // The request is null if it would commit nothing.
    private (NodeClients After, UserNodeMessage? Request) SendAs(
        Client client, ClientRequest.Call call, NodeId node, Instant now)
    {
        if (Positions.Fill(call.Body) is not { } body)
        {
            return (this, null);
        }

        var givesUpAt = now + Setup.ClientTimeout + Microsecond;
        var sender = client with { LastId = client.LastId + 1, GivesUpAt = givesUpAt, Request = body };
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
        // The body of its last request.
        public string Request { get; init; } = "{}";

        // Set if that request is a poll that may be repeated.
        public RepeatedPoll? Poll { get; init; }
    }

    // NewsAt is the time of the last reply with new messages, and Count the number of replies so far.
    private sealed record RepeatedPoll(ClientRequest.Call Call, Instant Due, Instant NewsAt, int Count);
}
