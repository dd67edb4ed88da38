namespace GossipLab.Labs.Expressions;

/// <summary>A part of a validated expression.</summary>
/// <param name="Type">The type of its value.</param>
/// <param name="Evaluate">Computes its value. A number may be infinite or not a number.</param>
internal sealed record Term(ExpressionType Type, Func<Evaluation, ExpressionValue> Evaluate)
{
    public static Term Constant(ExpressionType type, ExpressionValue value) => new(type, _ => value);

    public static Term OfNumber(Func<Evaluation, double> compute) =>
        new(ExpressionType.Number, evaluation => new ExpressionValue(compute(evaluation)));

    public static Term OfTruth(Func<Evaluation, bool> decide) =>
        new(ExpressionType.Truth, evaluation => ExpressionValue.Of(decide(evaluation)));

    /// <summary>Returns the call of a function. Its arguments are evaluated from left to right.</summary>
    public static Term OfCall(ExpressionFunction function, Term[] arguments) =>
        new(function.ResultType, evaluation => Call(function, arguments, evaluation));

    public double NumberIn(Evaluation evaluation) => Evaluate(evaluation).Number;

    public bool Holds(Evaluation evaluation) => NumberIn(evaluation) != 0;

    private static ExpressionValue Call(ExpressionFunction function, Term[] arguments, Evaluation evaluation)
    {
        var values = Array.ConvertAll(arguments, argument => argument.Evaluate(evaluation));
        for (var index = 0; index < values.Length; index++)
        {
            if (function.Parameters[index].FindError(function, values[index].Number) is { } error)
            {
                throw new ExpressionException(error);
            }
        }

        var result = function.Read(evaluation.Run, values);
        evaluation.Calls?.Add(new FunctionCall(function, values, result));
        return result;
    }
}

/// <summary>The run in which an expression is evaluated, and the list that gets its calls; null for none.</summary>
internal readonly record struct Evaluation(RunObservations Run, List<FunctionCall>? Calls);
