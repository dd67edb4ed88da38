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
        var ledger = TuningRig.Finish(TuningRig.Plan(seconds: 3.5) with { Runs = 600 });

        var findings = ledger.Ranked();
        Assert.All(
            findings.Where(finding => ledger.Plan.Suspicions(finding.Candidate.Options).Min.TotalSeconds > 3.5),
            finding => Assert.Equal(TuningVerdict.Breaks, finding.DetectionVerdict));
        Assert.Equal(TuningVerdict.Breaks, ledger.Find(0)!.Verdict);
        Assert.True(findings[0].Candidate.Options.ProbeInterval < TimeSpan.FromSeconds(1));
        Assert.Equal(TuningVerdict.Holds, findings[0].Verdict);
    }

    [Fact]
    public void Settings_that_hold_all_limits_are_kept_as_they_are()
    {
        var plan = TuningRig.Plan(seconds: 30) with { Runs = 600 };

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
        var candidate = new TuningCandidate(0, MembershipOptions.Lan, IsOnGrid: true);

        var often = CandidateResult.Of(plan, candidate, [.. Enumerable.Repeat(new TuningRun { SlowDeaths = 2 }, 40)]);
        var never = CandidateResult.Of(plan, candidate, [.. Enumerable.Repeat(new TuningRun(), 40)]);

        Assert.Equal(TuningVerdict.Breaks, often.Verdict);
        Assert.Equal(TuningVerdict.Holds, never.Verdict);
    }

    // No realistic number of runs could verify this limit, so the verdict of any recommendation stays open.
    [Fact]
    public void The_recommended_settings_have_more_than_a_few_runs()
    {
        var plan = TuningRig.Plan(seconds: 6) with
        {
            Cluster = new TuningCluster { Nodes = 8, SlowNodes = 1 },
            Limits = new TuningLimits { DetectWithin = TimeSpan.FromSeconds(6), FalseDeathsPerDay = 0.01 },
        };

        var ranked = TuningRig.Finish(plan).Ranked();

        Assert.NotEqual(TuningVerdict.Holds, ranked[0].Verdict);
        Assert.True(3 * ranked[0].Runs >= ranked.Max(finding => finding.Runs));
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
    public void A_search_stays_within_its_budget_of_runs()
    {
        var ledger = TuningRig.Finish(TuningRig.Plan(seconds: 6));

        Assert.True(ledger.IsComplete);
        Assert.Equal(TuningPlan.MinRuns, ledger.Done);
        Assert.Equal(ledger.Done, ledger.Needed);
        Assert.Null(ledger.Next());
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

    [Fact]
    public void Settings_that_a_program_does_not_have_stay_unchanged()
    {
        var consul = GossipConfiguration.Read("gossip_lan {}");
        var loki = GossipConfiguration.Read("memberlist: {}");

        var ofConsul = TuningRig.Finish(TuningRig.Plan(seconds: 6) with { Changeable = consul.Changeable }).Candidates;
        var ofLoki = new TuningLedger(
            TuningRig.Plan(seconds: 6) with { Changeable = loki.Changeable, Options = loki.Options }).Candidates;

        Assert.All(ofConsul, candidate => Assert.Equal(3, candidate.Options.IndirectChecks));
        Assert.All(ofLoki, candidate => Assert.Equal(loki.Options.ProbeInterval, candidate.Options.ProbeInterval));
        Assert.Equal(16, ofLoki.Count);
    }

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
    public void Settings_that_are_worse_in_every_figure_are_not_recommended()
    {
        var plan = TuningRig.Plan(seconds: 30) with
        {
            Cluster = new TuningCluster { Nodes = 16, Loss = Ratio.Percent(5) },
            Options = MembershipOptions.Lan with { ProbeTimeout = TimeSpan.FromSeconds(1) },
        };

        var ledger = TuningRig.Finish(plan);

        Assert.True(ledger.Find(0)!.FalseSuspicionsPerDay.Value > 1_000);
        Assert.NotEqual(0, ledger.Ranked()[0].Candidate.Index);
        Assert.All(ledger.Ranked().Skip(1), other => Assert.False(other.IsClearlyBetterThan(ledger.Ranked()[0])));
    }

    [Fact]
    public void A_program_with_profiles_is_measured_with_these_alone()
    {
        var serf = GossipConfiguration.Read("""{ "profile": "lan", "node_name": "a" }""");

        var ledger = TuningRig.Finish(TuningRig.Plan(seconds: 6) with { Profiles = serf.Profiles });

        Assert.Equal(serf.Profiles, ledger.Candidates.Select(candidate => candidate.Options));
        Assert.Equal(TuningPlan.MinRuns, ledger.Done);
    }

    [Fact]
    public void A_node_that_reads_slowly_accuses_healthy_ones()
    {
        var plan = TuningRig.Plan(seconds: 30) with
        {
            Cluster = new TuningCluster { Nodes = 20, SlowNodes = 1, Loss = Ratio.Percent(2) },
        };

        var run = plan.Measure(MembershipOptions.Lan, 0, () => false)!;

        Assert.True(run.FalseSuspicions > 0);
        Assert.NotNull(run.ToAll);
        Assert.True(run.ToAll >= run.ToFirst);
    }

    [Fact]
    public void A_canceled_run_has_no_result()
    {
        Assert.Null(TuningRig.Plan(seconds: 6).Measure(MembershipOptions.Lan, 0, () => true));
    }
}
