using GossipLab.Analysis.Challenges;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Scenarios;
using GossipLab.UserNodes;
using GossipLab.UserNodes.Commands;
using GossipLab.UserNodes.Scripts;
using Microsoft.Extensions.Time.Testing;

namespace GossipLab.Tests.Analysis.Challenges;

/// <summary>A node is not blamed for a slow machine, or for a clock that virtual time does not control.</summary>
public sealed class DoubtTests
{
    private static readonly Challenge Echo = ChallengeCatalog.Find("echo")! with { Seeds = 3 };
    private static readonly string Right = ExampleNodes.SolutionOf("echo");
    private static readonly string Silent = $"{Right}\nnode.on('echo', () => {{}});";
    private static readonly string Wrong = ExampleNodes.StarterOf("echo", null);
    private static readonly TimeSpan Stall = TimeSpan.FromSeconds(15);

    [Fact]
    public void After_a_stall_the_clock_slips_and_the_run_gets_all_its_remaining_time()
    {
        var wall = new FakeTimeProvider();
        var clock = new RunClock(wall);
        wall.Advance(TimeSpan.FromSeconds(17));
        Assert.Equal(TimeSpan.Zero, clock.Advance(Instant.FromMilliseconds(17_000)));

        wall.Advance(Stall);
        clock.Advance(Instant.FromMilliseconds(17_001));

        Assert.InRange(clock.Slip.TotalSeconds, 14.9, 15);
        Assert.InRange(clock.Advance(Instant.FromMilliseconds(30_000)).TotalSeconds, 12.9, 13);
    }

    [Fact]
    public void A_missing_reply_during_a_stall_does_not_count_if_the_seed_passes_without_one()
    {
        var report = Check(new() { IsRealTime = true }, (run, _) => run == 2 ? (Silent, Stall) : (Right, default));

        Assert.Equal((Verdict.Passed, 3), (report.Verdict, report.PassedSeeds));
    }

    [Fact]
    public void A_machine_that_stalls_again_gives_no_verdict()
    {
        var report = Check(new() { IsRealTime = true }, (_, _) => (Silent, Stall));

        Assert.Equal(Verdict.Unknown, report.Verdict);
        Assert.Contains("slipped by 15.0 s", report.Doubt, StringComparison.Ordinal);
    }

    [Fact]
    public void A_wrong_reply_counts_also_during_a_stall() =>
        Assert.Equal(Verdict.Failed, Check(new() { IsRealTime = true }, (_, _) => (Wrong, Stall)).Verdict);

    [Theory]
    [InlineData(false, Verdict.Unknown)]
    [InlineData(true, Verdict.Failed)]
    public void The_failure_of_a_node_that_is_not_repeatable_counts_only_if_real_time_confirms_it(
        bool failsInRealTime, Verdict expected)
    {
        var report = Check(new() { RepeatsRuns = true, CanUseRealTime = true }, (run, isRealTime) =>
            (isRealTime && !failsInRealTime ? Right : $"{Silent}\nsetTimeout(() => {{}}, {run});", default));

        Assert.Equal((expected, failsInRealTime), (report.Verdict, report.IsRealTime));
        Assert.NotNull(report.Difference);
    }

    [Fact]
    public void A_search_with_a_time_limit_counts_the_seeds_that_it_has_played()
    {
        var asked = 0;

        var report = Check(new() { HasTime = () => ++asked < 7 }, (_, _) => (Right, default));

        Assert.Equal((Verdict.Passed, 7, 7), (report.Verdict, report.PassedSeeds, report.PlannedSeeds));
    }

    private static ChallengeReport Check(CheckOptions options, Func<int, bool, (string, TimeSpan)> machine)
    {
        using var player = new Machine(machine);
        using var check = new ChallengeCheck(Echo, player, options);
        check.Continue(() => true);
        return check.Report;
    }

    // Plays each run at once, with the script and the slip that it is told for the number of the run.
    private sealed class Machine(Func<int, bool, (string Script, TimeSpan Slip)> choose) : IRunPlayer
    {
        private int _runs;

        public Instant? Reached => null;

        public bool PlayOn(RunBatch batch, Func<bool> goesOn)
        {
            _ = batch.Scenarios.All(scenario => batch.Take(Play(batch, scenario)));
            return true;
        }

        public void Dispose()
        {
        }

        private ChallengeRun Play(RunBatch batch, Scenario scenario)
        {
            var (script, slip) = choose(++_runs, batch.IsRealTime);
            using var host = new ScriptHost(script);
            using var code = new RememberedCode(host, long.MaxValue);
            var run = new ChallengeRun(batch.Challenge, scenario, code);
            run.Continue(() => true);
            run.RealTime = batch.IsRealTime ? new RealTimeConditions(slip, WasCrowded: false) : null;
            return run;
        }
    }
}
