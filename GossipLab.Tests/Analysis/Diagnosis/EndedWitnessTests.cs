using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// Consul 1.7.3. n2 and n4 are cut off from 14:20:50 to 14:21:40, and n4 is killed behind that cut. All three servers
/// are down from 14:22:35 to 14:23:15, which only n5 sees.
/// </summary>
public sealed class EndedWitnessTests
{
    private const string Recording = "consul-all-servers-end-after-a-cut-with-a-kill";

    [Fact]
    public void The_verdict_of_a_witness_that_has_ended_does_not_date_a_later_crash()
    {
        var diagnosis = TailsOf(Recording, 25);

        var crash = Assert.Single(diagnosis.Causes);
        Assert.StartsWith("missed at 14:23:00, until 14:23:15", diagnosis.Describe(crash));
        Assert.All(OutageBar.Of(diagnosis).Where(bar => bar.Kind == OutageBarKind.Failed),
            bar => Assert.True(bar.From >= crash.Period.From));
    }

    [Fact]
    public void A_witness_that_is_down_is_not_among_those_that_may_be_cut_off() =>
        Assert.Contains("only n5 misses n1, n2 and n3", CopiedAt(Recording, "14:23:15").State?.Headline);

    [Fact]
    public void A_silent_leader_has_been_missed_since_the_first_suspicion() => Assert.Contains(
        Of(Recording).Interruptions, one => one.Text.Contains("n3 had been missed since 14:22:43"));
}
