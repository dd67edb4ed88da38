using GossipLab.Analysis.Diagnosis;
using GossipLab.Benchmarks;
using GossipLab.Tests.TestKit;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Lines of two members in one file, without their names.</summary>
public sealed class MixedAuthorTests
{
    private const string Refusal = "has lines of several members";
    private const string Saved = "* Background saving terminated with success";
    private const string Down = "# Cluster state changed: fail";
    private const string Failed = "[INFO] serf: EventMemberFailed: n3 10.0.0.3";

    [Theory]
    [InlineData("11:M", "12:M", 4)]
    [InlineData("1:M", "1:S", 8)]
    public void Two_processes_of_Redis_that_take_turns_get_no_cause(string one, string other, int lines) =>
        Assert.Contains($"lines of \"{one}\" and of \"{other}\" take turns",
            Diagnose(Turns(one, other, lines)).Summary);

    [Theory]
    [InlineData("1:M", "1:S", 4)]
    [InlineData("24459:M", "24459:S", 10)]
    public void A_process_that_changes_its_role_is_one_author(string one, string other, int lines) =>
        Assert.DoesNotContain(Refusal, Diagnose(Turns(one, other, lines)).Summary);

    [Fact]
    public void A_replica_that_gets_another_primary_hides_no_outage()
    {
        var diagnosis = Diagnose(Read("sequences/redis-replica-moved-primary-killed"));

        Assert.StartsWith("redis-1 stopped", diagnosis.Summary, StringComparison.Ordinal);
        Assert.DoesNotContain(diagnosis.Notes, note => note.Contains("set aside", StringComparison.Ordinal));
    }

    [Fact]
    public void A_log_with_two_authors_is_set_aside_and_the_others_are_used()
    {
        var logs = Read("sequences/redis-shard-killed-replica-back");

        var diagnosis = Diagnose([logs, "==> both <==\n", .. Turns("11:M", "12:M", 4)]);

        Assert.Equal(Diagnose(logs).Summary, diagnosis.Summary);
        Assert.Contains(diagnosis.Notes, note => note.Contains("both was set aside", StringComparison.Ordinal));
    }

    [Fact]
    public void Further_processes_that_end_at_once_are_no_second_author() => Assert.DoesNotContain(Refusal, Diagnose(
        Redis("11:M", 0, Down), Redis("12:M", 1), Redis("11:M", 2), Redis("13:M", 3), Redis("11:M", 4)).Summary);

    [Fact]
    public void Another_process_that_goes_back_in_time_begins_another_log()
    {
        var log = Diagnose(Redis("11:M", 0), Redis("11:M", 3, Down), Redis("12:M", 1), Redis("12:M", 4, Down)).Log;

        Assert.Equal(2, log.Members.Count(member => member.HasLog));
    }

    [Fact]
    public void A_server_and_a_client_of_Consul_that_take_turns_get_no_cause() => Assert.Contains(Refusal, Diagnose(
        Enumerable.Range(0, 4).Select(second => Agent($"0{second}.000",
            $"[INFO] agent.{(second % 2 == 0 ? "server" : "client")}.serf.lan: serf: EventMemberJoin: n{second}")))
        .Summary);

    [Theory]
    [InlineData("00.200", true)]
    [InlineData("00.000", false)]
    public void A_failure_that_is_reported_twice_has_two_authors_unless_the_line_is_a_copy(string at, bool isMixed) =>
        Assert.Equal(isMixed, Diagnose(Agent("00.000", Failed), Agent(at, Failed)).Summary.Contains(Refusal));

    [Fact]
    public void A_member_does_not_report_its_own_failure() => Assert.Contains("reports its own failure",
        Diagnose("Node name: 'n3'\n", Agent("00.000", Failed)).Summary);

    [Fact]
    public void No_recorded_log_of_one_member_is_taken_for_several() => Faults.AssertNone(
        from file in Directory.GetFiles(RecordedLog.Folder, "*.log", SearchOption.AllDirectories)
        where Diagnose(File.ReadAllText(file)) is { Verdict: DiagnosisVerdict.Unclear } diagnosis
            && diagnosis.Summary.Contains(Refusal)
        select file);

    private static IEnumerable<string> Turns(string one, string other, int lines) => Enumerable.Range(1, lines - 1)
        .Select(second => Redis(second % 2 == 0 ? one : other, second)).Prepend(Redis(one, 0, Down));

    private static string Redis(string process, int second, string text = Saved) =>
        $"{process} 29 Dec 2026 12:00:0{second}.000 {text}\n";

    private static string Agent(string second, string text) => $"2026-12-29T12:00:{second}Z {text}\n";
}
