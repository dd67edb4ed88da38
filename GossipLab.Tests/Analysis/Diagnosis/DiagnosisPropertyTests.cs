using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;
using GossipLab.Benchmarks;
using GossipLab.Tests.TestKit;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>What must not change the cause, for every recording.</summary>
public sealed class DiagnosisPropertyTests
{
    private static IEnumerable<RecordedLog> Recordings =>
        RecordedLog.All().Where(log => !log.Name.StartsWith("reports/", StringComparison.Ordinal));

    [Fact]
    public void The_order_of_the_files_does_not_matter() => AssertSame(parts => parts.Reverse());

    [Fact]
    public void The_names_do_not_matter() => AssertSame(parts => parts.Select(part => Regex.Replace(
        part, @"\bn(\d+)\b", name => $"web-{99 - int.Parse(name.Groups[1].Value, CultureInfo.InvariantCulture)}")));

    [Fact]
    public void The_time_of_the_day_does_not_matter() => AssertSame(parts => parts.Select(part => Later(part, 947)));

    [Fact]
    public void The_time_zone_of_one_log_never_leads_to_a_wrong_cause() => Faults.AssertNone(
        from log in Recordings
        let parts = PartsOf(log.Name)
        from moved in new[] { 0, parts.Length - 1 }
        let diagnosis = Diagnose(parts.Select((part, index) => index == moved ? Later(part, -540) : part))
        where diagnosis.Verdict != DiagnosisVerdict.Unclear && KindOf(diagnosis) != KindOf(log)
        select $"{log.Name}, log {moved}: {diagnosis.Summary}");

    [Fact]
    public void A_further_log_never_turns_the_true_cause_into_a_wrong_one() => Faults.AssertNone(
        from log in Recordings
        where log.Expected is not ("none" or "Unclear")
        from parts in new[] { PartsOf(log.Name), [.. PartsOf(log.Name).Reverse()] }
        from kind in Enumerable.Range(1, parts.Length).Select(count => KindOf(Diagnose(parts.Take(count))))
            .SkipWhile(kind => kind != KindOf(log))
        where kind != KindOf(log) && kind != "Unclear"
        select $"{log.Name}: {kind}");

    [Theory]
    [InlineData(4, 2)]
    [InlineData(24, 11)]
    [InlineData(200, 1)]
    [InlineData(200, 90)]
    [InlineData(1_400, 600)]
    public void A_partition_is_named_at_any_size(int members, int side)
    {
        var diagnosis = Diagnose(Enumerable.Range(0, members).Select(member => Partitioned(member, members, side)));

        Assert.Equal(FaultKind.Partition, diagnosis.Causes[0].Kind);
        Assert.Equal(Enumerable.Range(0, side), diagnosis.Causes[0].Members);
    }

    [Theory]
    [InlineData(24, "24 members were simulated")]
    [InlineData(600, "A sample of 100 of the 600 members was simulated")]
    public void A_simulation_of_any_size_confirms_the_true_cause_and_withdraws_another(int members, string summary)
    {
        // Each second, m0 pings another member and is pinged by one.
        var diagnosis = Diagnose(
            from member in Enumerable.Range(0, members)
            from line in Enumerable.Range(0, 60).Where(second => member == 0 || member == 1 + second % (members - 1))
                .Select(second => $"2026/12/24 12:05:{second:00} [WARN] memberlist: Was able to connect to "
                    + $"m{(member == 0 ? 1 + second % (members - 1) : 0)} but other probes failed\n")
                .Prepend($"==> m{member} <==\n2026/12/24 12:00:00 [INFO] serf: EventMemberJoin: m{member}\n")
            select line);
        var another = diagnosis with { Causes = [diagnosis.Causes[0] with { Members = [5] }] };

        var check = diagnosis.WithSimulation().Check;

        Assert.Equal((true, Math.Min(members, LogReplay.MaxNodes)), (check?.IsMatch, check?.Replay.Scenario.Nodes));
        Assert.StartsWith(summary, check?.Summary, StringComparison.Ordinal);
        Assert.Empty(another.WithSimulation().Causes);
    }

    [Fact]
    public void The_replay_of_a_large_cluster_has_both_ends_of_a_faulty_link()
    {
        var diagnosis = Diagnose(Enumerable.Range(0, 600).Select(member => Partitioned(member, 600, 1)));
        var link = diagnosis.Causes[0] with { Kind = FaultKind.FaultyLink, Members = [3, 500], Downtimes = [] };

        var replay = LogReplay.Build(diagnosis, link, TimeSpan.Zero);

        Assert.All(link.Members, member => Assert.NotNull(replay?.Nodes[member]));
    }

    // Each member suspects a few of the other side, and learns of the failure of up to 30.
    private static string Partitioned(int member, int members, int side)
    {
        var random = new Random(member);
        int[] others = [.. member < side ? Enumerable.Range(side, members - side) : Enumerable.Range(0, side)];
        random.Shuffle(others);
        var log = new StringBuilder($"==> m{member} <==\n");
        foreach (var (index, other) in others.Take(30).Index())
        {
            var time = $"2026/12/24 12:05:{10 + index} [INFO]";
            log.Append(index < 3 ? $"{time} memberlist: Suspect m{other} has failed, no acks received\n" : "");
            log.Append(CultureInfo.InvariantCulture, $"{time} serf: EventMemberFailed: m{other}\n");
        }

        return log.ToString();
    }

    private static void AssertSame(Func<string[], IEnumerable<string>> change) => Faults.AssertNone(
        from log in Recordings
        let diagnosis = Diagnose(change(PartsOf(log.Name)))
        where RecordedLog.NameOf(diagnosis).Split(' ') is var words
            && (words[0] != KindOf(log) || words.Length != log.Expected.Split(' ').Length)
        select $"{log.Name}: {diagnosis.Summary}");

    private static string KindOf(RecordedLog log) => log.Expected.Split(' ')[0];

    private static string KindOf(ClusterDiagnosis diagnosis) => RecordedLog.NameOf(diagnosis).Split(' ')[0];

    private static string Later(string log, int minutes) => Regex.Replace(log, @"\d{4}[-/]\d\d[-/]\d\d[ T]\d\d:\d\d",
        time => DateTime.Parse(time.Value, CultureInfo.InvariantCulture).AddMinutes(minutes)
            .ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture));
}
