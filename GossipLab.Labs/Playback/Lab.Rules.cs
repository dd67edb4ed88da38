using GossipLab.Labs.Expressions;

namespace GossipLab.Labs.Playback;

/// <content>Custom rules, and runs until a condition holds.</content>
public sealed partial class Lab
{
    /// <summary>Adds a custom rule.</summary>
    /// <param name="text">The condition that should always hold.</param>
    /// <returns>The error in the condition, or null.</returns>
    public ValueTask<ExpressionError?> AddRuleAsync(string text) => DoAsync(() => _run.Rules.Add(text));

    /// <summary>Removes a custom rule.</summary>
    public ValueTask RemoveRuleAsync(string name) => DoAsync(() => _run.Rules.Remove(name));

    /// <summary>Sets whether the run pauses when a rule is violated for the first time.</summary>
    public ValueTask SetPauseOnViolationAsync(bool stops) => DoAsync(() => { _run.Rules.PausesOnViolation = stops; });

    /// <summary>Starts to run until a condition holds.</summary>
    /// <param name="text">The condition.</param>
    /// <returns>The error in the condition, or null.</returns>
    public ValueTask<ExpressionError?> RunUntilAsync(string text) => DoAsync(() =>
    {
        var error = Expression.Parse(text, ExpressionType.Truth, out var condition);
        if (condition is not null)
        {
            var run = _run.Observations;
            var evaluator = new Evaluator();
            _player.RunUntil(() => Holds(evaluator, condition, run));
            _player.ContinueSeek(_maxIntentTime);
        }

        return error;
    });

    private static bool Holds(Evaluator evaluator, Expression condition, RunObservations run)
    {
        try
        {
            return evaluator.IsTrue(condition, run);
        }
        catch (ExpressionException)
        {
            // A condition that cannot be evaluated yet counts as false.
            return false;
        }
    }
}
