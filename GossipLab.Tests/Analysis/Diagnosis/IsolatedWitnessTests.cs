using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>A member of Consul 1.7.3 that is cut off lists healthy members as failed, and keeps doing so.</summary>
public sealed class IsolatedWitnessTests
{
    [Fact]
    public void Two_unplugged_members_are_named_before_each_has_probed_all_others() => Assert.Equal(
        ["n5 was cut off from all others.", "n1 was cut off from all others."],
        Of("consul-two-are-just-isolated").Incidents.Select(incident => incident.Title));

    [Fact]
    public void A_member_is_back_although_one_that_stays_cut_off_still_misses_it()
    {
        var diagnosis = Of("consul-one-of-two-isolated-returns");

        Assert.DoesNotContain("n1", diagnosis.State?.Headline);
        Assert.Equal([IncidentStatus.Ongoing, IncidentStatus.Over], diagnosis.Incidents.Select(StatusOf));
    }

    [Fact]
    public void A_return_that_a_running_member_has_not_seen_does_not_end_the_incident()
    {
        var incidents = Of("consul-tails-with-a-removal-across-a-cut").Incidents;

        var incident = Assert.Single(incidents, one => one.Title.StartsWith("n2 was listed"));

        Assert.Equal(IncidentStatus.Unknown, StatusOf(incident));
        Assert.Contains("no known line of n1 does", incident.Title);
    }

    [Theory]
    [InlineData("consul-logs-begin-as-an-isolated-server-wakes", "n2")]
    [InlineData("consul-tails-seconds-after-a-cut", "n6")]
    public void A_quiet_member_across_a_cut_is_not_down(string recording, string name)
    {
        var diagnosis = Of(recording);

        Assert.NotNull(diagnosis.State);
        Assert.DoesNotContain(
            diagnosis.State.Absent, one => one.Kind == Absence.Down && diagnosis.Log.Members[one.Member].Name == name);
    }

    [Theory]
    [InlineData("consul-cut-off-server-is-never-suspected", "divided: n3 on one side")]
    [InlineData("consul-tails-of-a-restart-beside-a-cut", "divided: n2 and n5 on one side")]
    public void Sides_do_not_contradict_the_verdicts_of_their_members(string recording, string wrongSide) =>
        Assert.DoesNotContain(Of(recording).Causes, cause => cause.Title.Contains(wrongSide));

    [Fact]
    public void A_server_that_freezes_beside_its_only_witness_is_drawn_as_failed()
    {
        var diagnosis = Of("consul-server-freezes-after-a-restart-in-a-cut");

        var bars = OutageBar.Of(diagnosis).Where(bar => diagnosis.Log.Members[bar.Member].Name == "n3");

        Assert.Contains(bars, bar => bar.Kind == OutageBarKind.Failed && bar.To == diagnosis.State?.At);
    }

    [Fact]
    public void A_server_without_a_log_can_have_led_until_its_own_side_missed_it() => Assert.EndsWith(
        "21:35:30",
        IncidentPeriod.Write(Of("consul-server-without-a-log-leads-behind-a-cut").TimesWithoutLeader[^1].From));

    [Fact]
    public void Of_two_halves_the_one_without_most_servers_is_not_reached() => Assert.Matches(
        @", n3, n5 and n6 are not reached \(noticed between \S+ and \S+\)\.$",
        Of("consul-leader-is-in-the-weaker-half").State?.Headline);

    [Fact]
    public void A_verdict_at_the_return_of_an_isolated_member_is_not_drawn_as_a_failure() => Assert.DoesNotContain(
        OutageBar.Of(Of("consul-one-of-two-isolated-returns")), bar => bar.Kind == OutageBarKind.Failed);

    [Fact]
    public void The_logs_of_the_servers_show_a_reserved_name_and_a_return_with_another_key()
    {
        var diagnosis = Of("consul-servers-refuse-two-clients");

        Assert.Contains("The servers refused to register n5", diagnosis.Summary);
        Assert.Contains("the address of n4 has used another key", diagnosis.State?.Headline);
    }

    [Fact]
    public void The_survivors_tell_which_server_restores_the_quorum() =>
        Assert.Contains("bring back n2 first", Of("consul-survivors-of-a-removal-and-a-shutdown").State?.Text);

    [Fact]
    public void A_replica_shows_the_end_of_its_primary_behind_a_cut() => Assert.Contains(
        "Its replica was refused from 02:21:05 on", Of("valkey-primary-of-a-cut-off-shard-ends").OngoingFirst[0].Title);

    private static IncidentStatus StatusOf(LikelyCause incident) => incident.Period.Status;
}
