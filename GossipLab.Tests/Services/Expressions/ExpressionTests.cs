using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Expressions;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.Expressions;

public sealed class ExpressionTests
{
    [Theory]
    [InlineData("informed ==", 12, "the expression is incomplete")]
    [InlineData("informed = 3", 1, "assignments are not allowed; write == to compare")]
    [InlineData("1 + infromed", 5, "unknown name \"infromed\"; did you mean informed?")]
    [InlineData("holders()", 1, "write holders(value): argument count is 1, not 0")]
    [InlineData("up(3)", 4, "this is a number, but a node such as n3 is needed")]
    [InlineData("informed && true", 1, "this is a number, but a condition (true or false) is needed")]
    [InlineData("1 + 'a'", 5, "this is a text in quotes, but a number is needed")]
    [InlineData("informed ? 1 : 2", 1, "this is a number, but a condition (true or false) is needed")]
    [InlineData("count('Swim.Dead')", 7, "rule must be one of 'Value.Set'")]
    [InlineData("informed + ) 2", 12, "unexpected \")\"")]
    [InlineData("1 // 2", 3, "comments are not allowed in an expression")]
    [InlineData("", 1, "the expression is empty")]
    public void An_error_has_its_column(string text, int column, string reason)
    {
        var error = Expression.Parse(text, null, out var expression);

        Assert.Null(expression);
        Assert.Equal(column, error?.Column);
        Assert.StartsWith(reason, error?.Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("now = 3")]
    [InlineData("now++")]
    [InlineData("(() => 1)()")]
    [InlineData("(function () { for (;;); })()")]
    [InlineData("/(a+)+b/")]
    [InlineData("informed.constructor")]
    [InlineData("informed['constructor']")]
    [InlineData("globalThis")]
    [InlineData("eval('1')")]
    [InlineData("Function('return 1')")]
    [InlineData("System.IO.File")]
    [InlineData("new Date()")]
    [InlineData("[1, 2]")]
    [InlineData("({ a: 1 })")]
    [InlineData("`text`")]
    [InlineData("1, 2")]
    [InlineData("typeof now")]
    [InlineData("now ?? 1")]
    [InlineData("10n")]
    [InlineData("this")]
    [InlineData("now; now")]
    [InlineData("_now()")]
    [InlineData("min(...1)")]
    [InlineData("min?.(1, 2)")]
    [InlineData("1 << 30")]
    [InlineData("await now")]
    [InlineData("import('fs')")]
    public void Only_observations_and_arithmetic_are_allowed(string text) =>
        Assert.NotNull(Expression.Parse(text, null, out _));

    [Fact]
    public void The_length_is_limited()
    {
        var longest = "1" + new string(' ', ExpressionLimits.MaxCharacters - 1);

        Assert.Null(Expression.Parse(longest, null, out _));
        Assert.Equal(501, Expression.Parse(longest + " ", null, out _)?.Column);
    }

    [Fact]
    public void The_number_of_parts_is_limited()
    {
        var most = string.Join("+", Enumerable.Repeat("1", 20));

        Assert.Null(Expression.Parse(most, null, out _));
        Assert.Null(Expression.Parse("0", null, out _));
        Assert.Equal("an expression can have at most 120 parts",
            Expression.Parse(Balanced(64), null, out _)?.Reason);
    }

    [Fact]
    public void The_nesting_depth_is_limited()
    {
        Assert.Null(Expression.Parse(Nested(23), null, out _));
        Assert.Equal("parts can be nested at most 24 levels deep", Expression.Parse(Nested(24), null, out _)?.Reason);
    }

    [Fact]
    public void Many_parentheses_are_either_parsed_or_rejected()
    {
        var text = new string('(', 249) + "1" + new string(')', 249);

        Assert.Null(Expression.Parse(text, null, out _));
    }

    [Fact]
    public void A_wrong_result_type_is_rejected() =>
        Assert.Equal("this is a number, but a condition (true or false) is needed",
            Expression.Parse("informed", ExpressionType.Truth, out _)?.Reason);

    /// <summary>The results are those of ECMAScript 2023, chapter 13.</summary>
    [Theory]
    [InlineData("2 + 3 * 4 - 1 == 13 && 7 / 2 == 3.5 && 2 ** 3 ** 2 == 512")]
    [InlineData("-7 % 3 == -1 && +2 == - -2")]
    [InlineData("1 < 2 && 2 <= 2 && 3 > 2 && 2 >= 2 && !(2 < 2) && !(2 > 2)")]
    [InlineData("'a' != 'b' && 'a' === 'a' && n1 !== n2 && true != false")]
    [InlineData("0 / 0 != 0 / 0 && 1 / 0 > 1e300")]
    [InlineData("(false ? 1 : true ? 2 : 3) == 2")]
    [InlineData("true || value(n999) == 0")]
    [InlineData("!(false && value(n999) == 0)")]
    public void Operators_mean_what_they_mean_in_JavaScript(string text) =>
        Assert.True(new ObservedRun(Rumour).IsTrue(text));

    [Fact]
    public void Observations_are_read_from_the_run()
    {
        var run = new ObservedRun(Rumour);
        run.RunUntil(2.5);
        var informed = run.Cluster.Census.Informed;

        Assert.Equal(informed, run.Number("informed"));
        Assert.Equal(informed / 16.0, run.Number("share"));
        Assert.Equal(2, run.Number("round"));
        Assert.True(run.IsTrue("up(n3) && informed > 1 && value(n0) == 7 && belief(n0, n1) == 'alive'"));
        Assert.Equal(64, run.Number("pow(2, 3) * (fanout == 2 ? 8 : 1)"));
        Assert.Equal("alive", run.Answer("belief(n0, n1)").Text);
        Assert.Equal(informed - 1, run.Number("count('Value.Accepted')"));
        Assert.Equal(informed, run.Number("holders(7)"));
    }

    [Fact]
    public void The_spread_of_a_value_can_be_queried()
    {
        var run = new ObservedRun(Rumour);
        run.RunUntil(20);

        Assert.True(run.IsTrue("informed == 16 && rounds_to(1) >= 4 && rounds_to(0.5) < rounds_to(1)"));
        Assert.True(run.IsTrue("time_to(1) > rounds_to(1) * interval"));
        Assert.True(run.IsTrue("informed_after(0) == 1 && informed_after(1) == 1 + fanout"));
        Assert.True(run.IsTrue("informed_after(rounds_to(1)) == 16 && informed_after(rounds_to(1) - 1) < 16"));
        Assert.True(run.IsTrue("informed_after(rounds_to(0.5)) >= 8 && informed_after(99) == 16"));
    }

    [Fact]
    public void The_order_of_statements_is_that_of_the_membership_protocol()
    {
        var run = new ObservedRun(Rumour);

        Assert.Equal([0.0, 1.0, 2.0, 3.0], ((string[])["strength('alive', 1)", "strength('suspect', 1)",
            "strength('dead', 1)", "strength('alive', 2)"]).Select(run.Number));
    }

    [Theory]
    [InlineData("strength('alive', nodes)",
        "in strength(state, incarnation), incarnation must be a whole number from 1 to 2, not 16")]
    [InlineData("up(n99)", "there is no n99: nodes are n0 to n15")]
    [InlineData("rounds_to(1)", "the newest value has not reached this share of the nodes yet")]
    [InlineData("rounds_to(nodes)", "in rounds_to(share), share must be more than 0 and at most 1, not 16")]
    [InlineData("informed_after(0)", "no value has been set yet")]
    [InlineData("detection_time(n3)", "n3 never crashed")]
    [InlineData("first('Swim.Self.Refuted')", "Swim.Self.Refuted has not been used yet")]
    public void A_query_without_a_result_has_a_clear_message(string text, string message)
    {
        var run = new ObservedRun(Rumour);

        Assert.Equal(message, Assert.Throws<ExpressionException>(() => run.Answer(text)).Message);
    }

    [Fact]
    public void The_detection_time_is_that_of_the_last_crash()
    {
        var n3 = new NodeId(3);
        var run = new ObservedRun(ClusterRig.Swim(8) with
        {
            Commands =
            [
                At(1, new KillNode(n3)), At(30, new RestartNode(n3, KeepDisk: true)),
                At(60, new KillNode(n3)), At(70, new KillNode(n3)),
            ],
        });
        run.RunUntil(25);
        var first = run.Number("detection_time(n3)");
        run.RunUntil(61);
        var tooEarly = Assert.Throws<ExpressionException>(() => run.Answer("detection_time(n3)"));
        run.RunUntil(90);
        var second = run.Number("detection_time(n3)");

        Assert.Equal("no node believes n3 dead yet", tooEarly.Message);
        Assert.InRange(first, 1, 20);
        Assert.InRange(second, 1, 20);
    }

    [Fact]
    public void A_false_death_before_the_crash_is_no_detection()
    {
        var n3 = new NodeId(3);
        var run = new ObservedRun(ClusterRig.Swim(8) with
        {
            Commands =
            [
                At(1, new CreatePartition("p", [n3])), At(30, new RemovePartition("p")), At(90, new KillNode(n3)),
            ],
        });
        run.RunUntil(30);
        Assert.True(run.IsTrue("false_deaths > 0"));

        run.RunUntil(120);

        Assert.InRange(run.Number("detection_time(n3)"), 1, 20);
    }

    [Fact]
    public void Every_function_has_a_description_and_a_unique_name()
    {
        Assert.All(ExpressionFunctions.All, function =>
            Assert.EndsWith(".", function.Description, StringComparison.Ordinal));
        Assert.Equal(ExpressionFunctions.All.Count, ExpressionFunctions.All.Select(function =>
            function.Name).Distinct().Count());
    }

    private static Scenario Rumour => ClusterRig.Calm(16, new DisseminationOptions()) with
    {
        Commands = [new TimedCommand(new Instant(1), new SetValue(new NodeId(0), 7))],
    };

    private static TimedCommand At(double seconds, ClusterCommand command) =>
        new(Instant.FromMilliseconds(seconds * 1000), command);

    private static string Nested(int deep) =>
        string.Concat(Enumerable.Repeat("-(", deep)) + "1" + new string(')', deep);

    private static string Balanced(int leaves) =>
        leaves == 1 ? "1" : $"({Balanced(leaves / 2)}+{Balanced(leaves / 2)})";
}
