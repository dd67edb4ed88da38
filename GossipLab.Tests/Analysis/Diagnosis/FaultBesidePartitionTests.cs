using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// A partition beside another fault, in shortened recordings of Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
public sealed class FaultBesidePartitionTests
{
    [Theory]
    [InlineData("consul-killed-and-frozen-within-sides", "Partition n1 n4 n5, StoppedProcess n1, FrozenProcess n6")]
    [InlineData("consul-frozen-before-the-healing", "Partition n1 n3, FrozenProcess n3")]
    [InlineData("consul-cut-off-within-a-side-and-wan", "Partition n2 n5, Partition n3, SecondPool n1 n2")]
    [InlineData("consul-restart-within-a-side", "Partition n2 n4 n6, StoppedProcess n5, FrozenProcess n3")]
    public void A_fault_within_one_side_is_an_incident_of_its_own(string log, string causes) =>
        Assert.Equal(causes, CausesOf(log));

    [Fact]
    public void A_partition_is_over_although_a_member_that_froze_meanwhile_stays_failed()
    {
        var diagnosis = Of("consul-frozen-before-the-healing");

        Assert.Equal("noticed at 11:40:49, until 11:41:43 at the latest, now over", $"{diagnosis.Incidents[0].Period}");
        Assert.EndsWith(
            "n3 is down (noticed at 11:41:16; missed already at 11:40:51, and not back since).",
            diagnosis.State?.Text);
    }

    [Theory]
    [InlineData("consul-killed-then-other-cut-off", "Partition n2")]
    [InlineData("consul-killed-in-an-earlier-partition", "Partition n5")]
    public void A_member_that_had_ended_before_is_on_neither_side(string log, string partition) =>
        Assert.Contains(partition, CausesOf(log).Split(", "));

    [Fact]
    public void Members_that_only_one_accuses_have_not_stopped_while_other_logs_do_not_agree() =>
        Assert.Equal("StoppedProcess n1", CausesOf("consul-cut-off-before-the-logs"));

    [Fact]
    public void Nodes_that_are_cut_off_one_after_the_other_do_not_share_an_incident() =>
        Assert.EndsWith("Partition n4, Partition n5", CausesOf("redis-two-cuts-in-turn"));

    [Fact]
    public void A_freeze_that_lasts_does_not_begin_with_an_earlier_one() => Assert.Equal(
        ["noticed at 12:12:58, until 12:13:07, now over", "noticed at 12:13:56, still going on"],
        Of("consul-frozen-twice").Incidents.Select(one => $"{one.Period}"));

    [Fact]
    public void A_node_that_starts_without_a_majority_does_not_show_that_nodes_with_empty_logs_are_down() =>
        Assert.DoesNotContain(Of("valkey-starts-without-majority").State!.Absent, one => one.Kind == Absence.Down);

    [Theory]
    [InlineData("consul-starts-cut-off", "n6 is listed as failed (noticed at 11:45:03). n6 still ran after being "
        + "listed as failed as of its last line at 11:45:23.")]
    [InlineData("consul-left-and-starts-alone", "n1 was started again, but has not rejoined (since 11:41:49). Stop no "
        + "other server until n1 is back and votes: writes need a majority of the voters.")]
    public void A_start_is_no_return_until_the_others_report_one(string log, string state) =>
        Assert.EndsWith(state, Of(log).State?.Text);

    [Fact]
    public void The_old_list_of_a_member_that_wakes_up_does_not_revive_those_that_ended_meanwhile() => Assert.Equal(
        [
            "noticed at 11:48:08, until 11:50:28, now over",
            "noticed at 11:48:48, until 11:49:34 at the latest, now over",
            "noticed at 11:49:33, still going on",
            "noticed at 11:49:41, still going on",
        ],
        Of("consul-wakes-with-old-list").Incidents.Select(one => $"{one.Period}"));

