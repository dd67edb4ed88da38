using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>A primary that restarts before a failover has only what it had saved. Redis 8.8.0, Valkey 9.1.0.</summary>
public sealed class RestartedPrimaryTests
{
    // The number of keys fell from 101 to 16. A client wrote twice a second, so the replica copied 8 keys and not 0.
    private const string Busy = "redis-busy-primary-restarts-at-once";
    private const string Ready = "13665:M 31 Dec 2026 02:20:30.532 * Server initialized\n";

    [Fact]
    public void Its_keys_are_lost_although_clients_have_written_new_ones_before_the_replica_copies_it()
    {
        var diagnosis = Of(Busy);

        Assert.EndsWith("Data may have been lost at 02:20:30. One or more shards lost all their keys, if they had any.",
            diagnosis.State!.Headline);
        Assert.StartsWith("Data is lost, unless the shard was empty before: r2 at 02:20:30", diagnosis.Notes[0]);
    }

    [Fact]
    public void The_warning_comes_before_a_frozen_replica_wakes_up_and_drops_the_last_copy() => Assert.Contains(
        Of("redis-primary-restarts-beside-a-frozen-replica").Notes,
        note => note.Contains("r1 at 02:17:33") && note.Contains("A replica drops its own keys when it connects."));

    [Fact]
    public void The_log_of_the_replica_alone_suggests_the_loss() => Assert.Contains(
        Diagnose(TextOf(LinesOf($"sequences/{Busy}").Where(line => line.Author == "r6"))).Notes,
        note => note.StartsWith("Data may be lost: r6 at 02:20:36 had to copy all data"));

    [Fact]
    public void With_a_snapshot_only_the_later_writes_are_lost() => Assert.Contains(
        "The writes since that snapshot are gone",
        Assert.Single(WarningsAfter("Done loading RDB, keys loaded: 90, keys expired: 0.")));

    [Fact]
    public void An_append_only_file_needs_no_warning() =>
        Assert.Empty(WarningsAfter("DB loaded from append only file: 0.001 seconds"));

    [Fact]
    public void An_orderly_restart_with_a_snapshot_loses_nothing() =>
        Assert.DoesNotContain(Of("valkey-empty-primaries-restart-in-turn").Notes, note => note.StartsWith("Data "));

    [Theory]
    [InlineData("redis-tails-of-a-restart-from-an-old-snapshot", "Data may be lost: n5 at 02:37:55 restarted")]
    [InlineData("valkey-tails-that-begin-with-an-empty-restart", "Data is lost, unless the shard was empty before: n2")]
    public void Tails_that_have_the_start_get_the_warning_too(string recording, string warning) =>
        Assert.StartsWith(warning, Assert.Single(Of(recording).DataWarnings));

    [Fact]
    public void A_log_without_the_number_of_loaded_keys_does_not_show_an_empty_start()
    {
        var lines = LinesOf("sequences/valkey-empty-primaries-restart-in-turn")
            .Where(line => !line.Text.Contains("Done loading RDB"));

        Assert.Empty(Diagnose(TextOf(lines)).DataWarnings);
    }

    [Fact]
    public void Its_own_takeover_just_before_does_not_hide_the_loss() => Assert.StartsWith(
        "Data may be lost: r6 at 02:57:02 restarted without saved keys",
        Of("valkey-new-primary-restarts-empty").DataWarnings[0]);

    // Adds a line to the start of r2.
    private static IEnumerable<string> WarningsAfter(string load)
    {
        var text = Read($"sequences/{Busy}").Replace(Ready, Ready + Ready.Replace("Server initialized", load));
        return Diagnose(text).Notes.Where(note => note.StartsWith("Data "));
    }

    // The primaries n2 and n4 are cut off. n4 is killed, and returns after the repair with 25 of its 204 keys.
    [Fact]
    public void A_restart_from_a_snapshot_is_told_before_the_cluster_serves_again() => Assert.Collection(
        Of("redis-primary-restarts-while-the-cluster-is-down").DataWarnings,
        warning => Assert.StartsWith("Data may be lost: n4 at 02:23:56 restarted from a snapshot", warning),
        warning => Assert.StartsWith("The data from before the restart of n4 may still be on n1.", warning));

    // The same, before n4 returns. Only its log still has the flags of three replicas.
    [Fact]
    public void A_node_that_stays_silent_after_a_repair_is_named_in_place_of_its_flags() => Assert.Contains(
        "n4 has written nothing since 02:23:38, and may be down; n3 runs, but is still flagged",
        CopiedAt("redis-primary-restarts-while-the-cluster-is-down", "02:23:55").State?.Headline);
}
