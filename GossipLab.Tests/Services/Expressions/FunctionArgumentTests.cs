using GossipLab.Core.Primitives;
using GossipLab.Labs.Expressions;
using GossipLab.Teaching.Lessons;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.Expressions;

/// <summary>No argument makes a function of expressions fail with anything but a message for users.</summary>
public sealed class FunctionArgumentTests
{
    // The factor makes each number depend on the run, so that the parser cannot refuse it.
    private static readonly string[] Numbers =
    [
        .. from number in (string[])["-1", "0", "0.5", "1", "2", "1e6", "3e9", "-3e9", "1e300", "1/0", "-1/0", "0/0"]
           select $"nodes / nodes * {number}",
    ];

    private static readonly string[] Nodes = ["n0", "n3", "n16", "n9999999"];

    [Theory]
    [InlineData("suspicion_time(-1) > 0",
        "column 16: in suspicion_time(confirmations), confirmations must be "
            + "a whole number from 0 to 1,000,000, not -1")]
    [InlineData("rounds_to(3 / 2) > 0",
        "column 11: in rounds_to(share), share must be more than 0 and at most 1, not 1.5")]
    [InlineData("ln(1 - 1) > 0", "column 4: in ln(x), x must be more than 0, not 0")]
    [InlineData("holders(1 / 0) > 0", "column 9: in holders(value), value must be a finite number, not Infinity")]
    public void A_constant_outside_of_its_range_is_refused_before_the_run(string text, string error) =>
        Assert.Equal(error, $"{Expression.Parse(text, ExpressionType.Truth, out _)}");

    [Theory]
    [InlineData("rumour")]
    [InlineData("refutation")]
    public void Every_function_answers_or_refuses_any_arguments(string slug)
    {
        var step = new LessonCatalog().Find(slug)!.Steps[0];
        LessonRun[] runs =
        [
            LessonRun.AtStart(step with { From = null }, step.Scenario),
            LessonRun.Play(step, step.Scenario),
        ];

        Faults.AssertNone(
            from function in ExpressionFunctions.All
            from call in CallsOf(function)
            from run in runs
            let error = ParserGuard.FindError(() => run.Find(Parse(call)))
            where error is not null
            select $"{call}: {error}");
    }

    private static Expression Parse(string text)
    {
        Assert.Null(Expression.Parse(text, null, out var expression));
        return expression!; // There was no error.
    }

    private static IEnumerable<string> CallsOf(ExpressionFunction function) => function.Parameters switch
    {
        [] => [function.Name],
        [var only] => ArgumentsOf(only).Select(argument => $"{function.Name}({argument})"),
        _ => from first in ArgumentsOf(function.Parameters[0])
             from second in ArgumentsOf(function.Parameters[1])
             select $"{function.Name}({first}, {second})",
    };

    private static IEnumerable<string> ArgumentsOf(FunctionParameter parameter) => parameter.Type switch
    {
        ExpressionType.Number => Numbers,
        ExpressionType.Node => Nodes,
        _ => parameter.Choices.Select(choice => $"'{choice}'"),
    };
}
