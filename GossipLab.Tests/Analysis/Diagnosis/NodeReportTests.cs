using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>What the own lines of a node tell. The recordings are of Redis 8.8.0 and Valkey 9.1.0, 3 + 3.</summary>
public sealed class NodeReportTests
{
    private const string Swap = "sequences/redis-primaries-swap-addresses";
    private const string Crash = "sequences/redis-crash-report";

    [Fact]
    public void Primaries_with_each_others_addresses_are_a_lasting_fault()
    {
        var cause = Assert.Single(Diagnose(Read(Swap)).Causes, one => one.Kind == FaultKind.OldAddresses);

        Assert.StartsWith("n1 and n2 restarted at addresses that they had saved for other nodes", cause.Title);
        Assert.Equal("noticed at 17:12:05, still going on", $"{cause.Period}");
    }

    [Theory]
    [InlineData(0, 1, "n1 restarted at an address that had been saved for another node")]
    [InlineData(2, 6, "got new addresses at about the same time")]
    public void Some_of_the_logs_leave_a_swap_of_addresses_open(int from, int to, string warning)
    {
        var diagnosis = Diagnose(PartsOf(Swap)[from..to]);

        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
        Assert.Contains(diagnosis.Notes, note => note.Contains(warning));
    }

    [Fact]
    public void Nodes_that_find_each_other_after_a_swap_have_no_lasting_fault()
    {
        var diagnosis = Diagnose(Read("sequences/valkey-swap-heals"));

        Assert.DoesNotContain(diagnosis.Causes, cause => cause.Kind == FaultKind.OldAddresses);
        Assert.DoesNotContain(diagnosis.Notes, note => note.Contains("noaddr"));
    }

    [Fact]
    public void A_primary_that_returns_empty_has_lost_the_data_too()
    {
        var diagnosis = Diagnose(Read("sequences/redis-empty-primary"));

        Assert.StartsWith("No known line shows a suspicion, but", diagnosis.Summary);
        Assert.Contains("so neither has them in memory. That points to n2, which", diagnosis.Notes[0]);
    }

    [Fact]
    public void A_failover_is_not_said_to_follow_a_timeout()
    {
        var diagnosis = Diagnose(Read("sequences/valkey-wiped-at-once"));
        var evidence = Diagnose(Read(Crash)).Causes.SelectMany(cause => cause.For);

        Assert.Contains(diagnosis.Interruptions, one => one.Text.EndsWith("may have failed before that."));
        Assert.Contains(evidence, one => one.Text.EndsWith("after it had lost the connection to it."));
    }

    [Fact]
    public void The_node_that_finds_another_id_at_an_address_is_not_the_failed_one()
    {
        var state = Diagnose(Read("sequences/valkey-wiped-at-once")).State;

        Assert.Equal(
            "At the end of the logs, 17:15:56, n1 was started again, but may not have rejoined (since 17:15:54). "
                + "The old id of n1 is flagged as failed.",
            state?.Text);
    }

    [Fact]
    public void A_node_that_stays_failed_may_have_been_removed() =>
        Assert.Contains(Diagnose(PartsOf(Crash)[1]).Notes, note => note.Contains("removed with CLUSTER FORGET"));

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void A_crash_report_is_the_cause(int logs)
    {
        var diagnosis = Diagnose(PartsOf(Crash)[..logs]);

        var incident = Assert.Single(diagnosis.Incidents, one => one.Title.StartsWith("n2"));
        Assert.Equal("n2 crashed at 17:16:37. Its log has a crash report.", incident.Title);
        Assert.Contains("n2 is down (since 17:16:37)", diagnosis.State?.Text);
        Assert.Null(diagnosis.Log.UnknownWarnings);
    }

    [Fact]
    public void A_crash_and_the_restart_after_it_are_one_incident()
    {
        var restart = "7:C 29 Dec 2026 17:16:50.000 * oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo\n";

        var diagnosis = Diagnose(PartsOf(Crash)[0] + restart);

        var incident = Assert.Single(diagnosis.Incidents, one => one.Title.StartsWith("n2"));
        Assert.Equal("17:16:37 to 17:16:50, now over", $"{incident.Period}");
    }

    [Fact]
    public void The_crash_of_a_child_does_not_end_the_node() =>
        Assert.Empty(Diagnose(PartsOf(Crash)[0].Replace(":M 29 Dec 2026 17:16:37", ":C 29 Dec 2026 17:16:37")).Causes);

    [Fact]
    public void A_slow_script_is_the_cause_and_may_still_run()
    {
        var diagnosis = Diagnose(Read("sequences/valkey-slow-script"));

        Assert.StartsWith("n1 was blocked by a slow script.", Assert.Single(diagnosis.Causes).Title);
        Assert.StartsWith("A script may still block n1", diagnosis.Notes[0]);
        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
    }

    [Theory]
    [InlineData("n1", true)]
    [InlineData("n4", false)]
    public void Only_the_shutdown_of_a_primary_calls_for_a_failover(string name, bool isPrimary)
    {
        var causes = Diagnose(Read("sequences/valkey-replica-and-primary-shut-down")).Causes;

        var shutdown = Assert.Single(causes, cause => cause.Title.StartsWith($"{name} was shut down"));
        Assert.Equal(isPrimary, shutdown.Advice.Contains("CLUSTER FAILOVER"));
    }
}
