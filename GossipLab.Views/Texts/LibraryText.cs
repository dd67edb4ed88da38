using GossipLab.Simulation.Scenarios;

namespace GossipLab.Views.Texts;

/// <summary>
/// Names a run after the built-in scenario that it started from. A run keeps the name of that scenario when a visitor
/// changes the number of nodes.
/// </summary>
internal static class LibraryText
{
    /// <summary>Returns the title. If it states a number of nodes, that is the number of this run.</summary>
    public static string TitleOf(Scenario run) => ScenarioLibrary.Find(run.Name) is { } entry
        ? entry.Title.Replace(Count(entry.Scenario), Count(run), StringComparison.Ordinal) : "Custom run";

    /// <summary>Returns the description; null if there is none for this number of nodes and membership.</summary>
    public static string? FindDescription(Scenario run) =>
        ScenarioLibrary.Find(run.Name) is { } entry && entry.Scenario.Nodes == run.Nodes
        && entry.Scenario.Node.MembershipKind == run.Node.MembershipKind ? entry.Description : null;

    private static string Count(Scenario run) => FormattableString.Invariant($" {run.Nodes:N0} ");
}
