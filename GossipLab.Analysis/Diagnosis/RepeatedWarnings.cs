using System.Runtime.InteropServices;
using GossipLab.Analysis.Programs;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>A warning or error that a member has written, with its repetitions since the last long pause.</summary>
/// <param name="Text">One of its last lines.</param>
/// <param name="Count">Number of its lines.</param>
/// <param name="First">Time of the earliest line.</param>
/// <param name="Last">Time of the latest line.</param>
internal readonly record struct RepeatedWarning(string Text, long Count, TimeSpan First, TimeSpan Last)
{
    /// <summary>Time of the line in <see cref="Text"/>.</summary>
    public TimeSpan QuotedAt { get; init; }

    /// <summary>Whether it is no routine, and no missing member or leader is known to cause it.</summary>
    public bool IsOwnFault { get; init; }

    /// <summary>Returns whether a line at a time comes after so long a pause that it is about another fault.</summary>
    public bool HasEndedBy(TimeSpan at)
    {
        var pause = at - Last;
        var isUnusual = Count == 1 ? pause > TimeSpan.FromHours(2) : pause / 10 > (Last - First) / (Count - 1);
        return isUnusual && pause > ProblemPeriod.Pause;
    }
}

/// <summary>
/// Counts the warnings and errors of one log that no rule reads, of any component. One of them says little, because
/// every start and every election has some. One that is still repeated at the end of the logs rules out health.
/// </summary>
internal sealed class RepeatedWarnings
{
    private const int MaxMessages = 32;
    private const int MaxLength = 300;
    private const int LettersOfMessage = 40;
    private const int UsualPauses = 3;
    private const int Frequent = 10;
    private static readonly TimeSpan MinSpan = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan Voting = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan MaxElection = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan MinPause = TimeSpan.FromSeconds(20);
    private static readonly TimeSpan StartDuration = TimeSpan.FromSeconds(15);
    private static readonly PhraseSearch Search = new(Marks);
    private static readonly PhraseSearch Unrelated = new(ProgramCatalog.Logs.SelectMany(log => log.UnrelatedWarnings));

    private readonly Dictionary<ulong, RepeatedWarning> _byMessage = [];

    /// <summary>The texts by which a line is known as a warning or an error.</summary>
    public static string[] Marks =>
        [.. MessageCounter.LevelMarks, .. ProgramCatalog.Logs.SelectMany(log => log.PassingWarnings)];

    /// <summary>The warnings with more than one line.</summary>
    public IEnumerable<RepeatedWarning> All => _byMessage.Values.Where(one => one.Count > 1);

    /// <summary>Describes the latest warning that still goes on at the end; null if there is none.</summary>
    public static string? Describe(LogFacts facts) => Describe(facts, facts.Authors, _ => true);

    /// <summary>Describes the latest such warning that none of the incidents can explain; null for none.</summary>
    /// <remarks>A fault of a server makes all members warn, and a fault of a client only that one.</remarks>
    public static string? DescribeBeside(LogFacts facts, List<LikelyCause> incidents)
    {
        var lasting = incidents.FindAll(one => one.Period.Until is null);
        if (!lasting.TrueForAll(one => IsOfClients(facts, one)))
        {
            return FailedRequests.DescribeEarlier(facts, incidents);
        }

        // A warning that ends before the last incident does is its result. So can a rare one be while another lasts.
        var until = incidents.Max(one => one.Period.Until);
        var authors = facts.Authors.Except(lasting.SelectMany(one => one.Members)).ToList();
        var frequent = Describe(facts, authors, warning => !(warning.Last <= until) && warning.Count >= Frequent);
        if (frequent is not null)
        {
            return frequent;
        }

        // Servers write errors about a client that fails. Other clients do not.
        if (incidents.Count > 0
            && UnexplainedLines.DescribeLatestErrors(facts, [.. authors.Except(facts.Servers)], until) is { } errors)
        {
            return errors;
        }

        return lasting.Count == 0 ? Describe(facts, authors, warning => !(warning.Last <= until)) : null;
    }

    /// <summary>Counts a line if it is a warning or an error.</summary>
    public void Add(ReadOnlySpan<char> line, TimeSpan at)
    {
        var marks = Search.In(line);
        if (!marks.MoveNext() || Unrelated.IsIn(line))
        {
            return;
        }

        var message = line[marks.Current.Start..];
        var isOwnFault = !OwnFaults.IsResultOrRoutine(message);
        var key = KeyOf(message) + (isOwnFault ? 1UL : 0);
        if (_byMessage.Count == MaxMessages && !_byMessage.ContainsKey(key))
        {
            _byMessage.Remove(_byMessage.MinBy(one => (one.Value.Last, one.Key)).Key);
        }

        ref var known = ref CollectionsMarshal.GetValueRefOrAddDefault(_byMessage, key, out var exists);
        var isNew = !exists || known.HasEndedBy(at);
        if (isNew)
        {
            known = new RepeatedWarning("", 0, at, at) { IsOwnFault = isOwnFault };
        }

        // An old line can be about another fault.
        if (isNew || at - known.QuotedAt > MinPause)
        {
            known = known with { Text = line[..Math.Min(line.Length, MaxLength)].Trim().ToString(), QuotedAt = at };
        }

        var first = at < known.First ? at : known.First;
        var last = at > known.Last ? at : known.Last;
        known = known with { Count = known.Count + 1, First = first, Last = last };
    }

