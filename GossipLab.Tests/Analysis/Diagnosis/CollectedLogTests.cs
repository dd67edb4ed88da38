using System.Text.Json;
using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;
using GossipLab.Analysis.Diagnosis.Collectors;
using GossipLab.Benchmarks;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Recorded logs, as collectors deliver them. What the collectors add is written by hand.</summary>
public sealed class CollectedLogTests
{
    private const string Frozen = "incidents/frozen-once";
    private const string CrashLoop = "incidents/redis-crash-loop";

    public static TheoryData<string> Forms =>
    [
        "AUTHOR app LINE",
        "prod AUTHOR app LINE",
        "\e[32mAUTHOR\e[0m \e[36mapp\e[0m LINE",
        "AUTHOR app 12-26 18:00:00 LINE",
        "\e[36mAUTHOR  |\e[0m LINE",
        "[AUTHOR] LINE",
        "AUTHOR: LINE",
        "host=AUTHOR LINE",
        "2026-12-26T18:00:00Z AUTHOR LINE",
        "AUTHOR\tLINE",
        "logs/AUTHOR.log:LINE",
        "./logs/AUTHOR.log.1:17:LINE",
        """2026-12-26T18:00:00Z {container="app", pod="AUTHOR"}   LINE""",
        """2026-12-26T18:00:00Z {filename="/logs/AUTHOR.log"} LINE""",
        """{"labels":{"pod":"AUTHOR"},"line":JSON,"timestamp":"2026-12-26T18:00:00Z"}""",
        """{"_HOSTNAME":"AUTHOR","__REALTIME_TIMESTAMP":"1798301649981000","MESSAGE":JSON,"_COMM":"app"}""",
        """{"_HOSTNAME":"docker-host","CONTAINER_NAME":"AUTHOR","MESSAGE":JSON}""",
        """{"host":{"name":"AUTHOR"},"message":JSON}""",
        "Time,Line,Pod\n1798301649981,CSV,AUTHOR",
        "\"Date\";\"Host\";\"Content\"\n2026-12-26T18:00:00Z;AUTHOR;CSV",
    ];

    [Theory]
    [MemberData(nameof(Forms))]
    public void A_collected_text_has_the_answer_of_its_single_logs_in_either_order(string form)
    {
        foreach (var log in new[] { Frozen, CrashLoop })
        {
            var expected = LogSamples.Diagnose(LogSamples.Read(log)).Summary;

            Assert.Equal(expected, Diagnose(Wrap(form, Interleaved(log))).Summary);
            Assert.Equal(expected, Diagnose(Wrap(form, Interleaved(log).Reverse())).Summary);
        }
    }

    [Fact]
    public void Files_with_the_same_prefix_and_the_newest_line_first_stay_apart()
    {
        var reader = new CollectedLogReader();
        foreach (var log in LogSamples.LinesOf(Frozen).Reverse().GroupBy(line => line.Author))
        {
            reader.BeginFile($"{log.Key}.log");
            reader.Append(Wrap("app stdout LINE", log));
        }

        Assert.Contains("lime was frozen for at least 37 s", ClusterDiagnosis.Of(reader.Finish()).Summary);
    }

    [Fact]
    public void An_author_that_begins_late_in_a_long_text_is_separated()
    {
        var noise = Enumerable.Repeat(("oak", $"2026-12-26T16:14:09.000Z [INFO]  {new string('x', 1_000)}"), 600);

        var diagnosis = Diagnose(Wrap("AUTHOR app LINE", noise.Concat(LogSamples.LinesOf(Frozen))));

        Assert.Contains("lime was frozen for at least 37 s", diagnosis.Summary);
    }

    [Fact]
    public void A_message_without_a_time_gets_that_of_the_journal()
    {
        var log = Diagnose("""{"__REALTIME_TIMESTAMP":"1798301649981000","MESSAGE":"Suspect n2 has failed, no acks"""
            + """ received","_HOSTNAME":"n1"}""").Log;

        Assert.StartsWith("2026-12-26T16:14:09.981Z Suspect n2", Assert.Single(log.Texts));
    }

    [Theory]
    [InlineData(Frozen)]
    [InlineData(CrashLoop)]
    public void Lines_of_several_members_without_their_names_get_no_cause(string log)
    {
        var diagnosis = Diagnose(Wrap("LINE", Interleaved(log)));

        Assert.Equal((DiagnosisVerdict.Unclear, 0), (diagnosis.Verdict, diagnosis.Incidents.Count));
        Assert.Contains("has lines of several members", diagnosis.Summary);
    }

