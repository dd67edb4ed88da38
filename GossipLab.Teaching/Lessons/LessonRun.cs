using System.Text.RegularExpressions;
using GossipLab.Core.Primitives;
using GossipLab.Labs.Expressions;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Checks;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Teaching.Lessons.Questions;

namespace GossipLab.Teaching.Lessons;

/// <summary>The run of a lesson step, played to its end outside of any lab, and the queries to it.</summary>
public sealed class LessonRun
{
    /// <summary>Maximum number of events in one run. A run whose condition never holds ends there.</summary>
    public const int MaxInputs = 400_000;

    /// <summary>
    /// Maximum <see cref="Work"/> of one run: about a second. A run of many nodes, or one with a costly condition, ends
    /// there before it has <see cref="MaxInputs"/> events.
    /// </summary>
    public const long MaxWork = 100_000_000;

    /// <summary>Number of events between two checks whether the run may continue.</summary>
    public const int EventsPerPiece = 1_024;

    private const int WorkOfEvent = 50, WorkOfEvaluation = 500, BytesPerWork = 4;

    private readonly SimulatedCluster _cluster;
    private readonly RunStatistics _statistics = new();
    private readonly ICheck[] _checks;
    private readonly Dictionary<LessonOption, ExpressionValue> _optionAnswers = new(ReferenceEqualityComparer.Instance);
    private Func<ScenarioChange, LessonRun>? _playOption;
    private int _inputs;
    private long _optionEvents;
    private long _conditionWork;

    private LessonRun(Scenario scenario, IReadOnlyList<string> invariants)
    {
        SimulatedCluster? made = null;
        _checks = invariants.Count == 0 ? [] : [.. CheckedCluster.ExpectedToBreak().Concat(CheckedCluster.All(scenario))
            .Where(check => invariants.Contains(check.Name))];
        var beliefs = new BeliefCensus(id => made!.Condition(id).IsUp);
        made = new SimulatedCluster(scenario, [.. _checks, beliefs, _statistics]);
        _cluster = made;
        Array.ForEach(_checks, check => check.OnStarted(_cluster));
        Observations = new RunObservations(() => _cluster, beliefs, _statistics)
        {
            ViolatedAt = name => Array.Find(_checks, check => check.Name == name)?.Violation?.At,
        };
    }

    /// <summary>The observations of the run.</summary>
    public RunObservations Observations { get; }

    /// <summary>The moment at which the run ended.</summary>
    public Instant EndedAt => _cluster.Now;

    /// <summary>Number of events of this run, and of the separate runs of options that were asked for.</summary>
    public long EventCount => _cluster.EventCount + _optionEvents;

    /// <summary>
    /// The cost of this run so far, in units of about 10 ns. It is counted, not timed, so that a run ends at the same
    /// event on every machine.
    /// </summary>
    public long Work => _inputs * (WorkOfEvent + (long)_checks.Length * _cluster.NodeCount)
        + _cluster.Counters.Bytes / BytesPerWork + Observations.EntriesRead + _conditionWork;

    /// <summary>Whether the run has ended because it had used up <see cref="MaxWork"/>.</summary>
    public bool IsTooCostly { get; private set; }

    /// <summary>Whether the end condition of the step was reached.</summary>
    public bool IsReached { get; private set; }

    /// <summary>Returns the run of a step at the start of the step, for the texts before the question.</summary>
    public static LessonRun AtStart(LessonStep step, Scenario scenario)
    {
        ArgumentNullException.ThrowIfNull(step);
        var run = new LessonRun(scenario, []) { IsReached = step.From is null };
        if (step.From is { } from)
        {
            run.PlayTo(from, Instant.Zero + step.MaxDuration, goesOn: null);
        }

        return run;
    }

    /// <summary>Plays the run of a step to its end, with any seed.</summary>
    /// <param name="step">The step.</param>
    /// <param name="scenario">The scenario of the step, or of a variation.</param>
    /// <param name="goesOn">Returns whether there is time left; null for no time limit.</param>
    /// <param name="playBeside">Plays the runs of single options; null to play each one separately.</param>
    public static LessonRun Play(LessonStep step, Scenario scenario, Func<bool>? goesOn = null,
        Func<Scenario, LessonRun>? playBeside = null)
    {
        ArgumentNullException.ThrowIfNull(step);
        playBeside ??= other => Play(step, other, goesOn);
        var run = new LessonRun(scenario, step.Invariants)
        {
            _playOption = change => playBeside(change.ApplyTo(scenario)),
        };
        run.PlayTo(step.Until, Instant.Zero + step.MaxDuration, goesOn);
        return run;
    }

    /// <summary>Evaluates an expression at the end of the run.</summary>
    /// <exception cref="ExpressionException">The expression cannot be evaluated.</exception>
    public ExpressionValue Answer(Expression expression) => expression.ValueIn(Observations);

    /// <summary>Evaluates an expression at the end of the run; null if that is not possible.</summary>
    public double? Find(Expression expression)
    {
        try
        {
            return Answer(expression).Number;
        }
        catch (ExpressionException)
        {
            return null;
        }
    }

    /// <summary>
    /// Returns a text for the learner. A dash replaces expressions that cannot be evaluated, because a variation can
    /// lead to states that the author of the lesson did not expect.
    /// </summary>
    public string FormatOrDash(Phrase phrase)
    {
        ArgumentNullException.ThrowIfNull(phrase);
        return phrase.Format(Observations, "–");
    }

