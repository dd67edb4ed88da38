using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Primaries of Redis and Valkey whose end the verdicts alone do not show.</summary>
public sealed class EndedPrimaryTests
{
    [Fact]
    public void Two_shutdowns_explain_a_lost_majority_at_once() => Assert.StartsWith(
        "redis-2 and redis-3 were shut down",
        Assert.Single(Diagnose(Read("sequences/valkey-two-shutdowns-just-noticed")).Causes).Title,
        StringComparison.Ordinal);

    [Fact]
    public void A_silent_primary_whose_address_refuses_its_replica_is_down()
    {
        var diagnosis = Diagnose(Read("sequences/redis-two-frozen-one-killed"));

        Assert.StartsWith("redis-2 had stopped by 20:09:51", diagnosis.Summary, StringComparison.Ordinal);
        Assert.Contains("redis-2 is down", diagnosis.State?.Text, StringComparison.Ordinal);
        Assert.Contains("redis-1 seems to run again", diagnosis.State?.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_host_with_two_nodes_names_neither_unless_their_starts_have_the_ports()
    {
        var text = Read("sequences/redis-two-frozen-one-killed").Replace("10.131.0.5:6379", "10.131.0.2:6380");

        Assert.Empty(Diagnose(text.Replace("Running mode=cluster, port=", "")).Causes);
        Assert.StartsWith("redis-2 had stopped", Assert.Single(Diagnose(text).Causes).Title);
    }

    [Fact]
    public void A_flagged_primary_that_refuses_its_replica_does_not_hang()
    {
        var diagnosis = Diagnose(Read("sequences/redis-shard-killed-replica-back"));

        Assert.Contains(diagnosis.Causes, cause => cause.Title == "redis-1 stopped.");
        Assert.DoesNotContain("may be back", diagnosis.State?.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_primary_that_has_ended_has_an_effect_before_it_is_flagged() => Assert.Equal(
        "n4 has not replaced its primary at 10.61.0.13:6379, which has refused its connections since 03:38:24 at the "
            + "latest. If clients are refused too, requests to that shard fail.",
        Assert.Single(Of("redis-kill-after-a-lost-majority").Interruptions, one => one.IsOngoing).Text);

    [Fact]
    public void An_address_that_refuses_can_be_that_of_any_primary_that_has_been_silent_since() => Assert.Contains(
        "10.61.0.13:6379 can belong to n1, n2 or n3.", Of("redis-tails-of-a-kill-after-a-lost-majority").State?.Text);
}
