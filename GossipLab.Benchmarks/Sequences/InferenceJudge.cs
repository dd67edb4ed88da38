using System.Globalization;
using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;

namespace GossipLab.Benchmarks.Sequences;

/// <summary>Judges what overlapping faults can break: whom a line is about, a count, and a start.</summary>
/// <param name="diagnosis">The diagnosis.</param>
/// <param name="faults">The faults.</param>
/// <param name="memberOf">Returns the recorded member for an index of the diagnosis.</param>
internal sealed class InferenceJudge(ClusterDiagnosis diagnosis, List<PlayedFault> faults, Func<int, int> memberOf)
{
    private static readonly TimeSpan Precision = TimeSpan.FromSeconds(1);

    // A member that has run for this long is back.
    private static readonly TimeSpan MinReturn = TimeSpan.FromSeconds(5);

    private static readonly Regex Stopped = Pattern(@"^(?:n\d(?:, | and )?)+ (?:stopped\.|had stopped by)");
    private static readonly Regex Counted = Pattern(@"(stood still|was frozen|as failed|was missing)[^.]* (\d+) times");
    private static readonly Regex Replica = Pattern(@"Connection with replica \d+\.\d+\.\d+\.(\d+):");
    private static readonly Regex NotBack = Pattern(@"(n\d)[a-z ]* \([^)]*missed already at ([\d:]+), and not back");

    /// <summary>Returns the claims that are false.</summary>
    public IEnumerable<string> FindWrong() =>
    [
        .. diagnosis.Incidents.Where(IsFrozenCalledStopped).Select(one => $"only frozen: {one.Title}"),
        .. diagnosis.Incidents.Where(IsCountedTooOften).Select(one => $"not so often: {one.Title}"),
        .. diagnosis.Incidents.Where(QuotesAnotherMember).Select(one => $"quotes a line about another: {one.Title}"),
        .. diagnosis.Incidents.Where(IsDatedBack).Select(one => $"was back after {one.Period.Start}: {one.Title}"),
        .. JudgeAbsences(),
    ];

    private static Regex Pattern(string text) => new(text, RegexOptions.NonBacktracking);

    private static int NumberOf(Group digits) => int.Parse(digits.Value, CultureInfo.InvariantCulture);

    // The claim is about the last time that the incident names.
    private bool IsFrozenCalledStopped(LikelyCause incident)
    {
        var at = incident.Period.Until ?? incident.Period.LastSeen ?? diagnosis.State?.At;
        return Stopped.IsMatch(incident.Title) && incident.Members.Select(memberOf).Any(member =>
            faults.FindLast(fault => fault.Stops(member) && fault.Step.At <= at)?.Step.Kind == FaultAction.Freeze);
    }

    // Any cut can get a member listed as failed.
    private bool IsCountedTooOften(LikelyCause incident)
    {
        if (Counted.Match(incident.Title) is not { Success: true } claim || incident.Members is not [var index])
        {
            return false;
        }

        var member = memberOf(index);
        var count = incident.Kind == FaultKind.FrozenProcess
            ? faults.Count(fault => fault.Step.Kind == FaultAction.Freeze && fault.Stops(member))
            : faults.Count(fault => fault.Step.IsCut || fault.Stops(member));
        return NumberOf(claim.Groups[2]) > count;
    }

    private bool QuotesAnotherMember(LikelyCause incident) => incident.For.SelectMany(evidence => evidence.Lines)
        .Select(line => Replica.Match(line)).Where(match => match.Success)
        .Any(match => !incident.Members.Select(memberOf).Contains(NumberOf(match.Groups[1]) - 1));

    // An incident with several outages, or with a restart, tells of the return itself.
    private bool IsDatedBack(LikelyCause incident) =>
        incident is { Members: [var member], Outages.Count: 1, Period.Status: IncidentStatus.Ongoing }
        && incident.Kind is FaultKind.Unknown or FaultKind.StoppedProcess or FaultKind.StoppedOrHung
        && WasBackAfter(memberOf(member), incident.Period.From);

    private IEnumerable<string> JudgeAbsences()
    {
        if (diagnosis.State is not { } state)
        {
            yield break;
        }

        foreach (var absent in state.Absent.Where(one => one.Kind is Absence.Down or Absence.ListedAsFailed))
        {
            var name = diagnosis.Log.Members[absent.Member].Name;
            var since = absent.Since.At;
            if (NotBack.Matches(state.Text).FirstOrDefault(claim => claim.Groups[1].Value == name) is { } earlier)
            {
                var time = TimeSpan.Parse(earlier.Groups[2].Value, CultureInfo.InvariantCulture);
                since = TimeSpan.FromDays(since.Days) + time;
            }

            // A leave gets no verdict. If the logs lack it, the listing is rightly dated by the fault before.
            var isOfEarlierFault = absent.Kind == Absence.ListedAsFailed && diagnosis.Log.Events
                .All(found => found.Kind != LogEventKind.Left || found.Subject != absent.Member)
                && faults.FindLast(fault => fault.Stops(memberOf(absent.Member)))?.Step.Kind == FaultAction.Remove;
            if (!isOfEarlierFault && WasBackAfter(memberOf(absent.Member), since))
            {
                yield return $"was back after {diagnosis.Log.Times.Write(since)}: {name} is {absent.Kind}";
            }
        }
    }

    // The fault that lasts began well after that time and after the one before. A cut can hide a return.
    private bool WasBackAfter(int member, TimeSpan since)
    {
        if (faults.Exists(fault => fault.Step.IsCut)
            || faults.FindAll(fault => fault.Stops(member)) is not [.., { Until: { } back }, { Until: null } last])
        {
            return false;
        }

        return since + Precision < last.Step.At && last.Step.At - back >= MinReturn
            && diagnosis.State?.At > last.Step.At;
    }
}
