using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// Tails of Consul 1.7.3. n4 is cut off at 09:21:57, lists the others as failed, and is killed. n3 and n5 are well
/// until they are killed at 09:25:06.
/// </summary>
public sealed class LostWitnessTests
{
    private static readonly TimeSpan Kill = new(9, 25, 6);

    private readonly ClusterDiagnosis _diagnosis = Of("consul-tails-with-the-verdicts-of-a-dead-witness");

    [Fact]
    public void The_timeline_does_not_draw_its_verdict_until_a_later_crash()
    {
        var bars = OutageBar.Of(_diagnosis).Where(bar => _diagnosis.Log.Members[bar.Member].Name == "n3").ToList();

        Assert.Equal(OutageBarKind.OneSided, bars[0].Kind);
        Assert.True(TimeOfDay(bars[0].To) < Kill);
        Assert.True(TimeOfDay(bars[^1].From) > Kill);
    }

    [Fact]
    public void Its_verdict_does_not_date_a_later_restart()
    {
        var restart = Assert.Single(_diagnosis.Causes, cause => cause.Title.StartsWith("n5 restarted"));

        Assert.True(TimeOfDay(restart.Period.From) > Kill);
    }

    private static TimeSpan TimeOfDay(TimeSpan time) => time - TimeSpan.FromDays(time.Days);
}
