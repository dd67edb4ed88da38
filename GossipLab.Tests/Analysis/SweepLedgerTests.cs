using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;

namespace GossipLab.Tests.Analysis;

public sealed class SweepLedgerTests
{
    [Theory]
    [InlineData(null)]
    [InlineData(2.0)]
    public void The_number_and_order_of_workers_do_not_change_the_results(double? narrowEnough)
    {
        var plan = SweepRig.FanOuts(16, 60, 1, 2, 4) with { MaxBandWidth = narrowEnough };
        var alone = SweepRig.Finish(new SweepLedger(plan));

        for (var seed = 0; seed < 10; seed++)
        {
            var shared = new SweepLedger(plan);
            SweepRig.Finish(shared, workers: 2 + seed * 5, new Random(seed));

            Assert.True(shared.IsComplete);
            Assert.Equal(alone.Needed, shared.Needed);
            Assert.Equal(SweepRig.All(alone), SweepRig.All(shared));
        }
    }

    [Fact]
    public void Two_threads_give_the_same_results_as_one()
    {
        var plan = SweepRig.FanOuts(16, 40, 1, 3) with { MaxBandWidth = 2 };
        var ledger = new SweepLedger(plan);

        Parallel.For(0, 2, _ =>
        {
            while (true)
            {
                RunCell? cell;
                lock (ledger)
                {
                    cell = ledger.Next();
                }

                if (cell is not { } mine)
                {
                    return;
                }

                var result = SweepRig.Measure(plan, mine);
                lock (ledger)
                {
                    ledger.Add(mine, result);
                }
            }
        });

        Assert.Equal(SweepRig.All(SweepRig.Finish(new SweepLedger(plan))), SweepRig.All(ledger));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(50)]
    [InlineData(119)]
    public void An_interrupted_and_continued_sweep_ends_like_an_uninterrupted_one(int kept)
    {
        var plan = SweepRig.FanOuts(16, 60, 1, 2) with { MaxBandWidth = 3 };
        var whole = SweepRig.Finish(new SweepLedger(plan));
        var resumed = new SweepLedger(plan);
        foreach (var index in Enumerable.Range(0, 120).OrderBy(index => index * 37 % 120).Take(kept))
        {
            var cell = new RunCell(index % 2, index / 2);
            resumed.Add(cell, SweepRig.Measure(plan, cell));
        }

        SweepRig.Finish(resumed);

        Assert.Equal(SweepRig.All(whole), SweepRig.All(resumed));
        Assert.Equal(whole.Done, resumed.Done);
    }

    [Fact]
    public void A_point_whose_band_is_narrow_enough_needs_no_more_seeds()
    {
        var plan = SweepRig.FanOuts(16, 100, 1, 2);
        var eager = SweepRig.Finish(new SweepLedger(plan with { MaxBandWidth = 1_000 }));

        Assert.Equal(40, eager.Done);
        Assert.True(eager.IsComplete);
        Assert.Equal(200, SweepRig.Finish(new SweepLedger(plan with { MaxBandWidth = 0 })).Done);
    }

    [Fact]
    public void All_points_get_runs_evenly_and_each_run_is_assigned_once()
    {
        var ledger = new SweepLedger(SweepRig.FanOuts(4, 20, 1, 2));
        var given = new List<RunCell>();
        while (ledger.Next() is { } cell)
        {
            given.Add(cell);
        }

        Assert.Equal([new(0, 0), new(1, 0), new(0, 1), new(1, 1)], given.Take(4));
        Assert.Equal(40, given.Distinct().Count());
    }

    [Fact]
    public void A_lost_run_is_given_out_again_and_its_first_result_counts()
    {
        var ledger = new SweepLedger(SweepRig.FanOuts(4, 20, 1, 2));
        var lost = ledger.Next()!.Value; // All runs are open.
        var other = ledger.Next()!.Value;

        ledger.Release(lost);
        var again = ledger.Next();
        var (first, second) = (new RunResult { Messages = 1 }, new RunResult { Messages = 2 });
        ledger.Add(lost, first);
        ledger.Add(lost, second);
        ledger.Release(lost);

        Assert.Equal(lost, again);
        Assert.NotEqual(other, again);
        Assert.Equal((first, 1), (ledger.Result(lost), ledger.Done));
        Assert.Equal(new RunCell(0, 1), ledger.Next());
    }

    [Fact]
    public void The_remaining_time_is_estimated_from_the_average_speed()
    {
        var ledger = new SweepLedger(SweepRig.FanOuts(4, 20, 1, 2));
        Assert.Null(ledger.Forecast(TimeSpan.FromSeconds(1)));
        for (var run = 0; run < 10; run++)
        {
            ledger.Add(new RunCell(0, run), new RunResult());
        }

        Assert.Equal(TimeSpan.FromSeconds(30), ledger.Forecast(TimeSpan.FromSeconds(10)));
        Assert.Equal(TimeSpan.FromSeconds(60), ledger.Forecast(TimeSpan.FromSeconds(10), doneBefore: 5));
    }
}
