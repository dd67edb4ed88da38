using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>Nodes of Redis 8.8.0 and Valkey 9.1.0 that were wiped, replaced or moved to another machine.</summary>
public sealed class NodeReplacementTests
{
    [Theory]
    [InlineData("redis-replica-replaced-after-a-rotation")]
    [InlineData("valkey-wiped-before-its-flag-after-a-rotation")]
    [InlineData("redis-wiped-without-a-flag-after-a-rotation")]
    public void A_wiped_node_has_one_incident_also_if_its_log_lacks_its_old_id(string recording)
    {
        var incident = Assert.Single(Of(recording).Incidents);

        Assert.StartsWith("n5 restarted", incident.Title);
        Assert.Equal(IncidentStatus.Over, incident.Period.Status);
    }

    [Fact]
    public void An_old_id_that_a_further_log_can_have_is_given_to_neither()
    {
        var diagnosis = Diagnose(Read("sequences/redis-replica-replaced-after-a-rotation") + "==> n7 <==\n");

        Assert.DoesNotContain(diagnosis.State?.Absent ?? [], absent => absent.Kind == Absence.Replaced);
    }

    // Only Valkey writes a line for CLUSTER FORGET.
    [Theory]
    [InlineData("valkey-host-replaced-and-forgotten", "6909a411", IncidentStatus.Over)]
    [InlineData("redis-host-replaced-without-its-old-log", "73b094f3", IncidentStatus.Unknown)]
    public void The_failure_of_a_replaced_id_is_not_still_going_on(string recording, string id, IncidentStatus status)
    {
        var incident = Assert.Single(Of(recording).Incidents, one => one.Title.StartsWith(id));

        Assert.Equal(status, incident.Period.Status);
    }

    [Fact]
    public void A_log_that_names_an_id_is_not_suggested_as_its_own() =>
        Assert.DoesNotContain("It can be redis-4", Of("valkey-swapped-addresses").Summary);

    [Fact]
    public void A_node_that_has_moved_is_named_after_its_new_place()
    {
        var diagnosis = Of("redis-node-moves-and-is-killed");

        Assert.Equal("n7 stopped.", diagnosis.OngoingFirst[0].Title);
        Assert.Contains(diagnosis.Notes, note => note.Contains("\"n1\" is also n7"));
    }

    [Fact]
    public void A_restarted_node_whose_flag_nobody_clears_may_have_been_forgotten() =>
        Assert.Contains("may instead have forgotten n1", Of("redis-forgotten-node-restarts").State?.Headline);

    [Fact]
    public void The_incidents_of_two_empty_logs_say_that_their_names_are_a_guess() => Assert.Equal(
        2, Of("valkey-two-empty-logs").Causes.Count(cause => cause.Title.Contains("n4 and n5 can be swapped")));
}
