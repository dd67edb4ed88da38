using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>A line about a wrong key holds only until one of its ends restarts. The logs are of Consul 1.7.3.</summary>
public sealed class KeyMismatchTests
{
    // n5, n4, n3, n2 and n1 restart with a new key at 03:41:34, 03:42:16, 03:42:58, 03:43:39 and 03:44:20.
    private const string Rollout = "consul-new-key-by-restarts";

    [Fact]
    public void A_member_that_restarts_with_the_new_key_does_not_differ_from_those_that_had_it_before()
    {
        var latest = CopiedAt(Rollout, "03:43:33").OngoingFirst[0];

        Assert.Equal("n3 has another encryption key or label than n1 and n2.", latest.Title);
        Assert.StartsWith("noticed at 03:42:58, still going on", $"{latest.Period}");
    }

    [Theory]
    [InlineData("03:43:33")]
    [InlineData("03:44:14")]
    public void No_mismatch_is_over_while_a_member_keeps_the_old_key(string time) => Assert.DoesNotContain(
        CopiedAt(Rollout, time).Causes,
        cause => cause is { Kind: FaultKind.KeyMismatch, Period.Status: IncidentStatus.Over });

    // After the restart of n2, all others accept the new key, so n1 is the odd one.
    [Fact]
    public void Each_mismatch_begins_after_a_restart_and_ends_with_the_last_restart()
    {
        var diagnosis = Of(Rollout);

        Assert.Equal(
            ["n5 03:41:34 03:44:20", "n4 03:42:16 03:44:20", "n3 03:42:58 03:44:20", "n1 03:43:42 03:44:20"],
            diagnosis.Incidents.Where(one => one.Kind == FaultKind.KeyMismatch).Select(one =>
                $"{one.Title[..2]} {Write(one.Period.From)} {Write(one.Period.Until.GetValueOrDefault())}"));

        string Write(TimeSpan time) => diagnosis.Log.Times.Write(time);
    }

    [Fact]
    public void Logs_without_their_start_name_the_member_with_the_wrong_key_and_its_contacts_once() => Assert.Equal(
        "n5 has another encryption key or label than n1, n2 and n3. The lines also name 10.61.0.11, 10.61.0.12 and "
            + "10.61.0.13, which can be among these peers.",
        Assert.Single(Of("consul-tails-of-a-wrong-key").Incidents).Title);

    // c1 misses a rotation of the keyring at 03:53:20.
    [Fact]
    public void A_member_with_another_key_that_misses_the_others_does_not_point_to_the_network() =>
        Assert.DoesNotContain("network", Of("consul-client-misses-a-new-key").State?.Text);

    // n5 starts with a key that the others lack, and at 08:07:20 without it, but in another data center.
    [Fact]
    public void A_rejection_for_another_reason_shows_that_the_key_is_right()
    {
        var diagnosis = CopiedAt("consul-wrong-settings-before-all-are-killed", "08:07:55");

        var mismatch = Assert.Single(diagnosis.Causes, cause => cause.Kind == FaultKind.KeyMismatch);
        Assert.Equal(IncidentStatus.Over, mismatch.Period.Status);
    }
}