    /// <summary>Takes over the warnings of a log that continues this one.</summary>
    public void Append(RepeatedWarnings later)
    {
        foreach (var (key, warning) in later._byMessage)
        {
            _byMessage[key] = _byMessage.TryGetValue(key, out var known) && !known.HasEndedBy(warning.First)
                ? warning with { Count = known.Count + warning.Count, First = known.First } : warning;
        }

        later._byMessage.Clear();
    }

    private static bool IsOfClients(LogFacts facts, LikelyCause incident) => facts.AreAllServersKnown
        && incident.Members.Count > 0 && incident.Members.All(member => member < facts.MemberCount)
        && !incident.Members.Any(facts.AllServers.Contains);

    private static string? Describe(LogFacts facts, IEnumerable<int> authors, Func<RepeatedWarning, bool> which)
    {
        var lasting = authors
            .SelectMany(author => facts.Log.Members[author].Warnings.Select(warning => (author, warning)))
            .Where(one => which(one.warning) && IsLasting(facts, one.author, one.warning))
            .Where(one => !OwnFaults.IsTold(facts, one.warning))
            .OrderByDescending(one => (one.warning.IsOwnFault, one.warning.Last))
            .ThenBy(one => one.warning.Text, StringComparer.Ordinal);
        if (lasting.ToList() is not [var (member, latest), ..])
        {
            return null;
        }

        var reason = !latest.IsOwnFault && IsNearReturn(facts, member, latest.Last)
            ? "around the return of a member. That may explain it: look whether it goes on"
            : "and no incident is known to explain it";
        return FormattableString.Invariant($"{facts.NameOf(member)} has written a warning {latest.Count:N0} times, ")
            + $"last at {facts.TimeOf(latest.Last)}, {reason}. One of these lines: \"{latest.Text}\".";
    }

    // Connections that were made before a return fail for some seconds after it.
    private static bool IsNearReturn(LogFacts facts, int author, TimeSpan at)
    {
        return facts.AllOutages.Any(outage => outage.IsFailed && IsNear(outage.Member, outage.ReturnedAt))
            || facts.Restarts.Any(start => IsNear(start.Author, start.At));

        bool IsNear(int member, TimeSpan? back) => (member == author || facts.Servers.Contains(member))
            && at - back >= -Voting && at - back <= MinPause;
    }

    /// <summary>Returns whether a member still repeats a warning at the end of the logs.</summary>
    public static bool IsLasting(LogFacts facts, int author, RepeatedWarning warning)
    {
        var span = warning.Last - warning.First;
        var silence = facts.End - warning.Last;
        var isRecent = silence <= MinPause || silence <= UsualPauses * (span / (warning.Count - 1));
        return isRecent && span >= MinSpan && !HasRecovered(facts, author, warning.Last)
            && !IsOfElections(facts, author, warning) && !UnexplainedLines.IsOfShutdowns(facts, author, warning)
            && !facts.By(author, warning.Last - StartDuration, facts.End).Any(OwnLines.IsStartOrStop);
    }

    // Each election can have such a line just before its result, as in a rolling restart.
    private static bool IsOfElections(LogFacts facts, int author, RepeatedWarning warning)
    {
        var lead = warning.IsOwnFault ? Voting : MaxElection;
        var results = facts.Log.Elections
            .Where(found => found.Kind == LogEventKind.LeaderElected && found.Author == author)
            .Where(found => found.At >= warning.First && found.At <= warning.Last + lead).ToList();
        return results.Count >= warning.Count && results[0].At - warning.First <= lead
            && results[^1].At >= warning.Last;
    }

    // It serves again, or it was waiting for its contacts and has met the first of them.
    private static bool HasRecovered(LogFacts facts, int author, TimeSpan since) =>
        facts.Next(author, LogEventKind.Available, since) is not null
        || (facts.Starts.BeginsLog(facts.Next(author, LogEventKind.Started, TimeSpan.MinValue))
            && facts.By(author).FirstOf(one => one.Kind == LogEventKind.Joined && one.Subject != author)?.At > since);

    // The FNV-1a hash of the first letters. Digits, and the letters of hexadecimal ids, differ between repetitions.
    private static ulong KeyOf(ReadOnlySpan<char> message)
    {
        var hash = 14_695_981_039_346_656_037UL;
        var letters = 0;
        for (var place = 0; place < message.Length && letters < LettersOfMessage; place++)
        {
            if (char.IsAsciiLetter(message[place]) && !char.IsAsciiHexDigit(message[place]))
            {
                hash = unchecked((hash ^ message[place]) * 1_099_511_628_211);
                letters++;
            }
        }

        return hash;
    }
}
