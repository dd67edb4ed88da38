using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// Fewer logs can tell less than all, but nothing else. Recorded with Consul 1.7.3, Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
public sealed class SomeLogsTests
{
    [Theory]
    [InlineData("consul-two-clients-share-a-wrong-key", "n4 n5")]
    [InlineData("consul-two-clients-restart-in-different-data-centers", "n4")]
    [InlineData("consul-two-servers-change-their-data-center", "n2 n3")]
    [InlineData("consul-server-returns-as-a-quiet-client", "n2")]
    [InlineData("consul-partition-beside-an-old-entry", "n3 n4")]
    [InlineData("consul-wrong-datacenter-after-a-repaired-port", "n1 n4")]
    [InlineData("consul-server-with-a-copied-id-gets-a-vote", "n3")]
    [InlineData("consul-servers-restart-beside-a-clone", "n6")]
    [InlineData("consul-clone-starts-just-after-its-original", "n6")]
    public void No_log_and_no_pair_of_logs_blames_an_agent_with_the_right_settings(string recording, string wrong)
    {
        var blamed =
            from diagnosis in OfEachPair(recording)
            from cause in diagnosis.Causes
            where cause.Kind is FaultKind.KeyMismatch or FaultKind.Rejected
            where !cause.Title.Contains("do not tell which of the two", StringComparison.Ordinal)
            from member in cause.Members
            select diagnosis.Log.Members[member].Name;

        Assert.Equal(wrong, string.Join(' ', blamed.Distinct().Order()));
    }

    [Theory]
    [InlineData("consul-two-clients-share-a-wrong-key")]
    [InlineData("consul-two-servers-change-their-data-center")]
    public void Two_rejected_agents_that_meet_each_other_are_not_back(string recording) => Assert.DoesNotContain(
        OfEachPair(recording).SelectMany(diagnosis => diagnosis.Causes),
        one => one is { Kind: FaultKind.KeyMismatch or FaultKind.Rejected, Period.Status: IncidentStatus.Over });

    [Theory]
    [InlineData("consul-two-clients-lose-packets")]
    [InlineData("consul-two-lossy-clients-accuse-a-server")]
    public void Lost_packets_are_no_freeze(string recording) => Assert.DoesNotContain(
        OfEachPair(recording).SelectMany(diagnosis => diagnosis.Causes), one => one.Kind == FaultKind.FrozenProcess);

    [Fact]
    public void A_copied_id_is_one_incident_although_the_servers_restart_and_list_the_copy() => Assert.Single(
        Of("consul-servers-restart-beside-a-clone").Causes, one => one.Kind == FaultKind.Rejected);

    [Fact]
    public void Two_agents_with_copied_ids_that_meet_only_each_other_are_not_back() => Assert.DoesNotContain(
        Of("consul-two-clones-form-an-island").Causes,
        one => one is { Kind: FaultKind.Rejected, Period.Status: IncidentStatus.Over });

    [Fact]
    public void A_server_that_stays_without_a_vote_and_a_leader_is_told_to_leave() => Assert.Contains(
        "let n2 leave (consul leave), and start it again",
        Of("consul-original-of-a-copied-server-gets-no-vote").State?.Text);

    [Fact]
    public void Tails_do_not_tell_a_copy_from_its_original() => Assert.EndsWith(
        "These lines do not tell which of the two has the wrong setting.",
        Assert.Single(TailsOf("consul-servers-restart-beside-a-clone", 5).Causes).Title);

    [Fact]
    public void A_wrong_key_that_remains_in_the_WAN_pool_is_not_over() => Assert.Null(
        Assert.Single(Of("consul-wan-key-is-reported-a-minute-later").Causes).Period.Until);

    [Fact]
    public void Only_the_log_of_another_member_tells_blocked_UDP_from_a_wrong_address() => Assert.EndsWith(
        "A wrong announced address causes the same lines.",
        Assert.Single(OfOnly("consul-client-first-starts-with-a-wrong-address", "n2", "n5").Causes).Title);

    [Fact]
    public void A_forgotten_primary_is_still_down_after_its_replica_has_taken_over() => Assert.Contains(
        "n1 is down", Of("valkey-forgotten-primary-is-replaced").State?.Headline);

