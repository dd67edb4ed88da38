using GossipLab.Analysis.Diagnosis;
using GossipLab.Benchmarks;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// The logs in Assets/logs were written by real agents, except for those in the folder reports, which imitate the
/// situations of bug reports.
/// </summary>
public sealed class RecordedLogTests
{
    public static TheoryData<string, string> Logs =>
        [.. RecordedLog.All().Select(log => (log.Name, log.Expected))];

    [Theory]
    [MemberData(nameof(Logs))]
    public void The_true_cause_is_named_first(string name, string expected)
    {
        var diagnosis = new RecordedLog(name, expected).Diagnose();

        Assert.Equal(expected, RecordedLog.NameOf(diagnosis));
        Assert.All(diagnosis.Causes, cause => Assert.Contains(cause.For, evidence => evidence.Lines.Count > 0));
    }

    [Fact]
    public void The_settings_in_the_first_line_of_Docker_are_never_cited()
    {
        var log = LogSamples.Diagnose(LogSamples.Read("deployments/docker-info-rolling-crashes")).Log;

        Assert.Contains(log.Texts, text => text.Contains("New memberlist node", StringComparison.Ordinal));
        Assert.DoesNotContain(log.Texts, text => text.Contains("Keys", StringComparison.Ordinal));
    }

    [Fact]
    public void One_witness_cannot_tell_a_single_freeze_from_overload() => Assert.Equal(DiagnosisVerdict.Unclear,
        LogSamples.Diagnose(LogSamples.PartsOf("deployments/docker-debug-frozen")[0]).Verdict);

    [Fact]
    public void Packets_of_other_clusters_do_not_hide_the_cause_at_their_receiver()
    {
        const string Stray = "2026/12/24 13:06:40 [ERR] memberlist: Decrypt packet failed: No installed keys could "
            + "decrypt the message from=192.0.2.";
        var reader = new ClusterLogReader();

        reader.Append(File.ReadAllText(Path.Combine(RecordedLog.Folder, "starved-member.log"))
            .Replace("==> n4 <==", $"==> n4 <==\n{Stray}1:7946\n{Stray}2:7946", StringComparison.Ordinal));

        Assert.Equal("OverloadedMember n4", RecordedLog.NameOf(ClusterDiagnosis.Of(reader.Finish())));
    }
}
