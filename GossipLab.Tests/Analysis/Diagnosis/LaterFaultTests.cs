using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>A second fault does not change what is said of the first. Consul 1.7.3 and Redis 8.8.0.</summary>
public sealed class LaterFaultTests
{
    // The port of n1 is blocked at 19:21:34, and those of all servers at 19:22:02.
    private const string BlockedPorts = "consul-port-of-requests-is-blocked-at-one-then-all";

    // n4 is cut off at 19:21:34, and killed there. n5 is frozen at 19:23:00.
    [Fact]
    public void A_witness_that_freezes_later_still_dates_an_absence() => Assert.Contains(
        "missed since 19:21:41 by n5", Of("consul-tails-of-a-witness-that-freezes-later").State?.Headline);

    [Fact]
    public void Failed_requests_name_the_servers_of_each_agent() => Assert.StartsWith(
        "Requests of n3 to n1, and of n5 to n3 failed", Of(BlockedPorts).Interruptions[0].Text);

    [Fact]
    public void An_incident_says_so_if_a_request_to_another_server_dates_it() => Assert.Contains(
        TailsOf(BlockedPorts, 15).Incidents, one => one.Title.Contains("had gone to another server, 10.61.0.11:8300."));

    // n1 is killed, and then n2 is shut down.
    [Fact]
    public void Clients_show_a_lost_quorum_if_the_last_server_has_no_log() => Assert.StartsWith(
        "The servers have lost their quorum",
        Of("consul-lost-quorum-without-the-log-of-the-last-server").State?.Headline);

    [Fact]
    public void A_client_that_is_cut_off_shows_no_lost_quorum() =>
        Assert.DoesNotContain("quorum", Of("consul-one-log-of-each-side").State?.Headline);

    // n1 and n5 are cut off until 19:21:31, and n1 again from 19:21:48 on.
    [Fact]
    public void A_second_cut_of_a_primary_that_is_still_flagged_is_told()
    {
        var cut = Assert.Single(CopiedAt("redis-second-cut-while-still-flagged", "19:22:16").Incidents);

        Assert.Contains("n1 had the majority again at 19:21:44, and lost it once more at 19:22:05", cut.Title);
        Assert.DoesNotContain("may be repaired", cut.Title);
    }

    // n6 restarts with a wrong password and without keys. Then its primary n2 does so too.
    [Fact]
    public void An_empty_replica_is_not_offered_as_the_last_copy() => Assert.StartsWith(
        "Data is lost, unless", Assert.Single(Of("redis-empty-primary-with-an-empty-refused-replica").DataWarnings));
}
