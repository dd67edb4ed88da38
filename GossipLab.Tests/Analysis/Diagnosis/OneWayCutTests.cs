using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Consul 1.7.3. A firewall drops all that arrives at c3 from 19:59:03 to 19:59:23, and later at c1.</summary>
public sealed class OneWayCutTests
{
    private const string InTurn = "consul-two-receive-nothing-in-turn";
    private const string OneWay = "was cut off in one direction: its messages arrived, but it received none.";

    [Fact]
    public void A_member_whose_accusations_are_refuted_can_send()
    {
        var diagnosis = Of(InTurn);

        var cuts = diagnosis.Incidents.Where(one => one.Title.EndsWith(OneWay)).Select(diagnosis.Describe);

        Assert.Equal(
            [
                "noticed at 19:59:04, until 19:59:25 at the latest, now over",
                "noticed at 20:00:05, still going on as of the last line at 20:00:27",
            ],
            cuts);
    }

    [Fact]
    public void The_accusations_of_a_later_cut_do_not_prolong_an_earlier_one()
    {
        var diagnosis = Diagnose(Regex.Replace(Read($"sequences/{InTurn}"), ".*Refuting a .*\n", ""));

        var ofFirst = diagnosis.Incidents.Where(one => one.Title.StartsWith("c3 ")).Select(diagnosis.Describe);

        Assert.Contains("until 19:59:25", Assert.Single(ofFirst));
    }

    [Fact]
    public void Logs_at_the_default_level_count_suspicions_but_do_not_tell_how_many_pings_failed()
    {
        var table = new AccusationTable(Of(InTurn).Log);

        Assert.Equal(new AccusationTotals(Suspected: 6, Suspects: 5, null, null), table.TotalsOf(0));
    }

    [Fact]
    public void One_side_of_a_partition_is_not_told_member_by_member() =>
        Assert.DoesNotContain(Diagnose(Read("partition")).Incidents, one => one.Title.EndsWith(OneWay));

    [Theory]
    [InlineData(InTurn)]
    [InlineData("consul-inbound-blocked")]
    public void It_is_not_simulated_as_a_complete_cut(string recording)
    {
        var diagnosis = Of(recording);
        var cut = diagnosis.Causes.First(cause => cause.Kind == FaultKind.Partition);

        Assert.Null(LogReplay.Build(diagnosis, cut, delay: TimeSpan.Zero));
    }

    // From 06:28:05 to 06:30:06, the firewall of c1 drops UDP and new connections. c1 joins again every few seconds.
    [Fact]
    public void A_join_over_its_own_connection_is_no_sign_of_a_repair()
    {
        var cut = Assert.Single(CopiedAt("consul-client-is-cut-off-in-one-direction", "06:30:06").Incidents);

        Assert.EndsWith("but no other gossip reaches it.", cut.Title);
    }

    [Fact]
    public void A_cut_in_one_direction_does_not_end_before_its_last_missed_answer()
    {
        var diagnosis = Of("consul-client-is-cut-off-in-one-direction");

        Assert.Contains("until 06:30:05 at the latest", diagnosis.Describe(Assert.Single(diagnosis.Incidents)));
    }
}
