using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>What happens to a new process is not told of the old one. Consul 1.7.3 and Valkey 9.1.0.</summary>
public sealed class FaultAfterRestartTests
{
    // c3 is killed, started at 04:55:38, and frozen from 04:55:41 to 04:56:16.
    [Fact]
    public void A_freeze_seconds_after_a_restart_is_no_hang_before_it()
    {
        var diagnosis = Of("consul-client-freezes-after-its-restart");

        Assert.DoesNotContain(diagnosis.Incidents, one => one.Title.Contains("after a hang"));
        Assert.Contains(diagnosis.Causes, one => one.Title.StartsWith("The process of c3 was frozen"));
    }

    // All three servers are killed, and s1 is started again. The tails lack the verdict on it.
    [Fact]
    public void An_end_does_not_last_for_a_member_that_is_back()
    {
        var diagnosis = Of("consul-tails-with-one-of-three-servers-back");

        var affected = diagnosis.Causes.SelectMany(one => one.Affected);
        Assert.Equal(["s2", "s3"], affected.Select(member => diagnosis.Log.Members[member].Name).Order());
    }

    // c3, s1 and c2 are killed a minute apart. When c2 starts, no server runs.
    [Fact]
    public void A_member_that_has_not_rejoined_is_no_part_of_a_rolling_restart() => Assert.DoesNotContain(
        Of("consul-three-separate-kills").Incidents, one => one.Title.Contains("one after the other"));

    [Fact]
    public void Members_that_restart_in_turn_are_named_in_that_order() => Assert.Contains(
        Of("consul-rolling-restart-is-too-fast").Causes, one => one.Title.StartsWith("s2, s3 and s1 were shut down"));

    // n1 restarts empty, and freezes in the 5 s before the copy for n5 begins. No acknowledged write was lost.
    [Fact]
    public void A_replica_that_takes_over_before_its_copy_has_kept_the_keys() =>
        Assert.Empty(Of("valkey-empty-primary-freezes-before-the-copy").DataWarnings);

    [Fact]
    public void Data_is_not_lost_while_the_replica_waits_for_its_copy()
    {
        var warnings = CopiedAt("valkey-empty-primary-freezes-before-the-copy", "04:56:20").DataWarnings;

        Assert.DoesNotContain(warnings, text => text.StartsWith("Data is lost"));
        Assert.Contains(warnings, text => text.Contains("may still be on n5"));
    }

    // n1 restarts empty and takes 147 writes. Its replica n5 is kept from connecting, and then forced to take over.
    [Fact]
    public void A_forced_failover_drops_what_a_running_primary_took_alone() => Assert.Contains(
        Of("valkey-forced-failover-replaces-a-running-primary").DataWarnings,
        text => text.Contains("n5 was forced to take over at 04:56:41 while it was not replicating"));

    // n1 has just restarted when its primary n5 is killed, and comes back empty. The log of n5 is missing.
    [Fact]
    public void A_replica_without_keys_that_copies_a_restarted_primary_gets_a_warning() => Assert.StartsWith(
        "Data may be lost: n1 at 05:23:15 had to copy all data from a primary that had just refused connections",
        Assert.Single(Of("valkey-new-replica-copies-an-unseen-restart").DataWarnings));

    // s2 freezes 3 s after its first start, before s3 is there.
    [Fact]
    public void A_server_that_is_missed_before_the_first_election_has_lost_no_data() =>
        Assert.Empty(Of("consul-server-freezes-before-the-first-election").DataWarnings);

    // s2 is killed three times, the last time while it is frozen. The new process freezes at once.
    [Fact]
    public void A_crash_loop_says_that_its_last_process_hangs()
    {
        var loop = Assert.Single(Of("consul-freezes-after-three-kills").Causes, one => one.Kind == FaultKind.CrashLoop);

        Assert.Contains("It hung at 05:50:10", loop.Title);
        Assert.Contains("Its last process was frozen or hung at 05:50:41", loop.Title);
        Assert.StartsWith("Look first whether the process exists", loop.Advice);
    }

    // s3 is dead from 05:48:05 to 05:49:33. At 05:48:50, two servers wake up and spread their old lists.
    [Fact]
    public void An_old_list_does_not_divide_the_time_before_a_restart()
    {
        var diagnosis = Of("consul-old-list-arrives-before-a-restart");

        var last = diagnosis.Incidents.Last(one => one.Title.StartsWith("s3 "));
        Assert.Equal("missed at 05:48:06, until 05:49:33, now over", diagnosis.Describe(last));
    }

    // n2 takes 8 writes behind a cut, is killed, and starts empty.
    [Fact]
    public void A_primary_that_restarts_behind_a_cut_cannot_save_its_earlier_writes() => Assert.Contains(
        "It had restarted at 05:54:06, so earlier writes that it had neither saved nor replicated are gone",
        Assert.Single(Of("redis-primary-restarts-empty-behind-a-cut").DataWarnings));

    // n5 restarts empty at 06:08:18, and is still flagged when all six are killed.
    [Fact]
    public void A_primary_that_serves_under_its_old_flag_ends_together_with_the_others()
    {
        var diagnosis = Of("redis-replica-with-a-new-id-has-the-last-copy");

        Assert.Contains(diagnosis.Causes, one => one.Title.StartsWith("6 members were down at the same time"));
        Assert.Contains(diagnosis.DataWarnings, text => text.Contains("n5 at 06:08:18 and n5 at 06:08:34"));
        Assert.EndsWith(
            "Data may have been lost between 06:08:18 and 06:08:40. That can be all keys of a shard. No known line "
                + "tells whether the failovers at 06:07:00 and 06:07:01 lost any.",
            diagnosis.State?.Headline);
    }

    // A second process of n1 finds its port in use, and ends. 20 s later, the first is frozen for 40 s.
    [Fact]
    public void A_second_start_by_mistake_does_not_hide_a_later_freeze() => Assert.Equal(
        FaultKind.FrozenProcess, Assert.Single(Of("redis-freeze-after-a-second-start").Causes).Kind);
}
