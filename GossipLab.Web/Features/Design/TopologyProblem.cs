using System.Globalization;
using System.Text.RegularExpressions;
using GossipLab.Core.Simulation;
using GossipLab.Web.Parts;
using GossipLab.Web.Resources;

namespace GossipLab.Web.Features.Design;

/// <summary>An error that prevents a run, with the items to change.</summary>
/// <param name="Text">What is wrong, as a sentence.</param>
/// <param name="Items">The zones, nodes and links that the error is about.</param>
public sealed partial record TopologyProblem(string Text, IReadOnlyCollection<TopologyItem> Items)
{
    /// <summary>The words at the items on the canvas.</summary>
    public string Mark { get; init; } = UiText.Design.InvalidMark;

    /// <summary>Returns the errors of a scenario; none if it can run.</summary>
    public static IReadOnlyList<TopologyProblem> Of(Scenario scenario) =>
        [.. ScenarioValidator.Validate(scenario).Select(error => Of(scenario, error))];

    private static TopologyProblem Of(Scenario scenario, ScenarioError error)
    {
        var text = UiSentence.Of(error.Problem);
        TopologyItem[] items = [.. LinkAt(scenario, error.Path), .. NodesIn(scenario, error.Problem)];
        return error.Path switch
        {
            "$.contacts" => new($"{text} {UiText.Design.ContactAdvice}", items) { Mark = UiText.Design.ContactMark },
            "$.overlay.edges" => new($"{text} {UiText.Design.PathAdvice}", items) { Mark = UiText.Design.PathMark },
            _ => new(text, items),
        };
    }

    // The core names nodes in its messages, for example "n5 and n6 have no contact".
    private static IEnumerable<TopologyItem> NodesIn(Scenario scenario, string problem) =>
        from match in NodeName().Matches(problem)
        let node = int.Parse(match.Groups[1].ValueSpan, CultureInfo.InvariantCulture)
        where node < scenario.Nodes
        select TopologyItem.Node(node);

    private static IEnumerable<TopologyItem> LinkAt(Scenario scenario, string path) =>
        LinkPath().Match(path) is { Success: true } match
            && int.Parse(match.Groups[1].ValueSpan, CultureInfo.InvariantCulture) is var index
            && index < scenario.Network.Links.Count && scenario.Network.Links[index] is var link
                ? [new TopologyItem(TopologyItemKind.NodeLink, link.From.Index, link.To.Index)] : [];

    [GeneratedRegex(@"\bn(\d{1,6})\b")]
    private static partial Regex NodeName();

    [GeneratedRegex(@"^\$\.network\.links\[(\d{1,6})\]")]
    private static partial Regex LinkPath();
}
