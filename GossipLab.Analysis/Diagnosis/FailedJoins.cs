namespace GossipLab.Analysis.Diagnosis;

/// <summary>The last attempts of a member to join one contact, which all failed in the same way.</summary>
/// <param name="First">The first of them.</param>
/// <param name="Last">The last of them.</param>
/// <param name="IsAlone">Whether no log shows the member together with another one.</param>
/// <param name="IsFromStart">Whether they began with the start of the member; null if the log lacks the start.</param>
internal sealed record FailedAttempts(LogEvent First, LogEvent Last, bool IsAlone, bool? IsFromStart)
{
    /// <summary>Whether the program reports only its first attempt, and makes it when the contact runs.</summary>
    public bool IsReportedOnce { get; init; }

    /// <summary>Whether they last longer than a start. A contact that is still starting refuses connections.</summary>
    public bool IsRepeated => (IsReportedOnce && IsAlone && Last.Kind == LogEventKind.ConnectionTimeout)
        || (Last.At - First.At).TotalSeconds
            >= (Last.Kind == LogEventKind.ConnectionRefused && IsFromStart != false ? 40 : 10);
}

/// <summary>Finds members that never joined. While a cluster starts, failed attempts are normal.</summary>
internal sealed class FailedJoins
{
    private const int MaxReasons = 3;

    // Alertmanager tries its missing peers every 15 s, and waits 10 s for a connection.
    private static readonly TimeSpan Retry = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan Dial = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MaxPause = TimeSpan.FromMinutes(2);

    private readonly LogFacts _facts;
    private readonly TimeSpan _lastStart;
    private readonly Dictionary<(int Author, int Subject), FailedAttempts> _byPair = [];

    public FailedJoins(LogFacts facts)
    {
        _facts = facts;
        var inCompany = new TimeSpan?[facts.Log.Members.Count];
        var listed = new bool[facts.Log.Members.Count];
        foreach (var found in facts.Log.Events.Where(IsCompany))
        {
            inCompany[found.Author] = found.At;
            inCompany[found.Subject] = found.At;
            listed[found.Subject] |= found.Subject != found.Author;
        }

        // The end of a member that was listed is an outage, not a failed join.
        var hosts = facts.Log.Members.SelectMany(member => member.Addresses).Select(LogAddress.Host).ToHashSet();
        _lastStart = facts.Log.Events.Where(found => found.Kind == LogEventKind.Started)
            .Select(found => found.At).LastOrDefault();
        All =
        [
            .. from author in facts.Authors
               from attempts in Of(author, inCompany[author])
               where attempts.IsAlone || !(listed[attempts.Last.Subject]
                   || (attempts.Last.Subject >= facts.MemberCount
                       && hosts.Contains(LogAddress.Host(facts.AddressOf(attempts.Last)))))
               select attempts,
        ];
        All.ForEach(attempts => _byPair[(attempts.Last.Author, attempts.Last.Subject)] = attempts);
    }

    /// <summary>The attempts after which no success is known.</summary>
    public List<FailedAttempts> All { get; }

    /// <summary>Returns whether an event shows that its author knew another member.</summary>
    public static bool IsCompany(LogEvent found) => found.Kind switch
    {
        LogEventKind.Available or LogEventKind.Synchronized => true,
        LogEventKind.Counted or LogEventKind.JoinSucceeded => found.Number > 1,
        LogEventKind.Joined or LogEventKind.Left or LogEventKind.Removed or LogEventKind.Failed
            or LogEventKind.DeclaredFailed or LogEventKind.Suspicion or LogEventKind.FailedPing
            or LogEventKind.OnlyTcpAnswered or LogEventKind.Refutation or LogEventKind.Reconnecting
            or LogEventKind.ReconnectFailed => found.Subject != found.Author,
        _ => false,
    };

