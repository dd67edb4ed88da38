using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using static System.FormattableString;

namespace GossipLab.Views.Home;

/// <summary>The texts of the home page.</summary>
internal static class HomeText
{
    public const string Heading = "How does a cluster agree without a leader?";
    public const string Text = "By gossip: each node tells a few others. The nodes on this page run the real protocol.";
    public const string Story = "Start the story";
    public const string StoryNote = "Five short chapters: build a database that holds one value, then break it.";
    public const string Invitation = "Choose any node to give it a value or kill it.";
    public const string WhyTitle = "Ask \"Why?\"";
    public const string WhyLine = "Every belief has a chain of causes, and you can replay it.";
    public const string BranchTitle = "Branch a run";
    public const string BranchLine = "Go back, change one thing, and compare both futures.";
    public const string RealTitle = "Run real processes";
    public const string RealLine = "The same code over HTTP, beside its simulation.";
    public const string Learn = "Lessons";
    public const string Build = "Write your own node";
    public const string Design = "Design a cluster";
    public const string SetValue = "Set a value";
    public const string AllControls = "Open in the lab";
    public const string Tune = "Tune my cluster";
    public const string Diagnose = "Diagnose my logs";
    public const string Teach = "Teach a class";
    public const string Game = "Play a game: you are the detector";
    public const string Detectors = "Race SWIM, Redis, Akka and Cassandra";
    public const string More = "More";
    public const string Play = "Play";
    public const string StopWhy = "Back to the present";
    public const string Searching = "The run is replayed to find the causes.";

    public static string Kill(NodeId node) => $"Kill {node}";

    public static string Restart(NodeId node) => $"Restart {node}";

    public static string KillOrRestart(ClusterView view, NodeId node) => view.IsUp(node) ? Kill(node) : Restart(node);

    public static string Give(long value) => Invariant($"Set {value} here");

    public static string Actions(NodeId node) => $"Actions on {node}";

    public static string Why(NodeId node) => $"Why is {node} believed dead?";

    public static string Cause(int number, int count, string text) => Invariant($"Cause {number} of {count}. {text}");
}

/// <summary>The test ids of the home page.</summary>
internal static class HomeTestIds
{
    public const string Build = "home-build";
    public const string Design = "home-design";
    public const string Diagnose = "home-diagnose";
    public const string Detectors = "home-detectors";
    public const string Game = "home-game";
    public const string Hero = "hero";
    public const string Story = "home-story";
    public const string Learn = "home-learn";
    public const string Kill = "home-kill";
    public const string Set = "home-set";
    public const string All = "home-all";
    public const string Why = "home-why";
    public const string NodeSet = "home-node-set";
    public const string NodeKill = "home-node-kill";
    public const string HeroTune = "hero-tune";
}
