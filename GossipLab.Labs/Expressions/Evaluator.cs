using Acornima.Ast;
using Jint;
using Jint.Native;
using Jint.Runtime;
using Jint.Runtime.Interop;

namespace GossipLab.Labs.Expressions;

/// <summary>
/// Evaluates expressions, for one run at a time. The scripts have no access to .NET classes; the observations are plain
/// functions. Not thread-safe.
/// </summary>
#pragma warning disable CA1001 // Disposing the engine only clears its caches, and its owners are never disposed.
public sealed class Evaluator
#pragma warning restore CA1001
{
    private readonly Engine _engine;
    private readonly ExpressionLimits _limits;
    private RunObservations? _run;
    private ExpressionException? _error;
    private List<FunctionCall>? _calls;

    /// <summary>Creates an evaluator.</summary>
    /// <param name="limits">The limits for one evaluation; null for the default limits.</param>
    public Evaluator(ExpressionLimits? limits = null)
    {
        _limits = limits ?? new ExpressionLimits();
        _engine = new Engine(options => options
            .Strict()
            .DisableStringCompilation()
            .TimeoutInterval(_limits.Time)
            .LimitMemory(_limits.MemoryBytes)
            .MaxStatements(_limits.Statements)
            .LimitRecursion(_limits.Recursion));
        foreach (var expressionFunction in ExpressionFunctions.All)
        {
            var name = '_' + expressionFunction.Name;
            var function = new ClrFunction(_engine, name, (_, given) => Call(expressionFunction, given));
            _engine.Global.FastSetProperty(name, new(function, writable: false, enumerable: false,
                configurable: false));
        }
    }

    /// <summary>Returns whether a condition holds.</summary>
    /// <exception cref="ExpressionException">The condition cannot be evaluated in this run.</exception>
    public bool IsTrue(Expression expression, RunObservations run)
    {
        ArgumentNullException.ThrowIfNull(expression);
        return Evaluate(expression.Script, run).AsBoolean();
    }

    /// <summary>
    /// Returns the value of an expression: a number, a node index, 1 or 0 for a condition, or a text.
    /// </summary>
    /// <exception cref="ExpressionException">The expression cannot be evaluated in this run.</exception>
    public ExpressionValue GetValue(Expression expression, RunObservations run)
    {
        ArgumentNullException.ThrowIfNull(expression);
        var value = Evaluate(expression.Script, run);
        if (value.IsString())
        {
            return ExpressionValue.Of(value.AsString());
        }

        return value.IsBoolean()
            ? ExpressionValue.Of(value.AsBoolean())
            : new ExpressionValue(Finite(value.AsNumber()));
    }

    /// <summary>Returns whether a condition holds, and adds the calls that it made to a list.</summary>
    internal bool IsTrue(Expression expression, RunObservations run, List<FunctionCall> calls)
    {
        _calls = calls;
        try
        {
            return IsTrue(expression, run);
        }
        finally
        {
            _calls = null;
        }
    }

    private static double Finite(double number) => double.IsFinite(number) ? number
        : throw new ExpressionException("the result is not a finite number (division by 0, or too large)");

    internal JsValue Evaluate(in Prepared<Script> script, RunObservations? run)
    {
        _run = run;
        _error = null;
        try
        {
            return _engine.Evaluate(script);
        }
        catch (Exception stopped) when (Reason(stopped) is { } reason)
        {
            throw new ExpressionException(reason);
        }
        finally
        {
            _run = null;
        }
    }

    // Converts the failures of a script to messages for users. Errors in this program are not converted.
    private string? Reason(Exception stopped) => stopped switch
    {
        _ when _error is not null => _error.Message,
        TimeoutException => $"no result within {_limits.Time.TotalMilliseconds} ms",
        MemoryLimitExceededException => $"the evaluation needs more than {_limits.MemoryBytes / 1000:N0} kB",
        StatementsCountOverflowException => $"the evaluation needs more than {_limits.Statements} statements",
        RecursionDepthOverflowException => $"calls are nested more than {_limits.Recursion} deep",
        JavaScriptException or JintException => "the expression cannot be evaluated",
        _ => null,
    };

    private JsValue Call(ExpressionFunction function, JsValue[] given)
    {
        if (_run is not { } run)
        {
            return JsValue.Undefined;
        }

        var expressionValues = new ExpressionValue[given.Length];
        for (var index = 0; index < given.Length; index++)
        {
            expressionValues[index] = given[index].IsString()
                ? ExpressionValue.Of(given[index].AsString())
                : new ExpressionValue(TypeConverter.ToNumber(given[index]));
        }

        try
        {
            for (var index = 0; index < given.Length; index++)
            {
                if (function.Parameters[index].FindError(function, expressionValues[index].Number) is { } error)
                {
                    throw new ExpressionException(error);
                }
            }

            var answer = function.Read(run, expressionValues);
            _calls?.Add(new FunctionCall(function, expressionValues, answer));
            return function.ResultType switch
            {
                ExpressionType.Truth => answer.Number != 0 ? JsBoolean.True : JsBoolean.False,
                ExpressionType.Text => new JsString(answer.Text ?? ""),
                _ => JsNumber.Create(answer.Number),
            };
        }
        catch (ExpressionException refusal)
        {
            _error = refusal;
            throw;
        }
    }
}
