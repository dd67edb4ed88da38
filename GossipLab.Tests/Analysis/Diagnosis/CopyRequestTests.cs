using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>A node keeps its keys until the copy that it has asked for is sent. Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class CopyRequestTests
{
    // There were 113 keys on the old primary n1, and 13 on its successor n5.
    [Theory]
    [InlineData("redis-old-primary-waits-for-its-copy")]
    [InlineData("valkey-forced-failover-before-the-copy")]
    public void The_writes_of_an_old_primary_can_be_saved_while_its_copy_is_put_off(string recording)
    {
        var warning = Of(recording).DataWarnings[0];

        Assert.Contains("run SAVE", warning, StringComparison.OrdinalIgnoreCase);
        Assert.DoesNotContain("are gone", warning);
    }

    // n1 restarts without keys. Its replica n5 still has all of them.
    [Fact]
    public void A_replica_without_a_log_can_have_the_keys_while_its_copy_is_put_off()
    {
        var warnings = Of("redis-replica-without-a-log-waits-for-an-empty-copy").DataWarnings;

        Assert.DoesNotContain(warnings, text => text.StartsWith("Data is lost", StringComparison.Ordinal));
        Assert.Contains(warnings, text => text.Contains("may still be on a replica", StringComparison.Ordinal));
    }

    // n1 loads 63 keys from its file, and then 13 from n5.
    [Fact]
    public void The_log_of_an_old_primary_tells_when_its_writes_were_gone() => Assert.EndsWith(
        "They were gone by the time n1 had copied n5 at 22:50:50.",
        Assert.Single(Of("redis-old-primary-returns-with-more-keys").DataWarnings));
}
