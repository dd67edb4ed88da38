using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>One fault after another, in shortened recordings of Redis 8.8.0, Valkey 9.1.0 and Consul 1.7.3.</summary>
public sealed class SequenceOfFaultsTests
{
    [Theory]
    [InlineData("redis-frozen-then-shutdown", "r1 stood still. Then r1 was shut down at 09:14:50 and was started")]
    [InlineData("valkey-frozen-then-shutdown", "r3 stood still. Then r3 was shut down at 09:13:14.")]
    public void A_shutdown_does_not_explain_a_failure_that_came_before_it(string log, string title)
    {
        var incidents = Of(log).Incidents;

        var freeze = Assert.Single(incidents, one => one.Title.StartsWith(title));
        var shutdowns = incidents.Where(one => one.Kind == FaultKind.Shutdown);
        Assert.All(shutdowns, one => Assert.True(one.Period.From >= freeze.Period.Until - TimeSpan.FromSeconds(1)));
    }

    [Theory]
    [InlineData("redis-cut-off-then-shutdown",
        "r1 is down (since 09:14:45; missed already at 09:14:29, and not back since). Data may have been lost "
        + "at 09:14:28. It can be from before that time. "
        + "Some may not be gone yet: save it before any repair, as the \"Data rescue\" note says.")]
    [InlineData("consul-cut-off-then-shutdown",
        "c3 is down (since 09:14:51; missed already at 09:14:28, and not back since).")]
    [InlineData("redis-cut-off-then-replaced",
        "r1 is back under a new id (since 09:12:44). Data may have been lost at 09:12:34. "
            + "It can be from before that time.")]
    [InlineData("consul-frozen-then-shutdown", "c3 has left or was shut down (since 09:23:30). Of 3 servers, that "
        + "leaves c1 and c2. Writes need a majority of the voters, so bring the others back before you stop a further "
        + "one.")]
    public void The_last_lines_of_a_member_outrank_what_others_believe(string log, string state)
    {
        var diagnosis = Of(log);

        Assert.EndsWith(state, diagnosis.State?.Text);
        Assert.Equal(
            log switch
            {
                "redis-cut-off-then-shutdown" => [FaultKind.Shutdown],
                "consul-cut-off-then-shutdown" => [FaultKind.Partition, FaultKind.Shutdown],
                _ => Array.Empty<FaultKind>(),
            },
            diagnosis.Incidents.Where(one => !(one.Period.Until >= one.Period.From)).Select(one => one.Kind));
        Assert.DoesNotContain(diagnosis.Interruptions, one => one.IsOngoing);
    }

    [Fact]
    public void A_member_that_lists_itself_after_a_restart_has_not_returned()
    {
        var diagnosis = Of("consul-restart-while-cut-off");

        Assert.Contains("c4 is listed as failed", diagnosis.State?.Text);
        Assert.Null(diagnosis.Incidents[0].Period.Until);
    }

    [Fact]
    public void A_second_process_that_finds_its_port_in_use_is_no_restart() =>
        Assert.Empty(Of("redis-second-process").Incidents);

    [Fact]
    public void A_start_that_fails_does_not_end_an_incident()
    {
        var last = Of("redis-start-fails").Incidents[^1];

        Assert.StartsWith("A start of r1 failed at 09:23:20,", last.Advice);
        Assert.Null(last.Period.Until);
    }

    [Fact]
    public void A_node_that_reads_its_own_disk_has_not_flushed_its_data()
    {
        var restart = Assert.Single(Of("redis-all-killed").Causes, one => one.Kind == FaultKind.MassRestart);

        Assert.DoesNotContain(restart.For, one => one.Text.Contains("flushed", StringComparison.Ordinal));
        Assert.DoesNotContain("Raft", restart.Advice);
    }

    [Fact]
    public void A_failover_that_waits_for_the_majority_is_part_of_the_same_outage()
    {
        var diagnosis = Of("redis-killed-and-frozen");

        var outage = Assert.Single(diagnosis.Interruptions).Text;
        Assert.Contains("for some or all of the 20.9 s", outage);
        Assert.Contains("if these are the logs of all nodes", outage);
        Assert.Equal([FaultKind.StoppedProcess, FaultKind.FrozenProcess], diagnosis.Incidents.Select(one => one.Kind));
        Assert.Contains(diagnosis.Incidents[0].For, one => one.Text.Contains("r5 took over", StringComparison.Ordinal));
    }

    [Fact]
    public void Evidence_is_not_taken_from_an_earlier_incident()
    {
        var last = Of("redis-three-killed").Incidents[^1];

        Assert.All(last.For.SelectMany(one => one.Lines), line => Assert.Contains("09:10:54", line));
        Assert.StartsWith("A replica is refused", Assert.Single(last.Against).Text);
    }

    [Fact]
    public void A_member_without_a_route_says_so_itself() =>
        Assert.Equal(FaultKind.SendRefused, Of("consul-link-down").Incidents[^1].Kind);

    [Fact]
    public void One_election_ends_one_interruption() => Assert.StartsWith(
        "c1 and c5 found no leader at times between 09:12:41 and 09:13:03, then learned of one",
        Assert.Single(Of("consul-no-leader").Interruptions).Text);

    [Fact]
    public void A_member_without_a_log_that_froze_and_then_ended_is_not_called_overloaded()
    {
        var others = PartsOf("sequences/consul-frozen-then-shutdown")
            .Where(part => !part.StartsWith("==> c3 <==", StringComparison.Ordinal));

        Assert.DoesNotContain(Diagnose(others).Causes, cause => cause.Kind == FaultKind.OverloadedMember);
    }
}
