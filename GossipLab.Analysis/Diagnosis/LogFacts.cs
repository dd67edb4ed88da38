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
    private static readonly TimeSpan StartDuration = TimeSpan.FromSeconds(2);
    private readonly int _total;

    public LogFacts(ClusterLog log)
    {
        Log = log;
        Outages = LogOutage.Find(log);
        Restarts = [.. FindRestarts(log)];
        Problems = [.. log.Events.Where(IsProblem)];
        _total = Problems.Count;
        OnlyAuthor = log.Members.Count(member => member.HasLog) == 1
            ? log.Members.Index().First(member => member.Item.HasLog).Index : -1;
    }

    public ClusterLog Log { get; }

    /// <summary>The outages in the order of their start.</summary>
    public IReadOnlyList<LogOutage> Outages { get; }

    /// <summary>The starts of processes that the logs knew before.</summary>
    public IReadOnlyList<LogEvent> Restarts { get; }

    /// <summary>The problems that no cause has explained yet, in the order of time.</summary>
    public IReadOnlyList<LogEvent> Problems { get; private set; }

    public int MemberCount => Log.Members.Count;

    /// <summary>
    /// The member whose log is the only one; -1 if there are more. It reports all problems, so it stands out by itself.
    /// </summary>
    public int OnlyAuthor { get; }

    public string NameOf(int member) => Log.Members[member].Name;

    /// <summary>Returns names as a list in a sentence, for example "n1, n2 and n3".</summary>
    public string NamesOf(IReadOnlyList<int> members)
    {
        string[] names = members.Count <= 8 ? [.. members.Select(NameOf)]
            : [.. members.Take(7).Select(NameOf), Count(members.Count - 7, "other")];
        return names.Length == 1 ? names[0] : $"{string.Join(", ", names[..^1])} and {names[^1]}";
    }

    /// <summary>
    /// Returns the member that most remaining problems concern, as accuser or as accused, and their share. Ignores the
    /// only author.
    /// </summary>
    public (int Member, double Share) MostInvolved()
    {
        var counts = new int[MemberCount];
        foreach (var found in Problems)
        {
            counts[found.Author]++;
            counts[found.Subject]++;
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

    /// <summary>Returns whether an event is a problem that a cause has to explain.</summary>
    public static bool IsProblem(LogEvent found) => found.Kind is LogEventKind.FailedPing
        or LogEventKind.OnlyTcpAnswered or LogEventKind.Suspicion or LogEventKind.Failed
        or LogEventKind.AddressConflict or LogEventKind.KeyMismatch;

    // The first start in a log is a restart only if another member knew this one before. Some agents report a start
    // with two messages.
    private static IEnumerable<LogEvent> FindRestarts(ClusterLog log)
    {
        var knownSince = log.Members.Select(member => member.First ?? TimeSpan.MaxValue).ToArray();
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

            knownSince[found.Subject] = found.At < knownSince[found.Subject] ? found.At : knownSince[found.Subject];
        }
    }
}
