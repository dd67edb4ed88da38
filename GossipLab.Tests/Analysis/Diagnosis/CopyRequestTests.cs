using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>A node keeps its keys until the copy that it has asked for is sent. Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class CopyRequestTests
{
    // DBSIZE showed 113 keys on the old primary n1, and 13 on its successor n5.
    [Theory]
    [InlineData("redis-old-primary-waits-for-its-copy")]
    [InlineData("valkey-forced-failover-before-the-copy")]
    public void The_writes_of_an_old_primary_can_be_saved_while_its_copy_is_put_off(string recording)
    {
        var warning = Of(recording).DataWarnings[0];

        Assert.Contains("Run SAVE on the old primary at once", warning);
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
}
