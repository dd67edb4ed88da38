using GossipLab.Simulation.Scenarios;

namespace GossipLab.Tests.TestKit;

/// <summary>Scenario files with known correct results; see <c>Assets/cases/README.md</c>.</summary>
internal static class Cases
{
    public static string PathOf(string file) => Repository.PathOf("GossipLab.Tests", "Assets", "cases", file);

    public static Scenario Find(string name)
    {
        var text = File.ReadAllText(PathOf($"{name}.gossiplab.json"));
        Assert.True(ScenarioJson.TryRead(text, out var scenario, out var errors), string.Join('\n', errors));
        return scenario!; // The file is valid.
    }
}
