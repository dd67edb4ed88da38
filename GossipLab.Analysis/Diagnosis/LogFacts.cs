using System.Globalization;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>A cause with the problems that it explains.</summary>
/// <param name="Cause">The cause.</param>
/// <param name="Explains">Whether the cause explains a problem.</param>
internal sealed record Explanation(LikelyCause Cause, Func<LogEvent, bool> Explains)
{
    /// <summary>How a cause ends that is reported again and again while it lasts; null for other causes.</summary>
    public Recurrence? Recurrence { get; init; }
}

/// <summary>
/// The problems in a log, and functions to count and cite events. Causes are looked for one after the other; what a
/// cause explains is removed, so that later causes see only the rest.
/// </summary>
internal sealed class LogFacts
{
    private const int MaxListed = 8;
    private const int MaxCited = 3;
    private const double MinSeconds = 0.05;
    private static readonly TimeSpan LongDuration = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan LeaveDuration = TimeSpan.FromSeconds(10);

    private readonly int _total;
    private readonly bool _isLocalCluster; // No log shows a member that announces more than a loopback address.
    private readonly LogEvent[] _events;
    private readonly EventIndex _written;
    private readonly EventIndex _about;
    private readonly EventIndex _leaves;
    private readonly ILookup<int, LogOutage> _outagesByMember;
    private bool? _areAllServersKnown;

    public LogFacts(ClusterLog log)
    {
        Log = log;
        MemberCount = log.MemberCount;
        _events = EventIndex.AsArray(log.Events);
        Events = _events;
        _written = new EventIndex(log, found => found.Author);
        _about = new EventIndex(log, found => found.Subject);
        _leaves = new EventIndex(log, found => found.Subject, found =>
            found.Kind is LogEventKind.Left or LogEventKind.Stopped);
        Authors = [.. Enumerable.Range(0, MemberCount).Where(member => log.Members[member].HasLog)];
        _isLocalCluster = !Authors.Any(member => By(member).Any(found => found.Kind == LogEventKind.Started)
            && !By(member).Any(found => found.Kind == LogEventKind.Unroutable));
        var exits = log.Members.SelectMany(member => member.Exits).Select(exit => exit.At);
        End = exits.Concat(log.BlockedStarts.Select(start => start.At))
            .Append(log.Members.Max(member => member.Last) ?? TimeSpan.Zero).Max();
        AllOutages = LogOutage.Find(log);
        Outages = AllOutages;
        _outagesByMember = AllOutages.ToLookup(outage => outage.Member);
        Starts = new ProcessStarts(this);
        Joins = new FailedJoins(this);
        Problems = [.. log.Events.Where(found => IsProblem(found) && !IsOfLeave(found))];
        _total = Problems.Count;
    }

    public ClusterLog Log { get; }

    /// <summary>The events of the period whose causes are looked for. Otherwise all events.</summary>
    public LogEvent[] Events { get; private set; }

    /// <summary>The lines of the second pool that repeat a fault of the first, in the order of time.</summary>
    public LogEvent[] Echoes => field ??= EventIndex.AsArray(Log.Echoes);

    /// <summary>Time of the last line of all logs.</summary>
    public TimeSpan End { get; }

    /// <summary>All outages in the order of their start.</summary>
    public IReadOnlyList<LogOutage> AllOutages { get; }

    /// <summary>The outages that no cause has explained yet.</summary>
    public IReadOnlyList<LogOutage> Outages { get; private set; }

    /// <summary>The restarts of processes, and which of them follow a crash.</summary>
    public ProcessStarts Starts { get; }

    /// <summary>The starts of processes that the logs knew before.</summary>
    public IReadOnlyList<LogEvent> Restarts => Starts.Restarts;

    /// <summary>The problems that no cause has explained yet, in the order of time.</summary>
    public List<LogEvent> Problems { get; private set; }

    /// <summary>The attempts to join that never succeeded.</summary>
    public FailedJoins Joins { get; }

    /// <summary>The changes of address after which no line shows that the node is reached there.</summary>
    public List<LogEvent> UnconfirmedAddresses => field ??= NewAddresses.FindUnconfirmed(this);

    /// <summary>The changes in which the address of an id goes back and forth.</summary>
    public HashSet<LogEvent> AlternatingAddresses => field ??= DuplicateIds.FindChanges(Log);

    /// <summary>For each time in which all members were down, the first start of each after it.</summary>
    public List<List<LogEvent>> StartsAfterTotalOutages => field ??= [.. TotalOutages.FindStarts(this)];

