using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Operations.RealClusters.Verdicts;

namespace GossipLab.Operations.RealClusters.Watching;

/// <summary>
/// Finds the members with problems and remembers since when. A dead member stays in the list when the others no longer
/// list it, until it answers or is alive again.
/// </summary>
internal sealed class ProblemTracker
{
    // What is wrong in the first seconds may have begun earlier.
    private static readonly TimeSpan FirstLook = TimeSpan.FromSeconds(3);

    // All members learn of a join or a leave within this time. They are asked in turn, so each one adds a little.
    private static readonly TimeSpan SpreadTime = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan SpreadTimePerMember = TimeSpan.FromMilliseconds(50);

    private readonly Dictionary<NodeId, MemberProblem> _problems = [];

    /// <summary>Returns the problems of the present moment, the most doubted member first.</summary>
    /// <param name="cluster">The beliefs.</param>
    /// <param name="report">The report of the reader, which knows who is down or gone; null if it has none.</param>
    public IReadOnlyList<MemberProblem> Update(ObservedCluster cluster, WatchReport? report = null)
    {
        foreach (var node in cluster.Nodes)
        {
            var before = _problems.GetValueOrDefault(node.Id);
            var reading = report?.Members.ElementAtOrDefault(node.Id.Index);
            if (Combine(Find(cluster, node, before), cluster, node, reading) is not { } problem)
            {
                _problems.Remove(node.Id);
                continue;
            }

            var isDeadToAll = problem.Belief == ObservedBelief.Dead && problem.Believers == problem.Observers;
            var start = cluster.Now - (reading?.Silence ?? TimeSpan.Zero);
            Instant? firstSeen = cluster.Now > Instant.Zero + FirstLook ? start : null;
            var since = before is null ? firstSeen : before.Since;
            var hasFailed = problem.Belief == ObservedBelief.Dead || reading is { HasFailed: true };
            _problems[node.Id] = problem with
            {
                Since = since,
                CountsRemovals = hasFailed || before is { CountsRemovals: true } || IsLasting(cluster, since),
                Problem = node.IsObserved ? null : node.Problem,
                Detection = before?.Detection ?? (isDeadToAll && before is { Since: not null }
                    && node is { IsObserved: false, LastObservedAt: { } last } ? cluster.Now - last : null),
                Lines = cluster.Evidence.LinesAbout(node.Id, cluster.Names),
            };
        }

        return [.. _problems.Values.OrderByDescending(problem => CountDoubters(cluster, problem))
            .ThenByDescending(problem => problem.Belief == ObservedBelief.Dead)
            .ThenByDescending(problem => problem.Belief == ObservedBelief.Suspect)
            .ThenByDescending(problem => problem.Believers).ThenBy(problem => problem.Member.Index)];
    }

    /// <summary>Returns the members of a cluster whose reader has no report.</summary>
    public static IReadOnlyList<MemberReading> ReadingsOf(
        ObservedCluster cluster, IReadOnlyList<MemberProblem> problems)
    {
        var beliefs = problems.ToDictionary(problem => problem.Member, problem => problem.Belief);
        return [.. cluster.Nodes.Select(node =>
        {
            var others = cluster.Beliefs.CountsOf(node.Id);
            var doubters = others.Suspect + others.Dead + others.Left + others.Absent;
            var hasFailed = beliefs.GetValueOrDefault(node.Id) == ObservedBelief.Dead;
            var condition = node.IsObserved switch
            {
                true => doubters > 0 ? MemberCondition.Disputed : MemberCondition.Healthy,
                false when hasFailed => MemberCondition.Down,
                false when others is { Alive: 0, Suspect: 0 } && doubters > 0 => MemberCondition.Gone,
                false => MemberCondition.Silent,
            };
            return new MemberReading(cluster.Names.FullOf(node.Id), condition)
            {
                AnswerAge = cluster.Now - node.LastObservedAt,
                IsPending = !node.IsObserved && node.Problem is null,
                Doubters = doubters,
                IsSuspected = others.Suspect > 0,
                HasFailed = hasFailed,
                HasLeft = condition == MemberCondition.Gone && others.Left > 0,
                Incarnation = node.Incarnation ?? 0,
            };
        })];
    }

