using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>What a leave, a removal, an election and a takeover show, and what they do not.</summary>
public sealed class LeaveAndElectionTests
{
    // s1, s2 and c6 run behind a cut. s3 only suspects s2 when the majority removes it.
    private const string PlainLeave = "consul-plain-leave-behind-a-cut";

    // The port of Raft is blocked between all three servers from 08:06:51 to 08:07:58.
    private const string Block = "consul-election-after-a-block-of-raft";

    [Theory]
    [InlineData("s3")]
    [InlineData("s3 s1")]
    public void The_leave_of_a_suspected_member_can_be_its_removal(string authors) => Assert.Contains(
        "s2 has left, or has failed and was removed",
        Of(PlainLeave, (author, _) => authors.Contains(author)).State?.Text);

    [Fact]
    public void A_member_with_a_doubtful_leave_takes_part_in_a_partition()
    {
        var cut = Assert.Single(Of(PlainLeave).Causes, cause => cause.Kind == FaultKind.Partition);

        Assert.Contains("c6, s1 and s2 on one side", cut.Title);
    }

    [Fact]
    public void The_leave_of_a_member_that_nobody_missed_is_orderly() => Assert.Contains(
        "s2 has left or was shut down",
        Of(PlainLeave, (author, line) => author == "s3" && !line.Contains("Suspect s2")).State?.Text);

    [Fact]
    public void A_member_that_both_sides_remove_was_removed_at_the_first_time()
    {
        var diagnosis = Of("consul-removed-by-both-sides");

        var texts = diagnosis.Incidents.Select(one => one.Title).Append(diagnosis.State?.Text);
        Assert.Matches(@"removed (at|\(by) 08:08:52", string.Join(' ', texts));
        Assert.DoesNotMatch(@"removed (at|\(by) 08:09:56", string.Join(' ', texts));
    }

    [Fact]
    public void The_election_of_a_blocked_server_ends_the_block()
    {
        var diagnosis = Of(Block);

        var block = Assert.Single(diagnosis.Causes, cause => cause.Kind == FaultKind.BlockedRaft);
        Assert.Equal(IncidentStatus.Over, block.Period.Status);
        Assert.Contains("s1 was elected at 08:08:01", block.Title);
        Assert.All(diagnosis.Incidents, one => Assert.Equal(IncidentStatus.Over, one.Period.Status));
        Assert.DoesNotContain("still timed out", diagnosis.State?.Text);
    }

    [Theory]
    [InlineData("s1 s2 s3", "They include all servers")]
    [InlineData("s1 s2", "Unless a server whose log is missing")]
    public void A_missing_log_is_a_reservation_only_if_one_is_missing(string authors, string expected)
    {
        var diagnosis = Of(Block, (author, line) => authors.Contains(author) && !line.Contains("T08:08:"));

        Assert.Contains(diagnosis.Interruptions, one => one.Text.Contains(expected));
    }

    [Fact]
    public void A_takeover_is_no_part_of_a_later_rolling_restart()
    {
        var incidents = Of("redis-takeover-then-rolling-restart").Incidents;

        var takeover = Assert.Single(incidents, one => one.Kind == FaultKind.PlannedFailover);
        Assert.DoesNotContain("restart", takeover.Title);
        Assert.Equal(takeover.Period.From, takeover.Period.Until);
    }

    private static ClusterDiagnosis Of(string log) => Diagnose(Read($"sequences/{log}"));

    private static ClusterDiagnosis Of(string log, Func<string, string, bool> keeps) => Diagnose(
        from line in LinesOf($"sequences/{log}")
        where keeps(line.Author, line.Text)
        group line.Text by line.Author into own
        select $"==> {own.Key} <==\n{string.Join('\n', own)}\n");
}
