using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;
using GossipLab.Benchmarks;
using GossipLab.Tests.TestKit;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>The same events have the same answer, in whichever form a program writes them.</summary>
public sealed class LogFormTests
{
    private const string RedisTime = "dd MMM yyyy HH:mm:ss.fff";
    private const string RedisLine = @"(?m)^(\d+):([MSC]) (\d\d \w{3} \d{4} [\d:.]{12}) ([*#]) (.*)";

    // Each form is that of Valkey 9.1.0 or Redis 8.8.0 with that setting.
    [Theory]
    [InlineData("logfmt")]
    [InlineData("json")]
    [InlineData("ipv6")]
    [InlineData("journal")]
    [InlineData("twice")]
    public void Each_recording_of_Valkey_has_the_same_answer_in_another_form(string form) => Faults.AssertNone(
        from path in Directory.GetFiles(Path.Combine(RecordedLog.Folder, "sequences"), "valkey-*.log")
        let text = File.ReadAllText(path)
        let expected = ClaimsOf(Diagnose(text))
        let actual = ClaimsOf(Diagnose(Regex.Replace(text, RedisLine, line => Write(line.Groups, form))))
        where actual != expected
        select $"{Path.GetFileName(path)}: {actual} in place of {expected}");

    [Theory]
    [InlineData("logfmt")]
    [InlineData("json")]
    [InlineData("iso8601")]
    public void An_unknown_warning_of_Valkey_is_noticed_in_each_form(string form)
    {
        var text = Regex.Replace("7:M 02 Jan 2027 14:14:14.759 # New one", RedisLine, one => Write(one.Groups, form));

        Assert.NotNull(Parse(text).UnknownWarnings);
    }

    [Theory]
    [InlineData("redis-empty-log-and-a-missing-primary")]
    [InlineData("valkey-cut-off-and-replica-killed")]
    public void Lines_in_syslog_have_no_role_and_still_give_the_same_warnings_about_data(string recording)
    {
        var text = Regex.Replace(Read($"sequences/{recording}"), RedisLine, line => Write(line.Groups, "syslog"));

        Assert.Equal(Of(recording).DataWarnings, Diagnose(text).DataWarnings);
    }

    [Fact]
    public void A_replica_on_IPv6_is_refused_by_the_primary_that_was_killed() =>
        Assert.Equal("n1 stopped.", Of("redis-on-ipv6").Summary);

    [Fact]
    public void Consul_in_JSON_tells_its_voters_and_the_peers_that_it_reaches()
    {
        var log = Of("consul-in-json").Log;

        Assert.Contains(log.VoteChanges, found => found.Kind == LogEventKind.NonVoterAdded);
        Assert.NotEmpty(log.Side.Of(LogEventKind.VoterRemoved));
        Assert.NotEmpty(log.RaftConnections);
        Assert.All(log.RaftConnections, found => Assert.False(log.Members[found.Subject].IsAddress));
        Assert.All(log.Side.Of(LogEventKind.ServerFound), one => Assert.EndsWith(":8300", log.Addresses[one.Address]));
    }

    [Theory]
    [InlineData("""{"@message":"serf: EventMemberFailed: n1 10.0.0.1","@timestamp":"2027-01-02T14:00:00Z"}""")]
    [InlineData("""{"@message":"serf: EventMemberFailed: n1 10.0.0.1","@timestamp":"2027-01-02T14:00:00Z",}""")]
    public void An_object_that_is_incomplete_or_broken_is_read_as_it_is(string line) =>
        Assert.Equal(line, Assert.Single(Parse(line).Texts));

    [Theory]
    [InlineData("redis-each-killed-and-started-in-turn", "r2")]
    [InlineData("redis-replica-buffer-overflows", "r2")]
    [InlineData("redis-two-frozen-beside-a-replaced-primary", "n2")]
    [InlineData("redis-on-ipv6", "n1")]
    [InlineData("redis-tails-of-a-freeze-beside-a-shutdown", "n2")]
    [InlineData("redis-primary-ends-while-its-replica-is-frozen", "n2")]
    [InlineData("valkey-shutdown-with-failover", "v2")]
    [InlineData("valkey-incoming-bus-is-blocked", "n1")]
    public void A_node_of_Redis_in_another_time_zone_changes_nothing(string recording, string node)
    {
        var lines = LinesOf($"sequences/{recording}").Select(line => line.Author != node ? line
            : (line.Author, Regex.Replace(line.Text, RedisLine, one => Write(one.Groups, "later"))));

        Assert.Equal(ClaimsOf(Of(recording)), ClaimsOf(Diagnose(TextOf(lines))));
    }

    [Fact]
    public void The_headline_warns_of_a_log_that_may_be_in_another_time_zone_and_cannot_be_aligned()
    {
        var lines = LinesOf("sequences/redis-tails-of-two-killed-primaries").Select(line => line.Author != "r2" ? line
            : (line.Author, Regex.Replace(line.Text, RedisLine, one => Write(one.Groups, "later"))));

        Assert.Contains("does not hold if r2 is in another time zone", Diagnose(TextOf(lines)).State?.Headline);
    }

    [Theory]
    [InlineData("redis-at-the-level-warning")]
    [InlineData("redis-replica-removed-after-a-restart")]
    [InlineData("redis-restart-without-its-lines")]
    [InlineData("redis-restart-five-hours-behind")]
    [InlineData("redis-no-majority-then-killed")]
    [InlineData("valkey-tails-of-two-killed-primaries")]
    public void Lines_in_syslog_give_the_same_incidents(string recording)
    {
        var lines = LinesOf($"sequences/{recording}").Where(line => Regex.IsMatch(line.Text, RedisLine));
        var text = Regex.Replace(TextOf(lines), RedisLine, line => Write(line.Groups, "syslog"));

        Assert.Equal(ClaimsOf(Diagnose(TextOf(lines))), ClaimsOf(Diagnose(text)));
    }

