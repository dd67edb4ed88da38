using GossipLab.Analysis.Runs;
using GossipLab.Core.Primitives;
using GossipLab.Simulation.Scenarios;
using GossipLab.Web.Features.Design;

namespace GossipLab.Tests.Web.Features;

public sealed class CrashMeasurementTests
{
    [Fact]
    public void The_last_zone_knows_of_a_crash_when_the_command_line_says_so()
    {
        var scenario = TopologyTemplate.All[1].Scenario;
        var run = new MeasuredRun(scenario);
        run.Play(Instant.FromMilliseconds(60_000), () => true);

        var measurement = CrashMeasurement.Measure(scenario, () => false);

        var last = measurement.Zones.Max(zone => zone.After)!.Value; // Each zone knows it within a minute.
        var reported = run.Read(Instant.FromMilliseconds(60_000)).Read(RunMetric.SecondsToAllDetections);
        Assert.Equal(3, measurement.Zones.Count);
        Assert.Equal(reported, last.TotalSeconds, precision: 6);
    }

    [Fact]
    public void A_run_without_detection_counts_as_the_longest()
    {
        TimeSpan?[] times = [TimeSpan.FromSeconds(7), null, TimeSpan.FromSeconds(5)];

        var ranges = DetectionRange.Of(
            times.Select(time => new CrashMeasurement(default, default, [new(0, "A", time)])));

        Assert.Equal([new DetectionRange("A", TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(7), null)], ranges);
    }

    [Fact]
    public void A_crashed_zone_has_no_detection_time()
    {
        var measurement = CrashMeasurement.Measure(TopologyTemplate.All[2].Scenario, () => false);

        Assert.Equal(["Rack 1", "Rack 3", "Rack 4"], measurement.Zones.Select(zone => zone.Zone));
    }

    [Fact]
    public void Without_a_crash_or_a_failure_detector_nothing_is_measured()
    {
        var scenario = TopologyTemplate.All[0].Scenario;

        Assert.True(CrashMeasurement.IsPossible(scenario));
        Assert.False(CrashMeasurement.IsPossible(scenario with { Node = new() }));
        Assert.False(CrashMeasurement.IsPossible(scenario with { Commands = [] }));
    }
}
