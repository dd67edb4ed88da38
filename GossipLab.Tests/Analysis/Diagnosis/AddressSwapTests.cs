using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;
using static System.StringComparison;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>
/// The primaries n1 and n2 restart at each other's address, and n1 is killed later. Recorded from Redis 8.8.0 and
/// Valkey 9.1.0; see also findings/redis-swapped-primary-gets-no-votes.sh.
/// </summary>
public sealed class AddressSwapTests
{
    private const string Unflagged = "redis-primary-is-killed-while-another-has-lost-it";

    // No flag came within seven timeouts.
    [Fact]
    public void No_flag_is_promised_for_a_primary_that_another_has_lost()
    {
        var diagnosis = Of(Unflagged);

        Assert.Contains("10.0.0.2:6379 (n1) refuses connections, but is not flagged as", diagnosis.State?.Text);
        var incident = Assert.Single(diagnosis.Others);
        Assert.Equal(IncidentStatus.Ongoing, incident.Period.Status);
        Assert.Contains("It may never be flagged or replaced: n2 may have lost its address", incident.Title);
        Assert.Contains("TAKEOVER on n4", incident.Advice);
    }

    [Theory]
    [InlineData("redis-vote-is-denied-after-a-swap-and-a-meet")]
    [InlineData("valkey-vote-is-denied-after-a-swap")]
    public void A_vote_that_is_denied_for_its_epoch_rules_out_a_forced_failover(string recording) =>
        Assert.Contains(Of(recording).Cautions, text => text.StartsWith("n2 denied a replica its vote", Ordinal)
            && text.Contains("FORCE is denied in the same way", Ordinal));

    [Fact]
    public void The_advice_does_not_offer_the_forced_failover_that_is_denied() => Assert.Contains(
        "FORCE can be denied too", Of("redis-vote-is-denied-after-a-swap-and-a-meet").OngoingFirst[0].Advice);

    // After CLUSTER BUMPEPOCH on both, the replica of n1 took over by itself.
    [Fact]
    public void Primaries_that_have_met_again_get_a_note_on_their_epochs() => Assert.Contains(
        Of("redis-primaries-meet-after-a-swap").Notes, note => note.Contains("CLUSTER BUMPEPOCH", Ordinal));

    // n1 pings itself, and reports n2 at its own address first.
    [Fact]
    public void A_node_is_not_said_to_return_at_the_address_of_another() => Assert.DoesNotContain(
        Of("valkey-primary-reports-another-at-its-own-address").Incidents.SelectMany(incident => incident.For),
        evidence => evidence.Text.StartsWith("n2 returned", Ordinal) && evidence.Text.Contains("10.0.0.2", Ordinal));
}
