using GossipLab.Analysis.Programs;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds attempts to join a member at another port than its gossip port. Consul 1.7.3 adds its own port to a contact
/// without one, so a changed port also changes where it joins.
/// </summary>
internal static class OtherPorts
{
    private const int MaxDigits = 5;

    /// <summary>The texts before the gossip port in a greeting.</summary>
    public static string[] Marks { get; } = [.. ProgramCatalog.Logs.SelectMany(log => log.BeforeOwnPort)];

    private static PhraseSearch Search { get; } = new(Marks);

    /// <summary>Returns the gossip port in the greeting of a member; null for another line.</summary>
    public static string? ReadOwn(ReadOnlySpan<char> line)
    {
        foreach (var (phrase, start) in Search.In(line))
        {
            var rest = line[(start + Marks[phrase].Length)..];
            var digits = rest.IndexOfAnyExceptInRange('0', '9');
            return digits is > 0 and <= MaxDigits ? rest[..digits].ToString() : null;
        }

        return null;
    }

    /// <summary>Returns the host that such a greeting has before the port; null for none, or for a local one.</summary>
    public static string? ReadOwnHost(ReadOnlySpan<char> line)
    {
        foreach (var (_, start) in Search.In(line))
        {
            var host = line[(line[..start].LastIndexOf(' ') + 1)..start].ToString();
            return host.Length is > 0 and <= LogName.MaxLength && !LogAddress.IsLocal(host) ? host : null;
        }

        return null;
    }

    /// <summary>Returns the member at the host of a refused join if it has another port; otherwise null.</summary>
    public static int? FindContact(LogFacts facts, LogEvent attempt)
    {
        if (attempt is not { IsJoin: true, Kind: LogEventKind.ConnectionRefused }
            || LogAddress.Port(facts.AddressOf(attempt)) is not [_, ..] port)
        {
            return null;
        }

        // Several members can share a host, and the port of one without a log is unknown.
        var members = facts.MembersAtHostOf(attempt).Except([attempt.Author]).ToList();
        return members is [var only] && facts.Log.Members[only].GossipPort is { } own && own != port ? only : null;
    }

    /// <summary>Returns a cause for the members of which all attempts to join go to such ports.</summary>
    public static Explanation? Find(LogFacts facts)
    {
        var open = facts.Problems.Where(found => found.IsJoin).Select(found => found.Author).ToHashSet();
        var attempts = facts.Joins.All.Where(one => one.IsAlone && open.Contains(one.Last.Author))
            .GroupBy(one => one.Last.Author, one => one.Last)
            .FirstOrDefault(own => own.All(attempt => FindContact(facts, attempt) is not null));
        if (attempts is null)
        {
            return null;
        }

        int[] contacts = [.. attempts.Select(attempt => FindContact(facts, attempt)).OfType<int>().Distinct().Order()];
        var tried = LogFacts.List([.. attempts.Select(one => LogAddress.Port(facts.AddressOf(one))).Distinct()]);
        var ports = LogFacts.List([.. contacts.Select(one => facts.Log.Members[one].GossipPort ?? "").Distinct()]);
        var name = facts.NameOf(attempts.Key);
        var reason = $"{facts.NamesOf(contacts)} at port {tried}, but the gossip port there is {ports}.";
        return new Explanation(new LikelyCause(FaultKind.NeverJoined, [attempts.Key])
        {
            Title = $"{name} cannot join: it tries {reason}",
            Advice = $"Correct the gossip port of {name}, or add the port to each of its contacts. A contact without a "
                + "port gets that of the member that joins.",
            IsStated = true,
            For = [facts.Cite("Its connections are refused, and the contacts report their port at the start.", IsOwn)],
        }, IsOwn)
        {
            Recurrence = new(Recovery.Join, $"{name} could not join: it tried {reason}"),
        };

        bool IsOwn(LogEvent found) => found.Author == attempts.Key && facts.Joins.IsLasting(found);
    }
}