    [Theory]
    [InlineData("consul-frozen-within-a-side-late-start", FaultKind.OverloadedMember)]
    [InlineData("consul-wan-echo-of-a-shutdown", FaultKind.SecondPool)]
    [InlineData("consul-frozen-beside-a-one-way-cut", FaultKind.OverloadedMember)]
    [InlineData("consul-frozen-before-the-logs", FaultKind.StoppedProcess)]
    [InlineData("consul-wan-divided-before-the-logs", FaultKind.SecondPool)]
    [InlineData("valkey-short-partition", FaultKind.FrozenProcess)]
    [InlineData("valkey-refuses-for-a-moment", FaultKind.FrozenProcess)]
    [InlineData("valkey-restarted-then-cut-off", FaultKind.OldAddresses)]
    public void The_traces_of_a_partition_are_not_taken_for_another_fault(string log, FaultKind other) =>
        Assert.DoesNotContain(Of(log).Causes, cause => cause.Kind == other);

    [Fact]
    public void An_election_that_a_returning_member_reports_late_is_not_owed_by_the_others() =>
        Assert.Empty(Of("consul-learns-of-the-leader-late").State!.Absent);

    [Fact]
    public void A_false_report_that_is_refuted_at_once_does_not_put_a_member_on_a_side()
    {
        var diagnosis = Diagnose(PartsOf("sequences/consul-learns-of-the-leader-late").Where((_, place) => place != 3));

        Assert.DoesNotContain("n1 and n2 on one side", diagnosis.Summary);
    }

    [Fact]
    public void A_shutdown_begins_with_the_leave() => Assert.Equal(
        "n6 was shut down. Others saw it leave; n1 took that for a failure.",
        Of("consul-leave-taken-for-failure").Summary);

    [Fact]
    public void A_node_that_restarts_in_the_minority_does_not_make_the_majority_down() => Assert.Equal(
        [Absence.Unreached, Absence.Unreached, Absence.StillFlagged],
        Of("redis-restart-in-the-minority").State?.Absent.Select(one => one.Kind));

    [Fact]
    public void A_node_that_does_not_return_with_its_side_is_not_said_to_run()
    {
        var diagnosis = Of("redis-healed-while-one-is-frozen");

        Assert.Contains(
            "n2 (noticed at 11:42:35) and n4 (noticed at 11:42:16) are flagged as failed.", diagnosis.State?.Text);
        Assert.Contains("n1 and n5 were reached again by 11:42:33", diagnosis.Incidents[0].Title);
    }

    [Fact]
    public void A_node_that_serves_again_is_no_longer_cut_off_although_no_log_clears_it() =>
        Assert.StartsWith("At the end of the logs, 11:41:49, n3 is flagged as failed (noticed at 11:41:45). Data may",
            Of("redis-return-without-witness").State?.Text);

    [Fact]
    public void A_node_of_Redis_that_is_cut_off_may_have_ended_after_the_last_line() => Assert.EndsWith(
        "n3 wrote nothing after 11:49:26, and may have ended since.", Of("valkey-short-partition").State?.Text);

    [Fact]
    public void A_node_at_a_wrong_address_that_is_flagged_after_a_partition_has_not_stopped() =>
        Assert.Equal("WrongAddress n5, StoppedOrHung n3, Partition n2", CausesOf("redis-wrong-address-flagged-late"));

    [Fact]
    public void Nodes_that_only_others_without_replicas_miss_may_run_if_those_were_removed()
    {
        var diagnosis = Diagnose(Read("redis/redis8-primaries-half-crash"));

        Assert.Contains("were removed (del-node", diagnosis.Summary);
        Assert.EndsWith("all others may run.", diagnosis.State?.Text);
    }

    private static string CausesOf(string log)
    {
        var diagnosis = Of(log);
        return string.Join(", ", diagnosis.Causes.OrderBy(cause => cause.Period.From).Select(cause =>
            $"{cause.Kind} {string.Join(' ', cause.Members.Select(member => diagnosis.Log.Members[member].Name))}"));
    }
}
