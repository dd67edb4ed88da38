using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Simulation.Causes;

/// <summary>
/// Repeats a run with one change at a time and reports which changes alter the answer. Random draws are keyed, so runs
/// differ only in what follows from the change. Not thread-safe; a search can be interrupted and continued.
/// </summary>
public sealed class CounterfactualSearch
{
    /// <summary>Maximum number of changes that are tried.</summary>
    public const int MaxCandidates = 64;

    /// <summary>
    /// Simulated time that a run continues after the time of the question and the last command, to see whether a change
    /// prevents the effect or only delays it. Default 75 s: two of the default push/pull and reconnect intervals, plus
    /// a suspicion.
    /// </summary>
    public static readonly TimeSpan FollowUpTime = TimeSpan.FromSeconds(75);

    private static readonly TimeSpan MaxFollowUpTime = TimeSpan.FromMinutes(3);

    private readonly Inquiry _inquiry;
    private readonly string _originalOutcome;
    private readonly List<Counterfactual> _results = [];
    private readonly Instant _end;
    private SimulatedCluster? _running;
    private RepeatedBeliefs? _returns;
    private string? _outcome;

    /// <summary>Collects the changes to try.</summary>
    /// <param name="inquiry">The question; its run must have reached the time of the question.</param>
    /// <param name="graph">The answer to the question; null if there is none.</param>
    /// <param name="not">Why the effect has not happened yet; null if it has.</param>
    public CounterfactualSearch(Inquiry inquiry, CauseGraph? graph, WhyNotAnswer? not = null)
    {
        ArgumentNullException.ThrowIfNull(inquiry);
        _inquiry = inquiry;
        _originalOutcome = QuestionSubject.Of(inquiry.Question, inquiry.Cluster);
        var removals = (graph?.Nodes ?? []).Select(node => node.Removal)
            .Concat((not?.Opportunities ?? []).Select(opportunity => opportunity.Removal)).OfType<RunChange>();
        var rules = (graph?.Nodes ?? []).OrderBy(node => node.Depth).Select(node => node.Rule).OfType<Rule>();
        var settings = SettingChanges.Of(
            inquiry.Question, rules.Concat(ValueObstacles(inquiry)), inquiry.Scenario.Node);
        Candidates = _originalOutcome.Length == 0
            ? [] : Causes.ChangeCandidates.Of(inquiry.Scenario, removals, settings, MaxCandidates);
        _end = EndOfFollowUp(inquiry);
    }

    /// <summary>The changes to try, in this order.</summary>
    public IReadOnlyList<RunChange> Candidates { get; }

    /// <summary>Results so far, in the order of <see cref="Candidates"/>.</summary>
    public IReadOnlyList<Counterfactual> Results => _results;

    /// <summary>Whether all changes have been tried.</summary>
    public bool IsDone => _results.Count == Candidates.Count;

    /// <summary>Continues the search until it is complete or interrupted.</summary>
    /// <param name="shouldContinue">Called regularly; the search pauses when it returns false.</param>
    /// <returns>Whether all changes have been tried.</returns>
    public bool Continue(Func<bool> shouldContinue)
    {
        ArgumentNullException.ThrowIfNull(shouldContinue);
        while (!IsDone)
        {
            var change = Candidates[_results.Count];
            if (_running is null)
            {
                _returns = ReturnsOf(_inquiry.Question);
                _running = _inquiry.Begin(change, _returns);
            }

            if (_outcome is null && !Play(_running, _inquiry.At, shouldContinue))
            {
                return false;
            }

            _outcome ??= QuestionSubject.Of(_inquiry.Question, _running);
            var flips = _outcome != _originalOutcome;
            if (flips && _returns is not null && !Play(_running, _end, shouldContinue))
            {
                return false;
            }

            _results.Add(new Counterfactual(change, _outcome, flips)
            {
                Recurrences = [.. (flips ? _returns?.Moments ?? [] : []).Where(moment => moment >= change.From)],
            });
            _outcome = null;
            _running = null;
            if (!IsDone && !shouldContinue())
            {
                return false;
            }
        }

        return true;
    }

    // An explanation shows how a node got its value. These rules kept other values from it.
    private static IEnumerable<Rule> ValueObstacles(Inquiry inquiry)
    {
        var (node, cluster) = (inquiry.Question.Node, inquiry.Cluster);
        if (inquiry.Question.Kind is not (CauseQuestionKind.Value or CauseQuestionKind.NotInformed)
            || node.Index >= cluster.NodeCount)
        {
            return [];
        }

        var held = cluster.Node(node).Store.Current.Generation;
        var isBehind = held < cluster.Census.Newest;
        var rules = inquiry.Record.Entries.Where(entry => entry.Kind == TraceKind.Reported && entry.What.Rule switch
        {
            Rule.SpreadStopped => isBehind,
            Rule.ValueTieLost => entry.Stamp.Node == node && entry.What.Number == held.Number,
            _ => false,
        }).Select(entry => entry.What.Rule);
        return isBehind ? rules.Append(Rule.SpreadStarted) : rules;
    }

    private RepeatedBeliefs? ReturnsOf(CauseQuestion question) =>
        question.Kind != CauseQuestionKind.Belief || question.Node.Index >= _inquiry.Cluster.NodeCount ? null
            : new RepeatedBeliefs(question.Node, question.Subject,
                MemberBeliefs.StateOf(_inquiry.Cluster.Node(question.Node), question.Subject));

    private static Instant EndOfFollowUp(Inquiry inquiry)
    {
        var (at, commands) = (inquiry.At, inquiry.Scenario.Commands);
        var last = commands.Count > 0 && commands[^1].At > at ? commands[^1].At : at;
        return last + FollowUpTime < at + MaxFollowUpTime ? last + FollowUpTime : at + MaxFollowUpTime;
    }

    private static bool Play(SimulatedCluster cluster, Instant end, Func<bool> shouldContinue)
    {
        while (!cluster.RunUntil(end, budget: 1024))
        {
            if (!shouldContinue())
            {
                return false;
            }
        }

        return true;
    }
}
