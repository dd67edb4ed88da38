using System.Globalization;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>A cause with the problems that it explains.</summary>
/// <param name="Cause">The cause.</param>
/// <param name="Explains">Whether the cause explains a problem.</param>
internal sealed record Explanation(LikelyCause Cause, Func<LogEvent, bool> Explains);

/// <summary>
/// The problems in a log, and functions to count and cite events. Causes are looked for one after the other; what a
/// cause explains is removed, so that later causes see only the rest.
/// </summary>
internal sealed class LogFacts
{
    private const int MaxCited = 3;
    private static readonly TimeSpan StartDuration = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan LeaveDuration = TimeSpan.FromSeconds(10);

    private readonly int _total;
    private readonly bool _isLocalCluster; // No log shows a member that announces more than a loopback address.
    private readonly EventIndex _written;
    private readonly EventIndex _about;
    private readonly EventIndex _leaves;

    public LogFacts(ClusterLog log)
    {
        Log = log;
        MemberCount = log.MemberCount;
        _written = new EventIndex(log, found => found.Author);
        _about = new EventIndex(log, found => found.Subject);
        _leaves = new EventIndex(log, found => found.Subject, found =>
            found.Kind is LogEventKind.Left or LogEventKind.Stopped);
        Authors = [.. Enumerable.Range(0, MemberCount).Where(member => log.Members[member].HasLog)];
        _isLocalCluster = !Authors.Any(member => By(member).Any(found => found.Kind == LogEventKind.Started)
            && !By(member).Any(found => found.Kind == LogEventKind.Unroutable));
        Outages = LogOutage.Find(log);
        Restarts = [.. FindRestarts(log)];
        Joins = new FailedJoins(this);
        Problems = [.. log.Events.Where(found => IsProblem(found) && !IsOfLeave(found))];
        _total = Problems.Count;
    }

    public ClusterLog Log { get; }

    /// <summary>The outages in the order of their start.</summary>
    public IReadOnlyList<LogOutage> Outages { get; }

    /// <summary>The starts of processes that the logs knew before.</summary>
    public IReadOnlyList<LogEvent> Restarts { get; }

    /// <summary>The problems that no cause has explained yet, in the order of time.</summary>
    public IReadOnlyList<LogEvent> Problems { get; private set; }

    /// <summary>The attempts to join that never succeeded.</summary>
    public FailedJoins Joins { get; }

    /// <summary>Number of members. Addresses without a member have the indexes from here on.</summary>
    public int MemberCount { get; }

    /// <summary>The members whose logs were read.</summary>
    public IReadOnlyList<int> Authors { get; }

    public TimeSpan ProbeInterval => Log.Program.Options.ProbeInterval;

    /// <summary>
    /// The member whose log is the only one; -1 if there are more. It reports all problems, so it stands out by itself.
    /// </summary>
    public int OnlyAuthor => Authors is [var only] ? only : -1;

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
        && _leaves.Of(found.Subject, found.At - LeaveDuration, found.At + LeaveDuration).Any();

    public string NameOf(int member) => Log.Members[member].Name;

    /// <summary>Returns names as a list in a sentence, for example "n1, n2 and n3".</summary>
    public string NamesOf(IReadOnlyList<int> members) => List([.. members.Select(NameOf)]);

    /// <summary>Returns texts as a list in a sentence.</summary>
    public static string List(IReadOnlyList<string> all)
    {
        string[] names = all.Count <= 8 ? [.. all] : [.. all.Take(7), Count(all.Count - 7, "other")];
        return names.Length == 1 ? names[0] : $"{string.Join(", ", names[..^1])} and {names[^1]}";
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
    public LogEvidence Cite(string text, Func<LogEvent, bool> which) => new(text,
    [
        .. Log.Events.Where(found => found.Line >= 0 && which(found)).Take(MaxCited)
            .Select(found => $"{NameOf(found.Author)}: {Log.Texts[found.Line]}"),
    ]);

    /// <summary>Removes the problems that a cause explains, and returns the cause with their share.</summary>
    public LikelyCause Explain(Explanation explanation)
    {
        var explained = Problems.Where(explanation.Explains).ToList();
        Problems = [.. Problems.Where(found => !explanation.Explains(found))];
        return explained.Count == 0 ? explanation.Cause : explanation.Cause with
        {
            Share = (double)explained.Count / _total,
            From = explained[0].At,
            To = explained[^1].At,
        };
    }

    /// <summary>Returns a number and a noun in singular or plural.</summary>
    public static string Count(int count, string noun) =>
        string.Create(CultureInfo.InvariantCulture, $"{count:N0} {noun}{(count == 1 ? "" : "s")}");

    // A ping for an earlier name of the same member is a normal result of its restart.
    private bool IsProblem(LogEvent found) => found.Kind switch
    {
        LogEventKind.FailedPing or LogEventKind.OnlyTcpAnswered or LogEventKind.Suspicion or LogEventKind.Failed
            or LogEventKind.DeclaredFailed or LogEventKind.AddressConflict or LogEventKind.KeyMismatch
            or LogEventKind.SendRefused or LogEventKind.IntentsDropped => true,
        LogEventKind.UnexpectedPing => found.Subject != found.Author,
        LogEventKind.Unroutable => !_isLocalCluster,
        LogEventKind.Unencrypted => found.Subject < MemberCount,
        _ => Joins.IsLasting(found),
    };

    // The first start in a log is a restart only if the member was listed before, by a log in the same time zone.
    // Some agents report a start with two messages.
    private static IEnumerable<LogEvent> FindRestarts(ClusterLog log)
    {
        var knownSince = new TimeSpan?[log.Members.Count];
        var started = new TimeSpan[log.Members.Count];
        foreach (var found in log.Events)
        {
            if (found.Kind == LogEventKind.Started)
            {
                if (knownSince[found.Author] < found.At - StartDuration
                    && started[found.Author] < found.At - StartDuration)
                {
                    yield return found;
                }

                started[found.Author] = found.At;
            }

            knownSince[found.Author] ??= found.At;
            if (!found.IsJoin && !LogClocks.AreApart(log.Members[found.Author], log.Members[found.Subject]))
            {
                knownSince[found.Subject] ??= found.At;
            }
        }
    }
}

/// <summary>The events of a log by member, to find those of a period without reading all.</summary>
internal sealed class EventIndex
{
    private readonly IReadOnlyList<LogEvent> _events;
    private readonly List<int>?[] _places;

    public EventIndex(ClusterLog log, Func<LogEvent, int> member, Func<LogEvent, bool>? which = null)
    {
        _events = log.Events;
        _places = new List<int>?[log.Members.Count];
        for (var place = 0; place < _events.Count; place++)
        {
            if (which?.Invoke(_events[place]) != false)
            {
                ref var places = ref _places[member(_events[place])];
                places ??= [];
                places.Add(place);
            }
        }
    }

    /// <summary>Returns whether a member has events.</summary>
    public bool Has(int member) => _places[member] is not null;

    /// <summary>Returns the events of a member from one time to another, both included.</summary>
    public IEnumerable<LogEvent> Of(int member, TimeSpan from, TimeSpan to)
    {
        var places = _places[member];
        var low = 0;
        var high = places?.Count ?? 0;
        while (low < high)
        {
            var middle = (low + high) / 2;
            (low, high) = _events[places![middle]].At < from ? (middle + 1, high) : (low, middle); // It has items.
        }

        for (; low < places?.Count && _events[places[low]].At <= to; low++)
        {
            yield return _events[places[low]];
        }
    }
}
