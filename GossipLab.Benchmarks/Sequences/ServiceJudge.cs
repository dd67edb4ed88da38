using System.Globalization;
using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;

namespace GossipLab.Benchmarks.Sequences;

/// <summary>Compares the claims about the quorum, the leader and lost data with the whole recording.</summary>
/// <param name="sequence">The recording, also with the lines that the diagnosis has not seen.</param>
/// <param name="excerpt">The part that it has seen.</param>
/// <param name="diagnosis">The diagnosis.</param>
internal sealed class ServiceJudge(RecordedSequence sequence, LogExcerpt excerpt, ClusterDiagnosis diagnosis)
{
    // A leader that is cut off or wakes up needs this long to notice that it no longer leads.
    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(3);
    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(0.1);

    private static readonly Regex Leaderless =
        new(@"(?:no leader for at least|may have been) ([\d.]+) s", RegexOptions.NonBacktracking);

    private static readonly Regex StoodStill = new(@"n(\d), the leader, stood still", RegexOptions.NonBacktracking);

    private static readonly Regex StillLeads = new(@"But (n\d) was the leader", RegexOptions.NonBacktracking);

    private readonly List<PlayedFault> _faults = PlayedFault.Of([.. sequence.Steps]);

    private static IEnumerable<int> Servers => Enumerable.Range(0, RecordedProgram.Servers);

    private List<Term> Terms => field ??= [.. Servers.SelectMany(TermsOf)];

    /// <summary>Returns the claims that are false.</summary>
    public IEnumerable<string> FindWrong() =>
    [
        .. JudgeQuorum(), .. JudgeLeader(), .. diagnosis.Interruptions.SelectMany(JudgeVacancy), .. JudgeData(),
        .. diagnosis.TimesWithoutLeader.Where(HadLeader).Select(period => $"drawn without a leader: {period}"),
    ];

    private IEnumerable<string> JudgeQuorum()
    {
        if (diagnosis.State is not { HasLostQuorum: true } state)
        {
            yield break;
        }

        var voters = Servers.Where(server => !IsExcluded(server, state.At) && !IsRemoved(server, state.At)).ToList();
        var running = voters.FindAll(server => !IsStopped(server, state.At));
        var cuts = _faults.FindAll(fault => fault.Overlaps(state.At, state.At));
        var sides = running.Select(server => running.Count(other => !cuts.Exists(cut => cut.Separates(server, other))));
        var claimsTooFew = state.Headline.Contains("lost their quorum", StringComparison.Ordinal);
        if ((claimsTooFew && sides.Any(size => 2 * size > voters.Count)) || HasLeader(state.At))
        {
            yield return $"has a quorum: {state.Headline}";
        }
    }

    private IEnumerable<string> JudgeLeader()
    {
        if (StillLeads.Match(diagnosis.State?.Headline ?? "") is not { Success: true } claim)
        {
            yield break;
        }

        var name = claim.Groups[1].Value;
        var at = diagnosis.Log.Members.First(member => member.Name == name).Last.GetValueOrDefault();
        if (!Terms.Exists(term => SequenceStep.NameOf(term.Server) == name && term.From <= at && at < term.Until))
        {
            yield return $"did not lead: {claim}";
        }
    }

    private IEnumerable<string> JudgeVacancy(Interruption vacancy)
    {
        if (vacancy.Until is not { } until)
        {
            yield break;
        }

        foreach (Match claim in Leaderless.Matches(vacancy.Text))
        {
            var length = TimeSpan.FromSeconds(double.Parse(claim.Groups[1].Value, CultureInfo.InvariantCulture));
            if (TimeWithLeader(until, length) > Lease)
            {
                yield return $"had a leader: {vacancy.Text}";
            }
        }

        if (StoodStill.Match(vacancy.Text) is { Success: true } frozen
            && !IsStopped(int.Parse(frozen.Groups[1].Value, CultureInfo.InvariantCulture) - 1, vacancy.From))
        {
            yield return $"not frozen: {vacancy.Text}";
        }
    }

    // Only a node that starts again has lost its keys.
    private IEnumerable<string> JudgeData()
    {
        var hasRestart = sequence.Steps.Take(excerpt.Until).Any(step => step.Kind == FaultAction.Start);
        return diagnosis.Notes.Where(note => !hasRestart && note.StartsWith("Data is lost", StringComparison.Ordinal))
            .Select(note => $"no restart: {note}");
    }

    private bool IsStopped(int member, TimeSpan at) =>
        _faults.Exists(fault => fault.Stops(member) && fault.Overlaps(at, at));

    // It has said that it is no voter, and there has been no leader since that could have added it.
    private bool IsExcluded(int server, TimeSpan at) => TimesOf(server, "not part of stable configuration")
        .Any(said => said <= at && !Terms.Exists(term => term.From > said && term.From <= at));

    // The last leader has written a configuration without it. One of an earlier leader may never have been committed.
    private bool IsRemoved(int server, TimeSpan at)
    {
        if (Terms.Where(term => term.From <= at).MaxBy(term => term.From) is not { } last)
        {
            return false;
        }

        var configuration = sequence.Logs[last.Server].LastOrDefault(line =>
            line.Contains("updating configuration", StringComparison.Ordinal)
            && LogTime.TryFind(line, out var time, out _) && time >= last.From && time <= at);
        return configuration?.Contains($".{server + 1}:8300}}", StringComparison.Ordinal) == false;
    }

    private bool HadLeader(IncidentPeriod period)
    {
        var until = period.Until ?? diagnosis.State?.At ?? period.From;
        return TimeWithLeader(until, until - period.From) > Lease;
    }

    private TimeSpan TimeWithLeader(TimeSpan until, TimeSpan length) =>
        Enumerable.Range(1, (int)(length / Tick)).Count(ticks => HasLeader(until - ticks * Tick)) * Tick;

    private bool HasLeader(TimeSpan at) =>
        Terms.Exists(term => term.From <= at && at < term.Until && !IsStopped(term.Server, at));

    private List<Term> TermsOf(int server)
    {
        var ends = TimesOf(server, "cluster leadership lost")
            .Concat(_faults.Where(fault => fault.Stops(server) && fault.Step.IsExit).Select(fault => fault.Step.At))
            .Append(TimeSpan.MaxValue).ToList();
        return
        [
            .. TimesOf(server, "cluster leadership acquired")
                .Select(from => new Term(server, from, ends.Where(end => end > from).Min())),
        ];
    }

    private IEnumerable<TimeSpan> TimesOf(int member, string words)
    {
        foreach (var line in sequence.Logs[member])
        {
            if (line.Contains(words, StringComparison.Ordinal) && LogTime.TryFind(line, out var at, out _))
            {
                yield return at;
            }
        }
    }

    private sealed record Term(int Server, TimeSpan From, TimeSpan Until);
}
