using GossipLab.Analysis.Detectors;
using GossipLab.Labs.Clusters;
using GossipLab.Views.Race;

namespace GossipLab.Tests.Web.Features;

/// <summary>The race of failure detectors tells at each moment what has happened, and nothing later.</summary>
public sealed class DetectorRaceTests
{
    private static readonly TimeSpan Microsecond = TimeSpan.FromMicroseconds(1);

    [Fact]
    public void A_cluster_tells_of_a_suspicion_and_of_the_first_and_last_death_when_they_happen()
    {
        var entry = RaceOf(pause: null).Entries[0];
        var faultAt = entry.Trial.FaultAt;
        var suspicion = faultAt + entry.Outcome.FirstSuspicion!.Value;
        var first = faultAt + entry.Outcome.FirstDeath!.Value;
        var last = faultAt + entry.Outcome.LastDeath!.Value;

        Assert.Empty(entry.StatusAt(suspicion - Microsecond).Text);
        Assert.StartsWith("suspected at", entry.StatusAt(suspicion).Text);
        Assert.Equal(Tone.Suspect, entry.StatusAt(first - Microsecond).Tone);
        Assert.StartsWith("\"dead\" at", entry.StatusAt(first).Text);
        Assert.DoesNotContain("all at", entry.StatusAt(last - Microsecond).Text);
        Assert.Contains("all at", entry.StatusAt(last).Text);
    }

    [Fact]
    public void Nobody_has_won_before_a_node_believes_the_killed_one_dead()
    {
        var race = RaceOf(pause: null);
        var first = race.FaultAt + race.Entries[1].Outcome.FirstDeath!.Value;

        Assert.Null(race.WinnerAt(first - Microsecond));
        Assert.Equal(ComparedDetector.Akka, race.WinnerAt(first));
        Assert.Equal(ComparedDetector.Akka, race.WinnerAt(race.End));
    }

    [Fact]
    public void Taking_a_paused_node_for_dead_is_a_false_death_and_wins_nothing()
    {
        var race = RaceOf(TimeSpan.FromSeconds(10));

        Assert.Equal(["wrongly \"dead\"", "wrongly \"unreachable\""],
            race.Entries.Select(entry => entry.StatusAt(race.End).Text.Split(" at ")[0]));
        Assert.Null(race.WinnerAt(race.End));
    }

    [Theory]
    [InlineData(null, false)]
    [InlineData("kill", true)]
    [InlineData("6", true)]
    public void Only_an_address_that_names_the_fault_shows_the_results_at_once(string? pause, bool showsResults)
    {
        var (choice, _) = DetectorChoice.Read(clusters: null, pause, seed: "2");

        Assert.Equal(showsResults, choice.ShowsResults);
        Assert.Equal(showsResults, choice.Link.Contains($"pause={pause}", StringComparison.Ordinal));
    }

    private static DetectorRace RaceOf(TimeSpan? pause) => new(
    [
        .. from detector in new[] { ComparedDetector.Swim, ComparedDetector.Akka }
           let trial = new DetectorTrial(detector.Node, pause)
           select new RaceEntry(detector, trial, trial.Run()),
    ]);
}
