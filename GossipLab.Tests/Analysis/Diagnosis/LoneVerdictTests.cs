using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>UDP to client5 of Consul 1.7.3 is blocked, so it misses that server1 has woken up from a freeze.</summary>
public sealed class LoneVerdictTests
{
    private const string Disputed =
        "server1 had answered again, but client5 still took it for failed, which no other member confirmed.";

    private static readonly (string Author, string Text)[] Lines =
        LinesOf("sequences/consul-frozen-beside-blocked-udp");

    [Theory]
    [InlineData("client4 client5 server1 server2")]
    [InlineData("client4 client5")]
    [InlineData("client5")]
    public void A_verdict_after_an_answer_is_told_as_the_view_of_its_author(string authors) => Assert.EndsWith(
        $"{Disputed} Another incident was still seen at 17:15:57, involving client5.",
        Of(Lines.Where(line => authors.Split(' ').Contains(line.Author))).State?.Text);

    [Fact]
    public void A_freeze_is_over_although_one_member_misses_its_end() => Assert.NotNull(
        Assert.Single(Of(Lines).Causes, cause => cause.Kind == FaultKind.FrozenProcess).Period.Until);

    [Fact]
    public void A_new_suspicion_of_an_impaired_member_makes_nobody_down()
    {
        var diagnosis = Of(Lines.Select(line => line.Text.Contains("17:15:52.831Z", StringComparison.Ordinal)
            ? (line.Author, "2026-12-29T17:15:52.831Z [INFO] memberlist: Suspect server1 has failed, no acks received")
            : line));

        Assert.DoesNotContain(diagnosis.State!.Absent, one => one.Kind == Absence.Down);
        Assert.NotNull(Assert.Single(diagnosis.Causes, cause => cause.Kind == FaultKind.FrozenProcess).Period.Until);
    }

    [Fact]
    public void A_leave_that_results_from_a_verdict_is_no_shutdown()
    {
        var own = Lines.Where(line => line.Author == "client5");
        var diagnosis = Of(own.Where(line => !line.Text.Contains("17:15:52.831Z", StringComparison.Ordinal)));

        Assert.Contains("server1 was taken for failed and removed", diagnosis.State?.Text);
    }

    private static ClusterDiagnosis Of(IEnumerable<(string Author, string Text)> lines) => Diagnose(
        lines.GroupBy(line => line.Author, line => line.Text)
            .Select(log => $"==> {log.Key} <==\n{string.Join('\n', log)}\n"));
}
