using System.Globalization;
using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Logs that are cut, rotated, incomplete, doubled or from a wrong clock give no false answer.</summary>
public sealed class ImperfectLogTests
{
    private static readonly Regex Time = new(@"\d\d:\d\d:\d\d");

    [Theory]
    [InlineData("consul-10", "n1", -8)]
    [InlineData("consul-10", "n3", -8)]
    [InlineData("consul-10", "n5", 8)]
    [InlineData("consul-104", "n2", -8)]
    [InlineData("consul-3", "n5", 8)]
    public void A_clock_that_is_some_seconds_off_changes_no_cause(string name, string member, int seconds)
    {
        var shifted = Of(name, (author, line) => author != member ? line : Time.Replace(line,
            time => $"{TimeSpan.Parse(time.Value, CultureInfo.InvariantCulture) + TimeSpan.FromSeconds(seconds)}"));

        Assert.Equal(CausesOf(Of(name, (_, line) => line)), CausesOf(shifted));
    }

    [Theory]
    [InlineData("valkey-emptied-before-the-verdict", "09:52:15")]
    [InlineData("valkey-frozen-then-killed", "09:52:22")]
    public void A_node_that_refused_commands_for_a_moment_was_not_cut_off(string log, string from)
    {
        var diagnosis = Changed($"sequences/{log}", (_, line) => Within(line, from, "23:59:59"));

        Assert.DoesNotContain(diagnosis.Causes, cause => cause.Kind == FaultKind.Partition);
    }

    [Fact]
    public void A_quiet_member_is_not_down_because_one_that_is_cut_off_says_so() => Assert.Equal(
        "At the end of the logs, 05:49:41, n5 runs, but is not reached (noticed at 05:48:30).",
        Between("consul-3", "00:00:00", "05:49:55").State?.Text);

    [Fact]
    public void The_majority_is_not_down_because_the_logs_end_before_it_names_a_node()
    {
        var diagnosis = Between("redis-14", "00:00:00", "05:48:50");

        Assert.All(diagnosis.State!.Absent, one => Assert.Equal(Absence.Silent, one.Kind));
        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
    }

    [Theory]
    [InlineData("consul-109", "06:20:35", "n4 is still listed as failed (since 06:")]
    [InlineData("consul-104", "06:19:06", "n2 is down (since 06:19:06 or earlier)")]
    [InlineData("redis-14", "05:48:53", "Logs without their start cannot show one that failed earlier.")]
    public void Logs_that_begin_after_a_failure_do_not_say_that_nobody_is_missing(
        string name, string from, string expected) =>
        Assert.Contains(expected, Between(name, from, "23:59:59").State?.Text, StringComparison.Ordinal);

    [Theory]
    [InlineData("lan: serf: EventMemberLeave (forced): n2", Absence.Removed)]
    [InlineData("wan: serf: EventMemberLeave: n2.dc1", Absence.GoneFromSecondPool)]
    public void A_member_that_may_have_been_removed_has_not_left(string message, Absence expected)
    {
        var diagnosis = Diagnose($"2026-12-29T06:21:19.883Z [INFO]  agent.server.serf.{message} 10.61.0.12");

        Assert.Equal(expected, Assert.Single(diagnosis.State!.Absent).Kind);
    }

    [Fact]
    public void A_log_that_begins_with_a_restart_does_not_prove_a_crash() => Assert.Equal(
        "n1 restarted. A log that begins with the restart, or just before, does not tell whether a crash or a "
        + "shutdown came first.",
        Between("redis-13", "05:48:27", "23:59:59").Summary);

    [Theory]
    [InlineData("redis-102", "06:19:00", FaultKind.FrozenProcess)]
    [InlineData("consul-106", "06:19:04", FaultKind.SecondPool)]
    [InlineData("consul-1", "05:47:54", FaultKind.SecondPool)]
    public void The_end_of_a_fault_is_not_taken_for_another_fault(string name, string from, FaultKind wrong) =>
        Assert.DoesNotContain(Between(name, from, "23:59:59").Causes, cause => cause.Kind == wrong);

    [Theory]
    [InlineData("packet-loss", "13:07:29", "23:59:59", FaultKind.FrozenProcess)]
    [InlineData("isolated-of-12", "00:00:00", "13:31:16", FaultKind.FrozenProcess)]
    [InlineData("deployments/dskit-debug-wrong-port", "09:08:04", "23:59:59", FaultKind.FrozenProcess)]
    [InlineData("starved-member", "13:08:25", "23:59:59", FaultKind.StoppedProcess)]
    [InlineData("nomad-frozen", "00:00:00", "16:36:19", FaultKind.OverloadedMember)]
    public void A_part_of_a_log_is_not_taken_for_another_fault(string log, string from, string to, FaultKind wrong) =>
        Assert.DoesNotContain(Changed(log, (_, line) => Within(line, from, to)).Causes, cause => cause.Kind == wrong);

