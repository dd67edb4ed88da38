using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Who is a primary, and who follows whom. Recorded with Redis 8.8.0, and compared with ROLE.</summary>
public sealed class ShardMemberTests
{
    private const string Wiped = "redis-wiped-replica-stays-outside";

    // n1 and its replica n5 are cut off, and n1 is killed there. After the repair, the replica n6 is killed.
    [Fact]
    public void The_nodes_of_a_shard_stand_together_with_the_present_primary_first() => Assert.Equal(
        [
            "n5: primary since 21:07:16; not flagged", "n1: primary, replaced by n5 at 21:07:16; flagged as failed",
            "n2: primary; not flagged", "n6: replica of n2; may be down",
            "n3: primary; not flagged", "n4: replica of n3; not flagged",
        ],
        RowsOf(Of("redis-primary-is-killed-behind-a-repaired-cut")));

    [Theory]
    [InlineData(int.MaxValue)]
    [InlineData(15)]
    public void A_replica_that_starts_without_its_files_is_no_longer_called_a_replica(int lines) =>
        Assert.Contains("n4: unknown; may not have rejoined", RowsOf(TailsOf(Wiped, lines)));

    // Without a majority, a further failure can leave no line.
    [Fact]
    public void While_a_node_refuses_commands_the_state_of_silent_ones_is_unknown() => Assert.Contains(
        "n2: primary; unknown", RowsOf(Of("redis-only-the-empty-replica-refuses-commands")));

    [Fact]
    public void A_replica_whose_link_is_down_is_marked() =>
        Assert.Contains("n5: replica of n1; lost its primary", RowsOf(Of("redis-replica-has-just-lost-its-link")));

    [Fact]
    public void A_vote_for_a_replica_without_a_log_casts_doubt_on_a_flagged_primary() => Assert.Contains(
        "n2: primary, perhaps replaced at 22:28:38; not reached", RowsOf(Of("redis-successor-without-a-log")));

    [Fact]
    public void A_replica_that_was_reset_is_not_listed_as_a_primary() =>
        Assert.Contains("n4: unknown; was reset", RowsOf(Of("redis-replica-is-reset-after-a-failover")));

    // The return of a flagged node can be inferred from the line of another, which has the role of that one.
    [Fact]
    public void Only_its_own_lines_tell_the_role_of_a_node() =>
        Assert.Contains("r3: replica; refused commands", RowsOf(Of("redis-tails-with-one-flag-left")));

    [Fact]
    public void A_program_without_replicas_has_no_roles() =>
        Assert.Empty(RowsOf(Of("consul-client-is-killed-behind-a-repaired-cut")));

    private static IEnumerable<string> RowsOf(ClusterDiagnosis diagnosis) => diagnosis.State?.Roles
        .Select(node => $"{diagnosis.Log.Members[node.Member].Name}: {node.Role}; {node.State}") ?? [];
}
