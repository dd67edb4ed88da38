using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Nodes that start with the id of a running one. Recorded with Redis 8.8.0 and Valkey 9.1.0.</summary>
public sealed class CopiedNodeTests
{
    // n6 starts with the nodes.conf of the primary n1, and is added again under a new id.
    private const string Repaired = "valkey-copy-of-a-primary-gets-a-new-id";

    [Theory]
    [InlineData("redis-copy-of-a-running-replica", "redis7 had the same id as redis4", 7)]
    [InlineData("redis-replica-starts-with-the-id-of-another", "n4 had the same id as n5", 6)]
    [InlineData("valkey-replica-starts-as-a-clone", "n5 had the same id as n4", 6)]
    public void A_copy_and_its_original_are_two_nodes(string recording, string sentence, int nodes)
    {
        var state = Of(recording).State!;

        Assert.Contains(sentence, state.Headline);
        Assert.Equal(nodes, state.Roles.Count);
    }

    [Fact]
    public void The_original_keeps_its_replica_after_the_repair()
    {
        var diagnosis = Of(Repaired);

        var roles = diagnosis.State!.Roles.Select(node => $"{diagnosis.Log.Members[node.Member].Name}: {node.Role}");
        string[] expected = ["n1: primary", "n4: replica of n1", "n6: replica of n3"];
        Assert.Empty(expected.Except(roles));
    }

    [Fact]
    public void The_conflict_lasts_from_the_start_of_the_copy_to_its_shutdown()
    {
        var diagnosis = Of(Repaired);

        var conflict = Assert.Single(diagnosis.Causes, cause => cause.Kind == FaultKind.NameConflict);
        Assert.Equal("noticed at 18:14:23, until 18:14:39, now over", diagnosis.Describe(conflict));
    }

    [Fact]
    public void The_advice_saves_the_keys_before_it_stops_the_copy()
    {
        var causes = CopiedAt(Repaired, "18:14:38").Causes;

        var steps = Assert.Single(causes, cause => cause.Kind == FaultKind.NameConflict).Steps;
        Assert.Collection(steps,
            step => Assert.Contains("run SAVE", step), step => Assert.StartsWith("Then stop n6,", step));
    }

    [Fact]
    public void Without_the_log_of_the_copy_the_original_is_not_taken_for_it()
    {
        var lines = LinesOf("sequences/redis-copy-of-a-running-replica").Where(line => line.Author != "redis7");

        var diagnosis = Diagnose(TextOf(lines));

        Assert.StartsWith("The nodes at 10.9.0.14:6379 and 10.9.0.17:6379 have the same id", diagnosis.Summary);
        Assert.Contains("The one at 10.9.0.17:6379 appeared later", diagnosis.Summary);
    }
}
