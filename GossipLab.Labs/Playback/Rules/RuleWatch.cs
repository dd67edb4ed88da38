using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Expressions;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Checks;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Labs.Playback.Rules;

/// <summary>
/// Checks a run after every step: the invariants of the engine, the expectations of beginners, and the rules of
/// visitors. Its state goes back in time with the run.
/// </summary>
/// <param name="scenario">The scenario of the run.</param>
/// <param name="history">Returns the history of the run; null until it is created.</param>
public sealed class RuleWatch(Scenario scenario, Func<RunHistory?> history) : IRewindable, IMessageObserver
{
    /// <summary>Maximum number of nodes for which invariants are checked after every step.</summary>
    public const int MaxNodes = 256;

    /// <summary>Maximum number of custom rules in a run.</summary>
    public const int MaxCustom = 8;

    private readonly RuleBreaks _breaks = new();
    private readonly List<CustomRule> _custom = [];
    private ICheck[] _checks = scenario.Nodes > MaxNodes ? []
        : [.. CheckedCluster.ExpectedToBreak(), .. CheckedCluster.All(scenario)];
    private int _numbered;

    /// <summary>The data that custom rules query; set before the first step.</summary>
    public RunObservations? Observations { get; set; }

    /// <summary>Whether the run pauses when a rule is violated for the first time.</summary>
    public bool PausesOnViolation { get; set; }

    /// <summary>Whether a rule was just violated for the first time, so that the run should pause.</summary>
    public bool ShouldPause { get; private set; }

    /// <summary>The reason why invariants are not checked in this run, or null.</summary>
    public string? SkipReason => _checks.Length > 0 ? null
        : $"Invariants are checked after every step in runs of up to {MaxNodes} nodes; this one has {scenario.Nodes}.";

    /// <summary>The conditions of the custom rules.</summary>
    public IReadOnlyList<string> CustomConditions => [.. _custom.Select(rule => rule.Condition.Text)];

    private static int Expected { get; } = CheckedCluster.ExpectedToBreak().Length;

    /// <summary>Confirms that the run has paused after a violation.</summary>
    public void ConfirmPause() => ShouldPause = false;

    /// <summary>Adds a custom rule.</summary>
    /// <param name="text">The condition that should always hold.</param>
    /// <returns>The error in the condition, or null.</returns>
    public ExpressionError? Add(string text)
    {
        if (_custom.Count >= MaxCustom)
        {
            return new ExpressionError(1, $"a run has at most {MaxCustom} custom rules; remove one first");
        }

        if (Expression.Parse(text, ExpressionType.Truth, out var condition) is { } error)
        {
            return error;
        }

        _custom.Add(new CustomRule($"own-{++_numbered}", condition!));
        CheckCustomRules();
        return null;
    }

    /// <summary>Removes a custom rule.</summary>
    public void Remove(string name)
    {
        _custom.RemoveAll(rule => rule.Name == name);
        _breaks.Remove(name);
    }

    /// <summary>Copies the settings and custom rules of an earlier run.</summary>
    public void Inherit(RuleWatch earlier)
    {
        ArgumentNullException.ThrowIfNull(earlier);
        PausesOnViolation = earlier.PausesOnViolation;
        _numbered = earlier._numbered;
        _custom.AddRange(earlier._custom);
    }

    /// <summary>Returns the moment when a rule was first violated; null while it holds.</summary>
    public Instant? BrokenAt(string name) =>
        Array.Find(_checks, check => check.Name == name)?.Violation?.At;

    /// <summary>Returns the rules and their present state.</summary>
    public IReadOnlyList<RuleView> View()
    {
        var branch = history()?.Branch;
        var views = new List<RuleView>(_checks.Length + _custom.Count);
        foreach (var rule in _custom)
        {
            views.Add(new RuleView(
                rule.Name, rule.Condition.Text, RuleKind.Custom, _breaks.Find(branch, rule.Name), rule.SkipReason));
        }

        foreach (var (index, check) in _checks.Index())
        {
            var kind = index < Expected ? RuleKind.Expectation : RuleKind.Safety;
            views.Add(new RuleView(
                check.Name, check.Description, kind, _breaks.Find(branch, check.Name),
                    check.FindReasonToSkip(scenario)));
        }

        return views;
    }

    /// <inheritdoc/>
    public void OnAttached(SimulatedCluster cluster) => Array.ForEach(_checks, check => check.OnStarted(cluster));

    /// <inheritdoc/>
    public void OnStep(SimulatedCluster cluster)
    {
        foreach (var check in _checks)
        {
            check.OnStepped();
            if (check.Violation is { } broken)
            {
                Note(check.Name, broken.At, broken.Description);
            }
        }

        CheckCustomRules();
    }

