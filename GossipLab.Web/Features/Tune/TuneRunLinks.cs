using System.Globalization;
using GossipLab.Analysis.Tuning;
using GossipLab.Views.Links;

namespace GossipLab.Web.Features.Tune;

/// <summary>The addresses of the runs of a search. The server creates the link to the lab on request.</summary>
/// <param name="Id">The id of the search.</param>
public sealed record TuneRunLinks(string Id)
{
    /// <summary>Returns the address of the run that shows a figure best.</summary>
    /// <param name="result">The results of some settings.</param>
    /// <param name="kind">Steady for the run with the most false deaths; otherwise the median crash.</param>
    public string Of(CandidateResult result, TrialKind kind)
    {
        ArgumentNullException.ThrowIfNull(result);
        var (shown, run) = kind switch
        {
            TrialKind.Steady => (kind, result.WorstRun ?? 0),
            _ when result.FullSize is { Agrees: false } => (TrialKind.FullSize, result.Detection.MedianRun),
            _ => (TrialKind.Crash, result.Detection.MedianRun),
        };
        return PageRoutes.TuneRun(Id,
            TuningLedger.PointOf(result.Candidate.Index, shown).ToString(CultureInfo.InvariantCulture),
            run.ToString(CultureInfo.InvariantCulture));
    }
}
