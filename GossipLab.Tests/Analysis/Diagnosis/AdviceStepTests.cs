using GossipLab.Analysis.Diagnosis;
using static GossipLab.Tests.Analysis.Diagnosis.LogSamples;

namespace GossipLab.Tests.Analysis.Diagnosis;

/// <summary>An advice is a list of steps, in the order in which to take them.</summary>
public sealed class AdviceStepTests
{
    // All nodes lose their power, and the append-only file of n1 is damaged.
    private static ClusterDiagnosis DamagedPrimary => CopiedAt("redis-tails-beside-logs-with-the-creation", "19:58:30");

    [Fact]
    public void The_keys_are_saved_and_a_damaged_file_is_checked_before_the_start()
    {
        var steps = DamagedPrimary.OngoingFirst[0].Steps.ToList();

        string[] words = ["run SAVE", "redis-check-aof", "Then start what is down", "FAILOVER FORCE"];
        var places = Array.ConvertAll(words, word => steps.FindIndex(step => step.Contains(word)));
        Assert.DoesNotContain(-1, places);
        Assert.Equal(places.Order().Distinct(), places);
    }

    [Fact]
    public void The_step_that_saves_a_shard_names_its_replica() =>
        Assert.Contains(DamagedPrimary.OngoingFirst[0].Steps, step => step.EndsWith("n4 followed n1."));

    [Fact]
    public void No_step_is_parted_from_its_condition() =>
        Assert.Equal(["If it lasts: Stop it. Start it."], AdviceSteps.Split(
            AdviceSteps.Under("If it lasts:", AdviceSteps.Join("Stop it.", "Start it."))));

    [Fact]
    public void A_note_that_repeats_an_advice_has_no_line_breaks()
    {
        var notes = Diagnose(Read("incidents/redis-no-failover")).Notes;

        Assert.Contains(notes, note => note.Contains("configuration file. Otherwise it has only"));
    }

    [Fact]
    public void The_remedy_for_damaged_data_belongs_to_the_absence_and_not_to_an_earlier_overload()
    {
        var incidents = Of("consul-overloaded-server-has-damaged-data").OngoingFirst;

        Assert.StartsWith("The data of n3 is damaged", incidents[0].Advice);
        Assert.StartsWith("Look at the CPU of n3", incidents[1].Advice);
    }

    // The start of n1 brought back the leader and the key.
    [Fact]
    public void The_only_server_that_has_kept_its_data_is_brought_back() => Assert.Contains(
        "still on n1: the other servers came back without the state of Raft. Copy that data folder.",
        Assert.Single(Of("consul-wiped-servers-wait-for-the-third").DataWarnings));
}