    [Fact]
    public void A_forgotten_primary_that_is_silent_after_a_takeover_has_an_unknown_state()
    {
        var diagnosis = Of("redis-forgotten-machine-is-replaced");

        var row = Assert.Single(diagnosis.State!.Roles, one => diagnosis.Log.Members[one.Member].Name == "n1");
        Assert.Equal("unknown", row.State);
    }

    [Fact]
    public void Primaries_that_have_forgotten_a_dead_one_are_not_said_to_lack_a_majority() => Assert.Contains(
        "Most primaries in these logs seem to run", Of("redis-primary-is-killed-and-forgotten").OngoingFirst[0].Advice);

    [Fact]
    public void An_empty_log_shows_no_end_if_its_only_accuser_misses_others_too() =>
        Assert.Empty(OfOnly("consul-four-seconds-with-an-empty-log", "n2", "n6").Causes);

    // Its id is that of n1. Only n1 writes that.
    [Fact]
    public void A_server_that_reaches_none_of_its_former_peers_has_not_rejoined() => Assert.Contains(
        "n2 was started again, but has not rejoined",
        Of("consul-rejected-server-joins-only-itself").State?.Headline);

    [Fact]
    public void An_old_message_does_not_keep_a_copied_id_going_on() => Assert.DoesNotContain(
        Of("consul-old-conflict-arrives-after-a-new-id").Causes,
        one => one.Title.Contains("node id of n1", StringComparison.Ordinal) && one.Period.Until is null);

    [Fact]
    public void A_server_that_has_got_a_snapshot_knows_a_leader() => Assert.DoesNotContain(
        "writes may fail", OfOnly("consul-empty-servers-follow-a-recovered-one", "n1").State?.Text);

    // It was frozen while the others took 30 keys.
    [Fact]
    public void A_recovery_on_a_server_that_had_been_away_gets_a_warning() => Assert.Contains(
        Of("consul-stale-survivor-is-recovered").Rescues,
        note => note.Contains("had been missed by n1 and n3 since 03:24:00", StringComparison.Ordinal));

    [Fact]
    public void A_later_outage_does_not_reopen_the_incidents_of_forgotten_nodes() => Assert.Equal(
        "n3 stopped.", Of("valkey-outage-after-two-replacements").OngoingFirst[0].Title);

    [Fact]
    public void A_replica_that_was_forgotten_is_told_why_it_gets_no_votes() => Assert.Contains(
        Of("valkey-outage-after-two-replacements").Notes,
        note => note.Contains("CLUSTER FORGET was run for n4 at 04:13:43. Primaries that", StringComparison.Ordinal));

    [Fact]
    public void A_node_that_was_replaced_and_forgotten_needs_no_rescue() =>
        Assert.Empty(Of("valkey-host-replaced-and-forgotten").Rescues);

    // n4 took over behind a cut, and froze. n3 noticed the close of the old connection 13 s after the repair.
    [Fact]
    public void A_late_close_of_an_old_connection_does_not_show_the_end_of_the_successor() => Assert.Contains(
        Of("redis-successor-freezes-as-a-cut-ends").Causes, one => one.Kind == FaultKind.StoppedOrHung);

    // Its primary had restarted empty. The replica had the only copy of 172 keys.
    [Fact]
    public void A_replica_behind_a_cut_is_saved_first_if_the_log_of_a_primary_is_missing() =>
        Assert.Single(Of("redis-cut-off-replica-without-the-log-of-its-primary").Rescues);

    [Fact]
    public void A_tail_that_begins_in_the_middle_of_an_empty_start_gets_a_note() => Assert.Contains(
        Of("valkey-tail-begins-with-an-empty-load").Notes,
        note => note.StartsWith("n5 loaded a file without keys", StringComparison.Ordinal));

    // A member paired with itself gives its log alone.
    private static IEnumerable<ClusterDiagnosis> OfEachPair(string recording)
    {
        var authors = LinesOf($"sequences/{recording}").Select(line => line.Author).Distinct().ToList();
        return authors.SelectMany((first, place) => authors.Skip(place).Select(last => OfOnly(recording, first, last)));
    }
}