    /// <inheritdoc/>
    public void OnCommand(in TraceStamp stamp, ClusterCommand command)
    {
        foreach (var check in _checks)
        {
            check.OnCommand(stamp, command);
        }
    }

    /// <inheritdoc/>
    public void OnSent(in TraceStamp stamp, in Flight flight, in Message message)
    {
        foreach (var check in _checks)
        {
            check.OnSent(stamp, flight, message);
        }
    }

    /// <inheritdoc/>
    public void OnArrived(in TraceStamp stamp, in Flight flight, in Message message)
    {
        foreach (var check in _checks)
        {
            check.OnArrived(stamp, flight, message);
        }
    }

    /// <inheritdoc/>
    public void OnLost(in TraceStamp stamp, in Flight flight, in Message message, LossReason reason, Instant lostAt)
    {
        foreach (var check in _checks)
        {
            check.OnLost(stamp, flight, message, reason, lostAt);
        }
    }

    /// <inheritdoc/>
    public void OnReported(in TraceStamp stamp, in NodeEvent what)
    {
        foreach (var check in _checks)
        {
            check.OnReported(stamp, what);
        }
    }

    /// <inheritdoc/>
    public ObserverState Save() => new State(Array.ConvertAll(_checks, check => check.Copy()), Size());

    /// <inheritdoc/>
    public void Restore(ObserverState state) =>
        _checks = Array.ConvertAll(((State)state).Checks, check => check.Copy());

    // Estimated size of the state that the checks keep for nodes and for messages in flight, in bytes.
    private long Size() => 400 + (long)scenario.Nodes * scenario.Nodes * (_checks.Length > 0 ? 16 : 0);

    private void CheckCustomRules()
    {
        foreach (var rule in _custom)
        {
            if (Observations is { } run && rule.IsBroken(run))
            {
                Note(rule.Name, run.Cluster.Now, $"{rule.Condition.Text} was no longer true");
            }
        }
    }

    private void Note(string name, Instant at, string sentence)
    {
        if (history() is { } run
            && _breaks.Record(run.Branch, name, new RuleBreak(at, run.Cluster.EventCount, sentence)))
        {
            ShouldPause |= PausesOnViolation;
        }
    }

    private sealed record State(ICheck[] Checks, long Size) : ObserverState(Size);
}

/// <summary>A rule written by a visitor: a condition that should always hold as soon as it can be evaluated.</summary>
/// <param name="Name">The short name of the rule.</param>
/// <param name="Condition">The condition.</param>
internal sealed record CustomRule(string Name, Expression Condition)
{
    /// <summary>The reason why the condition cannot be evaluated now, or null.</summary>
    public string? SkipReason { get; set; }

    /// <summary>
    /// Returns whether the rule is violated now. A condition that cannot be evaluated is not violated.
    /// </summary>
    public bool IsBroken(RunObservations run)
    {
        try
        {
            SkipReason = null;
            return !Condition.HoldsIn(run);
        }
        catch (ExpressionException noAnswer)
        {
            SkipReason = noAnswer.Message;
            return false;
        }
    }
}

/// <summary>The kinds of rule.</summary>
public enum RuleKind
{
    /// <summary>The rule always holds; a violation is a bug.</summary>
    Safety,

    /// <summary>Beginners expect the rule to hold, but it can be violated.</summary>
    Expectation,

    /// <summary>The rule was written by a visitor.</summary>
    Custom,
}

/// <summary>A rule and its state at the moment that is shown; immutable.</summary>
/// <param name="Name">The short name of the rule.</param>
/// <param name="Sentence">The statement of the rule.</param>
/// <param name="Kind">The kind of the rule.</param>
/// <param name="Violation">The first violation in the current branch, before or after the present moment; or
/// null.</param>
/// <param name="SkipReason">The reason why the rule cannot be evaluated now, or null.</param>
public sealed record RuleView(string Name, string Sentence, RuleKind Kind, RuleBreak? Violation, string? SkipReason)
{
    /// <summary>Returns whether the rule was violated at or before a moment.</summary>
    public bool IsBrokenAt(Instant now) => Violation is { } broken && broken.At <= now;
}

/// <summary>The first violation of a rule.</summary>
/// <param name="At">The moment of the violation.</param>
/// <param name="Event">The number of the event after which the violation was found.</param>
/// <param name="Sentence">The description of the violation.</param>
public sealed record RuleBreak(Instant At, long Event, string Sentence);
