using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>What the timeline says without the text of the answer. Recordings of Consul 1.7.3.</summary>
public sealed class OutageBarTests
{
    // n2 and n5 are cut off at 22:42:27. n1 is frozen from 22:42:37 to 22:43:09.
    private const string CutAndFreeze = "consul-server-freezes-seconds-after-a-cut";

    [Fact]
    public void Only_the_smaller_side_of_a_partition_is_cut_off() =>
        Assert.Equal(["n2", "n5"], NamesWith(Of(CutAndFreeze), OutageBarKind.CutOff));

    [Fact]
    public void Both_halves_of_a_partition_are_cut_off_if_no_line_shows_the_servers()
    {
        var text = GossipOfHalves().Replace("agent.server.", "agent.").Replace("agent.client.", "agent.");

        Assert.Equal(["n1", "n2", "n3", "n4", "n5", "n6"], NamesWith(Diagnose(text), OutageBarKind.CutOff));
    }

    [Fact]
    public void The_name_of_the_logger_shows_which_half_lacks_the_majority_of_the_servers() => Assert.Equal(
        NamesWith(Of("consul-is-divided-into-halves"), OutageBarKind.CutOff),
        NamesWith(Diagnose(GossipOfHalves()), OutageBarKind.CutOff));

    [Fact]
    public void Members_that_left_or_have_not_rejoined_have_a_bar_although_nobody_accuses_them()
    {
        var diagnosis = Of("consul-leave-wrong-key-and-wrong-configuration");

        var lasting = OutageBar.Of(diagnosis)
            .Where(bar => bar.Kind == OutageBarKind.Away && bar.To == diagnosis.State!.At);

        Assert.Equal(["c1", "c2", "s2"], lasting.Select(bar => diagnosis.Log.Members[bar.Member].Name).Order());
    }

    [Theory]
    [InlineData("consul-clients-are-cut-off-from-two-servers")]
    [InlineData("consul-leader-is-killed-while-the-clients-are-cut-off")]
    public void The_side_without_most_servers_is_cut_off_however_large_it_is(string recording) =>
        Assert.Equal(["c1", "c2", "c3"], NamesWith(Of(recording), OutageBarKind.CutOff));

    [Fact]
    public void Three_zones_that_lose_each_other_are_one_partition_and_no_failures()
    {
        var diagnosis = Of("consul-is-divided-into-three-zones");

        Assert.Equal("The network was divided into 3 sides: c1 and s1; c2 and s2; c3 and s3.", diagnosis.Summary);
        Assert.Empty(NamesWith(diagnosis, OutageBarKind.Failed));
    }

    [Fact]
    public void A_member_of_the_larger_side_is_drawn_as_failed_only_while_its_own_side_lists_it_so()
    {
        var diagnosis = Of(CutAndFreeze);

        var bar = Assert.Single(OutageBar.Of(diagnosis), one => one.Kind == OutageBarKind.Failed);

        Assert.Equal("n1", diagnosis.Log.Members[bar.Member].Name);
        Assert.Equal("22:43:09", diagnosis.Log.Times.Write(bar.To));
    }

    [Fact]
    public void That_bar_has_an_incident_of_its_own()
    {
        var incident = Assert.Single(Of(CutAndFreeze).Others);

        Assert.StartsWith("During the partition, n1 was also listed as failed on its own side.", incident.Title);
        Assert.Equal(IncidentStatus.Over, incident.Period.Status);
    }

    [Fact]
    public void The_bars_of_the_larger_side_last_as_long_as_the_partition()
    {
        var diagnosis = Of(CutAndFreeze);

        var ends = OutageBar.Of(diagnosis).Where(bar => bar.Kind == OutageBarKind.MissedByImpaired)
            .GroupBy(bar => bar.Member).Select(own => own.Max(bar => bar.To));

        Assert.Equal(Enumerable.Repeat(diagnosis.State!.At, 4), ends);
    }

    [Fact]
    public void Without_a_cause_the_verdicts_of_members_that_most_others_miss_are_not_drawn_as_failures()
    {
        var diagnosis = Of("consul-cut-off-pair-without-the-start") with { Causes = [] };

        Assert.Equal(["n1", "n4"], NamesWith(diagnosis, OutageBarKind.Failed));
    }

    [Fact]
    public void A_suspicion_is_not_drawn_until_a_much_later_join()
    {
        // s2 is back from its restart at 02:36:45. The next server lists it at its own start, 18 s later.
        var suspicions = OutageBar.Of(Of("consul-rolling-restart-with-a-late-suspicion"))
            .Where(bar => bar.Kind == OutageBarKind.Suspected).ToList();

        Assert.NotEmpty(suspicions);
        Assert.All(suspicions, bar => Assert.InRange((bar.To - bar.From).TotalSeconds, 0, 10));
    }

    [Theory]
    [InlineData("consul-leader-restarts-beside-a-freeze", "noticed at 02:56:27, until 02:56:46, now over")]
    [InlineData("consul-is-divided-into-three-zones", "noticed at 01:56:35, still going on")]
    public void The_times_without_a_leader_are_known_apart_from_the_members(string recording, string period) =>
        Assert.Equal(period, Of(recording).TimesWithoutLeader[^1].ToString());

    [Fact]
    public void A_fault_of_the_WAN_pool_alone_is_not_drawn_as_a_failure()
    {
        var bars = OutageBar.Of(Of("consul-wan-blocked-then-repaired"));

        Assert.Equal([OutageBarKind.SecondPool], bars.Select(bar => bar.Kind).Distinct());
    }

    [Fact]
    public void The_bar_of_a_server_whose_port_of_the_second_pool_stays_blocked_reaches_the_end()
    {
        var diagnosis = Of("consul-wan-block-that-lasts");
        var blocked = Assert.Single(diagnosis.OngoingFirst[0].Affected);

        Assert.Equal(diagnosis.State?.At, OutageBar.Of(diagnosis).Last(bar => bar.Member == blocked).To);
    }

    [Fact]
    public void A_member_that_restarts_with_another_key_is_away_until_it_meets_one_with_that_key()
    {
        var diagnosis = Of("consul-new-key-by-restarts");

        var last = OutageBar.Of(diagnosis).Last(bar => diagnosis.Log.Members[bar.Member].Name == "n5");

        Assert.Equal(OutageBarKind.Away, last.Kind);
        Assert.Equal("between 03:41:34 and 03:43:04", diagnosis.Log.Times.Between(last.From, last.To));
    }

    // All servers are frozen. s1 is suspected from 01:54:15 on, and listed as failed only as it wakes up.
    [Fact]
    public void A_member_is_drawn_as_suspected_until_the_first_verdict()
    {
        var diagnosis = Of("consul-freezes-around-a-restart");

        var bars = OutageBar.Of(diagnosis).Where(bar => diagnosis.Log.Members[bar.Member].Name == "s1").ToList();

        Assert.Equal([OutageBarKind.Suspected, OutageBarKind.Failed], bars.Select(bar => bar.Kind));
        Assert.Equal("01:54:25", diagnosis.Log.Times.Write(bars[1].From));
    }

    private static IEnumerable<string> NamesWith(ClusterDiagnosis diagnosis, OutageBarKind kind) => OutageBar
        .Of(diagnosis).Where(bar => bar.Kind == kind).Select(bar => diagnosis.Log.Members[bar.Member].Name)
        .Distinct().Order(StringComparer.Ordinal);

    private static string GossipOfHalves() =>
        TextOf(LinesOf("sequences/consul-is-divided-into-halves").Where(line => line.Text.Contains(".lan: ")));
}
