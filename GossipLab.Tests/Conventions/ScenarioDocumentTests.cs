using GossipLab.Simulation.Scenarios;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Conventions;

/// <summary>
/// The example in docs/reference/SCENARIOS.md is valid, and the document lists every setting and command.
/// </summary>
public sealed class ScenarioDocumentTests
{
    private static readonly string Document = Repository.Read("docs/reference/SCENARIOS.md").ReplaceLineEndings("\n");

    private static readonly string[] Sections =
        ["", "value", "dissemination", "network", "latency", "overlay", "layout"];

    private static readonly string Example = Document.Split("```json\n")[1].Split("```")[0];

    [Fact]
    public void The_example_is_valid()
    {
        Assert.True(ScenarioJson.TryRead(Example, out _, out var errors), string.Join('\n', errors));
    }

    [Fact]
    public void The_example_shows_every_setting_but_those_of_the_membership()
    {
        var known = Sections.SelectMany(KnownIn).Except(["program"]); // It replaces the membership.

        Faults.AssertNone(known.Where(name => !Example.Contains($"\"{name}\"")).Select(name => $"not shown: {name}"));
    }

    [Fact]
    public void Every_command_is_listed()
    {
        var all = typeof(ClusterCommand).Assembly.GetTypes().Where(type => !type.IsAbstract)
            .Where(type => type.IsSubclassOf(typeof(ClusterCommand)))
            .Select(type => ScenarioJsonScalar.Word(type.Name));

        Faults.AssertNone(all.Where(word => !Document.Contains($"| `{word}` |")).Select(word => $"not listed: {word}"));
    }

    // The error about an unknown member lists the known ones.
    private static string[] KnownIn(string section)
    {
        var text = section switch
        {
            "" => """{ "gossiplab": 1, "?": 1 }""",
            "latency" => """{ "gossiplab": 1, "network": { "latency": { "?": 1 } } }""",
            _ => $$"""{ "gossiplab": 1, "{{section}}": { "?": 1 } }""",
        };
        ScenarioJson.TryRead(text, out _, out var errors);
        return Assert.Single(errors).Problem.Split("allowed are ")[1].Split(", ");
    }
}
