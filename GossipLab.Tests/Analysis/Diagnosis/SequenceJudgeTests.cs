using System.Text.Json;
using GossipLab.Benchmarks.Sequences;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>The judge of the benchmark "sequences", on recordings of Consul.</summary>
public sealed class SequenceJudgeTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();
    private readonly StringWriter _output = new();

    public void Dispose()
    {
        _output.Dispose();
        _folder.Delete(recursive: true);
    }

    [Fact]
    public void The_judge_accepts_the_faults_that_were_played()
    {
        Judge(side: [0, 2], frozen: 2);

        Assert.DoesNotContain("consul-5 until-3 |", $"{_output}");
        Assert.Contains("2 of 2 faults have their cause.", $"{_output}");
    }

    [Fact]
    public void The_judge_rejects_other_sides_and_another_member()
    {
        Assert.False(Judge(side: [0, 1], frozen: 4));

        Assert.Contains("until-3 | no such fault: The network was divided", $"{_output}");
        Assert.Contains("until-3 | not Down: n3", $"{_output}");
        Assert.Contains("until-3 | not named at the end: 41:15 Freeze n5", $"{_output}");
    }

    [Fact]
    public void The_judge_rejects_a_start_after_which_the_member_was_back()
    {
        Judge("consul-tails-of-a-kill-soon-after-a-restart", hour: 10,
            [("Kill", [5], 41, 44), ("Start", [5], 41, 46), ("Kill", [5], 41, 59), ("End", [], 42, 1)], day: 30);

        Assert.Contains("until-3 | was back after 10:41:55: n6 is Down", $"{_output}");
    }

    [Fact]
    public void The_judge_rejects_a_time_before_the_fault()
    {
        Judge("consul-frozen-before-the-healing", hour: 11,
            [("Divide", [0, 2], 40, 58), ("Freeze", [2], 41, 15), ("Heal", [], 41, 41), ("End", [], 42, 30)]);

        Assert.Contains("until-3 | not noticed at 11:40:", $"{_output}");
    }

    [Fact]
    public void The_judge_rejects_a_fault_that_is_said_to_go_on_for_a_member_that_is_well()
    {
        Judge("consul-frozen-before-the-healing", hour: 11,
        [
            ("Divide", [0, 2], 40, 48), ("Freeze", [2], 41, 15), ("Resume", [2], 41, 20), ("End", [], 42, 30),
        ]);

        Assert.DoesNotContain("is over for", $"{_output}"); // It is still cut off.

        Judge("consul-frozen-before-the-healing", hour: 11,
            [("Freeze", [2], 41, 15), ("Resume", [2], 41, 20), ("End", [], 42, 30)]);

        Assert.Contains("until-2 | is over for n3", $"{_output}");
    }

    [Theory]
    [InlineData(4, false)]
    [InlineData(3, true)]
    public void The_judge_accepts_a_failed_join_only_of_a_member_without_contacts(int cutOff, bool isWrong)
    {
        Judge("consul-starts-without-sending", hour: 15,
        [
            ("Freeze", [4], 15, 43), ("Resume", [4], 16, 29), ("Kill", [4], 16, 57),
            ("DropOutgoing", [cutOff], 17, 13), ("Start", [4], 17, 49), ("Remove", [5], 18, 11), ("End", [], 19, 2),
        ]);

        Assert.Equal(isWrong, $"{_output}".Contains("no such fault: n5 cannot join", StringComparison.Ordinal));
    }

    [Fact]
    public void The_judge_rejects_the_leave_of_a_member_that_was_only_cut_off()
    {
        Judge("consul-killed-in-an-earlier-partition", hour: 12, [("Divide", [3], 9, 10), ("End", [], 12, 5)]);

        Assert.Contains("only-n1n2n3n5n6-until-1 | not Left: n4", $"{_output}");
    }

    private bool Judge(int[] side, int frozen) => Judge("consul-frozen-before-the-healing", hour: 11,
        [("Divide", side, 40, 48), ("Freeze", [frozen], 41, 15), ("Heal", [], 41, 41), ("End", [], 42, 30)]);

    // All lines count as written after the last fault, so that only the last excerpts have any.
    private bool Judge(
        string recording, int hour, (string Kind, int[] Members, int Minute, int Second)[] played, int day = 29)
    {
        var folder = _folder.CreateSubdirectory("consul-5").FullName;
        var logs = PartsOf($"sequences/{recording}").Select(part => part.Split('\n')[1..]).ToList();
        foreach (var (member, lines) in logs.Index())
        {
            File.WriteAllLines(Path.Combine(folder, $"n{member + 1}.log"), lines);
        }

        object Step(string kind, int[] members, int minute, int second) => new
        {
            Kind = kind,
            Members = members,
            At = new DateTime(2026, 12, day, hour, minute, second, DateTimeKind.Utc) - DateTime.MinValue,
            Lines = logs.Select(lines => kind == "End" ? lines.Length : 0),
        };

        var steps = played.Select(step => Step(step.Kind, step.Members, step.Minute, step.Second));
        File.WriteAllText(Path.Combine(folder, "steps.json"), JsonSerializer.Serialize(steps));
        return SequenceBenchmark.Judge(_folder.FullName, _output);
    }
}
