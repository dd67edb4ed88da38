using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// Consul 1.7.3: n2 is cut off at 13:27:19 and lists all others as failed. From 13:28:16 on, n4 is killed three times.
/// </summary>
public sealed class RestartBesideCutTests
{
    private const string Log = "sequences/consul-crash-loop-beside-a-cut";

    [Fact]
    public void A_crash_loop_is_one_incident_that_begins_with_its_own_signs()
    {
        var loop = Assert.Single(Diagnose(Read(Log)).Causes, cause => cause.Kind != FaultKind.Partition);

        Assert.Equal(FaultKind.CrashLoop, loop.Kind);
        Assert.Contains("13:28:18", $"{loop.Period}", StringComparison.Ordinal);
    }

    [Fact]
    public void A_restart_is_not_dated_by_the_verdict_of_a_member_that_is_cut_off()
    {
        var lines = Read(Log).Split('\n').Where(line => !line.Contains("T13:28:3", StringComparison.Ordinal)
            && !line.Contains("T13:28:4", StringComparison.Ordinal)
            && !line.Contains("T13:28:5", StringComparison.Ordinal));

        var causes = Diagnose(string.Join('\n', lines)).Causes;

        var restart = Assert.Single(causes, cause => cause.Kind == FaultKind.StoppedProcess);
        Assert.StartsWith("noticed at 13:28:18", $"{restart.Period}", StringComparison.Ordinal);
    }

    [Fact]
    public void A_member_without_a_log_can_have_been_started_again_behind_a_cut() => Assert.Contains(
        "n6 seems to be down", Of("consul-unseen-start-behind-a-cut").State?.Headline);

    [Fact]
    public void A_member_that_wakes_up_behind_a_cut_is_not_down() => Assert.DoesNotContain(
        Of("consul-wakes-up-between-two-cuts").State!.Absent, absent => absent.Kind == Absence.Down);

    [Fact]
    public void A_primary_that_restarts_in_the_minority_has_no_quorum_for_its_verdicts() => Assert.DoesNotContain(
        Of("valkey-primary-restarts-in-the-minority").Incidents, incident => incident.Title.Contains("n5"));

    // s1 gets no packets from 01:55:47 to 01:56:27. It probes others until it is killed and started at 01:56:02.
    [Fact]
    public void A_restart_does_not_explain_a_failure_during_which_the_member_ran()
    {
        var diagnosis = Of("consul-restart-behind-an-inbound-block");

        var restart = diagnosis.Causes.Single(one => one.Kind == FaultKind.StoppedProcess);
        Assert.StartsWith("noticed at 01:56:02", diagnosis.Describe(restart));
        Assert.Contains(diagnosis.Incidents, one => one.Title.StartsWith("s1 was listed as failed for 33.6 s."));
    }

    // n3 is cut off, is replaced at 08:16:24, and restarts 18 s later.
    [Fact]
    public void A_replaced_primary_that_serves_again_behind_a_cut_can_have_the_only_copy_of_writes() => Assert.Contains(
        Of("valkey-primary-restarts-late-behind-a-cut").DataWarnings,
        text => text.Contains("n3 restarted behind the cut, and served as a primary between 08:16:44 and 08:17:00"));

    // n2 is cut off, is replaced by n6, restarts without keys, and copies n6 after the repair. n6 has no log.
    [Fact]
    public void A_primary_that_was_replaced_by_a_node_without_a_log_takes_no_keys_with_it() => Assert.DoesNotContain(
        Of("valkey-replaced-primary-restarts-without-the-log-of-its-successor").DataWarnings,
        text => text.Contains("went on as primary"));
}