    /// <summary>
    /// Evaluates the expression of an option, in this run or in a separate run with the option's change, the same seed
    /// and the same end condition. The separate run is played only once.
    /// </summary>
    /// <exception cref="ExpressionException">The expression cannot be evaluated.</exception>
    public ExpressionValue Answer(LessonOption option)
    {
        ArgumentNullException.ThrowIfNull(option);
        if (option.Change is not { } change || _playOption is null)
        {
            return Answer(option.Expression);
        }

        if (!_optionAnswers.TryGetValue(option, out var answer))
        {
            var run = _playOption(change);
            _optionEvents += run.EventCount;
            answer = run.IsReached ? run.Answer(option.Expression)
                : throw new ExpressionException($"the run for \"{Format(option.Text)}\" does not reach its end");
            _optionAnswers.Add(option, answer);
        }

        return answer;
    }

    /// <summary>Returns a text with the values of its expressions.</summary>
    /// <exception cref="ExpressionException">An expression cannot be evaluated.</exception>
    public string Format(Phrase phrase)
    {
        ArgumentNullException.ThrowIfNull(phrase);
        return phrase.Format(Observations);
    }

    private void PlayTo(Expression until, Instant end, Func<bool>? goesOn)
    {
        var (earliest, rest) = EarliestEnd.Of(until, Answer);
        var asksTime = EarliestEnd.AsksTime(until);
        var condition = new WatchedCondition(until, Observations);
        var needed = rest is null ? null : new WatchedCondition(rest, Observations);
        if (!TrySkipTo(earliest < end ? earliest : end, goesOn))
        {
            return;
        }

        var moment = Instant.Zero;
        for (var next = _cluster.NextDue; _inputs < MaxInputs && next <= end; next = _cluster.NextDue)
        {
            // The condition is evaluated after all events of a moment, and once more if it may have become true by time
            // alone.
            if (next > moment && next >= earliest && needed?.Holds() != false)
            {
                IsReached = condition.Holds() || (asksTime && AdvanceToBefore(next) && condition.Holds());
                if (IsReached)
                {
                    return;
                }
            }

            _conditionWork = WorkOfEvaluation * (long)(condition.Evaluations + (needed?.Evaluations ?? 0));
            if (HasUsedUpWork() || (++_inputs % EventsPerPiece == 0 && goesOn?.Invoke() == false))
            {
                return;
            }

            moment = next;
            _cluster.Step();
            _statistics.OnStep(_cluster);
            Array.ForEach(_checks, static check => check.OnStepped());
        }

        IsReached = condition.Holds();
    }

    // Invariants and the spread of a value are followed event by event. Without them, the engine's own loop is faster.
    private bool TrySkipTo(Instant moment, Func<bool>? goesOn)
    {
        if (moment == Instant.Zero || _checks.Length > 0 || _cluster.Items is not null
            || _cluster.Scenario.Commands.Any(timed => timed.Command is SetValue))
        {
            return true;
        }

        while (_inputs < MaxInputs && !_cluster.RunUntil(moment - TimeSpan.FromMicroseconds(1), EventsPerPiece))
        {
            _inputs += EventsPerPiece;
            if (HasUsedUpWork() || goesOn?.Invoke() == false)
            {
                return false;
            }
        }

        return true;
    }

    private bool HasUsedUpWork()
    {
        IsTooCostly = Work > MaxWork;
        return IsTooCostly;
    }

    // Advances to just before the next event, which is not part of a run that ends by time.
    private bool AdvanceToBefore(Instant next) => _cluster.RunUntil(next - TimeSpan.FromMicroseconds(1), budget: 0);
}

/// <summary>
/// Finds the earliest moment at which a condition such as "now >= 20 &amp;&amp; share == 1" can hold. Evaluating the
/// condition at every moment of a run would cost more than the run itself.
/// </summary>
internal static partial class EarliestEnd
{
    /// <summary>
    /// Returns the earliest moment, which is the start of the run if the condition has no such bound, and the rest of
    /// the condition, which is null if there is none or it depends on time.
    /// </summary>
    public static (Instant Earliest, Expression? Remainder) Of(
        Expression until, Func<Expression, ExpressionValue> answer)
    {
        var found = TimeFirst().Match(until.Text);
        if (!found.Success || until.Text.AsSpan().ContainsAny('|', '?')
            || Expression.Parse(found.Groups["end"].Value, ExpressionType.Number, out var end) is not null
            || answer(end!).Number is not (> 0 and < 1_000_000 and var seconds)) // It has no error.
        {
            return (Instant.Zero, null);
        }

        Expression.Parse(until.Text[found.Length..], ExpressionType.Truth, out var rest);
        return (new Instant((long)(seconds * 1_000_000)), rest is null || AsksTime(rest) ? null : rest);
    }

    /// <summary>Returns whether a condition may become true between two events, because it depends on time.</summary>
    public static bool AsksTime(Expression until) =>
        until.Text.Contains("now", StringComparison.Ordinal) || until.Text.Contains("round", StringComparison.Ordinal);

    // Only numbers and the interval are allowed: a value that changes during the run is not a bound.
    [GeneratedRegex(@"^\s*now\s*>=?(?<end>(?:[\d\s.*+/-]|interval)+)(?:&&|$)",
        RegexOptions.ExplicitCapture | RegexOptions.NonBacktracking)]
    private static partial Regex TimeFirst();
}
