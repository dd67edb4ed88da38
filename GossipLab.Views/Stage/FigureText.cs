using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Aggregates;
using GossipLab.Views.Texts;

namespace GossipLab.Views.Stage;

/// <summary>The texts about the estimates of an aggregate and the links of partial views.</summary>
internal static class FigureText
{
    public const string Subject = "Estimates";
    public const string Estimate = "Estimate";
    public const string QuickSet = "Set own value";
    public const string SetValue = "Set own value…";
    public const string NothingToSet = "nodes that count each other have no value that could be set";
    public const string Close = UiText.Caption.CloseToTruth;
    public const string Axis = $"Nodes {Close}";
    public const string RunUntil = "Run until within 1 %";
    public const string RunUntilHint = $"Run until the estimate of every running node is {Close}. That may never be";
    public const string Truth = "Truth";
    public const string Lowest = "Lowest estimate";
    public const string Highest = "Highest estimate";
    public const string Epoch = "Epoch";

    public const string Entries = "Entries in views";
    public const string Groups = "Groups";
    public const string GroupsHint = "Sets of running nodes that no link connects; a node without a link is one";
    public const string StaleEntries = "Entries of stopped nodes";
    public const string PartialView = "This node lists only a few others, and keeps no beliefs about the rest.";
    public const string Join = "Join through…";
    public const string JoinTitle = "Choose a contact for";

    /// <summary>The entries of the legend for the discs of an aggregate.</summary>
    public static IReadOnlyList<LegendEntry> LegendOfEstimates { get; } =
    [
        new("too-high", "too high"), new("too-low", "too low"), new("close", "within 1 %"),
        new("no-estimate", "no estimate"),
    ];

    /// <summary>Returns the entries of the legend for the links of partial views.</summary>
    public static IEnumerable<LegendEntry> LegendOf(LinkSummary links, string selected) =>
    [
        new("stale-link", "lists a stopped node"), new("bridge-link", "unites the groups"),
        new("one-way-link", "lists, but is not listed"),
        new("own-link", links.IsDirected ? $"{selected} lists" : $"link of {selected}"),
        new("incoming-link", $"lists {selected}"), new("view-link", links.IsDirected ? "lists another" : "link"),
        new("isolated", "has no link"), new("in-degree", "larger: listed by more"),
    ];

    public static string SetOwnValue(long value, string node) =>
        FormattableString.Invariant($"Set {node}'s value to {value}");

    /// <summary>Returns a node's estimate, for example <c>estimate 50.3, own value 7</c>.</summary>
    public static string Of(NodeEstimate node)
    {
        var estimate = node.Estimate is null ? "no estimate" : $"estimate {EstimateSummary.TextOf(node.Estimate)}";
        return node.Function == AggregateFunction.Count ? estimate : $"{estimate}, own value {Quantity.Of(node.Input)}";
    }

    /// <summary>Returns a node's place in the views, for example <c>lists 5, listed by 4</c>.</summary>
    public static string Of(NodeDegrees node) => $"lists {Quantity.Of(node.Out)}, listed by {Quantity.Of(node.In)}";
}
