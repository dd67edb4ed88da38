using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>The last lines of each log, for every number of lines. They can begin within a restart.</summary>
public sealed class LogTailTests
{
    [Theory]
    [InlineData("consul-rolling-restart")]
    [InlineData("consul-power-loss")]
    [InlineData("consul-leader-killed-twice")]
    public void A_line_stays_with_the_member_after_which_its_file_is_named(string recording)
    {
        var lines = LinesOf($"sequences/{recording}").ToHashSet();
        foreach (var (count, diagnosis) in TailsOf(recording))
        {
            var log = diagnosis.Log;
            var quoted = log.Events.Where(found => found.Line >= 0)
                .Select(found => (log.Members[found.Author].Name, log.Texts[found.Line]));

            Assert.True(quoted.All(lines.Contains), $"{count} lines");
        }
    }

    [Theory]
    [InlineData("consul-rolling-restart")]
    [InlineData("consul-slow-shutdown")]
    public void No_tail_makes_a_crash_of_a_clean_restart(string recording) => Assert.All(TailsOf(recording), tail =>
        Assert.DoesNotMatch("a crash or a kill|a crash, a kill|without a shutdown", tail.Diagnosis.Summary));

    private static IEnumerable<(int Count, ClusterDiagnosis Diagnosis)> TailsOf(string recording)
    {
        var logs = LinesOf($"sequences/{recording}").ToLookup(line => line.Author, line => line.Text);
        return
            from count in Enumerable.Range(1, logs.Max(log => log.Count()))
            let tails = logs.Select(log => $"==> {log.Key} <==\n{string.Join('\n', log.TakeLast(count))}\n")
            select (count, Diagnose(tails));
    }
}