    /// <summary>The ends of processes that systemd reports, in the order of time.</summary>
    public List<ReportedExits.ReportedEnd> ReportedEnds => field ??= ReportedExits.Find(this);

    /// <summary>The warnings about lost data.</summary>
    public List<DataWarning> DataWarnings => field ??= DataLosses.Describe(this);

    /// <summary>The replicas that may still have what their restarted primaries have lost.</summary>
    public List<SurvivingReplicas> Survivors => field ??= SurvivingReplicas.Find(this);

    /// <summary>The members that the lines show as servers of Raft, without those that were replaced.</summary>
    public List<int> Servers => field ??= [.. AllServers.Except(Replacements.Select(one => one.Server))];

    /// <summary>The servers that were replaced.</summary>
    public List<Replacement> Replacements => field ??= ReplacedServers.Find(this, AllServers);

    /// <summary>The members that were servers at some time.</summary>
    public List<int> AllServers => field ??= RaftServers.Find(this);

    /// <summary>Whether a log shows that there are no further servers.</summary>
    public bool AreAllServersKnown => _areAllServersKnown ??= RaftServers.AreAllKnown(this);

    /// <summary>The times in which the servers had no leader.</summary>
    public List<LeaderVacancy> Vacancies => field ??= LeaderVacancy.Find(this);

    /// <summary>Number of members. Addresses without a member have the indexes from here on.</summary>
    public int MemberCount { get; }

    /// <summary>The numbers of members over time.</summary>
    public ClusterSizes Sizes => field ??= new ClusterSizes(this);

    /// <summary>The restarts of all nodes at new addresses that were repaired.</summary>
    public List<MovedNodes> Moves => field ??= MovedNodes.Find(this);

    /// <summary>The starts of nodes at the address of a primary of another shard.</summary>
    public List<TakenAddress> TakenAddresses => field ??= TakenAddress.Find(this);

    /// <summary>The members of memberlist whose last start was at a new address, by index.</summary>
    public Dictionary<int, MemberMove> MemberMoves => field ??= MovedMembers.Find(this);

    /// <summary>Number of members in the middle of the problems that are left, or else at the end.</summary>
    public int Size => Sizes.At(Problems.Count > 0 ? Problems[Problems.Count / 2].At : End);

    /// <summary>The members whose logs were read.</summary>
    public IReadOnlyList<int> Authors { get; }

    /// <summary>Which node had which address when; empty for a program whose lines name its members.</summary>
    public AddressHistory Addresses => field ??= new AddressHistory(this);

    private ILookup<string, int> MembersByHost => field ??= Enumerable.Range(0, MemberCount)
        .SelectMany(member => Log.Members[member].Addresses.Select(LogAddress.Host).Distinct(), KeyValuePair.Create)
        .ToLookup(one => one.Value, one => one.Key);

    private ReplicationRoles Roles => field ??= new ReplicationRoles(Log);

    public TimeSpan ProbeInterval => Log.Program.Options.ProbeInterval;

    /// <summary>
    /// The member whose log is the only one; -1 if there are more. It reports all problems, so it stands out by itself.
    /// </summary>
    public int OnlyAuthor => Authors is [var only] ? only : -1;

    /// <summary>Returns all outages of a member.</summary>
    public IEnumerable<LogOutage> OutagesOf(int member) => _outagesByMember[member];

    /// <summary>Returns all events of a period.</summary>
    public IEnumerable<LogEvent> Within(TimeSpan from, TimeSpan to) => EventIndex.Within(_events, from, to);

    /// <summary>Returns the events that a member wrote.</summary>
    public IEnumerable<LogEvent> By(int member) => _written.Of(member, TimeSpan.MinValue, TimeSpan.MaxValue);

    /// <summary>Returns the events that a member wrote in a period.</summary>
    public IEnumerable<LogEvent> By(int member, TimeSpan from, TimeSpan to) => _written.Of(member, from, to);

    /// <summary>Returns the events about a member, including its own.</summary>
    public IEnumerable<LogEvent> About(int member) => _about.Of(member, TimeSpan.MinValue, TimeSpan.MaxValue);

    /// <summary>Returns the events about a member in a period.</summary>
    public IEnumerable<LogEvent> About(int member, TimeSpan from, TimeSpan to) => _about.Of(member, from, to);

    /// <summary>Returns the members that the remaining problems are about.</summary>
    public HashSet<int> Accused() => [.. Problems.Select(found => found.Subject)];

