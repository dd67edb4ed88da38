using GossipLab.Analysis.Detectors;
using GossipLab.Benchmarks.Detectors;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Analysis.Detectors;

/// <summary>The simulated failure detectors against the real programs. See docs/reference/DETECTORS.md.</summary>
public sealed class DetectorTests
{
    [Theory]
    [InlineData("redis_cluster")]
    [InlineData("redis_replicas")]
    [InlineData("valkey_replicas")]
    [InlineData("real_cassandra")]
    [InlineData("akka_cluster")]
    [InlineData("serf")]
    [InlineData("cassandra")]
    public void The_simulator_agrees_with_the_recorded_measurements(string program) => Faults.AssertNone(
        from figure in new RecordedDetectors(seeds: 80).Compare(program)
        where figure.Agrees == false
        select $"{figure}");

    /// <summary>The pauses are about as long as the timeout, so that some end in a death and some do not.</summary>
    [Fact]
    public void A_shared_warm_up_and_an_early_end_change_no_verdict_of_Redis()
    {
        var redis = ComparedDetector.All.Single(one => one.Key == "redis33").Node;
        var verdicts = new List<bool>();
        foreach (var seed in Enumerable.Range(1, 12))
        {
            var trial = new DetectorTrial(redis, Pause: null) { Seed = (ulong)seed };
            var play = trial.Prepare();
            foreach (var pause in Enumerable.Range(0, 12).Select(step => TimeSpan.FromSeconds(15 + 0.5 * step)))
            {
                var death = (trial with { Pause = pause }).Run().FirstDeath;

                Assert.Equal(death, play(pause).FirstDeath);
                verdicts.Add(death is null);
            }

            Assert.Equal(trial.Kill(), play(null));
        }

        Assert.Equal(2, verdicts.Distinct().Count());
    }

    [Fact]
    public void The_dots_of_the_chart_are_the_recorded_pauses()
    {
        AssertRecorded(ComparedDetector.Redis5, "redis_cluster", "pauses", "runs_with_fail");
        AssertRecorded(ComparedDetector.Akka, "akka_cluster", "pauses", "runs_with_unreachable");
        AssertRecorded(ComparedDetector.Swim, "serf", "measured", "runs_with_a_death");

        static void AssertRecorded(ComparedDetector detector, string program, string table, string deaths) =>
            Assert.Equal(detector.Pauses,
                from row in RecordedDetectors.Measured[program]?[table]?.AsArray() ?? []
                where (double?)row["pause_s"] <= 30
                select new MeasuredPause((double?)row["pause_s"] ?? 0, (int?)row["runs"] ?? 0, (int?)row[deaths] ?? 0));
    }

    [Fact]
    public void A_figure_that_differs_is_reported()
    {
        var runs = new RecordedDetectors(seeds: 40).Play(new DetectorTrial(ComparedDetector.RedisWith(6), Pause: null));

        Assert.False(DetectorFigure.OfTime("", [6.44, 7.27, 7.88], 56, runs.Select(run => run.FirstDeath)).Agrees);
        Assert.False(DetectorFigure.OfCount("", 5, 9, runs, run => run.FirstDeath is not null).Agrees);
        Assert.False(DetectorFigure.OfBytes("", 1_000, 1_101).Agrees);
    }

    // Redis 8.8.0 with 3 primaries, 80 pauses of 6 s by SIGSTOP. Among 6 primaries such a pause is harmless.
    [Theory]
    [InlineData(5, 14)]
    [InlineData(5.5, 0)]
    public void Three_primaries_flag_a_pause_as_often_as_real_ones(double timeoutSeconds, int realDeaths)
    {
        var trial = new DetectorTrial(ComparedDetector.RedisWith(timeoutSeconds), TimeSpan.FromSeconds(6));

        var runs = new RecordedDetectors(seeds: 100).Play(trial with { Nodes = 3 });

        Assert.True(DetectorFigure.OfCount("", realDeaths, 80, runs, run => run.FirstDeath is not null).Agrees);
    }

    // The medians of the real programs: 44 kills of Redis 8.8.0, and the recorded ones of Valkey 9.1.0.
    [Theory]
    [InlineData("redis33", 19.6)]
    [InlineData("valkey33", 21.9)]
    public void Writes_work_again_within_half_a_second_of_the_measured_median(string key, double seconds)
    {
        var trial = new DetectorTrial(ComparedDetector.All.Single(one => one.Key == key).Node, Pause: null);

        var median = DetectorOutcome.MedianOf(new RecordedDetectors(seeds: 200).Play(trial).Select(r => r.Failover));

        Assert.InRange(median?.TotalSeconds ?? 0, seconds - 0.5, seconds + 0.5);
    }

    [Fact]
    public void Each_point_of_a_curve_is_what_its_run_shows() => Assert.All(ComparedDetector.All, detector =>
        Assert.Equal(PauseCurve.Measure(detector, seed: 3).Deaths, PauseCurve.Lengths.Select(seconds =>
            new DetectorTrial(detector.Node, TimeSpan.FromSeconds(seconds)) { Seed = 3 }.Run()
                .FirstDeath is not null)));

    // A busy machine can only delay a real cluster, so the test has lower bounds.
    [Fact]
    [RealTime]
    public async Task A_real_Redis_is_no_faster_than_the_simulated_one_and_sends_no_more()
    {
        Assert.SkipWhen(OperatingSystem.IsWindows(), "Windows cannot freeze a process with a signal.");
        var trial = new DetectorTrial(ComparedDetector.RedisWith(2), Pause: null);
        var fastest = new RecordedDetectors(seeds: 100).Play(trial).Min(run => run.FirstDeath);
        using var redis = new RedisCluster(await RequiredProgram.RedisServer.FindOrSkipAsync(), timeoutMs: 2_000);
        await redis.StartAsync();

        var killed = await redis.TryAsync(pause: null);
        var bytes = await redis.MeasureIdleBytesAsync(TimeSpan.FromSeconds(5));

        Assert.True(killed.FirstDeath > fastest / 2, $"real {killed.FirstDeath}, simulated at least {fastest}");
        Assert.InRange(bytes, 1, 1.3 * trial.MeasureIdleBytes());
    }
}
