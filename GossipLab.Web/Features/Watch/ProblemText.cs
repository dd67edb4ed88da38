using GossipLab.Core.Primitives;
using GossipLab.Labs.Clusters;
using GossipLab.Operations.RealClusters;
using GossipLab.Operations.RealClusters.Verdicts;
using GossipLab.Operations.RealClusters.Watching;
using GossipLab.Views.Texts;

namespace GossipLab.Web.Features.Watch;

/// <summary>Describes the state of a watched cluster, the most important fact first.</summary>
internal static class ProblemText
{
    /// <summary>Returns the class of a verdict, for the style sheet and tests.</summary>
    public static string LevelOf(ClusterVerdict verdict) => verdict.Kind switch
    {
        VerdictKind.Healthy => "well",
        VerdictKind.Down => "down",
        VerdictKind.Disagree => "warning",
        _ => "unknown",
    };

    /// <summary>Returns what a verdict says beyond its headline and the members with problems.</summary>
    public static IEnumerable<string> NotesOf(RealClusterView view) =>
        view.Report.Verdict.Down.Where(name => view.Names.FindExact(name) is null).ToList() is [_, ..] unlisted
            && view.Names.Full.Count > 0
            ? view.Report.Verdict.Notes.Prepend(WatchText.FailedEarlier(ClusterVerdict.Join(unlisted)))
            : view.Report.Verdict.Notes;

    /// <summary>Returns who believes what about a member, and when its problems began.</summary>
    public static string Of(MemberProblem problem, Instant now)
    {
        var belief = problem.Belief switch
        {
            ObservedBelief.Dead => problem.IsRemoved ? WatchText.RemovedBy : WatchText.DeadTo,
            ObservedBelief.Suspect => WatchText.SuspectedBy,
            ObservedBelief.Absent => WatchText.NotListedBy,
            _ => WatchText.AliveTo,
        };
        var since = problem.Since is { } start
            ? WatchText.Began(TimeText.Of(TimeSpan.FromSeconds(Math.Max(1, (long)(now - start).TotalSeconds))))
            : WatchText.BeforeWatching;
        return $"{WatchText.Believers(belief, problem.Believers, problem.Observers)}; {since}";
    }

    /// <summary>
    /// Returns whether the death of a member was detected as in a simulation; null while that is unknown.
    /// </summary>
    public static (string Text, bool IsUnusual)? ExpectationOf(RealClusterView view, MemberProblem problem)
    {
        if (view.Expected is not { } expected || problem.Detection is not { } time)
        {
            return null;
        }

        var side = expected.Compare(problem, view.Nodes);
        var verdict = side switch
        {
            > 0 => WatchText.Later,
            < 0 => WatchText.Earlier,
            _ => time > expected.To ? WatchText.TooClose : WatchText.AsExpected,
        };
        var times = WatchText.Detection(TimeText.Of(time), TimeText.Of(expected.From), TimeText.Of(expected.To));
        return ($"{verdict} {times}", side != 0);
    }
}