    [Fact]
    public void A_line_about_the_cluster_without_its_author_is_reported()
    {
        var text = Wrap("Line,Pod\nCSV,AUTHOR", Interleaved(Frozen).Append(("", LogSamples.LinesOf(Frozen)[0].Text)));

        Assert.Contains(Diagnose(text).Notes, note => note.EndsWith("author and were not used: 1."));
    }

    [Fact]
    public void Of_a_long_text_with_the_newest_line_first_the_oldest_lines_are_reported_as_unused()
    {
        var reader = new CollectedLogReader();
        reader.Append(Wrap("LINE", Interleaved(Frozen).Reverse()));
        var line = new string('x', 49_984) + "\n";
        for (var count = 0; count < 330; count++)
        {
            reader.Append(line);
        }

        Assert.EndsWith("oldest lines were not used: 10.", Assert.Single(reader.Finish().Omissions));
    }

    [Fact]
    public void Ordinary_logs_are_read_as_they_are()
    {
        foreach (var file in Directory.GetFiles(RecordedLog.Folder, "*.log", SearchOption.AllDirectories))
        {
            var text = string.Join('\n', File.ReadLines(file).Take(150));
            var plain = new ClusterLogReader();
            plain.Append(text);
            var collected = new CollectedLogReader();
            collected.Append(text);

            Assert.Equal((file, Describe(plain.Finish())), (file, Describe(collected.Finish())));
        }

        static string Describe(ClusterLog log) =>
            $"{string.Join(' ', log.Members.Select(member => member.Name))} {log.Events.Count} {log.Omissions.Count}";
    }

    [Theory]
    [MemberData(nameof(Forms))]
    public void Damaged_lines_are_read_without_errors(string form)
    {
        var random = new Random(1);
        var text = Wrap(form, Interleaved(Frozen));
        var damaged = text.Split('\n').Select(line => line.Insert(
            random.Next(line.Length + 1), $"{"\"{}:=, \e\\"[random.Next(9)]}")[..random.Next(line.Length + 2)]);

        Assert.NotEmpty(Diagnose(text + string.Join('\n', damaged)).Summary);
    }

    [Fact]
    public void The_units_of_one_host_are_different_authors()
    {
        var lines = Interleaved(CrashLoop).Select(line => JsonSerializer.Serialize(new
        {
            _HOSTNAME = $"host{line.Author[^1] % 2}",
            _SYSTEMD_UNIT = $"{line.Author}.service",
            MESSAGE = line.Text,
        }));

        var summary = Diagnose(string.Join('\n', lines)).Summary;

        Assert.Equal(LogSamples.Diagnose(LogSamples.Read(CrashLoop)).Summary, Regex.Replace(summary, "host.-", ""));
    }

    [Fact]
    public void The_separators_of_grep_show_that_lines_are_missing()
    {
        var matches = Interleaved(CrashLoop).Chunk(10).Select(lines => Wrap("AUTHOR.log:LINE", lines.Take(5)));

        var diagnosis = Diagnose(string.Join("\n--\n", matches));

        Assert.Contains("grep has left out parts of these logs", diagnosis.State?.Text);
    }

    [Fact]
    public void Two_processes_that_take_turns_are_noticed_behind_a_prefix()
    {
        var lines = Interleaved("sequences/redis-two-cut-off-primaries-are-taken-over")
            .Select(line => (line.Author == "n5" ? "n1" : line.Author, line.Text));

        var diagnosis = Diagnose(Wrap("AUTHOR | LINE", lines));

        Assert.Contains(diagnosis.Notes, note => note.Contains("take turns", StringComparison.Ordinal));
    }

    private static IEnumerable<(string Author, string Text)> Interleaved(string log) => LogSamples.LinesOf(log)
        .OrderBy(line => Regex.Match(line.Text, @"\d\d:\d\d:\d\d\.\d+").Value, StringComparer.Ordinal);

    private static string Wrap(string form, IEnumerable<(string Author, string Text)> lines)
    {
        var header = form[..(form.IndexOf('\n') + 1)];
        return header + string.Concat(lines.Select(line => Regex.Replace(
            form[header.Length..], "AUTHOR|LINE|JSON|CSV", word => word.Value switch
            {
                "AUTHOR" => line.Author,
                "LINE" => line.Text,
                "JSON" => JsonSerializer.Serialize(line.Text),
                _ => $"\"{line.Text.Replace("\"", "\"\"", StringComparison.Ordinal)}\"",
            }) + "\n"));
    }

    private static ClusterDiagnosis Diagnose(string text)
    {
        var reader = new CollectedLogReader();
        reader.BeginFile("all.txt");
        foreach (var piece in text.Chunk(1_000))
        {
            reader.Append(piece);
        }

        return ClusterDiagnosis.Of(reader.Finish());
    }
}
