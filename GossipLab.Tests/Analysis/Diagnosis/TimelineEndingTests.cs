using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Logs fall silent after a recovery, so a bar at their end need not last. From Consul 1.7.3.</summary>
public sealed class TimelineEndingTests
{
    // web1 is killed and s2 frozen at 09:37:37. s2 continues at 09:38:27, and web1 is started at 09:39:02.
    private const string Recording = "consul-logs-end-with-a-return";

    [Theory]
    [InlineData("09:38:20", "s2", TimelineEnding.Lasting)]
    [InlineData("09:39:00", "s2", TimelineEnding.Over)]
    [InlineData("09:39:00", "web1", TimelineEnding.Lasting)]
    [InlineData("09:40:00", "web1", TimelineEnding.Over)]
    [InlineData("09:40:00", "db1", TimelineEnding.Unknown)]
    public void A_member_that_is_back_is_told_from_one_that_is_down(string copied, string name, TimelineEnding end) =>
        Assert.Equal(end, EndingOf(CopiedAt(Recording, copied), name));

    [Theory]
    [InlineData("consul-rotated-with-verdicts-of-one-side", "n1")]
    [InlineData("consul-larger-side-is-killed-before-the-repair", "n5")]
    [InlineData("consul-filtered-after-two-cuts", "n2")]
    public void A_state_that_the_logs_do_not_prove_gets_no_mark(string recording, string name) =>
        Assert.Equal(TimelineEnding.Unknown, EndingOf(Of(recording), name));

    [Fact]
    public void A_leader_that_is_still_missed_is_marked_so() =>
        Assert.Equal(TimelineEnding.Lasting, TimelineEndings.OfMisses(Of("consul-clients-hear-of-an-old-election")));

    [Fact]
    public void A_member_whose_port_is_blocked_has_a_bar_and_no_check_mark()
    {
        var diagnosis = Diagnose(Read("consul-udp-blocked"));

        var bar = Assert.Single(OutageBar.Of(diagnosis), one => one.Kind == OutageBarKind.Impaired);
        Assert.NotEqual(TimelineEnding.Over, EndingOf(diagnosis, diagnosis.Log.Members[bar.Member].Name));
    }

    [Fact]
    public void A_leader_is_unknown_while_the_logs_of_all_servers_have_ended() =>
        Assert.NotNull(TimelineEndings.FindUnprovedVacancy(Of("consul-all-servers-killed-after-other-faults")));

    [Fact]
    public void A_block_is_drawn_only_until_its_last_sign_if_the_repair_shows_late()
    {
        var bars = OutageBar.Of(Of("consul-all-servers-are-killed-and-started"));

        var end = bars.Where(bar => bar.Kind == OutageBarKind.Impaired).Max(bar => bar.To);
        Assert.Contains("10:09:", $"{end}");
    }

    // n4 loses half of its packets, and the last line is its third refutation.
    [Theory]
    [InlineData("n1", "n2", "n3", "n4", "n5")]
    [InlineData("n1", "n4")]
    public void A_member_that_is_suspected_again_and_again_gets_no_check_mark(params string[] logs)
    {
        var lines = LinesOf("sequences/consul-packet-loss-after-a-repaired-link");

        var diagnosis = Diagnose(TextOf(lines.Where(line => logs.Contains(line.Author))));

        Assert.Equal(TimelineEnding.Unknown, EndingOf(diagnosis, "n4"));
    }

    // Its freeze is over. Then the servers restart without their data and forget it, so that it knows none.
    [Fact]
    public void A_member_whose_requests_still_fail_gets_no_check_mark() =>
        Assert.Equal(TimelineEnding.Unknown, EndingOf(Of("consul-client-is-forgotten-by-wiped-servers"), "n4"));

    private static TimelineEnding EndingOf(ClusterDiagnosis diagnosis, string name)
    {
        var member = diagnosis.Log.Members.Index().Single(one => one.Item.Name == name).Index;
        OutageBar[] bars = [.. OutageBar.Of(diagnosis).Where(bar => bar.Member == member)];
        return TimelineEndings.OfMember(diagnosis, member, bars);
    }
}