    private static bool IsLasting(ObservedCluster cluster, Instant? since) =>
        since is not { } start || cluster.Now - start > SpreadTime + cluster.NodeCount * SpreadTimePerMember;

    private static int CountDoubters(ObservedCluster cluster, MemberProblem problem)
    {
        var others = cluster.Beliefs.CountsOf(problem.Member);
        var removed = problem.CountsRemovals ? others.Left + others.Absent : 0;
        return others.Suspect + others.Dead + removed;
    }

    private static MemberProblem? Combine(
        MemberProblem? found, ObservedCluster cluster, ClusterNode node, MemberReading? reading)
    {
        var others = cluster.Beliefs.CountsOf(node.Id);
        var removed = others.Left + others.Absent;
        if (reading is null || reading.Name != node.Name)
        {
            return found;
        }

        return reading.Condition switch
        {
            MemberCondition.Gone or MemberCondition.Healthy => null,
            MemberCondition.Down when found is null or { Belief: ObservedBelief.Absent }
                || (others.Left > 0 && others.Dead == 0) =>
                new MemberProblem(node.Id, ObservedBelief.Dead, removed, removed) { IsRemoved = true },
            MemberCondition.Disputed when found is null && removed > 0 =>
                new MemberProblem(node.Id, ObservedBelief.Absent, removed, removed + others.Alive),
            _ => found is { Belief: ObservedBelief.Dead } && others.Dead == 0 && !reading.HasFailed ? null : found,
        };
    }

    private static MemberProblem? Find(ObservedCluster cluster, ClusterNode node, MemberProblem? before)
    {
        var others = cluster.Beliefs.CountsOf(node.Id);
        var observers = others.Alive + others.Suspect + others.Dead + others.Left + others.Absent;

        // Members drop a dead one from their lists after a while, each at its own time.
        var dead = others.Dead + (before?.Belief == ObservedBelief.Dead ? others.Absent : 0);
        return others switch
        {
            { Dead: > 0 } => new MemberProblem(node.Id, ObservedBelief.Dead, dead, observers),
            { Suspect: > 0 } => new MemberProblem(node.Id, ObservedBelief.Suspect, others.Suspect, observers),
            { Alive: > 0 } when !node.IsObserved && node.Problem is not null =>
                new MemberProblem(node.Id, ObservedBelief.Alive, others.Alive, observers),
            { Alive: 0, Left: 0, Absent: > 0 } when !node.IsObserved && before?.Belief == ObservedBelief.Dead =>
                before with { Believers = dead, Observers = observers },
            _ when node.IsObserved && others.Left + others.Absent > 0 =>
                new MemberProblem(node.Id, ObservedBelief.Absent, others.Left + others.Absent, observers),
            _ => null,
        };
    }
}

/// <summary>A member that others suspect, believe dead or do not list, or that does not answer.</summary>
/// <param name="Member">The member.</param>
/// <param name="Belief">The worst belief of another member; alive if the member only does not answer.</param>
/// <param name="Believers">Number of other members with this belief.</param>
/// <param name="Observers">Number of other members whose beliefs are known.</param>
public sealed record MemberProblem(NodeId Member, ObservedBelief Belief, int Believers, int Observers)
{
    /// <summary>The first doubt or unanswered question; null if it was there when watching began.</summary>
    public Instant? Since { get; init; }

    /// <summary>Whether the cluster has removed the member after its failure.</summary>
    public bool IsRemoved { get; init; }

    /// <summary>
    /// Whether others that list it as left, or not at all, count against it. False while it may be joining or leaving.
    /// </summary>
    public bool CountsRemovals { get; init; }

    /// <summary>The reason why the member does not answer; null if it answers.</summary>
    public string? Problem { get; init; }

    /// <summary>
    /// Time from the last answer of the member until all others believed it dead; null if that was not seen.
    /// </summary>
    public TimeSpan? Detection { get; init; }

    /// <summary>Lines of agents' logs about the member, oldest first.</summary>
    public IReadOnlyList<string> Lines { get; init; } = [];
}
