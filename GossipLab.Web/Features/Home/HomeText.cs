using GossipLab.Core.Protocol;

namespace GossipLab.Web.Features.Home;

/// <summary>The texts of the home page.</summary>
internal static class HomeText
{
    public const string Heading = "How does a cluster agree without a leader?";
    public const string Text =
        "By gossip. These nodes run the real protocol: watch a value spread, then kill a node.";
    public const string Learn = "Learn step by step";
    public const string SetValue = "Set a new value";
    public const string AllControls = "Show all controls";
    public const string Tune = "Tune my cluster";
    public const string Diagnose = "Diagnose my logs";
    public const string Play = "Play";
    public const string Quiet = "16 nodes. One of them is about to receive a new value.";
    public const string OneKnows = "n0 receives a new value.";
    public const string Nobody = "No node coordinates the others.";
    public const string Wasted = "Most messages are redundant now. The last node takes the longest.";

    public static string Kill(NodeId node) => $"Kill {node}";

    public static string Restart(NodeId node) => $"Restart {node}";

    public static string Tells(string count) => $"n0 sends the value to {count} random nodes.";

    public static string EachTells(string count) => $"Each informed node sends the value to {count} more.";

    public static string Done(string rounds, string messages, string node) =>
        $"All informed in {rounds} rounds with {messages} messages. Kill {node} and try again?";
}

/// <summary>The test ids of the home page.</summary>
internal static class HomeTestIds
{
    public const string Design = "home-design";
    public const string Diagnose = "home-diagnose";
    public const string Hero = "hero";
    public const string Learn = "home-learn";
    public const string Kill = "home-kill";
    public const string Set = "home-set";
    public const string All = "home-all";
    public const string HeroTune = "hero-tune";
}
