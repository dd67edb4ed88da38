using System.Runtime.InteropServices;
using GossipLab.Simulation.Engine;

namespace GossipLab.Labs.Expressions;

/// <summary>
/// A condition that is checked at every moment of one run. An expression depends only on the results of the functions
/// that it calls. These are read again first, and the expression is evaluated only if one has changed.
/// </summary>
/// <param name="condition">The condition.</param>
/// <param name="run">The observations of the run.</param>
internal sealed class WatchedCondition(Expression condition, RunObservations run)
{
    private readonly List<FunctionCall> _calls = [];
    private bool? _last;

    /// <summary>Number of times that the expression was evaluated.</summary>
    public int Evaluations { get; private set; }

    /// <summary>Returns whether the condition holds now. One that cannot be evaluated yet counts as false.</summary>
    public bool Holds()
    {
        YieldPoint.Pass(); // A condition about all pairs of nodes takes longer than 256 events.
        try
        {
            if (_last is null || HasChanged())
            {
                _last = null;
                _calls.Clear();
                Evaluations++;
                _last = condition.HoldsIn(run, _calls);
            }

            return _last.Value;
        }
        catch (ExpressionException)
        {
            return false;
        }
    }

    // In the order of the calls: the arguments of a call, and whether it is made, depend only on those before it.
    private bool HasChanged()
    {
        foreach (ref readonly var call in CollectionsMarshal.AsSpan(_calls))
        {
            if (call.Function.Read(run, call.Arguments) != call.Result)
            {
                return true;
            }
        }

        return false;
    }
}

/// <summary>A call that an expression made, with its result.</summary>
internal readonly record struct FunctionCall(
    ExpressionFunction Function, ExpressionValue[] Arguments, ExpressionValue Result);
