using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Outages that a restart, a request or the fault of another member must not hide.</summary>
public sealed class HiddenOutageTests
{
    private const string Wiped = "sequences/redis-primary-wiped-at-once";

    [Fact]
    public void A_start_under_a_new_id_does_not_end_an_incident()
    {
        var diagnosis = Diagnose(Read(Wiped));

        Assert.Equal(IncidentStatus.Ongoing, Assert.Single(diagnosis.Incidents).Period.Status);
        Assert.Contains("redis-1 was started again, but may not have rejoined", diagnosis.State?.Text);
        Assert.Contains(diagnosis.Notes, note => note.Contains("noaddr"));
    }

    [Fact]
    public void A_node_with_a_new_id_is_back_when_it_serves()
    {
        const string Serves = "6132:M 29 Dec 2026 22:35:50.000 * Cluster state changed: ok\n";

        var diagnosis = Diagnose(Read(Wiped).Replace("==> redis-2", $"{Serves}==> redis-2"));

        Assert.EndsWith("22:35:50, now over", $"{Assert.Single(diagnosis.Incidents).Period}");
        Assert.Contains(diagnosis.Notes, note => note.Contains("noaddr"));
    }

    [Fact]
    public void A_new_id_is_noticed_in_logs_without_the_old_one()
    {
        var diagnosis = Diagnose(Between(Wiped, "22:35:32", "23"));

        Assert.NotEqual(DiagnosisVerdict.Healthy, diagnosis.Verdict);
        Assert.Contains("has started, but may not have joined", diagnosis.State?.Text);
    }

    [Theory]
    [InlineData("")]
    [InlineData("server")]
    public void A_dead_client_does_not_hide_a_block_between_all_servers(string authors)
    {
        var parts = Regex.Split(Read("sequences/consul-raft-blocked-beside-a-dead-client"), @"(?m)^(?===> \w+ <==)")
            .Where(part => part.StartsWith($"==> {authors}", StringComparison.Ordinal));

        var cause = Assert.Single(Diagnose(parts).Causes, one => one.Kind == FaultKind.BlockedRaft);

        Assert.Contains("between server1, server2 and server3", cause.Title);
    }

    [Fact]
    public void The_last_sign_of_a_block_does_not_move_back_when_a_client_dies()
    {
        string[] ends = ["22:29:50", "22:29:54", "22:29:57", "22:29:59", "22:30:01", "22:30:05", "22:30:14"];

        var times = ends.Select(end => Diagnose(Between("sequences/consul-raft-blocked-then-client-killed", "0", end)))
            .Select(one => one.Causes.Single(cause => cause.Kind == FaultKind.BlockedRaft).Period.LastSeen).ToList();

        Assert.Equal(times.Order(), times);
        Assert.True(times[^1] - times[0] > TimeSpan.FromSeconds(15));
    }

    [Theory]
    [InlineData("redis-forced-failover", "to redis-5 was forced")]
    [InlineData("redis-two-takeovers", "to redis-5 and redis-6 was forced")]
    public void A_forced_failover_can_lose_writes(string log, string expected) =>
        Assert.Contains(Diagnose(Read($"sequences/{log}")).Incidents, one => one.Title.Contains(expected));

    [Theory]
    [InlineData("redis-replicas-refused", "refuses connections")]
    [InlineData("redis-promoted-then-silent", "may be back already: a primary")]
    [InlineData("consul-servers-cannot-send", "are listed as failed by client4, client5 and client6")]
    [InlineData("consul-leave-beside-a-moved-client", "client5 has left")]
    public void The_state_at_the_end_uses_what_the_logs_show(string log, string expected) =>
        Assert.Contains(expected, Diagnose(Read($"sequences/{log}")).State?.Text);

    [Fact]
    public void Timeouts_of_Raft_are_told_if_the_logs_begin_too_late_for_a_cause() => Assert.Contains(
        Diagnose(Between("sequences/consul-raft-blocked-then-client-killed", "22:29:44", "23")).Notes,
        note => note.Contains("port of Raft that timed out"));

    [Fact]
    public void Refused_replicas_are_told_without_a_line_about_the_cluster() => Assert.Contains(
        "refuses connections", Diagnose(Between("sequences/redis-replicas-refused", "22:28:31", "23")).Summary);

    [Fact]
    public void A_server_that_was_removed_from_Raft_does_not_restore_the_majority() => Assert.Contains(
        Diagnose(Read("sequences/consul-wakes-outside-of-raft")).Notes,
        note => note.StartsWith("server2 was not among the voters", StringComparison.Ordinal));

    private static string Between(string log, string first, string end) => string.Join('\n',
        from line in Read(log).Split('\n')
        let start = line.IndexOf("22:", Math.Min(line.Length, 8), StringComparison.Ordinal)
        where line.StartsWith("==>", StringComparison.Ordinal) || (start >= 0
            && string.CompareOrdinal(line[start..], first) >= 0 && string.CompareOrdinal(line[start..], end) < 0)
        select line);
}
