using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Tuning;
using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;

namespace GossipLab.Tests.Analysis.Tuning;

public sealed class TuningLedgerTests
{
    // SWIM cannot detect a crash before the minimum suspicion ends: 4 s with LAN settings and 8 nodes (PROTOCOL.md).
    // The first probe of a crashed node comes within a few intervals, and three of seven nodes confirm the suspicion.
    [Fact]
    public void A_suspicion_timeout_above_the_detection_limit_violates_the_limit()
    {
        var ledger = TuningRig.Finish(TuningRig.Plan(seconds: 3.5));

        var findings = ledger.Ranked();
        Assert.All(
            findings.Where(finding => finding.Candidate.Options.SuspicionTime(8, 8).TotalSeconds > 3.5),
            finding => Assert.Equal(TuningVerdict.Breaks, finding.DetectionVerdict));
        Assert.Equal(TuningVerdict.Breaks, ledger.Find(0)!.Verdict);
        Assert.True(findings[0].Candidate.Options.ProbeInterval < TimeSpan.FromSeconds(1));
        Assert.Equal(TuningVerdict.Holds, findings[0].Verdict);
    }

    [Fact]
    public void Settings_that_hold_all_limits_are_kept_as_they_are()
    {
        var plan = TuningRig.Plan(seconds: 30);

        var ledger = TuningRig.Finish(plan);

        Assert.Equal(0, ledger.Ranked()[0].Candidate.Index);
        Assert.Equal(TuningVerdict.Holds, ledger.Ranked()[0].Verdict);
    }

    [Fact]
    public void Settings_that_declare_overloaded_nodes_dead_are_not_recommended()
    {
        var plan = TuningRig.Plan(seconds: 30) with
        {
            Cluster = new TuningCluster { Nodes = 8, SlowNodes = 1 },
            Limits = new TuningLimits { SlowDeathsPerDay = 100 },
        };
        var run = new TuningRun { Counted = TimeSpan.FromHours(1) };

        var often = TuningRig.ResultOf(plan, _ => [run with { SlowDeaths = 60 }]);
        var never = TuningRig.ResultOf(plan, _ => [run]);

        Assert.Equal(TuningVerdict.Breaks, often.Verdict);
        Assert.Equal(TuningVerdict.Holds, never.Verdict);
    }

    [Fact]
    public void The_settings_of_the_answer_have_enough_runs_even_if_none_hold()
    {
        var ledger = TuningRig.Finish(TuningRig.Plan(seconds: 6) with { Limits = new() { BytesPerNodeSecond = 1 } });

        Assert.Equal(TuningVerdict.Breaks, ledger.Ranked()[0].Verdict);
        Assert.All([ledger.Ranked()[0], ledger.Find(0)!], result => Assert.True(result.Detection.Runs >= 59));
    }

    [Fact]
    public void Three_members_get_settings_that_hold()
    {
        var cluster = TuningCluster.Default with { Nodes = 3, SlowNodes = 0 };

        var ledger = TuningRig.Finish(TuningPlan.For(GossipConfiguration.Read("gossip_lan {}"), cluster));

        Assert.Equal(TuningVerdict.Holds, ledger.Ranked()[0].Verdict);
    }

    [Theory]
    [InlineData(2)]
    [InlineData(5)]
    public void The_number_of_workers_does_not_change_the_result(int workers)
    {
        var alone = TuningRig.Finish(TuningRig.Plan(seconds: 6));

        var together = TuningRig.Finish(TuningRig.Plan(seconds: 6), workers, order: workers);

        Assert.Equal(alone.Ranked(), together.Ranked());
        Assert.Equal(alone.Done, together.Done);
    }

    [Fact]
    public void The_progress_of_a_search_rises_until_it_is_complete()
    {
        var ledger = new TuningLedger(TuningRig.Plan(seconds: 3.5));
        var progress = new List<double> { ledger.Progress };

        while (ledger.Next() is { } cell)
        {
            Assert.False(ledger.IsComplete);
            ledger.Add(cell, ledger.Measure(cell, () => false)!);
            progress.Add(ledger.Progress);
        }

        Assert.Equal((true, TuningStage.Complete), (ledger.IsComplete, ledger.Stage));
        Assert.Equal(progress.Order(), progress);
        Assert.Equal((0, 1), (progress[0], progress[^1]));
    }

    [Fact]
    public void Candidates_are_valid_and_distinct()
    {
        var ledger = TuningRig.Finish(TuningRig.Plan(seconds: 6));

        Assert.All(ledger.Candidates, candidate => Assert.Empty(candidate.Options.Errors()));
        Assert.Equal(ledger.Candidates.Count, ledger.Candidates.Select(one => one.Options).Distinct().Count());
        Assert.Equal(MembershipOptions.Lan, ledger.Candidates[0].Options);
        Assert.Contains(ledger.Candidates, candidate => !candidate.IsOnGrid);
    }

