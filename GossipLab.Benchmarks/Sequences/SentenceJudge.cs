using System.Globalization;
using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;

namespace GossipLab.Benchmarks.Sequences;

/// <summary>Compares the claims that a diagnosis makes only in words with the faults that were played.</summary>
/// <param name="diagnosis">The diagnosis.</param>
/// <param name="faults">The faults.</param>
/// <param name="notice">The time by which an answer may lag behind.</param>
internal sealed class SentenceJudge(ClusterDiagnosis diagnosis, List<PlayedFault> faults, TimeSpan notice)
{
    private static readonly TimeSpan Precision = TimeSpan.FromSeconds(2);

    private static readonly Regex Blamed = Pattern(@"n(\d) (?:alone accuses[^.]*\. Check it first|itself\. Check"
        + "|runs and hears the accusations, but|runs, but the others|fails and returns)");

    private static readonly Regex Running = Pattern(@"n(\d) runs(?:, but| and hears)");
    private static readonly Regex Refusing = Pattern(
        @"(?:n\d(?:, | and )?)+ (?:refuses? commands|ha(?:s|ve) refused commands[^,.]*, still going on)\.");

    private static readonly Regex Name = Pattern(@"n(\d)");
    private static readonly Regex Crashed = Pattern(@"^n(\d) restarted[^.]*a crash or a kill\.");
    private static readonly Regex Frozen = Pattern(@"n(\d) was frozen[^.]* for at least (\d+) second");

    /// <summary>Returns the claims that are false.</summary>
    public IEnumerable<string> FindWrong()
    {
        if (diagnosis.State is not { } state)
        {
            return [];
        }

        string[] texts =
        [
            state.Text, diagnosis.Summary, .. diagnosis.Incidents.SelectMany(one => new[] { one.Title, one.Advice }),
            .. diagnosis.Interruptions.Select(one => one.Text),
        ];
        return texts.SelectMany(text => FindWrong(text, state.At)).Concat(JudgeHealth(state.At)).Distinct();
    }

    private static Regex Pattern(string text) => new(text, RegexOptions.NonBacktracking);

    private static int NumberOf(Match claim, int group) =>
        int.Parse(claim.Groups[group].Value, CultureInfo.InvariantCulture);

    private static int MemberOf(Match claim) => NumberOf(claim, 1) - 1;

    private IEnumerable<string> FindWrong(string text, TimeSpan at) =>
    [
        .. Blamed.Matches(text).Where(claim => !HadFault(MemberOf(claim))).Select(claim => $"healthy: {claim}"),
        .. Running.Matches(text).Where(claim => IsStopped(MemberOf(claim), at)).Select(claim => $"stopped: {claim}"),
        .. Refusing.Matches(text).Where(claim => Name.Matches(claim.Value).Any(name => IsStopped(MemberOf(name), at)))
            .Select(claim => $"stopped: {claim}"),
        .. Crashed.Matches(text).Where(claim => !FaultsOf(claim, FaultAction.Kill).Any())
            .Select(claim => $"not killed: {claim}"),
        .. Frozen.Matches(text).Where(claim => !WasFrozen(claim, at)).Select(claim => $"not so long: {claim}"),
    ];

    private IEnumerable<string> JudgeHealth(TimeSpan at) => faults
        .Where(fault => diagnosis.Verdict == DiagnosisVerdict.Healthy && fault.Step.Kind != FaultAction.Remove)
        .Where(fault => fault.Step.Kind != FaultAction.ShutDown && fault.Step.At < at - notice && !(fault.Until < at))
        .Select(fault => $"healthy in spite of {fault.Step}");

    // Both sides of a cut into halves are cut off.
    private bool HadFault(int member) => faults.Exists(fault => fault.Step.Members.Contains(member)
        || 2 * fault.Step.Members.Count == SequencePlan.Members);

    private bool IsStopped(int member, TimeSpan at) => faults.Exists(fault =>
        fault.Stops(member) && fault.Step.At < at - notice / 2 && !(fault.Until < at + Precision));

    private IEnumerable<PlayedFault> FaultsOf(Match claim, FaultAction kind) =>
        faults.Where(fault => fault.Step.Kind == kind && fault.Stops(MemberOf(claim)));

    private bool WasFrozen(Match claim, TimeSpan at) => FaultsOf(claim, FaultAction.Freeze)
        .Any(fault => (fault.Until ?? at) - fault.Step.At + Precision >= TimeSpan.FromSeconds(NumberOf(claim, 2)));
}
