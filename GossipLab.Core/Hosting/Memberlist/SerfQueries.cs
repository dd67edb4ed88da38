using System.Text;
using System.Threading.Tasks;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Core.Hosting.Memberlist;

/// <summary>Asks the queries of the node and collects their answers, and answers those of Serf's agents.</summary>
/// <param name="gossip">Sends the queries.</param>
/// <param name="peers">The listed members.</param>
/// <param name="keyring">The encryption keys of the node.</param>
/// <param name="find">Returns a listed member by name.</param>
internal sealed class SerfQueries(
    SerfGossip gossip, ClusterPeers peers, Keyring keyring, Func<string, ListedMember?> find)
{
    private const int TimeoutMultiplier = 16; // Serf's QueryTimeoutMult.
    private const int MaxRelays = 5; // The limit of Consul.

    private readonly List<OpenQuery> _open = [];

    /// <summary>Called with each query of a user whose filters the node satisfies.</summary>
    public Action<SerfQuery>? Received { get; init; }

    /// <summary>Called with each query that the node cannot evaluate.</summary>
    public required Action<DropReason, string> Dropped { get; init; }

    /// <summary>Sends a query. The caller must close it.</summary>
    /// <param name="draft">The query without its time, number and source. A timeout of zero means Serf's.</param>
    /// <param name="complete">Is set when all members that satisfy the filters have answered.</param>
    public OpenQuery Ask(SerfQuery draft, TaskCompletionSource<bool> complete)
    {
        var query = draft with
        {
            Time = gossip.Member.QueryTime,
            Id = peers.NextId(),
            Source = ClusterPeers.SourceOf(peers.Self),
            Timeout = draft.Timeout > TimeSpan.Zero ? draft.Timeout
                : peers.Options.GossipInterval * TimeoutMultiplier * Math.Ceiling(Math.Log10(peers.LiveCount + 1)),
        };
        var asked = peers.Pick(int.MaxValue).Append(peers.Self).Where(member => Matches(query, member));
        var open = new OpenQuery(query, [.. asked.Select(member => member.Name)], complete);
        _open.Add(open);
        gossip.Member.Receive(query);
        gossip.TellAll(new UserMessage(SerfCodec.Write(query)));
        Take(query);
        open.CheckComplete();
        return open;
    }

    /// <summary>Ends a query and returns its answers.</summary>
    public IReadOnlyList<SerfQueryResponse> Close(OpenQuery open)
    {
        _open.Remove(open);
        return [.. open.Answers.Values];
    }

    /// <summary>Handles a query that has arrived for the first time.</summary>
    public void Take(SerfQuery query)
    {
        if (!Matches(query, peers.Self))
        {
            return;
        }

        if (query.WantsAck)
        {
            Respond(query, default, flags: 1);
        }

        if (!query.IsInternal)
        {
            Received?.Invoke(query);
        }
        else if (AnswerAgent(query.Name["_serf_".Length..], query.Payload) is { } answer)
        {
            Respond(query, SerfCodec.Write(answer));
        }
    }

    /// <summary>Handles an answer. Relays deliver it more than once.</summary>
    public void Take(SerfQueryResponse answer)
    {
        var open = _open.Find(open => open.Query.Id == answer.Id && open.Query.Time == answer.Time);
        if (open is not null && answer.Flags == 0 && open.Answers.Count < MemberlistHost.MaxNames)
        {
            open.Answers.TryAdd(answer.From, answer with { Payload = answer.Payload.ToArray() });
            open.CheckComplete();
        }
    }

    /// <summary>Sends an answer, also through as many other members as the query wants.</summary>
    public void Respond(SerfQuery query, ReadOnlyMemory<byte> payload, uint flags = 0)
    {
        var answer = new SerfQueryResponse(query.Time, query.Id, peers.Self.Name, flags, payload);
        if (query.Source.Node == answer.From)
        {
            Take(answer);
            return;
        }

        var bytes = SerfCodec.Write(answer);
        peers.Send(query.Source, [new UserMessage(bytes)]);
        foreach (var relay in query.RelayFactor == 0 ? [] : peers.Pick(Math.Min((int)query.RelayFactor, MaxRelays)))
        {
            peers.Send(relay, [new UserMessage(SerfCodec.Write(new SerfRelay(query.Source, Zone: "", bytes)))]);
        }
    }

    private bool Matches(SerfQuery query, ListedMember member)
    {
        foreach (var filter in query.Filters)
        {
            var matches = SerfFilter.Matches(filter, member.Name, SerfTags.Read(member.Meta));
            if (matches is null)
            {
                Dropped(DropReason.FilterRefused, $"a query of \"{query.Source.Node}\" has an invalid filter");
            }

            if (matches is not true)
            {
                return false;
            }
        }

        return true;
    }

    private SerfInternalMessage? AnswerAgent(string command, ReadOnlyMemory<byte> payload) => command switch
    {
        "conflict" => AnswerConflict(Encoding.UTF8.GetString(payload.Span)),
        "list-keys" or "install-key" or "use-key" or "remove-key" => AnswerKeys(command, payload),
        _ => null,
    };

    // An agent whose name has two addresses asks the others, and ends if the majority lists the other one.
    private SerfInternalMessage? AnswerConflict(string name)
    {
        if (name == peers.Self.Name)
        {
            return null;
        }

        var fields = find(name) is { } member
            ? MsgpackValue.Map(("Addr", MsgpackValue.Raw(member.Address)), ("Name", member.Name), ("Port", member.Port))
            : default;
        return new SerfInternalMessage(SerfKind.ConflictResponse, fields);
    }

    // The answer is encrypted like all traffic, so only who has a key can read the others.
    private SerfInternalMessage AnswerKeys(string command, ReadOnlyMemory<byte> payload)
    {
        var problem = ApplyKeyCommand(command, payload);
        MsgpackValue[] keys = command == "list-keys" ? [.. keyring.Keys.Select(one => (MsgpackValue)one.Export())] : [];
        return new SerfInternalMessage(SerfKind.KeyResponse, MsgpackValue.Map(
            ("Keys", MsgpackValue.Array(keys)), ("Message", problem ?? ""),
            ("PrimaryKey", keys is [var first, ..] ? first : ""), ("Result", problem is null)));
    }

    // Returns why the command failed, or null.
    private string? ApplyKeyCommand(string command, ReadOnlyMemory<byte> payload)
    {
        if (keyring.Keys.Count == 0)
        {
            return "The member does not use encryption.";
        }

        if (command == "list-keys")
        {
            return null;
        }

        if (SerfCodec.TryRead(payload, out var read) == MemberlistError.None && read is SerfInternalMessage request
            && EncryptionKey.TryCreate(request.Fields.Field("Key").Bytes.Span) is { } key)
            {
            return keyring.Apply(command, key);
        }

        return "A key must have 16, 24 or 32 bytes.";
    }
}

/// <summary>A query of the node that waits for answers.</summary>
/// <param name="Query">The query as it was sent.</param>
/// <param name="Asked">The listed members that satisfy its filters.</param>
/// <param name="Complete">Is set when all of them have answered.</param>
internal sealed record OpenQuery(SerfQuery Query, IReadOnlyList<string> Asked, TaskCompletionSource<bool> Complete)
{
    /// <summary>The first answer of each member, by name.</summary>
    public SortedDictionary<string, SerfQueryResponse> Answers { get; } = new(StringComparer.Ordinal);

    /// <summary>Ends the waiting if no answer is missing.</summary>
    public void CheckComplete()
    {
        if (Answers.Count >= Asked.Count && Asked.All(Answers.ContainsKey))
        {
            Complete.TrySetResult(true);
        }
    }
}