    /// <summary>Returns the share that some of the remaining problems have of all problems.</summary>
    public double ShareOf(Func<LogEvent, bool> which) => ShareOf(Problems.Count(which));

    /// <summary>Returns the share that a number of problems have of all.</summary>
    public double ShareOf(int count) => (double)count / Math.Max(1, _total);

    /// <summary>Returns whether a member left or ended on purpose at some time.</summary>
    public bool HasLeft(int member) => _leaves.Has(member);

    /// <summary>Returns the author of an event as the start of a sentence.</summary>
    public string AuthorOf(LogEvent found) =>
        found.Author == OnlyAuthor && Log.Members[OnlyAuthor].IsAnonymous ? "This member" : NameOf(found.Author);

    public string AddressOf(LogEvent found) => found.Address < 0 ? NameOf(found.Subject) : Log.Addresses[found.Address];

    /// <summary>Returns whether a member has just left or ended on purpose, so that it had to miss pings.</summary>
    public bool IsOfLeave(LogEvent found) => (found.IsConnectionError || found.Kind is LogEventKind.FailedPing
            or LogEventKind.Suspicion or LogEventKind.UnexpectedPing or LogEventKind.Refutation)
        && _leaves.Has(found.Subject)
        && _leaves.Of(found.Subject, found.At - LeaveDuration, found.At + LeaveDuration).Take(1)
            .Any(leave => IsOnPurpose(leave)
                && !(found.Kind == LogEventKind.Suspicion && Removals.IsDoubtful(this, leave)));

    /// <summary>Returns the first event of a kind that a member wrote from a time on; null if there is none.</summary>
    public LogEvent? Next(int member, LogEventKind kind, TimeSpan from) => _written.Next(member, kind, from);

    /// <summary>Returns whether the author of a line was a replica then; null if that is not known.</summary>
    public bool? IsOfReplica(LogEvent line) => Roles.IsOfReplica(line);

    public string NameOf(int member) => Log.Members[member].Name;

    /// <summary>Returns a time as the answer writes it.</summary>
    public string TimeOf(TimeSpan time) => Log.Times.Write(time);

    /// <summary>Returns "between" two times, or "at" one if they read the same.</summary>
    public string Between(TimeSpan from, TimeSpan to) => Log.Times.Between(from, to);

    /// <summary>Returns whether two addresses have claimed the name of a member.</summary>
    public bool HasAddressConflict(int member) =>
        About(member).Any(found => found.Kind == LogEventKind.AddressConflict);

    /// <summary>Returns the members that have announced the host in the address of a line.</summary>
    public IEnumerable<int> MembersAtHostOf(LogEvent found) => MembersAtHostOf(AddressOf(found));

    /// <summary>Returns the members that have announced the host of an address.</summary>
    public IEnumerable<int> MembersAtHostOf(string endpoint) => MembersByHost[LogAddress.Host(endpoint)];

    /// <summary>Returns whether some failed connection got "no route to host", which is no timeout.</summary>
    public bool HaveNoRoute(IEnumerable<LogEvent> failures) =>
        failures.Any(found => found.Line >= 0 && LogPhrase.NoRoute.IsIn(Log.Texts[found.Line]));

    /// <summary>Returns names as a list in a sentence, for example "n1, n2 and n3".</summary>
    /// <remarks>A long list is cut, so its servers come first.</remarks>
    public string NamesOf(IReadOnlyList<int> members) => members.Count <= MaxListed
        ? List([.. members.Select(NameOf)]) : List([.. members.OrderByDescending(AllServers.Contains).Select(NameOf)]);

    /// <summary>Returns texts as a list in a sentence; empty if there are none.</summary>
    public static string List(IReadOnlyList<string> all, string conjunction = "and")
    {
        const int Named = MaxListed - 1;
        string[] names = all.Count <= MaxListed ? [.. all] : [.. all.Take(Named), Count(all.Count - Named, "other")];
        return names.Length <= 1 ? string.Concat(names) : $"{string.Join(", ", names[..^1])} {conjunction} {names[^1]}";
    }

    /// <summary>
    /// Returns the member that most remaining problems concern, as accuser or as accused, and their share. Ignores the
    /// only author.
    /// </summary>
    public (int Member, double Share) MostInvolved()
    {
        var counts = new int[Log.Members.Count];
        foreach (var found in Problems)
        {
            counts[found.Author]++;
            if (found.Subject != found.Author)
            {
                counts[found.Subject]++;
            }
        }

        if (OnlyAuthor >= 0)
        {
            counts[OnlyAuthor] = 0;
        }

        var member = Array.IndexOf(counts, counts.Max());
        return (member, (double)counts[member] / Math.Max(1, Problems.Count));
    }

