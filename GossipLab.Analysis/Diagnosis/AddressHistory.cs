namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Which node had which address when, for programs whose lines about a replication name the other end only by its
/// address. An address holds until the node restarts or moves: a pod can come back at that of another one.
/// </summary>
internal sealed class AddressHistory
{
    private const int MaxStarts = 50;
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(1);

    private readonly LogFacts _facts;
    private readonly ILookup<int, Assignment> _byNode;
    private readonly Dictionary<int, string?> _last;

    /// <summary>Collects the addresses from the lines of each node and from those about it.</summary>
    public AddressHistory(LogFacts facts)
    {
        _facts = facts;
        List<Assignment> all = facts.Log.Program.ReportsProbes ? [] : FindOwnHosts().Concat(FindMoves()).ToList();
        all.AddRange(FindKept(all.ToLookup(one => one.Node)));
        _byNode = all.OrderBy(one => one.From).ToLookup(one => one.Node);
        _last = Enumerable.Range(0, facts.Log.Program.ReportsProbes ? 0 : facts.MemberCount)
            .ToDictionary(node => node, FindLast);
    }

    /// <summary>Returns the address of the last process of a node; null if that is not certain.</summary>
    public string? Of(int node) => _last.GetValueOrDefault(node);

    /// <summary>Returns the address that a node had at a time; null if that is not certain.</summary>
    public string? Of(int node, TimeSpan at) => FindAssignment(node, at)?.Address;

    /// <summary>Returns the node whose last process has an address, of several the latest; null for none.</summary>
    public int? NodeAt(string address) => NodeAt(address, TimeSpan.MaxValue) ?? FindUnmoved(address);

    /// <summary>Returns a node that is known by an address without having moved there; null for none.</summary>
    public int? FindUnmoved(string address) => _last
        .Where(one => HasMoved(one.Key) ? one.Value != address && FindLabel(one.Key) == address : one.Value == address)
        .Select(one => (int?)one.Key).FirstOrDefault();

    /// <summary>Returns whether the last process of a node was reached at a new address.</summary>
    public bool HasMoved(int node) => FindAssignment(node, TimeSpan.MaxValue) is { IsMove: true };

    /// <summary>Returns the node that had got an address last at a time; null if none is known to have it.</summary>
    public int? NodeAt(string address, TimeSpan at) => _byNode.Select(own => FindAssignment(own.Key, at))
        .Where(one => one?.Address == address).MaxBy(one => one?.From)?.Node;

    private Assignment? FindAssignment(int node, TimeSpan at) =>
        _byNode[node].LastOrDefault(one => one.From <= at) is { } last
        && !(_facts.Next(node, LogEventKind.Started, last.From)?.At <= at) ? last : null;

    // The line has only the host. Unless the start of the process has the port, no other node may be known there.
    private IEnumerable<Assignment> FindOwnHosts()
    {
        var lines = _facts.Log.OwnHosts;
        var ports = _facts.Log.Side.Of(LogEventKind.OwnPort).ToLookup(line => line.Author);
        var writers = lines.ToLookup(line => line.Address);
        var addresses = _facts.Log.Addresses.Where(one => one != LogAddress.Host(one)).ToLookup(LogAddress.Host);
        return lines.Select(line => new Assignment(line.Author, FindOnly(line) ?? FindByPort(line), line.At));

        string? FindOnly(LogEvent line) => !LogAddress.IsLocal(_facts.AddressOf(line))
            && writers[line.Address].All(other => other.Author == line.Author)
            && addresses[_facts.AddressOf(line)].ToList() is [var only] ? only : null;

        // Behind a translation of addresses, the nodes of one host can all have the same port.
        string? FindByPort(LogEvent line) => PortOf(line) is { } port && writers[line.Address]
            .All(other => other.Author == line.Author || (PortOf(other) is { } own && own != port))
            ? addresses[_facts.AddressOf(line)].FirstOrDefault(address => LogAddress.Port(address) == port) : null;

        string? PortOf(LogEvent line) =>
            ports[line.Author].LastOf(start => start.At <= line.At) is { } last ? _facts.AddressOf(last) : null;
    }

    // A node can announce an address that it does not have, so the same process must have been reached there.
    private IEnumerable<Assignment> FindMoves() =>
        from change in _facts.Log.Events
        where change is { Kind: LogEventKind.AddressChanged, Address: >= 0 } && !MayBeSwapped(change.Subject)
        where _facts.By(change.Subject, change.At, _facts.End).TakeWhile(found => found.Kind != LogEventKind.Started)
            .Any(found => found.Kind == LogEventKind.Promoted || IsCallTo(found, change))
        select new Assignment(change.Subject, _facts.AddressOf(change), change.At, IsMove: true);

    // A node that restarts writes no address. It has kept its last one if the only request of a moment reaches it.
    private IEnumerable<Assignment> FindKept(ILookup<int, Assignment> known) =>
        from start in _facts.Restarts.TakeLast(MaxStarts)
        let before = known[start.Author].MaxBy(one => one.From)
        where before?.Address is not null && before.From < start.At
        from call in _facts.By(start.Author, start.At, _facts.End).SkipWhile(found => found != start).Skip(1)
            .TakeWhile(found => found.Kind != LogEventKind.Started)
            .Where(found => found.Kind == LogEventKind.ReplicaConnected).Take(1)
        let dialed = _facts.Within(call.At - Moment / 10, call.At + Moment / 10)
            .Where(found => found.Kind == LogEventKind.Following).Select(_facts.AddressOf).Distinct().ToList()
        where dialed is [var only] && only == before.Address
        select before with { From = call.At };

    private bool IsCallTo(LogEvent found, LogEvent change) => found.Kind == LogEventKind.ReplicaConnected
        && _facts.Within(found.At - Moment, found.At + Moment)
            .Any(request => request.Kind == LogEventKind.Following && request.Address == change.Address);

    private string? FindLast(int node) => Of(node, TimeSpan.MaxValue) ?? (MayBeSwapped(node) ? null : FindLabel(node));

    // Valkey writes the address of a node beside its id.
    private string? FindLabel(int node)
    {
        var labels = _facts.Log.Labels;
        var last = _facts.About(node).LastOf(one => one.Kind == LogEventKind.Started || labels.ContainsKey(one.Line));
        var label = last is { } line ? labels.GetValueOrDefault(line.Line) : null;
        return label is not null && LogAddress.Port(label).Length > 0 ? label : null;
    }

    // Two silent logs can be matched with two failed ids in either way. The address belongs to the id.
    private bool MayBeSwapped(int node)
    {
        return IsUnplaced(node) && Enumerable.Range(0, _facts.MemberCount).Count(IsUnplaced) > 1;

        bool IsUnplaced(int one) => _facts.Log.Members[one].IsInferred && _facts.OutagesOf(one).All(own => own.IsOpen);
    }

    private sealed record Assignment(int Node, string? Address, TimeSpan From, bool IsMove = false);
}
