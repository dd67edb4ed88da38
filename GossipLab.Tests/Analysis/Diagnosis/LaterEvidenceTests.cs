using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>A later line outranks what earlier ones suggest, also if it is in the log of another member.</summary>
public sealed class LaterEvidenceTests
{
    private const string Election = "consul-election-without-its-news";
    private const string Cut = "valkey-cut-off-while-it-refuses-commands";
    private const string Exit = "valkey-tails-with-a-final-exit";
    private const string Rolling = "consul-rolling-restart-with-rejected-votes";

    [Fact]
    public void An_election_in_another_log_ends_the_claim_that_a_server_has_no_leader()
    {
        var gap = Assert.Single(Of(Election).Interruptions, one => one.Text.StartsWith("s3 found no leader"));

        Assert.False(gap.IsOngoing);
        Assert.Contains("s2 knew a new one at 08:37:13", gap.Text);
    }

    [Fact]
    public void A_server_that_misses_the_leader_after_the_election_still_has_none()
    {
        const string Miss = "2026-12-30T08:37:24.000Z [WARN]  agent.server.raft: Election timeout reached\n";

        var diagnosis = Diagnose(Read($"sequences/{Election}").Replace("==> s4 <==", $"{Miss}==> s4 <=="));

        Assert.Contains(diagnosis.Interruptions, one => one.IsOngoing && one.Text.StartsWith("s3 found no leader"));
    }

    [Fact]
    public void A_node_that_already_refuses_commands_shows_a_cut_by_its_new_reason()
    {
        var diagnosis = Of(Cut);

        var cut = Assert.Single(diagnosis.Causes, cause => cause.Kind == FaultKind.Partition);
        Assert.StartsWith("r3 was running when it was cut off", cut.Title);
        Assert.Contains(diagnosis.Interruptions,
            one => one.Text.StartsWith(
                "The cluster was unavailable: r1, r2, r4 and r5 could not serve commands for 7.4 s"));
        Assert.Contains(diagnosis.Interruptions,
            one => one.Text.StartsWith("r3 began to refuse commands at 08:41:27"));
    }

    [Fact]
    public void A_second_restart_within_seconds_is_no_part_of_the_first() => Assert.Contains(Of(Cut).Causes,
        cause => cause.Title.EndsWith("started again: r1, r2, r3, r4 and r5 at 08:41:06; r6 at 08:41:29."));

    [Fact]
    public void A_log_that_ends_with_an_exit_is_that_of_a_node_that_was_shut_down() =>
        Assert.Contains("r6 has left or was shut down (noticed at 08:36:25)", Of(Exit).State?.Text);

    [Fact]
    public void An_exit_in_a_log_with_only_warnings_gets_a_reservation()
    {
        var diagnosis = Diagnose(Regex.Replace(Read($"sequences/{Exit}"), @"(?m)^2336:S .* \* .*\n", ""));

        Assert.DoesNotContain("shut down", diagnosis.State?.Text);
        Assert.Contains(diagnosis.Notes, note => note.StartsWith("r6 was shut down") && note.Contains("later start"));
    }

    [Fact]
    public void A_flag_does_not_outlast_a_restart_if_its_witnesses_can_be_those_that_refuse_connections()
    {
        var diagnosis = Of("redis-tails-with-a-restart-after-dead-witnesses");

        var flag = Assert.Single(diagnosis.Incidents, incident => incident.Title.StartsWith("r3 was flagged"));
        Assert.NotEqual(IncidentStatus.Ongoing, flag.Period.Status);
        Assert.DoesNotContain("r3", diagnosis.State?.Headline);
    }

    [Fact]
    public void The_old_id_of_a_replaced_node_does_not_hide_that_the_majority_is_back() =>
        Assert.Contains("at least one of r2, r3 and r5 runs", Of("redis-primaries-wake-up-after-a-new-id").State?.Text);

    [Fact]
    public void One_rejected_vote_in_each_election_is_no_lasting_warning() =>
        Assert.DoesNotContain("has written a warning", Of(Rolling).Summary);

    [Fact]
    public void Rejected_votes_between_elections_are_a_lasting_warning()
    {
        var text = Regex.Replace(Read($"sequences/{Rolling}"), @"(?m)^(.*T08:33:)19(.*rejecting.*\n)", "${1}18$2$0");

        Assert.Contains("has written a warning 3 times", Diagnose(text).Summary);
    }

    [Fact]
    public void A_lower_bound_of_nearly_zero_is_an_unknown_time()
    {
        const string Line = "2026-01-01T10:00:00.000Z [INFO]  agent.server.serf.lan: serf: EventMember";

        var diagnosis = Diagnose($"==> n1 <==\n{Line}Failed: n2 10.0.0.2\n{Line}Join: n2 10.0.0.2\n");

        Assert.Contains("for an unknown time", Assert.Single(diagnosis.Incidents).Title);
    }

    // c2 misses the leader a second before an election, and writes "Synced node info" 21 s later.
    [Fact]
    public void A_registration_ends_the_miss_of_a_leader() => Assert.DoesNotContain(
        Of("consul-clients-register-after-a-wipe").Interruptions, one => one.IsOngoing);
}