    /// <summary>Returns what the error of an attempt means.</summary>
    public static string Reason(LogEventKind kind) => kind switch
    {
        LogEventKind.Unresolved => "the name does not resolve",
        LogEventKind.ConnectionRefused => "connections are refused",
        LogEventKind.ConnectionSilent => "connections are accepted, but no member answers",
        _ => "connections time out or find no route",
    };

    /// <summary>Returns members that cannot join, or a contact that never joined them.</summary>
    public static Explanation? NeverJoined(LogFacts facts)
    {
        if (OtherPorts.Find(facts) is { } wrongPort)
        {
            return wrongPort;
        }

        // Without the start, a refused connection may as well be a member that has ended.
        var left = facts.Problems.Where(found => found.IsJoin).Select(found => found.Author).ToHashSet();
        var reachedOnce = facts.Joins.All.Where(one => one.IsFromStart == false).Select(one => one.Last.Subject)
            .ToHashSet();
        var lasting = facts.Joins.All.Where(one => left.Contains(one.Last.Author) && one.IsRepeated
            && (one.IsAlone || !reachedOnce.Contains(one.Last.Subject)) && (one.IsFromStart
                ?? (one.Last.Kind == LogEventKind.Unresolved
                    || (one.IsAlone && one.Last.Kind != LogEventKind.ConnectionRefused))))
            .ToList();
        var alone = lasting.FindAll(one => one.IsAlone);
        var named = alone.Count > 0 ? alone : lasting;
        if (named.Count == 0)
        {
            return null;
        }

        int[] authors = [.. named.Select(one => one.Last.Author).Distinct().Order()];
        var pairs = lasting.Select(one => (one.Last.Author, one.Last.Subject)).ToHashSet();
        var kinds = named.Select(one => one.Last.Kind).Distinct().Order().Take(MaxReasons).ToList();
        var contacts =
            LogFacts.List([.. named.Select(one => facts.AddressOf(one.Last)).Distinct().Order(StringComparer.Ordinal)]);
        var who = authors.Length == 1 ? facts.AuthorOf(named[0].Last) : facts.NamesOf(authors);
        var reasons = string.Join(", or ", kinds.Select(Reason));
        return new Explanation(new LikelyCause(FaultKind.NeverJoined, authors)
        {
            Title = $"{who} cannot join {contacts}: {reasons}.",
            Advice = string.Join(' ', kinds.Select(Advice)),
            For =
            [
                facts.Cite($"The attempts fail from {facts.TimeOf(named.Min(one => one.First.At))} to "
                    + $"{facts.TimeOf(named.Max(one => one.Last.At))}, and no known line reports a later success.",
                    IsNamed),
            ],
            Against = FindCounterEvidence(),
        }, IsNamed)
        {
            Recurrence = new(Recovery.Join, $"{who} could not join {contacts}. The last error: {reasons}."),
        };

        bool IsNamed(LogEvent found) => found.IsJoin && pairs.Contains((found.Author, found.Subject));

        LogEvidence[] FindCounterEvidence()
        {
            if (alone.Count == 0)
            {
                return [new("Other members were reached. If this contact no longer exists, only remove it.", [])];
            }

            return named.Exists(one => one.IsFromStart is null)
                ? [new("The log lacks the start of the member. It may have been joined before.", [])]
                : [];
        }
    }

