using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// Consul 1.7.3 with three zones, each with one server and 19 clients. The zone of n3 is cut off, then ten clients are
/// killed and return, eight leave, and at last the zone of n3 loses its power.
/// </summary>
public sealed class ZoneFailureTests
{
    private const string OfServers = "consul-logs-of-the-servers-of-three-zones";

    [Fact]
    public void Clients_that_fail_together_are_one_incident_and_come_first()
    {
        var incidents = Of(OfServers).OngoingFirst;

        Assert.StartsWith("19 members were listed as failed by n1 and n2 between 20:35:23 and", incidents[0].Title);
        Assert.Single(incidents, one => one.Members.Count == 10 && one.Period.Until is not null);
    }

    [Fact]
    public void A_long_list_of_members_names_its_servers() => Assert.Contains(
        Of(OfServers).Causes, cause => cause.Title.StartsWith("The network was divided: n3, ", StringComparison.Ordinal)
            && cause.Title.Contains("on one side, n1, n2, ", StringComparison.Ordinal));

    [Fact]
    public void The_headline_gives_one_time_for_many_members() => Assert.Contains(
        "c3-7 and 12 others are listed as failed (the first noticed at 20:35:17)", Of(OfServers).State!.Headline);

    // The log of c1-2 has only the first loss of that zone, and the others have many later lines.
    [Fact]
    public void A_zone_that_is_lost_twice_is_no_sign_of_a_changed_clock() => Assert.DoesNotContain(
        Of("consul-logs-of-four-clients-of-three-zones").Notes,
        note => note.Contains("clock", StringComparison.Ordinal));
}
