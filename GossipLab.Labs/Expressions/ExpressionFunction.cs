namespace GossipLab.Labs.Expressions;

/// <summary>A function that expressions can call.</summary>
/// <param name="Name">The name of the function in expressions.</param>
/// <param name="Parameters">The parameters, in order; empty for a function that is written without parentheses.</param>
/// <param name="ResultType">The type of the result.</param>
/// <param name="Description">The description of the result, with its unit and its initial value.</param>
/// <param name="Read">Computes the result.</param>
public sealed record ExpressionFunction(
    string Name, IReadOnlyList<FunctionParameter> Parameters, ExpressionType ResultType, string Description,
    ObservationReader Read)
{
    /// <summary>The name and parameters of the function, as written in expressions.</summary>
    public string Signature => Parameters.Count == 0 ? Name
        : $"{Name}({string.Join(", ", Parameters.Select(parameter => parameter.Name))})";
}

/// <summary>A parameter of an expression function.</summary>
/// <param name="Name">The name of the parameter, for the documentation.</param>
/// <param name="Type">The type of the parameter.</param>
/// <param name="Choices">The allowed texts; empty if any text is allowed.</param>
public sealed record FunctionParameter(string Name, ExpressionType Type, IReadOnlyList<string> Choices)
{
    /// <summary>The allowed numbers, as the end of the sentence "x must be …".</summary>
    public string Range { get; init; } = "a finite number";

    /// <summary>Returns whether a finite number is allowed. Default: all are.</summary>
    public Func<double, bool> Allows { get; init; } = static _ => true;

    /// <summary>Returns what is wrong with an argument; null if it is allowed or not a number.</summary>
    /// <param name="function">The function of this parameter.</param>
    /// <param name="number">The argument.</param>
    internal string? FindError(ExpressionFunction function, double number) =>
        Type != ExpressionType.Number || (double.IsFinite(number) && Allows(number)) ? null
            : FormattableString.Invariant($"in {function.Signature}, {Name} must be {Range}, not {number}");
}

/// <summary>Computes the result of an expression function.</summary>
/// <param name="run">The run at its present moment.</param>
/// <param name="given">One argument for each parameter.</param>
public delegate ExpressionValue ObservationReader(RunObservations run, ReadOnlySpan<ExpressionValue> given);
