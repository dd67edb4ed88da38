using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// The first or the last lines of logs can tell less than the whole, but nothing else. Recorded with Consul 1.7.3,
/// Redis 8.8.0 and Valkey 9.1.0.
/// </summary>
public sealed class PartOfLogsTests
{
    [Fact]
    public void A_client_at_the_address_of_a_dead_server_has_not_been_a_server() => Assert.StartsWith(
        "n1 stopped", Assert.Single(TailsOf("consul-client-gets-the-address-of-a-server", 10).Causes).Title);

    [Fact]
    public void A_server_that_runs_as_a_client_has_not_stopped()
    {
        var kinds = TailsOf("consul-server-returns-as-a-quiet-client", 10).Causes.Select(one => one.Kind).ToList();

        Assert.Contains(FaultKind.DemotedServer, kinds);
        Assert.DoesNotContain(FaultKind.StoppedProcess, kinds);
    }

    [Fact]
    public void Without_its_lines_such_a_server_is_not_said_to_have_stopped_for_certain() => Assert.Contains(
        "it may also run as a client",
        Assert.Single(Since("consul-server-returns-as-a-client", "11:38:44").Causes).Title);

    // The tail of n5 begins just after it has listed itself. The next member that it lists is the server n1.
    [Fact]
    public void A_log_without_a_name_is_not_that_of_a_server_which_it_adds()
    {
        var lines = LinesOf("sequences/consul-bridge-has-just-started").Where(line => line.Author == "n5").TakeLast(20);

        var diagnosis = Diagnose(TextOf(lines.Select(line => ("agent", line.Text))));

        Assert.Equal("agent", Assert.Single(diagnosis.Log.Members, member => member.HasLog).Name);
    }

    [Fact]
    public void A_client_that_has_just_started_under_the_name_of_a_server_is_not_that_server() => Assert.DoesNotContain(
        CopiedAt("consul-agent-restarts-under-the-name-of-another", "17:08:52").Causes,
        one => one.Kind == FaultKind.DemotedServer);

    [Fact]
    public void The_catalog_refuses_the_second_agent_of_a_name_and_not_the_first() => Assert.Contains(
        "the agent of the log c3",
        Assert.Single(TailsOf("consul-second-agent-of-one-name", 10).Causes, one => one.Kind == FaultKind.Rejected)
            .Title);

    [Fact]
    public void Blocked_UDP_after_a_conflict_of_addresses_can_be_a_wrong_address() => Assert.EndsWith(
        "A wrong announced address causes the same lines.",
        TailsOf("consul-quick-restart-with-a-wrong-address", 50).Causes
            .Single(one => one.Kind == FaultKind.BlockedUdp).Title);

    [Fact]
    public void Two_servers_in_a_wrong_data_center_that_join_each_other_are_not_back() => Assert.DoesNotContain(
        CopiedAt("consul-two-servers-change-their-data-center", "17:51:48").Causes,
        one => one is { Kind: FaultKind.Rejected, Period.Status: IncidentStatus.Over });

    // n5 was back a second after its restart, which only the tail of n1 shows.
    [Fact]
    public void A_replica_that_has_connected_again_before_its_tail_begins_was_not_lost() => Assert.DoesNotContain(
        TailsOf("valkey-successor-restarts-from-an-old-snapshot", 50).DataWarnings,
        text => text.Contains("had run without it", StringComparison.Ordinal));

    // n5 had 195 keys when it was killed, and loaded 93.
    [Fact]
    public void A_tail_that_begins_as_a_primary_loads_its_snapshot_gets_a_note() => Assert.Contains(
        TailsOf("valkey-successor-has-lost-keys", 20).Notes,
        note => note.StartsWith("n5 at 06:56:52 restarted from a snapshot", StringComparison.Ordinal));

    [Fact]
    public void That_note_is_left_out_if_the_replica_needs_no_copy() => Assert.DoesNotContain(
        Of("redis-tails-of-rolling-restart").Notes,
        note => note.Contains("restarted from a snapshot", StringComparison.Ordinal));

    [Fact]
    public void What_a_replica_has_suspected_behind_a_cut_is_old_once_it_hears_a_verdict()
    {
        var state = TailsOf("valkey-cut-ends-beside-a-frozen-primary", 20).State;

        Assert.DoesNotContain("possibly failing", state?.Headline);
        Assert.Contains("If n6 is f3bfa380 (10.61.0.16:6379) or c9b63405", state?.Text);
    }

    // It cleared that flag 35 s after its start, and served again.
    [Fact]
    public void A_node_can_refuse_commands_for_a_flag_that_it_has_saved_before_its_start() => Assert.Contains(
        "n2 had flagged n5 before its start at 06:55:09", Of("valkey-node-starts-with-an-old-flag").State?.Text);
}