    /// <summary>Creates an observation with the first lines that show it.</summary>
    public LogEvidence Cite(string text, Func<LogEvent, bool> which) => Cite(text, Events, which);

    /// <summary>The same for some events, such as those of a setting that is reported only at the start.</summary>
    public LogEvidence Cite(string text, IEnumerable<LogEvent> events, Func<LogEvent, bool> which) =>
        new(text, LinesOf(events.Where(which)));

    /// <summary>Returns the lines of the first three events that have one, each after the name of its author.</summary>
    public string[] LinesOf(IEnumerable<LogEvent> events) =>
    [
        .. events.Where(found => found.Line >= 0).Take(MaxCited)
            .Select(found => $"{NameOf(found.Author)}: {Log.Texts[found.Line]}"),
    ];

    /// <summary>
    /// Runs a search for each period, which sees only the problems, outages and events of that one. Afterward, those
    /// problems and outages remain that the searches have left.
    /// </summary>
    public List<LikelyCause> SearchEach(IEnumerable<ProblemPeriod> periods, Func<List<LikelyCause>> search)
    {
        var events = Events;
        var causes = new List<LikelyCause>();
        var problems = new List<LogEvent>();
        var outages = new List<LogOutage>();
        foreach (var period in periods)
        {
            Problems = period.Problems;
            Outages = period.Outages;
            Events = Problems.Count == _total
                ? events : [.. period.Times.SelectMany(time => EventIndex.Within(events, time.From, time.To))];
            causes.AddRange(search());
            problems.AddRange(Problems);
            outages.AddRange(Outages);
        }

        Problems = [.. problems.OrderBy(found => found.At)];
        Outages = [.. outages.OrderBy(outage => outage.From)];
        Events = events;
        return causes;
    }

    /// <summary>Removes the problems that a cause explains, and returns the cause with their share and time.</summary>
    public LikelyCause Explain(Explanation explanation)
    {
        var explained = new List<LogEvent>();
        var rest = new List<LogEvent>();
        foreach (var found in Problems)
        {
            var list = explanation.Explains(found) ? explained : rest;
            list.Add(found);
        }

        var outages = Outages.ToLookup(outage => IsExplained(outage) && !(outage.Next is { } next && IsExplained(next)
            && !PartitionEnds.CanExplainBoth(explanation.Cause, outage, next)));
        Problems = rest;
        Outages = [.. outages[false]];
        if (explained.Count == 0)
        {
            return explanation.Cause;
        }

        var cause = explanation.Cause with
        {
            Share = (double)explained.Count / _total,
            From = explained[0].At,
            To = explained[^1].At,
            Problems = explained,
            Outages = [.. outages[true]],
        };
        return WithPeriod(OverloadedMembers.WithoutEnd(this, cause), explanation.Recurrence);

        bool IsExplained(LogOutage outage) => explanation.Explains(outage.FirstFailure ?? outage.First);
    }

    /// <summary>Divides events in the order of time wherever a pause is longer than a limit.</summary>
    public static List<List<LogEvent>> Split(IEnumerable<LogEvent> events, TimeSpan maxPause)
    {
        var parts = new List<List<LogEvent>>();
        foreach (var found in events)
        {
            if (parts.Count == 0 || found.At - parts[^1][^1].At > maxPause)
            {
                parts.Add([]);
            }

            parts[^1].Add(found);
        }

        return parts;
    }

    /// <summary>Returns a duration with its unit: seconds, or larger units from 10 minutes on.</summary>
    public static string Duration(TimeSpan span) => span switch
    {
        { TotalSeconds: >= 0 and < MinSeconds } => "less than 0.1 s",
        _ when span < LongDuration => span.TotalSeconds.ToString("0.# s", CultureInfo.InvariantCulture),
        { TotalHours: < 1 } => FormattableString.Invariant($"{span.Minutes} min {span.Seconds} s"),
        { TotalDays: < 2 } => FormattableString.Invariant($"{(int)span.TotalHours} h {span.Minutes} min"),
        _ => FormattableString.Invariant($"{span.Days} days {span.Hours} h"),
    };

    /// <summary>As <see cref="Duration"/>, but a short one in whole seconds, and at least one.</summary>
    public static string WholeSeconds(TimeSpan span) =>
        span < LongDuration ? Count(Math.Max(1, (int)span.TotalSeconds), "second") : Duration(span);