    [Fact]
    public void A_member_that_shares_its_machine_may_hang_if_a_port_there_stays_silent()
    {
        const string Memberlist = "[INFO]  agent.server.memberlist.lan: memberlist:";
        var diagnosis = Diagnose(
            $"==> n1 <==\n2026-12-29T07:01:11.672Z {Memberlist} Failed fallback ping: read tcp "
            + "127.0.0.1:36402->127.0.0.1:7615: i/o timeout\n"
            + $"2026-12-29T07:01:11.673Z {Memberlist} Suspect n5 has failed, no acks received\n"
            + $"2026-12-29T07:01:15.675Z {Memberlist} Marking n5 as failed, suspect timeout reached\n==> n5 <==\n");

        Assert.Equal(["StoppedOrHung n5"], CausesOf(diagnosis));
    }

    [Fact]
    public void A_primary_that_was_replaced_did_not_stand_still_because_its_log_is_empty() => Assert.DoesNotContain(
        Of("redis-9", (author, line) => author == "n3" ? "" : line).Causes,
        cause => cause.Kind == FaultKind.FrozenProcess);

    [Fact]
    public void A_server_that_fails_only_in_the_WAN_pool_is_not_down() => Assert.Contains(
        "n1 is listed as failed in the WAN pool",
        Of("consul-5", (author, line) => author == "n1" ? "" : line).State?.Text, StringComparison.Ordinal);

    [Fact]
    public void A_rotated_log_does_not_merge_two_partitions()
    {
        var diagnosis = Of("consul-108", (author, line) =>
            author == "n4" && string.CompareOrdinal(Time.Match(line).Value, "06:19:49") < 0 ? "" : line);

        Assert.Equal(["BlockedTcp n2", "Partition n3 n4", "Partition n5"], CausesOf(diagnosis));
    }

    [Theory]
    [InlineData("n2")]
    [InlineData("n4")]
    public void Overlapping_partitions_without_one_log_cut_nobody_off_from_all(string missing) => Assert.DoesNotContain(
        Diagnose(PartsOf("incidents/overlapping-partitions").Where(part => !IsOf(part, missing))).Causes,
        cause => cause.Members.Count == 1);

    [Fact]
    public void Logs_that_are_given_twice_do_not_end_an_incident()
    {
        var parts = PartsOf("situations/consul-13");
        var twice = Diagnose([.. parts, .. parts]);

        Assert.Equal(Diagnose(parts).Causes.Select(one => one.Period), twice.Causes.Select(one => one.Period));
        Assert.Equal(Diagnose(parts).Causes[0].For[0].Text, twice.Causes[0].For[0].Text);
    }

    [Fact]
    public void A_primary_that_has_lost_its_replica_is_not_healthy_without_the_log_of_that_replica() => Assert.NotEqual(
        DiagnosisVerdict.Healthy,
        Diagnose(PartsOf("situations/redis-10").Where(part => IsOf(part, "n2") || IsOf(part, "n4"))).Verdict);

    [Fact]
    public void The_log_of_another_program_is_on_no_side_of_a_partition()
    {
        var diagnosis = Diagnose(Read("partition"), "==> cron.log <==\n2026/12/24 12:00:00 backup finished\n");

        Assert.Equal(Diagnose(Read("partition")).Summary, diagnosis.Summary);
        Assert.Contains("Not counted as a member, as no known line is about a cluster: cron.", diagnosis.Notes);
    }

    private static bool IsOf(string part, string member) =>
        part.StartsWith($"==> {member} <==", StringComparison.Ordinal);

    private static string[] CausesOf(ClusterDiagnosis diagnosis) =>
    [
        .. diagnosis.Causes.Select(cause => string.Join(
                ' ', cause.Members.Select(member => diagnosis.Log.Members[member].Name).Prepend($"{cause.Kind}")))
            .Order(StringComparer.Ordinal),
    ];

    private static ClusterDiagnosis Between(string name, string from, string to) =>
        Of(name, (_, line) => Within(line, from, to));

    private static string Within(string line, string from, string to) => Time.Match(line).Value is var time
        && string.CompareOrdinal(time, from) >= 0 && string.CompareOrdinal(time, to) < 0 ? line : "";

    private static ClusterDiagnosis Of(string situation, Func<string, string, string> change) =>
        Changed($"situations/{situation}", change);

    // Changes each line of a recording, given its author.
    private static ClusterDiagnosis Changed(string log, Func<string, string, string> change) => Diagnose(
        from lines in PartsOf(log).Select(part => part.Split('\n'))
        let author = lines[0].Split(' ')[1]
        select string.Join('\n', lines.Skip(1).Select(line => change(author, line)).Prepend(lines[0])) + "\n");
}
