using GossipLab.Core.Primitives;
using GossipLab.Services.Clusters;
using GossipLab.Services.RealClusters;
using GossipLab.Services.RealClusters.Watching;
using GossipLab.Web.Parts;

namespace GossipLab.Web.Features.Watch;

/// <summary>Describes the state of a watched cluster, the most important fact first.</summary>
internal static class ProblemText
{
    /// <summary>Returns the state of the whole cluster as a short sentence.</summary>
    public static string Of(RealClusterView view)
    {
        var members = view.NodeRows.Count(node => !HasLeft(view, node));
        var (down, suspected) = (Count(view, ObservedBelief.Dead), Count(view, ObservedBelief.Suspect));
        return view.ObservedNodes == 0 ? WatchText.NoAnswer
            : down > 0 ? WatchText.Down(down, members)
            : suspected > 0 ? WatchText.Suspected(suspected, members)
            : view.Problems.Count > 0 ? WatchText.DoNotAnswer(view.Problems.Count, members)
            : WatchText.AllAgree(members);
    }

    /// <summary>Returns the urgency of the state, for the style sheet and tests.</summary>
    public static string LevelOf(RealClusterView view) => view.ObservedNodes == 0 ? "unknown"
        : Count(view, ObservedBelief.Dead) > 0 ? "down" : view.Problems.Count > 0 ? "warning" : "well";

    /// <summary>Returns who believes what about a member, and when its problems began.</summary>
    public static string Of(MemberProblem problem, Instant now)
    {
        var belief = problem.Belief switch
        {
            ObservedBelief.Dead => WatchText.DeadTo,
            ObservedBelief.Suspect => WatchText.SuspectedBy,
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
            _ => WatchText.AsExpected,
        };
        var times = WatchText.Detection(TimeText.Of(time), TimeText.Of(expected.From), TimeText.Of(expected.To));
        return ($"{verdict} {times}", side != 0);
    }

    // Who left is no longer listed some time later.
    private static bool HasLeft(RealClusterView view, ClusterNode node) =>
        node.Others is { Alive: 0, Suspect: 0, Dead: 0 } and not { Left: 0, Absent: 0 }
        && view.Problems.All(problem => problem.Member != node.Id);

    private static int Count(RealClusterView view, ObservedBelief belief) =>
        view.Problems.Count(problem => problem.Belief == belief);
}
