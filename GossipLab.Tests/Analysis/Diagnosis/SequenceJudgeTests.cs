using System.Text.Json;
using GossipLab.Benchmarks.Sequences;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>The judge of the benchmark "sequences", on a recording in which n3 froze during a partition.</summary>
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

        Assert.DoesNotContain("until-3 |", $"{_output}");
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

    // All lines count as written after the last fault, so that only the last excerpts have any.
    private bool Judge(int[] side, int frozen)
    {
        var folder = _folder.CreateSubdirectory("consul-5").FullName;
        var logs = PartsOf("sequences/consul-frozen-before-the-healing").Select(part => part.Split('\n')[1..]).ToList();
        foreach (var (member, lines) in logs.Index())
        {
            File.WriteAllLines(Path.Combine(folder, $"n{member + 1}.log"), lines);
        }

        object Step(string kind, int[] members, int minute, int second) => new
        {
            Kind = kind,
            Members = members,
            At = new DateTime(2026, 12, 29, 11, minute, second, DateTimeKind.Utc) - DateTime.MinValue,
            Lines = logs.Select(lines => kind == "End" ? lines.Length : 0),
        };

        object[] steps =
        [
            Step("Divide", side, 40, 48), Step("Freeze", [frozen], 41, 15), Step("Heal", [], 41, 41),
            Step("End", [], 42, 30),
        ];
        File.WriteAllText(Path.Combine(folder, "steps.json"), JsonSerializer.Serialize(steps));
        return SequenceBenchmark.Judge(_folder.FullName, _output);
    }
}
