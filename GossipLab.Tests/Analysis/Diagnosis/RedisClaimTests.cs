using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Returns, ends and durations in logs of Redis and Valkey say no more than the lines show.</summary>
public sealed class RedisClaimTests
{
    private const string LateVerdict = "sequences/redis-late-verdict-after-a-cut-link";

    // The timeout is 30 s. r1 and r2 are frozen, r1 wakes up, and the logs end 24 s later.
    [Fact]
    public void A_majority_does_not_show_the_return_of_two_silent_primaries()
    {
        var diagnosis = Of("redis-one-of-two-frozen-wakes-up");

        Assert.Contains("at least one of r1 and r2 runs again", diagnosis.State?.Headline);
        Assert.Equal([IncidentStatus.Unknown, IncidentStatus.Unknown], diagnosis.Incidents.Select(StatusOf));
    }

    // The failover at 12:18:55 has lost nothing: the old primary continues without a new copy.
    [Fact]
    public void A_node_that_restarted_after_a_lost_majority_was_back() => Assert.EndsWith(
        "r2 is down (since 12:19:08). "
            + "Data may have been lost at about 12:18:03 and 12:18:25. "
            + "One or more shards lost all their keys, if they had any.",
        Of("valkey-shutdown-after-a-restart").State?.Headline);

    // A shard is down until 13:42:01. r4 is frozen from 13:41:35 to 13:42:23.
    [Fact]
    public void A_node_that_freezes_during_a_refusal_does_not_prolong_it() => Assert.Collection(
        Of("redis-frozen-while-it-refuses-commands").Interruptions,
        one => Assert.Contains("r2, r3 and r6 could not serve commands for 33.1 s", one.Text),
        one => Assert.Equal(
            "r4 began to refuse commands at 13:41:28, and served again at 13:42:23. It was missed at 13:41:51, so it "
                + "may have been cut off, or have stood still, for a part of that time.",
            one.Text));

    // r3 wakes up at 10:33:26. r5 gets the old verdict of r1 at 10:33:28, and clears it at 10:33:35.
    [Fact]
    public void A_late_verdict_does_not_move_the_end_of_a_freeze() => Assert.Contains(
        "until 10:33:26, now over",
        $"{Diagnose(Read(LateVerdict)).Causes.Single(one => one.Kind == FaultKind.FrozenProcess).Period}");

    [Fact]
    public void A_late_verdict_is_only_a_flag_while_it_is_held()
    {
        var lines = Read(LateVerdict).Split('\n').Where(line => !line.Contains(" 10:33:35."));

        Assert.Contains("r3 runs, but is still flagged", Diagnose(string.Join('\n', lines)).State?.Headline);
    }

    // The node is frozen twice. One log has the first verdict, and the other the second return.
    [Fact]
    public void A_return_after_a_time_without_logs_is_only_a_bound()
    {
        var incident = Assert.Single(Of("redis-two-freezes-with-a-gap").Incidents);

        Assert.Contains("until 13:45:12 at the latest", $"{incident.Period}");
        Assert.Contains("for an unknown time", incident.Title);
    }

    [Fact]
    public void The_lines_of_a_lost_majority_belong_to_the_incidents_of_the_missing_nodes() =>
        Assert.DoesNotContain(Of("redis-restart-then-lost-majority").Notes, note => note.Contains("unexplained"));

    // n2 is killed, and n1 20 s later. The others refuse commands 36 s after the first kill, without a verdict.
    [Fact]
    public void A_lost_majority_is_no_late_flag_that_points_to_a_firewall() => Assert.DoesNotContain(
        Of("redis-second-crash-delays-a-verdict").Causes, one => one.Title.Contains("firewall"));

    // n4 restarts with a wrong cluster-announce-ip, is flagged 80 s later, and goes on to replicate.
    [Fact]
    public void A_flagged_replica_that_writes_on_is_not_reached_at_its_new_address() => Assert.Contains(
        Of("redis-replica-with-a-wrong-address-is-flagged").Causes,
        one => one.Title == "n4 runs, but it announces 10.61.0.99:6379, where the others do not reach it.");

    private static IncidentStatus StatusOf(LikelyCause incident) => incident.Period.Status;
}
