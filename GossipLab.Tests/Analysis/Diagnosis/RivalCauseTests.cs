using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Faults of Consul 1.7.3 whose lines look like those of another fault, or of none.</summary>
public sealed class RivalCauseTests
{
    private const string Join = "join-times-out-then-succeeds";

    [Fact]
    public void A_member_that_is_silent_by_chance_on_a_lossy_network_was_not_frozen()
    {
        var diagnosis = Diagnose(Of("heavy-loss"));

        Assert.Empty(diagnosis.Causes);
        Assert.Contains("loses many packets, or several machines are overloaded", diagnosis.Summary);
    }

    [Fact]
    public void An_address_that_all_others_cannot_send_to_is_not_their_fault()
    {
        var diagnosis = Diagnose(Of("address-without-route"));

        var cause = Assert.Single(diagnosis.Causes);
        Assert.Equal(FaultKind.WrongAddress, cause.Kind);
        Assert.Equal("client7", diagnosis.Log.Members[Assert.Single(cause.Members)].Name);
    }

    [Fact]
    public void One_sender_with_one_destination_gets_both_causes() => Assert.Equal(
        "server1 cannot send to 172.17.0.2, the address of client7. Either that address is wrong or gone, or the route "
            + "to it is missing or blocked.",
        Assert.Single(Diagnose(LogsOf("address-without-route", "server1", "client7")).Causes).Title);

    [Fact]
    public void An_old_election_that_one_member_learns_late_does_not_make_another_silent() =>
        Assert.Equal(Absence.NotRejoined, Assert.Single(Diagnose(BeforeTheJoin()).State!.Absent).Kind);

    [Fact]
    public void A_first_attempt_that_times_out_at_running_contacts_is_an_incident() =>
        Assert.StartsWith("client7 could not join", Assert.Single(Diagnose(BeforeTheJoin()).Incidents).Title);

    [Fact]
    public void A_join_that_failed_at_running_contacts_is_not_healthy_because_it_succeeded_later()
    {
        var diagnosis = Diagnose(Of(Join));

        Assert.Equal(DiagnosisVerdict.Unclear, diagnosis.Verdict);
        Assert.Equal("noticed at 18:32:38, until 18:32:53, now over", $"{Assert.Single(diagnosis.Incidents).Period}");
    }

    [Fact]
    public void Without_the_logs_of_the_contacts_a_late_join_is_a_note() => Assert.Contains(
        Diagnose(LogsOf(Join, "client7")).Notes, note => note.StartsWith("client7 could not join"));

    [Fact]
    public void A_fault_lasts_only_as_of_the_last_line()
    {
        var diagnosis = Diagnose(Of("same-id-restarted"));

        Assert.Equal("since 18:32:07 or earlier, still going on as of the last line at 18:32:42",
            diagnosis.Describe(diagnosis.Causes[0]));
        Assert.Contains(diagnosis.Notes, note => note.Contains("may be repaired by now"));
    }

    [Fact]
    public void A_member_is_not_rejected_for_having_its_own_id() =>
        Assert.Equal("client7 is rejected: it has the node id of client5.", Diagnose(Of("same-id-restarted")).Summary);

    [Fact]
    public void Failures_that_only_the_faulty_member_reports_may_be_real()
    {
        var log = Regex.Split(Of("frozen-beside-blocked-udp"), "(?m)^(?===> )").Where(part => part.Length > 0).ToList();

        Assert.Contains("The failure of server1 can be a result", DoubtsOf(Diagnose(log[1])));
        Assert.DoesNotContain("counts as a result", DoubtsOf(Diagnose(log)));
    }

    [Fact]
    public void A_short_freeze_beside_other_lost_probes_may_be_loss() => Assert.Contains(
        "14 seconds. A heavy loss of packets can cause", Diagnose(Of("frozen-beside-blocked-udp")).Summary);

    [Fact]
    public void A_process_that_accepted_a_connection_may_have_been_frozen_before_it_stopped()
    {
        const string Log = """
            2026-12-29T10:01:00Z [INFO] serf: EventMemberJoin: nX 10.0.0.X
            2026-12-29T10:01:00Z [INFO] serf: EventMemberJoin: n3 10.0.0.3
            2026-12-29T10:01:12Z [ERROR] memberlist: Failed fallback ping: read tcp 10.0.0.X:5->10.0.0.3:1: i/o timeout
            2026-12-29T10:01:12Z [INFO] memberlist: Suspect n3 has failed, no acks received
            2026-12-29T10:01:17Z [INFO] serf: EventMemberFailed: n3 10.0.0.3
            2026-12-29T10:01:33Z [ERROR] memberlist: Push/Pull with n3 failed: dial tcp 10.0.0.3:1: connection refused

            """;

        var diagnosis = Diagnose("12".Select(number => $"==> n{number} <==\n{Log.Replace('X', number)}"));

        Assert.Contains("may have been frozen first", DoubtsOf(diagnosis));
    }

    private static string DoubtsOf(ClusterDiagnosis diagnosis) =>
        string.Join(' ', diagnosis.Causes.SelectMany(cause => cause.Against).Select(doubt => doubt.Text));

    private static string Of(string recording) => Read($"sequences/consul-{recording}");

    private static string BeforeTheJoin() => Regex.Replace(Of(Join), @"(?m)^\S+T18:32:5.*\n", "");

    private static IEnumerable<string> LogsOf(string recording, params string[] members) =>
        Regex.Split(Of(recording), "(?m)^(?===> )").Where(part => members.Any(name => part.StartsWith($"==> {name}")));
}
