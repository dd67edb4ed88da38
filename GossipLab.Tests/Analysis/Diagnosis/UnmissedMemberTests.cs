using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Members that are down while nobody can miss them. Consul 1.7.3, with three servers.</summary>
public sealed class UnmissedMemberTests
{
    [Fact]
    public void A_client_that_ends_before_it_has_joined_is_named_at_the_end()
    {
        var state = Of("consul-client-ends-before-its-join").State;

        Assert.EndsWith("c1 has started, but has not joined (since 20:48:36).", state?.Headline);
        Assert.StartsWith("c1 wrote nothing after 20:48:40, and may have ended or given up.", state?.Details);
    }

    [Fact]
    public void A_log_that_ends_early_has_a_gap_until_the_end()
    {
        var diagnosis = Of("consul-client-ends-before-its-join");

        var gap = Assert.Single(diagnosis.Activities[diagnosis.State!.Absent[0].Member].Gaps);

        Assert.Equal(diagnosis.State.At, gap.To);
    }

    // c1 and c3 write "started state syncer" after their failed attempt, and c2 writes it before.
    [Fact]
    public void A_failed_join_counts_whether_the_start_is_reported_before_or_after_it() => Assert.StartsWith(
        "No fault was found, but c1, c2 and c3 have not joined yet",
        Of("consul-clients-start-before-the-servers").Summary);

    [Fact]
    public void Members_with_the_same_failed_attempts_share_one_note() => Assert.StartsWith("c2 and c3 could not join",
        Assert.Single(Of("consul-client-ends-before-its-join").Notes, note => note.Contains("could not join")));

    [Fact]
    public void A_start_in_the_same_second_does_not_give_a_member_the_outage_of_another()
    {
        var titles = Of("consul-two-start-in-the-same-second").Incidents.Select(one => one.Title).ToList();

        Assert.Contains("s2 restarted after a hang, with no shutdown in the logs: a crash or a kill.", titles);
        Assert.Contains(titles, title => title.StartsWith("c1 restarted") && title.EndsWith("down since 20:48:40."));
    }

    [Fact]
    public void An_end_of_all_members_is_one_incident_that_lasts_until_the_last_start()
    {
        var diagnosis = Of("consul-all-are-killed-and-two-start-late");

        var crash = Assert.Single(diagnosis.Incidents, one => one.Title.Contains("no shutdown in the logs"));

        Assert.Equal("since 19:54:42 at the latest, until 19:55:22, now over", diagnosis.Describe(crash));
        Assert.EndsWith("started again: c1, s1 and s2 at 19:54:42; c3 and s3 at 19:55:22.", crash.Title);
    }

    [Theory]
    [InlineData("deployments/alertmanager-info-rolling-crashes")]
    [InlineData("sequences/redis-takeover-then-rolling-restart")]
    public void Restarts_in_turn_are_no_end_of_all(string log) =>
        Assert.DoesNotContain(Diagnose(Read(log)).Interruptions, one => one.Text.Contains("all may have"));

    [Theory]
    [InlineData(599.94, "599.9 s")]
    [InlineData(754, "12 min 34 s")]
    [InlineData(93_900, "26 h 5 min")]
    [InlineData(270_000, "3 days 3 h")]
    public void Long_durations_have_larger_units(double seconds, string text) =>
        Assert.Equal(text, LogFacts.Duration(TimeSpan.FromSeconds(seconds)));

    [Fact]
    public void A_server_that_fails_to_start_after_a_power_failure_is_down()
    {
        var diagnosis = Of("consul-damaged-raft-after-a-power-failure");

        Assert.Contains("s3 is down", diagnosis.State?.Headline);
        Assert.Contains("Failed to start Raft: invalid database", diagnosis.OngoingFirst[0].Advice);
    }
}
