using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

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

    // A version that was written just before the question needs this many rounds to arrive, even without an obstacle.
    private const int RoundsToArrive = 10;

    private static readonly TimeSpan MaxFollowUpTime = TimeSpan.FromMinutes(3);

    private readonly Inquiry _inquiry;
    private readonly string _originalOutcome;
    private readonly List<Counterfactual> _results = [];
    private readonly Instant _end;
    private SimulatedCluster? _running;
    private SimulatedCluster? _unchanged;
    private IRepeatedStates? _returns;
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
        Candidates = _originalOutcome.Length == 0 ? [] : CandidatesOf(inquiry, graph, not);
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

            string? later = null;
            if (!flips && !TryWaitForItem(_running, shouldContinue, out later))
            {
                return false;
            }

            _results.Add(new Counterfactual(change, later ?? _outcome, flips || later is not null)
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

    // Gives a missing item some more rounds. It counts only if the unchanged run still lacks the item then.
    private bool TryWaitForItem(SimulatedCluster changed, Func<bool> shouldContinue, out string? outcome)
    {
        outcome = null;
        var question = _inquiry.Question;
        if (question.Kind != CauseQuestionKind.MissingItem || _inquiry.Scenario.Payload is not { } payload)
        {
            return true;
        }

        var wait = RoundsToArrive * payload.Interval(_inquiry.Scenario.Node);
        var end = _inquiry.At + (wait < MaxFollowUpTime ? wait : MaxFollowUpTime);
        _unchanged ??= _inquiry.Begin(new RunChange("unchanged"));
        if (!Play(_unchanged, end, shouldContinue))
        {
            return false;
        }

        if (QuestionSubject.Of(question, _unchanged) != _originalOutcome)
        {
            return true;
        }

        if (!Play(changed, end, shouldContinue))
        {
            return false;
        }

        var state = QuestionSubject.Of(question, changed);
        outcome = state == _originalOutcome ? null : $"by {CausePhrases.Time(end)}, {state}";
        return true;
    }

    private static IReadOnlyList<RunChange> CandidatesOf(Inquiry inquiry, CauseGraph? graph, WhyNotAnswer? not)
    {
        if (graph?.Trials is { } trials)
        {
            var alone = ChangeCandidates.InOrder(inquiry.Scenario, trials.Select(Widen), MaxCandidates);
            var faults = alone.Where(change => change.Removed.Count > 0).ToList();

            // Two faults can each keep a message away. A run without just one of them then changes nothing.
            var needsAll = inquiry.Question.Kind == CauseQuestionKind.MissingMessage && faults.Count > 1;
            return needsAll
                ? ChangeCandidates.InOrder(inquiry.Scenario, [.. alone, RunChange.Together(faults)], MaxCandidates)
                : alone;
        }

        var removals = (graph?.Nodes ?? []).Select(node => node.Removal)
            .Concat((not?.Opportunities ?? []).Select(opportunity => opportunity.Removal)).OfType<RunChange>()
            .Concat(not?.Removals ?? []);
        var rules = (graph?.Nodes ?? []).OrderBy(node => node.Depth).Select(node => node.Rule).OfType<Rule>();
        var settings = SettingChanges.Of(
            inquiry.Question, rules.Concat(ValueObstacles(inquiry)), inquiry.Scenario.Node);
        return ChangeCandidates.Of(inquiry.Scenario, removals.Select(Widen), settings, MaxCandidates);

        RunChange Widen(RunChange change) => RepeatedFaults.Widen(change, inquiry.Record.Commands);
    }

    // An explanation shows how a node got its value. These rules kept other values from it.
    private static IEnumerable<Rule> ValueObstacles(Inquiry inquiry)
    {
        var node = inquiry.Question.Node;
        var cluster = inquiry.Cluster;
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

    private IRepeatedStates? ReturnsOf(CauseQuestion question) => question.Kind switch
    {
        _ when question.Node.Index >= _inquiry.Cluster.NodeCount => null,
        CauseQuestionKind.Belief => new RepeatedBeliefs(question.Node, question.Subject,
            MemberBeliefs.StateOf(_inquiry.Cluster.Node(question.Node), question.Subject)),
        CauseQuestionKind.Item => new RepeatedHoldings(question, _originalOutcome, _inquiry.At),
        _ => null,
    };

    private static Instant EndOfFollowUp(Inquiry inquiry)
    {
        var at = inquiry.At;
        var commands = inquiry.Scenario.Commands;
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

/// <summary>Result of a run that was repeated with one change.</summary>
/// <param name="Change">The only difference from the original run.</param>
/// <param name="Outcome">State in question at the time of the question, as text.</param>
/// <param name="Flips">Whether the outcome differs from the original run.</param>
public sealed record Counterfactual(RunChange Change, string Outcome, bool Flips)
{
    private const double Regular = 0.2;

    /// <summary>
    /// Times at which the belief in question was formed in the rest of the changed run; empty if never. Filled only for
    /// changes that flip the answer to a question about a belief, or about what a node holds of an item.
    /// </summary>
    public IReadOnlyList<Instant> Recurrences { get; init; } = [];

    /// <summary>
    /// Whether the change prevents the belief instead of only moving it to another time. Always true for a flip if the
    /// question is about neither.
    /// </summary>
    public bool Prevents => Flips && Recurrences.Count == 0;

    /// <summary>
    /// Returns how often the belief is formed with the change, for example <c>only later (at 13 s)</c>; empty if the
    /// change does not flip the answer.
    /// </summary>
    /// <param name="asked">Time of the question.</param>
    public string Recurrence(Instant asked)
    {
        if (!Flips || Recurrences.Count == 0)
        {
            return Flips ? "never" : "";
        }

        var first = Recurrences[0];
        var last = Recurrences[^1];
        if (Recurrences.Count == 1)
        {
            return $"only {(first > asked ? "later" : "earlier")} (at {Seconds(first.Seconds)})";
        }

        var mean = (last - first).TotalSeconds / (Recurrences.Count - 1);
        var isRegular = Recurrences.Zip(Recurrences.Skip(1), (one, next) => (next - one).TotalSeconds)
            .All(gap => Math.Abs(gap - mean) <= Regular * mean);
        return isRegular ? $"again every {Seconds(mean)}, first at {Seconds(first.Seconds)}"
            : FormattableString.Invariant($"{Recurrences.Count} times, first at {Seconds(first.Seconds)}");
    }

    private static string Seconds(double seconds) => FormattableString.Invariant($"{seconds:0} s");
}

/// <summary>Collects the changes worth trying from an explanation. Each candidate is a single change.</summary>
internal static class ChangeCandidates
{
    /// <summary>Returns the changes worth trying, those that are cheapest to simulate first.</summary>
    /// <param name="scenario">Scenario of the original run.</param>
    /// <param name="removals">Changes that remove a cause or an obstacle.</param>
    /// <param name="settings">Changes of settings (<see cref="SettingChanges"/>).</param>
    /// <param name="maxCount">Maximum number of changes.</param>
    public static IReadOnlyList<RunChange> Of(
        Scenario scenario, IEnumerable<RunChange> removals, IEnumerable<RunChange> settings, int maxCount)
    {
        var changes = new List<RunChange>();
        foreach (var removal in removals)
        {
            if (!changes.Exists(other => other.Text == removal.Text))
            {
                changes.Add(removal);
                changes.AddRange(Shortened(removal));
            }
        }

        var others = settings.Where(change => IsValid(change, scenario)).ToArray();
        var commands = changes.OrderByDescending(change => change.From).Take(Math.Max(0, maxCount - others.Length));
        return [.. commands.Where(change => IsValid(change, scenario)).Concat(others).Take(maxCount)];
    }

    /// <summary>Returns the changes that are valid, each once and in the given order.</summary>
    /// <param name="scenario">Scenario of the original run.</param>
    /// <param name="changes">The changes.</param>
    /// <param name="maxCount">Maximum number of changes.</param>
    public static IReadOnlyList<RunChange> InOrder(Scenario scenario, IEnumerable<RunChange> changes, int maxCount) =>
        [.. changes.DistinctBy(change => change.Text).Where(change => IsValid(change, scenario)).Take(maxCount)];

    private static IEnumerable<RunChange> Shortened(RunChange removal)
    {
        if (removal is { Removed: [{ Command: PauseNode { Duration: { } span } pause } timed] }
            && span / 2 >= CommandValidator.MinPause)
        {
            var half = new TimeSpan(span.Ticks / 20 * 10); // Rounded down to a whole microsecond.
            yield return new RunChange($"if {pause.Node} had been paused for only {CommandText.Span(half)}")
            {
                Removed = [timed],
                Added = [timed with { Command = pause with { Duration = half } }],
            };
        }
    }

    private static bool IsValid(RunChange change, Scenario scenario) =>
        ScenarioValidator.Validate(change.ApplyTo(scenario)).Count == 0
        && change.Added.All(timed => timed.At <= Scenario.LastCommand);
}
