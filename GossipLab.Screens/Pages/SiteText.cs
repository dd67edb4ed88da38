using GossipLab.Core.Protocol;
using GossipLab.Views.Texts;

namespace GossipLab.Screens.Pages;

/// <summary>The texts that only the static site has.</summary>
internal static class SiteText
{
    public const string Runs = "The simulator runs in your browser. Nothing is sent to a server.";
    public const string Lab = "Lab";
    public const string Scenario = "Scenario";
    public const string Node = "Node";
    public const string NoNode = "none selected";
    public const string ChooseNode = "Select a node on the stage to act on it.";
    public const string Branch = "Branch";
    public const string StepBack = "Back";
    public const string StepBackName = "Step back";
    public const string Share = "Links";
    public const string LinkHere = "This run, at this moment";
    public const string PauseForLink = "Pause the run to get a link to this moment.";
    public const string TooLong = "This run has too many actions for a link. A reload loses the latest ones.";
    public const string Paste = "Open a link of another GossipLab";
    public const string InDashboard = "Open in the dashboard on this computer";
    public const string DashboardHas = "The dashboard adds settings, the event log, charts and real nodes.";
    public const string GetDashboard = "How to get the dashboard";
    public const string Embed = "Embed this step in a page or in slides";
    public const string EmbedRun = "Embed this run in a page or in slides";
    public const string Reset = "Reset";
    public const string OpenFull = "Open in GossipLab";
    public const string TooLarge = "This run is too large for the browser";
    public const string NeedsDashboard = "This needs the dashboard";
    public const string HasUserCode = "This run has a node that a user has written. Only the dashboard runs such code.";
    public const string OtherComparison = "This site has the race of failure detectors. The dashboard also compares "
        + "two runs that differ in one setting.";
    public const string ToRace = "Open the race";
    public const string ToLab = "Open the lab";
    public const string NewSeed = "New seed";
    public const string Simulating = "Simulating…";
    public const string NotFound = "Page not found";

    public static string SetAt(long value, NodeId node) => FormattableString.Invariant($"Set {value} at {node}");

    public static string CutOff(NodeId node) => $"Cut off {node}";

    public static string SizeOf(int nodes, int max) =>
        $"It has {Numbers.Of(nodes)} nodes. With its failure detector, this site simulates at most {Numbers.Of(max)}.";

    public static string SizeWithoutDetector(int nodes, int max) =>
        $"It has {Numbers.Of(nodes)} nodes. This site simulates at most {Numbers.Of(max)}.";

    public static string Slower(string speed) =>
        $"This device is too slow for the chosen speed. It reaches {speed}.";

    public static string Moving(double? share) =>
        share is { } done ? $"{Simulating} {Numbers.Percent(done)}" : Simulating;
}

/// <summary>The test ids that only the static site has.</summary>
internal static class SiteTestIds
{
    public const string Time = "time";
    public const string Set = "set";
    public const string Kill = "kill";
    public const string Pause = "pause";
    public const string Why = "ask-why";
    public const string CutOff = "cut-off";
    public const string Split = "split";
    public const string Lens = "lens";
    public const string Node = "node";
    public const string NodeState = "node-state";
    public const string Branch = "branch";
    public const string Speed = "speed";
    public const string StepBack = "step-back";
    public const string StepPrefix = "step-";
    public const string Links = "links";
    public const string InDashboard = "in-dashboard";
    public const string Paste = "paste";
    public const string Notice = "notice";
    public const string Play = "play";
    public const string Reset = "reset";
}
