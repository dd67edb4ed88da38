using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>A claim about the end of the logs needs a witness that runs then.</summary>
public sealed class WitnessTests
{
    [Fact]
    public void A_flag_is_dated_to_the_last_line_of_its_witness_and_a_later_line_of_its_member_is_told()
    {
        var diagnosis = Of("redis-pair-with-an-ended-witness");

        Assert.Contains("the logs do not tell the state of r1: it was flagged as failed as of 11:09:08, the end of the "
            + "log of r2, but ran at 11:09:43", diagnosis.State?.Headline);
        Assert.DoesNotContain(diagnosis.Incidents, incident => incident.Period.Status == IncidentStatus.Ongoing);
    }

    [Fact]
    public void A_refusing_address_is_not_tied_to_a_node_that_only_ended_logs_name()
    {
        var diagnosis = Of("redis-tails-with-ended-witnesses");

        Assert.Contains("the logs do not tell the state of 81a20411", diagnosis.State?.Headline);
        Assert.DoesNotContain("can belong to", diagnosis.State?.Text);
        var flag = diagnosis.Incidents.Last(incident => incident.Title.StartsWith("81a20411"));
        Assert.Contains("last seen at 11:09:08", diagnosis.Describe(flag));
    }

    [Fact]
    public void A_member_that_misses_only_its_silent_witness_is_not_called_unreached() =>
        Assert.Contains("do not tell the state of n2", Of("consul-pair-with-a-frozen-witness").State?.Headline);

    [Fact]
    public void The_probes_of_a_witness_that_loses_two_members_at_once_do_not_rule_out_a_freeze() =>
        Assert.DoesNotMatch("probably stopped|while cut off", Of("consul-pair-with-a-freeze-behind-a-cut").Summary);

    [Fact]
    public void One_quiet_log_of_two_does_not_explain_a_lost_majority() =>
        Assert.DoesNotContain("n1 stopped", Of("valkey-pair-with-a-quiet-majority").Summary);

    [Fact]
    public void A_late_report_of_an_election_does_not_hide_the_next_time_without_a_leader() =>
        Assert.Contains(Of("consul-late-news-of-the-same-leader").Interruptions,
            one => one.Text.StartsWith("The cluster had no leader for at least 35.3 s"));

    [Fact]
    public void A_leader_that_has_ended_is_named_with_its_new_start() =>
        Assert.Contains(Of("consul-leader-back-without-an-election").Interruptions,
            one => one.Text.Contains("was started again at 11:14:23"));

    [Fact]
    public void Refusals_up_to_the_verdict_show_the_end_of_a_primary_that_already_refused_commands() =>
        Assert.Contains(Of("redis-primary-killed-while-it-refuses-commands").Causes,
            cause => cause.Title.StartsWith("r3 stopped"));

    [Fact]
    public void The_summary_does_not_point_to_an_old_failure_while_the_leader_is_missing() =>
        Assert.DoesNotContain("s1 was declared failed", Of("consul-tails-after-a-power-failure").Summary);

    [Fact]
    public void The_incident_of_a_removed_member_is_dated_to_its_witness()
    {
        var diagnosis = Diagnose("""
            ==> n1 <==
            2026-12-29T15:00:00.000Z [INFO]  agent.server.serf.lan: serf: EventMemberJoin: n3 10.0.0.3
            2026-12-29T15:00:20.000Z [INFO]  agent.server.serf.lan: serf: EventMemberFailed: n3 10.0.0.3
            2026-12-29T15:00:26.000Z [INFO]  agent.server.serf.lan: serf: EventMemberLeave (forced): n3 10.0.0.3
            ==> n2 <==
            2026-12-29T15:05:00.000Z [INFO]  agent.server.serf.lan: serf: EventMemberJoin: n4 10.0.0.4

            """);

        Assert.Contains("last seen at 15:00:26", diagnosis.Describe(Assert.Single(diagnosis.Incidents)));
    }
}
