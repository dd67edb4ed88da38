namespace GossipLab.Web.Features.Stage;

/// <summary>The texts of the caption below the stage.</summary>
internal static class CaptionText
{
    public const string Quiet = "No change of values or beliefs right now.";

    public const string NoRunYet = "No value has been set. Press i to set one at n0, or open a scenario.";

    public const string AttachQuiet = "No changes yet. What the nodes report appears here.";

    public const string RealQuiet = "Set a value or kill a node, and watch how the other nodes react.";
    public const string RealNothingHeard = "No reports received yet.";

    public static string Earlier(string time, string text) => $"At {time}: {text}";

    public static string ValueLost(string node, string running) =>
        $"{node} stopped before it sent the value (0 of {running} informed). Restart {node}, or set it elsewhere.";

    public static string Split(string first, string second, string generation) =>
        $"{first} and {second}: both generation {generation}. With \"keep mine\" neither replaces the other, so "
        + "the cluster stays split until a newer value is set.";

    public static string Holders(string value, string holders) => $"{holders} nodes hold {value}";

    public static string Partitioned(string missing, string name) =>
        $"{missing} running nodes are behind partition {name} and cannot receive the value. Heal the network.";

    public static string Stopped(string missing) =>
        $"No node spreads the value any more, and {missing} running nodes never received it: "
        + "the stop rule left a residue.";

    public static string RealHeard(string heard, string running) => $"{heard} of {running} reporting";

    public static string RealUnknown(string count) => $"{count} unknown";
}

/// <summary>The test ids of the caption below the stage.</summary>
internal static class CaptionTestIds
{
    public const string LiveRegion = "live-region";
    public const string Caption = "caption";
    public const string Node = "caption-node";
    public const string StatusNote = "status-note";
    public const string InformedCount = "informed-count";
}
