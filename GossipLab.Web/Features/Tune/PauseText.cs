using GossipLab.Analysis.Detectors;

namespace GossipLab.Web.Features.Tune;

/// <summary>The texts of the search for a timeout that survives pauses.</summary>
internal static class PauseText
{
    public const string Question = "Which timeout survives your pauses?";
    public const string Pause = "Longest pause plus a margin (s)";
    public const string Start = "Find the timeout";
    public const string Cancel = "Cancel";
    public const string Deaths = "False deaths";
    public const string Detection = "Crash noticed after";
    public const string Failover = "Writes work again after";
    public const string Replicas = "Replicas per primary";
    public const string Bytes = "Traffic per node";
    public const string OpenRun = "Open one of these runs in the lab";
    public const string RollOut = "Use the same value on all nodes.";

    public const string Margin = "The runs have one pause on a calm local network. A longer pause can still end in a "
        + "false death, so enter more than the longest one that you have seen.";

    public static string Nodes(DetectorConfiguration configuration) => $"Number of {configuration.Members}";

    public static string Progress(int runs) => $"{runs} runs simulated…";

    public static string Row(bool isGiven, string value) => $"{(isGiven ? "Now" : "With")} {value}";

    public static string Read(DetectorConfiguration configuration)
    {
        var read = $"Read as a configuration of {configuration.Program}.";
        if (configuration.Error is not null)
        {
            return read;
        }

        return configuration.FindAddition(configuration.Node) is { } addition ? $"{read} {addition}."
            : $"{read} {configuration.Key} is {configuration.ValueOf(configuration.Node)}.";
    }
}

/// <summary>The test ids of the search for a timeout that survives pauses.</summary>
internal static class PauseTestIds
{
    public const string Tuner = "pause-tuner";
    public const string Nodes = "pause-nodes";
    public const string Replicas = "pause-replicas";
    public const string Pause = "pause-seconds";
    public const string Submit = "pause-submit";
    public const string Error = "pause-error";
    public const string Answer = "pause-answer";
    public const string Save = "pause-save";
}