    [Theory]
    [InlineData("""{ "GossipNodes": 3, "SuspicionMult": 4 }""", 10)]
    [InlineData("gossip_lan {}", 6)]
    [InlineData("memberlist: {}", 4)]
    [InlineData("alertmanager --cluster.probe-interval=1s", 4)]
    public void Each_listed_setting_is_varied_if_the_program_can_change_it(string text, int count)
    {
        var plan = TuningPlan.For(GossipConfiguration.Read(text), new TuningCluster { Nodes = 8 });

        var tried = TuningRig.Finish(plan).Candidates;

        var varied = MembershipSettings.All.Where(
            setting => tried.Any(one => setting.Differs(one.Options, plan.Options))).ToHashSet();
        Assert.Equal(TuningPlan.Varied.Where(setting => plan.CanChange(setting.Name)).ToHashSet(), varied);
        Assert.Equal(count, varied.Count);
        Assert.Equal(16, tried.Count(candidate => candidate.IsOnGrid));
    }

    [Fact]
    public void A_check_measures_only_the_given_settings() =>
        Assert.Single(TuningRig.Finish(TuningRig.Plan(seconds: 3.5) with { IsCheck = true }).Candidates);

    // Consul's development mode, production files with equal times, the shortest and longest times, no gossip.
    [Theory]
    [InlineData(100, 100, 3, 100)]
    [InlineData(1_000, 1_000, 4, 200)]
    [InlineData(1_000, 500, 4, 200)]
    [InlineData(1, 1, 1, 1)]
    [InlineData(3_600_000, 3_600_000, 32, 3_600_000)]
    [InlineData(1_000, 10, 2, 0)]
    public void The_grid_is_complete_wherever_the_search_starts(int interval, int timeout, int suspicion, int gossip)
    {
        var plan = TuningRig.Plan(seconds: 6) with
        {
            Options = MembershipOptions.Lan with
            {
                ProbeInterval = TimeSpan.FromMilliseconds(interval),
                ProbeTimeout = TimeSpan.FromMilliseconds(timeout),
                SuspicionMultiplier = suspicion,
                GossipInterval = TimeSpan.FromMilliseconds(gossip),
            },
        };

        var candidates = new TuningLedger(plan).Candidates;

        Assert.Equal(16, candidates.Count(candidate => candidate.IsOnGrid));
        Assert.Equal(plan.Options, candidates[0].Options);
    }

    // With equal times, indirect probes come too late, and each lost datagram becomes a suspicion.
    [Fact]
    public void A_probe_timeout_as_long_as_the_interval_is_not_kept()
    {
        var plan = new TuningPlan
        {
            Cluster = new TuningCluster { Nodes = 8, Loss = Ratio.Percent(5) },
            Limits = new TuningLimits { FalseDeathsPerDay = 1 },
            Options = MembershipOptions.Lan with { ProbeTimeout = TimeSpan.FromSeconds(1) },
            IsCheck = true,
        };

        var given = TuningRig.Finish(plan).Find(0)!;
        var tried = new TuningLedger(plan with { IsCheck = false }).Candidates.Skip(1);

        Assert.Equal(TuningVerdict.Breaks, given.Verdict);
        Assert.All(tried, candidate => Assert.Equal(TimeSpan.FromSeconds(0.5), candidate.Options.ProbeTimeout));
    }

    [Fact]
    public void A_program_with_profiles_is_measured_with_these_alone()
    {
        var serf = GossipConfiguration.Read("""{ "profile": "lan", "node_name": "a" }""");

        var ledger = TuningRig.Finish(TuningRig.Plan(seconds: 6) with { Profiles = serf.Profiles });

        Assert.Equal(serf.Profiles, ledger.Candidates.Select(candidate => candidate.Options));
    }

    [Fact]
    public void A_node_that_reads_slowly_accuses_healthy_ones()
    {
        var plan = TuningRig.Plan(seconds: 30) with
        {
            Cluster = new TuningCluster { Nodes = 20, SlowNodes = 1, Loss = Ratio.Percent(2) },
        };

        var run = plan.Simulation.Measure(new(MembershipOptions.Lan, TrialKind.Crash), 0, () => false)!;

        Assert.True(run.FalseSuspicions > 0);
        Assert.NotNull(run.ToAll);
        Assert.True(run.ToAll >= run.ToFirst);
    }

    [Fact]
    public void A_canceled_run_has_no_result()
    {
        Assert.Null(new TuningLedger(TuningRig.Plan(seconds: 6)).Measure(new(0, 0), () => true));
    }

    // With Tempo's defaults, one node in seven misses a rumor, and can learn of a death after others have forgotten it.
    [Fact]
    public void A_node_that_has_forgotten_a_crashed_member_has_detected_the_crash()
    {
        var tempo = GossipConfiguration.Read("metrics_generator: {}\nmemberlist:\n  cluster_label: a\n").Options;
        var simulation = new TuningSimulation(TuningCluster.Default with { Nodes = 9 }, Seed: 1);

        var runs = Enumerable.Range(0, 40)
            .Select(run => simulation.Measure(new TuningTrial(tempo, TrialKind.Crash), run, () => false));

        Assert.Equal(2, tempo.GossipNodes);
        Assert.All(runs, run => Assert.NotNull(run?.ToAll));
    }
}
