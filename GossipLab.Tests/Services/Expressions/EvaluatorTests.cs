using GossipLab.Labs.Expressions;
using Jint;

namespace GossipLab.Tests.Services.Expressions;

/// <summary>
/// The limits of the script engine, as a second line of defense. The tests pass scripts to the engine directly, without
/// the checks of the expression language.
/// </summary>
public sealed class EvaluatorTests
{
    private static readonly ExpressionLimits Patient = new() { Time = TimeSpan.FromMinutes(1) };
    private static readonly ExpressionLimits Roomy = Patient with { Statements = 0 };

    [Fact]
    public void The_running_time_of_a_script_is_limited() => Assert.Equal("no result within 20 ms",
        Refusal("for (;;);", Roomy with { Time = TimeSpan.FromMilliseconds(20) }));

    [Fact]
    public void The_number_of_statements_of_a_script_is_limited() =>
        Assert.Equal("the evaluation needs more than 64 statements", Refusal("for (let i = 0;;) i++;",
            Patient));

    [Fact]
    public void The_memory_of_a_script_is_limited() => Assert.Equal("the evaluation needs more than 2,000 kB",
        Refusal("let a = []; for (;;) a.push('abcdefgh' + a.length);", Roomy));

    [Fact]
    public void Recursion_is_limited() => Assert.Equal("calls are nested more than 32 deep",
        Refusal("(function f() { return f(); })()", Roomy));

    [Theory]
    [InlineData("System.IO.File.Exists('/')")]
    [InlineData("importNamespace('System')")]
    [InlineData("clr.System")]
    [InlineData("eval('1')")]
    [InlineData("new Function('return 1')()")]
    public void A_script_has_no_access_to_its_host(string script) =>
        Assert.Equal("the expression cannot be evaluated", Refusal(script, Patient));

    [Fact]
    public void An_evaluation_leaves_no_state_for_the_next()
    {
        var evaluator = new Evaluator(Patient);
        var limited = Engine.PrepareScript("{ let a = 0; while (a < 20) a++; a }", strict: true);

        for (var time = 0; time < 20; time++)
        {
            Assert.Equal(20, evaluator.Evaluate(limited, null).AsNumber());
        }
    }

    private static string Refusal(string script, ExpressionLimits limits)
    {
        var evaluator = new Evaluator(limits);
        return Assert.Throws<ExpressionException>(() => evaluator.Evaluate(Engine.PrepareScript(script), null)).Message;
    }
}