    [Theory]
    [InlineData("redis-tails-of-a-failover")]
    [InlineData("valkey-tails-of-two-killed-primaries")]
    [InlineData("consul-tails-of-a-wrong-key")]
    public void An_earlier_copy_of_the_logs_in_another_folder_changes_nothing(string recording)
    {
        var copies = LinesOf($"sequences/{recording}").GroupBy(line => line.Author)
            .SelectMany(log => log.Take(log.Count() * 4 / 5)).Select(line => ($"before/{line.Author}", line.Text));

        Assert.Equal(ClaimsOf(Of(recording)), ClaimsOf(Diagnose(TextOf(copies), Read($"sequences/{recording}"))));
    }

    // In containers, each node is process 1 and has the same file.
    [Fact]
    public void The_last_lines_of_different_nodes_are_never_taken_for_copies() => Faults.AssertNone(
        from path in Directory.GetFiles(Path.Combine(RecordedLog.Folder, "sequences"), "redis-*.log")
        let name = Path.GetFileNameWithoutExtension(path)
        let lines = LinesOf($"sequences/{name}").GroupBy(line => line.Author).SelectMany(log => log.TakeLast(12))
            .Select(line => ($"{line.Author}/redis.log", Regex.Replace(line.Text, @"^\d+:", "1:")))
        where Parse(TextOf(lines)).Assumptions.Any(note => note.Contains("copies of one log"))
        select name);

    // In JSON, an agent prints no greeting.
    [Fact]
    public void An_agent_that_returns_under_a_new_name_is_not_the_old_one_without_its_greeting()
    {
        var lines = LinesOf("sequences/consul-agent-starts-under-a-new-name").Where(line => line.Text.Contains("Z ["));

        Assert.Contains("n6 is down", Diagnose(TextOf(lines)).State?.Headline);
    }

    [Fact]
    public void An_answer_says_so_if_its_times_are_not_those_in_the_lines() => Assert.Contains(
        "The times of this answer are in UTC. Quoted lines keep their own time zone.",
        Diagnose("2027-01-02T15:00:00.000+0100 [INFO] serf: EventMemberFailed: n1 10.0.0.1").Notes);

    [Theory]
    [InlineData("redis-failed-start-after-a-kill")]
    [InlineData("redis-restart-without-its-lines")]
    [InlineData("valkey-failover-is-blocked-twice")]
    public void A_rotation_changes_nothing_if_both_files_are_given(string recording)
    {
        var lines =
            from log in LinesOf($"sequences/{recording}").GroupBy(line => line.Author, line => line.Text)
            from line in log.Index()
            let file = line.Index < log.Count() * 2 / 3 ? $"{log.Key}.log.1" : $"{log.Key}.log"
            orderby file
            select (file, line.Item);

        Assert.Equal(ClaimsOf(Of(recording)), ClaimsOf(Diagnose(TextOf(lines))));
    }

    [Fact]
    public void A_warning_with_a_damaged_year_is_read_like_any_other()
    {
        int[] years = [9998, 2027, 2027];

        Assert.Equal(3, Diagnose(years.Select(year => $"{year}/01/02 14:00:00 [WARN] agent: unknown\n")).Log.Lines);
    }

    private static string ClaimsOf(ClusterDiagnosis diagnosis)
    {
        var incidents = diagnosis.Incidents.Select(one => $"{one.Kind} {string.Join('+', one.Members)} {one.Period}");
        var absent = (diagnosis.State?.Absent ?? []).Select(one => $"{one.Member} {one.Kind}");
        return $"{diagnosis.Verdict}, {string.Join(", ", incidents.Concat(absent))}, {diagnosis.DataWarnings.Count}";
    }

    private static string Write(GroupCollection line, string form)
    {
        var (pid, timestamp, message) = (line[1].Value, line[3].Value, line[5].Value);
        var at = DateTime.ParseExact(timestamp, RedisTime, CultureInfo.InvariantCulture);
        var role = line[2].Value switch { "M" => "primary", "S" => "replica", _ => "RDB/AOF" };
        var level = line[4].Value == "#" ? "warning" : "notice";
        return form switch
        {
            "logfmt" => $"pid={pid} role={role} timestamp=\"{timestamp}\" level={level} message=\"{message}\"",
            "json" => JsonSerializer.Serialize(new { pid, role, timestamp, level, message }),
            "iso8601" => line[0].Value.Replace(timestamp, $"{at:yyyy-MM-ddTHH:mm:ss.fff}+00:00"),
            "later" => line[0].Value.Replace(timestamp, $"{at.AddHours(2):dd MMM yyyy HH:mm:ss.fff}"),
            "journal" => $"{at:yyyy-MM-ddTHH:mm:ss}+0000 valkey-server[{pid}]: {line[0]}",
            "syslog" => $"{at:yyyy-MM-ddTHH:mm:ss.fff}+00:00 redis[{pid}]: {message}",
            "ipv6" => OnIPv6(line[0].Value),
            _ => $"{line[0]}\n{line[0]}",
        };
    }

    private static string OnIPv6(string line)
    {
        var withPorts = Regex.Replace(line, @"(?<!PRIMARY |now )\b10(\.\d+){3}(?=:\d)", "[$0]");
        return Regex.Replace(withPorts, @"\b10\.(\d+)\.(\d+)\.(\d+)", "fd00:$1:$2::$3");
    }
}
