using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Lines that planned work causes, and a fault too.</summary>
public sealed class PlannedWorkTests
{
    [Theory]
    [InlineData("redis-removed-and-shut-down", "A planned removal (del-node) causes these lines.")]
    [InlineData("consul-rolling-restart-seen-by-clients", "A planned restart causes these lines, and so does a fault.")]
    public void Planned_work_is_called_neither_a_problem_nor_healthy(string recording, string sentence)
    {
        // Without its lines as a replica, nothing shows that the removed node has changed its role.
        var lines = LinesOf($"sequences/{recording}")
            .Where(line => line.Author != "redis-5" || !line.Text.Contains(":S ", StringComparison.Ordinal));

        var diagnosis = Diagnose(TextOf(lines));

        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
        Assert.Contains(sentence, diagnosis.Summary, StringComparison.Ordinal);
        Assert.DoesNotContain("report problems", diagnosis.Summary, StringComparison.Ordinal);
    }
}
