using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Values;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Playback.Rules;
using GossipLab.Simulation.Checkpoints;
using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Services.Labs.Rules;

public sealed class RuleWatchTests
{
    private const string Tie = "equal-generation-equal-value";

    public static TheoryData<TieBreak> TieBreaks => [.. Enum.GetValues<TieBreak>()];

    [Fact]
    public void A_rule_is_violated_from_one_moment_on_and_holds_before_it()
    {
        var run = Run(3_000_000);
        run.RunWhile(Seconds(10), static () => true);

        var rule = Rule(run, Tie);

        Assert.Equal(3, rule.Violation?.At.Seconds);
        Assert.False(rule.IsBrokenAt(Seconds(2.9)));
        Assert.True(rule.IsBrokenAt(Seconds(3)));
    }

    [Fact]
    public void A_later_violation_is_still_known_in_the_past()
    {
        var run = Run(3_000_000);
        run.RunWhile(Seconds(10), static () => true);

        JumpTo(run, 1);

        Assert.Equal(3, Rule(run, Tie).Violation?.At.Seconds);
        Assert.Null(run.Rules.BrokenAt(Tie));
    }

    [Fact]
    public void A_branch_created_before_a_violation_does_not_share_it()
    {
        var run = Run(3_000_000);
        run.RunWhile(Seconds(10), static () => true);
        JumpTo(run, 1);

        run.RunWhile(run.Post(new KillNode(new NodeId(8))), static () => true);
        run.RunWhile(Seconds(10), static () => true);

        Assert.Null(Rule(run, Tie).Violation);
    }

    [Fact]
    public void A_branch_shares_the_violations_before_its_creation()
    {
        var run = Run(3_000_000);
        run.RunWhile(Seconds(10), static () => true);
        JumpTo(run, 5);

        run.RunWhile(run.Post(new KillNode(new NodeId(8))), static () => true);

        Assert.Equal(3, Rule(run, Tie).Violation?.At.Seconds);
    }

    [Fact]
    public void All_invariants_hold_while_a_run_jumps_in_time()
    {
        var run = new LabRun(ClusterRig.Swim(16) with
        {
            Commands =
            [
                new TimedCommand(new Instant(4_000_000), new KillNode(new NodeId(3))),
                new TimedCommand(new Instant(30_000_000), new RestartNode(new NodeId(3), KeepDisk: false)),
            ],
        });
        foreach (var second in (ReadOnlySpan<double>)[50, 20, 45, 0, 31, 60, 3, 60])
        {
            JumpTo(run, second);
            run.RunWhile(run.Cluster.Now + TimeSpan.FromSeconds(5), static () => true);
        }

        Assert.All(run.Rules.View().Where(rule => rule.Kind == RuleKind.Safety), rule => Assert.Null(rule.Violation));
    }

    [Fact]
    public void The_run_pauses_at_a_violation_if_requested()
    {
        var run = Run(3_000_000);
        run.Rules.PausesOnViolation = true;

        Assert.False(run.RunWhile(Seconds(10), static () => true));
        Assert.Equal(3, run.Cluster.Now.Seconds);
        run.Rules.ConfirmPause();
        Assert.True(run.RunWhile(Seconds(10), static () => true));
    }

    [Fact]
    public void A_custom_rule_is_checked_after_every_step()
    {
        var run = Run(3_000_000);

        Assert.Null(run.Rules.Add("distinct_values < 2"));
        run.RunWhile(Seconds(10), static () => true);

        Assert.Equal(3, Rule(run, "own-1").Violation?.At.Seconds);
    }

    [Fact]
    public void A_rule_that_cannot_be_evaluated_is_not_violated()
    {
        var run = Run(3_000_000);
        run.Rules.Add("rounds_to(1) < 9");
        run.RunWhile(Seconds(0.5), static () => true);

        Assert.Equal("the newest value has not reached this share of the nodes yet", Rule(run, "own-1").SkipReason);
        Assert.Null(Rule(run, "own-1").Violation);
    }

    [Fact]
    public void The_number_of_custom_rules_is_limited()
    {
        var run = Run(3_000_000);
        for (var rule = 0; rule < RuleWatch.MaxCustom; rule++)
        {
            Assert.Null(run.Rules.Add("true"));
        }

        Assert.Equal("a run has at most 8 custom rules; remove one first", run.Rules.Add("true")?.Reason);
    }

    [Fact]
    public void Large_runs_are_not_checked_and_show_the_reason() => Assert.Equal(
        "Invariants are checked after every step in runs of up to 256 nodes; this one has 300.",
        new LabRun(ClusterRig.Calm(300)).Rules.SkipReason);

    [Theory]
    [MemberData(nameof(TieBreaks))]
    public void A_set_in_the_very_first_step_is_checked_like_any_other(TieBreak tieBreak)
    {
        var calm = ClusterRig.Calm(4);
        var run = new LabRun(calm with
        {
            Node = calm.Node with { Value = new ValueOptions { TieBreak = tieBreak } },
            Commands = [new TimedCommand(Instant.Zero, new SetValue(new NodeId(0), 5))],
        });

        run.RunWhile(Seconds(1), static () => true);
        JumpTo(run, 0.5);

        Assert.All(run.Rules.View(), rule => Assert.Null(rule.Violation));
    }

    private static RuleView Rule(LabRun run, string name) => run.Rules.View().Single(rule => rule.Name == name);

    private static Instant Seconds(double seconds) => Instant.FromMilliseconds(seconds * 1000);

    private static void JumpTo(LabRun run, double seconds)
    {
        run.History.BeginJump(run.History.Branch, Destination.To(Seconds(seconds)));
        run.History.ContinueJump(static () => true);
    }

    private static LabRun Run(long secondSet)
    {
        var calm = ClusterRig.Calm(16);
        return new LabRun(calm with
        {
            Node = calm.Node with
            {
                Value = new ValueOptions { TieBreak = TieBreak.KeepMine },
                Dissemination = calm.Node.Dissemination with { Interval = TimeSpan.FromSeconds(10) },
            },
            Commands =
            [
                new TimedCommand(new Instant(1), new SetValue(new NodeId(0), 5)),
                new TimedCommand(new Instant(secondSet), new SetValue(new NodeId(8), 7)),
            ],
        });
    }
}