    /// <summary>
    /// Returns a contact that was reached at first and now refuses connections. At its default level, Alertmanager
    /// reports the end of a member only so.
    /// </summary>
    public static Explanation? StoppedContact(LogFacts facts)
    {
        var left = facts.Accused();
        if (facts.Joins.All.Find(one => one is { IsFromStart: false, IsAlone: false, IsRepeated: true }
            && one.Last.Kind == LogEventKind.ConnectionRefused && left.Contains(one.Last.Subject)) is not { } refused)
        {
            return null;
        }

        // If all members have a log, the contact is the one member that does not miss it.
        var contact = refused.Last.Subject;
        var silent = facts.Authors.Except(facts.About(contact).Select(found => found.Author)).ToList();
        var count = facts.Log.Events.Where(found => found.Kind == LogEventKind.Counted).Max(found => found.Number);
        var member = silent is [var only] && count == facts.Authors.Count
            && facts.Log.Members[only].Last < refused.First.At ? only : contact;
        return new Explanation(new LikelyCause(FaultKind.StoppedProcess, [member])
        {
            Title = $"{facts.NameOf(member)} stopped: nothing listens at {facts.AddressOf(refused.Last)} any more.",
            Advice = StoppedProcesses.Advice,
            IsStated = true,
            For =
            [
                facts.Cite(
                    $"It was reached before. From {facts.TimeOf(refused.First.At)} on, connections are refused.",
                    found => found.Subject == contact && found.Kind == LogEventKind.ConnectionRefused),
            ],
            Against = [new LogEvidence("A firewall that rejects connections causes the same lines.", [])],
        }, found => found.Subject == contact)
        {
            Recurrence = new(Recovery.Join,
                $"{facts.NameOf(member)} stopped: nothing listened at {facts.AddressOf(refused.Last)} any more."),
        };
    }

    /// <summary>Returns whether an event is one of the attempts after which no success is known.</summary>
    public bool IsLasting(LogEvent found) => found.IsJoin
        && _byPair.TryGetValue((found.Author, found.Subject), out var attempts) && found.At >= attempts.First.At;

    private static string Advice(LogEventKind kind) => kind switch
    {
        LogEventKind.Unresolved => "Check the name and its namespace. In Kubernetes the service must be headless and "
            + "have publishNotReadyAddresses.",
        LogEventKind.ConnectionRefused => "Check that the contact runs, that this is its gossip port, and that it does "
            + "not listen on a loopback address only.",
        LogEventKind.ConnectionSilent => "Check that this is the gossip port, and that no proxy takes the connection.",
        _ => "Check that the address is still that of a member, and that firewalls and network policies allow the "
            + "gossip port for TCP and UDP. A member that starts during a cut of the network writes the same lines.",
    };

    private IEnumerable<FailedAttempts> Of(int author, TimeSpan? inCompany)
    {
        var own = _facts.By(author).ToList();
        var start = own.FindLastIndex(found => found.Kind == LogEventKind.Started);
        var success = own.FindLastIndex(found => found.Kind == LogEventKind.JoinSucceeded);
        var count = own.FindIndex(Math.Max(0, start), found => found.Kind == LogEventKind.Counted);
        var isAlone = !(inCompany >= (start < 0 ? TimeSpan.MinValue : own[start].At));
        foreach (var all in own.Skip(Math.Max(start, success) + 1)
            .Where(found => found.IsJoin && found.Subject != author
                && found.Kind is not (LogEventKind.KeyMismatch or LogEventKind.SameId or LogEventKind.OtherDatacenter))
            .GroupBy(found => found.Subject))
        {
            var last = all.Last();
            var first = all.Reverse().TakeWhile(found => found.Kind == last.Kind).Last();
            var patience = last.Kind == LogEventKind.ConnectionRefused ? Retry : Retry + Dial;
            bool? isFromStart = start < 0 ? null : isAlone || first.At <= own[Math.Max(start, count)].At + patience;

            // Without a report of the success, the attempts only end, for example when a late contact starts.
            var hasEnded = _facts.Log.Program.HidesJoinSuccess
                && (_facts.Log.Members[author].Last - last.At > 3 * Retry || _lastStart > last.At);
            if (!hasEnded && (isAlone ? start >= 0 || _facts.Log.Members[author].Last - last.At < MaxPause
                : last.At > inCompany || last.At - first.At > 2 * Retry))
            {
                yield return new FailedAttempts(first, last, isAlone, isFromStart)
                {
                    IsReportedOnce = _facts.Log.Program.ReportsJoinOnce && isFromStart == true,
                };
            }
        }
    }
}
