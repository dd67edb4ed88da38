using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// Consul 1.7.3 with three zones, each with one server and 10 to 19 clients.
/// </summary>
public sealed class ZoneFailureTests
{
    // The zone of n3 is cut off, ten clients are killed and return, eight leave, and the zone of n3 loses its power.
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

    // n2 hears of the end of c1-2 before its intent, and lists it as failed. n1 and n3 see it leave.
    [Fact]
    public void A_leave_that_one_server_takes_for_a_failure_is_no_incident() => Assert.DoesNotContain(
        Of(OfServers).Incidents, one => one.Title.StartsWith("c1-2 ", StringComparison.Ordinal));

    // In the second recording, the block begins seconds after another fault.
    [Theory]
    [InlineData("consul-udp-is-blocked-for-a-zone", "noticed at 21:06:1")]
    [InlineData("consul-udp-is-blocked-for-a-zone-after-another-fault", "since 21:01:30 or earlier")]
    public void A_zone_without_UDP_is_named_and_not_withdrawn(string recording, string start)
    {
        var diagnosis = Of(recording).WithSimulation();
        var cause = diagnosis.Incidents[^1];

        Assert.StartsWith(start, diagnosis.Describe(cause));
        Assert.Equal(FaultKind.BlockedUdp, cause.Kind);
        Assert.Contains("while TCP is open: n3, c3-1, c3-2, c3-3, ", cause.Title);
    }

    // The zone of n3 loses 30 % of its packets on all ports.
    [Fact]
    public void A_server_that_has_trouble_in_both_pools_has_no_closed_port_of_the_WAN_pool() => Assert.DoesNotContain(
        Of("consul-zone-loses-packets").Causes, cause => cause.Kind == FaultKind.SecondPool);

    // Two zones lose their power. c1-1 runs on.
    [Fact]
    public void The_start_of_other_members_is_no_sign_that_their_witness_was_cut_off() => Assert.DoesNotContain(
        Of("consul-tails-after-two-zones-return").Incidents,
        one => one.Title.StartsWith("c1-1 alone listed", StringComparison.Ordinal));

    // Clients with a wrong key share the address of n2.
    [Fact]
    public void A_member_is_not_said_to_have_another_key_than_itself() => Assert.Contains(
        Of("consul-wrong-key-comes-from-a-shared-address").Causes,
        cause => cause.Title.Contains("another encryption key or label than n1 and n3", StringComparison.Ordinal));

    // These logs are generated. Even and odd members are divided, and each lists 20 of the others per second.
    [Fact]
    public void A_cut_of_thousands_of_members_is_one_incident_from_its_first_suspicion_on()
    {
        var diagnosis = Diagnose(string.Join('\n', Enumerable.Range(0, 6).SelectMany(LinesOf)));
        var cut = Assert.Single(diagnosis.Incidents);

        Assert.Equal(FaultKind.Partition, cut.Kind);
        Assert.Equal(1_000, cut.Members.Count);
        Assert.StartsWith("noticed at 12:05:00", diagnosis.Describe(cut));

        static IEnumerable<string> LinesOf(int author)
        {
            var all = Enumerable.Range(0, 2_000).OrderBy(member => member != author).ToList();
            int[] others = [.. all.Where(member => member % 2 != author % 2)];
            new Random(author).Shuffle(others);
            return
            [
                $"==> m{author} <==",
                Line(0, "agent: Serf agent starting"),
                .. all.Select(member => Line(0, $"serf: EventMemberJoin: {Describe(member)}")),
                .. others.Take(30).Select((member, second) =>
                    Line(300 + second, $"memberlist: Suspect m{member} has failed, no acks received")),
                .. others.Select((member, place) =>
                    Line(330 + place / 20, $"serf: EventMemberFailed: {Describe(member)}")),
            ];
        }

        static string Line(int second, string text) => $"2026/12/24 12:{second / 60:00}:{second % 60:00} [INFO] {text}";

        static string Describe(int member) => $"m{member} 10.0.{member / 250}.{member % 250}";
    }
}