    /// <summary>Returns a lower bound of a duration. One that is nearly zero tells nothing.</summary>
    public static string AtLeast(TimeSpan span) =>
        span.TotalSeconds < MinSeconds ? "an unknown time" : $"at least {Duration(span)}";

    /// <summary>Returns a number and a noun in singular or plural.</summary>
    public static string Count(int count, string noun) =>
        string.Create(CultureInfo.InvariantCulture, $"{count:N0} {noun}{(count == 1 ? "" : "s")}");

    // Consul removes a failed server within seconds, and writes that it has left.
    private bool IsOnPurpose(LogEvent leave) => leave.Kind == LogEventKind.Stopped
        || !About(leave.Subject, leave.At - LeaveDuration, leave.At).Any(found => found.IsFailure);

    // A ping for an earlier name of the same member is a normal result of its restart.
    private bool IsProblem(LogEvent found) => found.Kind switch
    {
        LogEventKind.FailedPing or LogEventKind.OnlyTcpAnswered or LogEventKind.Suspicion or LogEventKind.Failed
            or LogEventKind.DeclaredFailed or LogEventKind.AddressConflict or LogEventKind.KeyMismatch
            or LogEventKind.SendRefused or LogEventKind.IntentsDropped => true,
        LogEventKind.SameId => !SharedIds.IsOutdated(this, found),
        LogEventKind.OtherDatacenter or LogEventKind.UnhealthyInRing
            or LogEventKind.BroadcastsDropped or LogEventKind.LostMajority or LogEventKind.Unheard
            or LogEventKind.TooOldToTakeOver or LogEventKind.ElectionLost or LogEventKind.PrimaryUnreachable
            or LogEventKind.ReplicationRefused => true,
        LogEventKind.SnapshotUnreadable or LogEventKind.AppendFileUnreadable => true,
        LogEventKind.Crashed or LogEventKind.WriteFailed or LogEventKind.SlowScript => true,
        LogEventKind.AddressChanged => AlternatingAddresses.Contains(found) || SwappedAddresses.IsLasting(this, found),
        LogEventKind.Paused => !Starts.IsStarting(found),
        LogEventKind.Started => Starts.IsAfterCrash(found),
        LogEventKind.ConnectionTimeout or LogEventKind.ConnectionSilent when found.IsSync => true,
        LogEventKind.UnexpectedPing => found.Subject != found.Author,
        LogEventKind.Unroutable => !_isLocalCluster,
        LogEventKind.Unencrypted => found.Subject < MemberCount,
        _ => Joins.IsLasting(found),
    };

    private LikelyCause WithPeriod(LikelyCause cause, Recurrence? recurrence)
    {
        var members = cause.Members.ToHashSet();
        var telling = cause.Kind == FaultKind.Partition ? PartitionEnds.FindTelling(this, cause) : null;
        var outages = telling ?? cause.Outages
            .Where(outage => members.Count == 0 || members.Contains(outage.Member) || outage.First.IsSecondPool)
            .ToList();
        if (cause.Kind == FaultKind.FrozenProcess && outages.Exists(outage => !outage.IsOpen))
        {
            outages.RemoveAll(outage => LoneVerdicts.IsDoubtful(this, outage));
        }

        // A member that wakes up later reports the same freeze again, and no cause explains both outages.
        if (cause is { Kind: FaultKind.FrozenProcess, Members: [var frozen] }
            && outages.TrueForAll(outage => outage.ReturnedAt is null))
        {
            outages.AddRange(OutagesOf(frozen).Where(outage => outage.IsOpen && outage.Contains(cause.From)));
        }

        if (recurrence is not null)
        {
            return recurrence.Apply(this, cause, outages);
        }

        if (cause.Period != default)
        {
            return cause;
        }

        // Old suspicions go around for a minute after a repair, and a restart in that time causes new ones.
        if (cause.Kind == FaultKind.Partition && Log.Program.ReportsProbes && outages.Exists(outage => outage.IsFailed))
        {
            outages.RemoveAll(outage => !outage.IsFailed);
        }

        var end = outages.Count == 0 ? cause.To : outages.Max(outage => outage.End);
        var isOpen = outages.Exists(outage => outage.IsOpen) || PartitionEnds.HasOnlyNewCompany(cause, outages);
        var until = isOpen ? FrozenProcesses.FindWaking(this, cause) : end;
        return cause with { Period = new IncidentPeriod(cause.From, until) };
    }
}
