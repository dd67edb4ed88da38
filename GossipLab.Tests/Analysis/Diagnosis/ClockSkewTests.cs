using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Recordings of Consul 1.7.3 and Redis 8.8.0, in which the times of some logs are changed.</summary>
public sealed class ClockSkewTests
{
    private const string Consul = "consul-new-address-beside-shutdowns";
    private const string Redis = "redis-failed-save-before-its-end";

    [Theory]
    [InlineData(Consul, "n2", 70, "ahead of")]
    [InlineData(Consul, "n5", -200, "behind")]
    [InlineData(Redis, "n1", -40, "behind")]
    [InlineData(Redis, "n4", 25, "ahead of")]
    public void A_clock_that_is_early_or_late_is_named_and_changes_no_incident(
        string recording, string member, int seconds, string direction)
    {
        var diagnosis = Shifted(recording, (author, _) => author == member ? seconds : 0);

        Assert.Equal(IncidentsOf(Of(recording)), IncidentsOf(diagnosis));
        var note = Assert.Single(diagnosis.Notes, one => one.Contains("clock"));
        Assert.Matches($@"^The clock of {member} seems to be [\d.]+ s {direction} that", note);
        Assert.Equal(-seconds, diagnosis.Log.Members.Single(one => one.Name == member).Shift.TotalSeconds, 0.3);
    }

    [Fact]
    public void Each_member_can_have_a_clock_of_its_own() => Assert.Equal(
        IncidentsOf(Of(Consul)), IncidentsOf(Shifted(Consul, (author, _) => 13 * (author[1] - '0'))));

    [Theory]
    [InlineData(90)]
    [InlineData(-90)]
    [InlineData(-400)]
    public void A_log_within_which_the_clock_was_set_is_not_used(int seconds)
    {
        var diagnosis = Shifted(Consul, (author, line) => author == "n5" && line.Contains("T19:33:") ? seconds : 0);

        Assert.Contains(diagnosis.Notes, note => note.StartsWith("The log of n5 was set aside")
            && note.Contains("Its clock seems to have been changed"));
        Assert.DoesNotContain("n5", diagnosis.State?.Headline);
    }

    [Fact]
    public void A_single_late_report_can_come_from_a_freeze_and_gets_only_a_reservation()
    {
        var lines = LinesOf($"sequences/{Redis}").Where(line => line.Text.Contains(" 19:11:13."));

        var diagnosis = Shifted(lines, (author, _) => author == "n2" ? 30 : 0);

        Assert.All(diagnosis.Log.Members, member => Assert.Equal(TimeSpan.Zero, member.Shift));
        Assert.Contains(diagnosis.Notes, note => note.Contains("the clocks agree, which no line confirms for n2:"));
    }

    [Theory]
    [InlineData("redis-tails-of-rolling-restart", 1000)]
    [InlineData("redis-wrong-password-beside-a-kill", 10_000)]
    [InlineData("redis-replication-is-denied", 20)]
    [InlineData("consul-wiped-servers-with-new-logs", 1000)]
    [InlineData("consul-tails-with-a-refusing-server", 1000)]
    [InlineData("consul-woken-member-revives-one-without-a-log", 20)]
    [InlineData("consul-server-stays-down-and-is-reaped", 40)]
    public void Members_that_do_the_same_one_after_the_other_keep_their_times(string recording, int tail)
    {
        var logs = LinesOf($"sequences/{recording}").GroupBy(line => line.Author);

        var log = Parse(TextOf(logs.SelectMany(own => own.TakeLast(tail))));

        Assert.All(log.Members, member => Assert.Equal(TimeSpan.Zero, member.Shift));
    }

    [Fact]
    public void Two_nodes_of_different_shards_are_not_taken_for_the_ends_of_a_replication()
    {
        var logs = LinesOf("sequences/valkey-empty-primaries-restart-in-turn").GroupBy(line => line.Author);

        var log = Parse(TextOf(logs.Where(own => own.Key is "r1" or "r6").SelectMany(own => own.TakeLast(40))));

        Assert.All(log.Members, member => Assert.Equal(TimeSpan.Zero, member.Shift));
    }

    [Fact]
    public void An_answer_that_compares_logs_says_what_it_assumes()
    {
        Assert.Contains("clocks that agree", Of(Consul).Premise);
        Assert.Null(Diagnose(PartsOf($"sequences/{Consul}")[0]).Premise);
    }

    [Fact]
    public void Logs_that_report_the_same_changes_need_no_further_reservation() =>
        Assert.EndsWith("agree within 2 s.", Of(Redis).Premise);

    // The shift is not noticed, and redis-1 gets the state "listed as failed" in place of "down".
    [Fact]
    public void A_log_that_has_no_moment_in_common_with_the_others_is_named()
    {
        var diagnosis = Shifted("redis-two-takeovers", (author, _) => author == "redis-1" ? 26 : 0);

        Assert.Contains("That is not confirmed for redis-1, which reports no change", diagnosis.Premise);
    }

    [Fact]
    public void Tails_without_a_common_moment_confirm_no_clock() => Assert.Contains(
        "That is not confirmed: no two logs", Of("valkey-tails-of-two-killed-primaries").Premise);

    // n4 and then n3 are killed three times, every 15 s. All clocks agree.
    [Fact]
    public void Two_crash_loops_with_the_same_intervals_are_no_change_of_a_clock()
    {
        var diagnosis = Of("consul-two-crash-loops-beside-a-cut");

        Assert.Empty(diagnosis.Log.SetAside);
        Assert.Equal(2, diagnosis.Causes.Count(one => one.Kind == FaultKind.CrashLoop));
    }

    // c1 and c2 start before the servers, and join at their next attempt, 30 s later. All clocks agree.
    [Fact]
    public void A_late_join_is_no_clock_that_is_behind() => Assert.DoesNotContain(
        CopiedAt("consul-rolling-restart-with-a-late-suspicion", "02:36:50").Notes,
        note => note.Contains("The clock of"));

    // One has two failovers of the same node, the other planned failovers in turn. All clocks agree.
    [Theory]
    [InlineData("redis-takeover-outside-the-logs", 30)]
    [InlineData("valkey-lost-majority-and-a-retired-node", 60)]
    public void Two_failovers_that_take_the_same_course_are_no_shift_of_a_clock(string recording, int lines) =>
        Assert.DoesNotContain(
            TailsOf(recording, lines).Notes,
            note => note.Contains("The clock of") || note.Contains("Its clock seems"));

    private static ClusterDiagnosis Shifted(string recording, Func<string, string, int> seconds) =>
        Shifted(LinesOf($"sequences/{recording}"), seconds);

    private static ClusterDiagnosis Shifted(
        IEnumerable<(string Author, string Text)> lines, Func<string, string, int> seconds) => Diagnose(TextOf(
        from line in lines
        select (line.Author, LongLogs.Shift(line.Text, TimeSpan.FromSeconds(seconds(line.Author, line.Text))))));

    private static string[] IncidentsOf(ClusterDiagnosis diagnosis) =>
        [.. diagnosis.Incidents.Select(one => $"{one.Kind} {string.Join('+', one.Members)} {one.Period.Status}")];

    // A script restarts the nodes of Valkey 9.1.0 in turn, with a failover every 7.5 s. All have one clock.
    [Fact]
    public void Failovers_at_equal_intervals_are_no_difference_of_clocks()
    {
        var diagnosis = Of("valkey-excerpt-of-evenly-spaced-failovers");

        Assert.All(diagnosis.Log.Members, member => Assert.Equal(TimeSpan.Zero, member.Shift));
    }
}
