namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// Finds connections that fail because of TLS. In Consul 1.7.3 these are for Raft and for requests: the gossip does not
/// use it, so all members stay alive. In Redis 8.8.0 only replicas report it, while the cluster bus fails in silence.
/// </summary>
internal static class TlsFailures
{
    private const int MaxIncidents = 8;
    private const int MinErrors = 2;

    // An agent sends a request every 15 to 30 s.
    private static readonly TimeSpan MaxPause = TimeSpan.FromSeconds(90);

    /// <summary>Returns an incident for each time with such errors.</summary>
    public static IEnumerable<LikelyCause> Find(LogFacts facts) =>
        FindPeriods(facts).TakeLast(MaxIncidents).Select(errors => Describe(facts, errors));

    /// <summary>Returns whether an incident of this kind is near a time.</summary>
    public static bool AreAt(LogFacts facts, TimeSpan at) =>
        FindPeriods(facts).Any(errors => at >= errors[0].At - MaxPause && at <= errors[^1].At + MaxPause);

    /// <summary>Returns a sentence if such errors go on until the end of the logs; otherwise null.</summary>
    public static string? DescribeLasting(LogFacts facts, IEnumerable<LikelyCause> causes) => causes
        .Where(cause => cause.Kind == FaultKind.TlsMismatch && facts.End - cause.To <= MaxPause / 3)
        .Where(cause => !cause.Members.All(member => IsNonMember(facts, member)))
        .Select(cause => $"Connections to {(IsOfReplicas(facts) ? "primaries" : "servers")} still failed because of "
            + $"TLS at {facts.TimeOf(cause.To)}.")
        .FirstOrDefault();

    /// <summary>Adds to a partition of nodes that it can be a result of such errors.</summary>
    public static LikelyCause WithRival(LogFacts facts, LikelyCause cause) =>
        cause.Kind == FaultKind.Partition && IsOfReplicas(facts) && AreAt(facts, cause.From)
            ? cause with
            {
                Title = $"{cause.Title} The reason can be TLS, and not the network: replications failed because of it.",
                Advice = $"Compare the certificates and their authorities first, and pause a rollout.\n{cause.Advice}",
            }
            : cause;

    private static bool IsOfReplicas(LogFacts facts) => !facts.Log.Program.ReportsProbes;

    private static IEnumerable<List<LogEvent>> FindPeriods(LogFacts facts) =>
        FindPeriodsOfMembers(facts).Concat(FindPeriodsOfOthers(facts)).OrderBy(errors => errors[0].At);

    private static IEnumerable<List<LogEvent>> FindPeriodsOfMembers(LogFacts facts) => LogFacts
        .Split(facts.Log.TlsErrors.Where(found => !IsNonMember(facts, found.Subject)), MaxPause)
        .Where(errors => errors.Count >= MinErrors);

    // "gossiplab watch --once" leaves one line in each log. An agent behind NAT goes on.
    private static IEnumerable<List<LogEvent>> FindPeriodsOfOthers(LogFacts facts) => LogFacts
        .Split(facts.Log.TlsErrors.Where(found => IsNonMember(facts, found.Subject)), MaxPause)
        .Where(errors => errors.CountBy(found => (found.Author, found.Subject)).Any(pair => pair.Value > MinErrors));

    // A process that starts lists all members with their addresses. A further one can be that of a scanner.
    private static bool IsNonMember(LogFacts facts, int member) =>
        !IsOfReplicas(facts) && facts.Log.Members[member].IsAddress
        && facts.Authors.All(author => facts.Log.Members[author].Addresses.Count > 0)
        && facts.Authors.Any(author => facts.Next(author, LogEventKind.Started, TimeSpan.MinValue) is not null);

    // A log without its start need not have the address of its author.
    private static string DescribeSame(LogFacts facts, int[] members) =>
        members.Any(member => facts.Log.Members[member] is { HasLog: true, Addresses.Count: 0 })
        && members.Any(member => !facts.Log.Members[member].HasLog && char.IsAsciiDigit(facts.NameOf(member)[0]))
            ? " An address and a name in that list can be the same member." : "";

    // During a rollout, the members that are locked out change.
    private static string DescribeLatest(LogFacts facts, List<LogEvent> errors, int[] members)
    {
        var since = errors[^1].At - MaxPause / 3;
        var latest = errors.FindAll(found => found.At >= since);
        int[] others = [.. members.Except(facts.Servers).Where(one => latest.Exists(found => found.Concerns(one)))];
        return others.Length > 0 && errors.Exists(IsOfServers) && !latest.Exists(IsOfServers)
            ? $" From {facts.TimeOf(since)} on, none between servers failed, only those of {facts.NamesOf(others)}."
            : "";

        bool IsOfServers(LogEvent found) =>
            facts.Servers.Contains(found.Author) && facts.Servers.Contains(found.Subject);
    }

    private static (int[] Members, string Title) DescribeEnds(LogFacts facts, List<LogEvent> errors)
    {
        if (IsOfReplicas(facts))
        {
            int[] replicas = [.. errors.Select(found => found.Author).Distinct().Order()];
            return (replicas, $"The replication of {facts.NamesOf(replicas)} failed because of TLS. The cluster bus "
                + "can fail for the same reason, without a line.");
        }

        if (IsNonMember(facts, errors[0].Subject))
        {
            int[] senders = [.. errors.Select(found => found.Subject).Distinct().Order()];
            return (senders, $"Connections from {facts.NamesOf(senders)} failed because of TLS. No member has such an "
                + "address: it can be a scanner, \"gossiplab watch\", or an agent behind NAT.");
        }

        var members = RaftPort.FindEnds(errors);
        var between = members is [_] ? $"{facts.NamesOf(members)} and other members" : facts.NamesOf(members);
        return (members, $"Connections between {between} failed because of TLS. Requests and Raft need them, but the "
            + $"gossip does not.{DescribeSame(facts, members)}{DescribeLatest(facts, errors, members)}");
    }

    private static LikelyCause Describe(LogFacts facts, List<LogEvent> errors)
    {
        var (members, title) = DescribeEnds(facts, errors);
        var scanner = IsOfReplicas(facts) ? "" : " An address that is no member's can be a scanner.";

        // A connection that succeeds leaves no line, and the errors also stop when a member ends.
        var last = errors[^1].At;
        return new LikelyCause(FaultKind.TlsMismatch, members)
        {
            Title = title,
            Advice = "The quoted lines have the reason. Compare the settings for TLS at both ends, and check the "
                + $"authority, names and dates of their certificates.{scanner}",
            IsStated = true,
            From = errors[0].At,
            To = last,
            Period = new IncidentPeriod(errors[0].At, Until: null) { LastSeen = last },
            For = [new($"{LogFacts.Count(errors.Count, "line")} say so.", facts.LinesOf(errors))],
        };
    }
}
