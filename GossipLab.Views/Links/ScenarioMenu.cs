using GossipLab.Analysis.Detectors;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Views.Links;

/// <summary>The built-in scenarios, and after the crash the same crash with the detectors of other programs.</summary>
internal static class ScenarioMenu
{
    private const string Crash = "crash-detection";

    /// <summary>The entries in the order of the menu, each with a key of its own.</summary>
    public static IReadOnlyList<(string Key, LibraryScenario Entry)> Entries { get; } =
        [.. ScenarioLibrary.All.SelectMany(entry => VariationsOf(entry).Prepend((entry.Name, entry)))];

    private static IEnumerable<(string, LibraryScenario)> VariationsOf(LibraryScenario entry)
    {
        if (entry.Name != Crash)
        {
            yield break;
        }

        yield return With(entry, ComparedDetector.Redis15, ScenarioText.RedisCrash);
        yield return With(entry, ComparedDetector.Akka, ScenarioText.AkkaCrash);
        yield return With(entry, ComparedDetector.Cassandra, ScenarioText.CassandraCrash);
    }

    private static (string, LibraryScenario) With(LibraryScenario entry, ComparedDetector detector, string text)
    {
        var kind = detector.Node.MembershipKind;
        return ($"{entry.Name}-{kind.Name}", entry with
        {
            Title = ScenarioText.InProgram(entry.Title, kind.Label),
            Description = text,
            Scenario = entry.Scenario with { Node = entry.Scenario.Node with { MembershipKind = kind } },
        });
    }
}
