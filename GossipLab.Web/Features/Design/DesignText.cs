using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;

namespace GossipLab.Web.Features.Design;

/// <summary>The texts of the topology editor.</summary>
internal static class DesignText
{
    public const string Lead =
        "Change this cluster, or choose another template. Then press \"Run in the lab\" to see how it behaves.";
    public const string NotKept = "This browser does not keep your drawing. Save it as a file before you leave.";
    public const string Run = "Run in the lab";
    public const string Tools = "Tools";
    public const string Templates = "Templates";
    public const string Undo = "Undo (Ctrl+Z)";
    public const string Redo = "Redo (Ctrl+Shift+Z)";
    public const string Duplicate = "Duplicate the selected zones and nodes (Ctrl+D)";
    public const string Delete = "Delete the selected items (Del)";
    public const string Arrange = "Arrange all zones and nodes";
    public const string AlignRow = "Align the selected nodes in a row";
    public const string AlignColumn = "Align the selected nodes in a column";
    public const string ZoomIn = "Zoom in";
    public const string ZoomOut = "Zoom out";
    public const string Fit = "Fit to the screen";
    public const string More = "Files";
    public const string SaveFile = "Save as file";
    public const string OpenFile = "Open file…";
    public const string OpenFileText =
        "Choose a scenario file, for example run.gossiplab.json. It replaces the drawing; you can undo this.";
    public const string MemberList = "Paste a member list…";
    public const string MemberTitle = "Member list of your cluster";
    public const string MemberText =
        "Paste the output of serf members, consul members or kubectl get pods -o wide. Or paste lines with a name, "
        + "a zone and the one-way latency to the first zone in ms, separated by commas.";
    public const string MemberLabel = "Member list";
    public const string MemberExample = "web-1, Frankfurt, 0\nweb-2, Virginia, 45";
    public const string MemberDraw = "Draw these members";
    public const string NoMembers = "Paste at least one line with a member.";
    public const string TooManyMembers = "A cluster can have at most 20,000 members.";
    public const string OtherZones = "Other zones";
    public const string UnknownZone = "Unknown zone";
    public const string SaveSvg = "Save as SVG";
    public const string SavePng = "Save as PNG";
    public const string Canvas = "Drawing of the cluster. The arrow keys move the selected items, F2 renames.";
    public const string Picture = "Zones, nodes and links of the cluster";
    public const string CanvasHint =
        "Drag from the palette. Drag a plus sign to connect. Double-click renames. Shift and drag selects several.";
    public const string NotConnected = "A link connects two nodes or two zones.";
    public const string ShowProblem = "Show";
    public const string Panel = "Tables";
    public const string Zones = "Zones";
    public const string Nodes = "Nodes";
    public const string Links = "Links";
    public const string Faults = "Faults";
    public const string Network = "Network";
    public const string AddZone = "Add zone";
    public const string AddNode = "Add node";
    public const string EqualZones = "Draw equal zones";
    public const string EqualNodes = "Nodes in total";
    public const string EqualCount = "Zones";
    public const string Draw = "Replace drawing";
    public const string AddLink = "Add link";
    public const string ZoneLabel = "Zone";
    public const string NodesOfZone = "Nodes";
    public const string NodeLabel = "Node";
    public const string Behavior = "Behavior";
    public const string Normal = "Normal";
    public const string Slow = "Slow (500 ms per message)";
    public const string Paused = "Pauses (2 s every 10 s, for 5 min)";
    public const string NotDrawn =
        "More than 256 nodes are drawn as zones. Change their number in the table of zones.";
    public const string Several = "A change applies to all selected nodes.";
    public const string LinkLabel = "Link";
    public const string Edge = "Neighbors in the overlay";
    public const string Latency = "Latency (ms)";
    public const string Loss = "Loss (%)";
    public const string BothWays = "Both ways";
    public const string LatencyHint = "One direction. A ping shows twice as much.";
    public const string LinksHint =
        "Latency and loss are added to those of the network. Zones without a link use the shortest path of links; "
        + "without a path, only those of the network apply.";
    public const string OverLimit = "more than 2 minutes";
    public const string EmptyLink = "Latency or loss must be more than 0. Delete the link to remove it.";
    public const string From = "From";
    public const string To = "To";
    public const string FaultsHint = "What happens during the run.";
    public const string Time = "Time (s)";
    public const string What = "What happens";
    public const string Where = "Nodes or zone";
    public const string WhereHint = "Names of nodes such as n0-n3, or the name of a zone.";
    public const string OtherEnd = "Other end";
    public const string Start = "Start (s)";
    public const string End = "End (s)";
    public const string EndHint = "The fault ends then; killed nodes restart. Empty: until the end of the run.";
    public const string Plan = "Add";
    public const string Neighbors = "Who talks to whom";
    public const string Degree = "Neighbors per node";
    public const string Rewire = "Rewired (%)";
    public const string MinLatency = "Min latency (ms)";
    public const string ExtraLatency = "Extra latency (ms)";
    public const string Joining = "At the start";
    public const string KnowAll = "All nodes know each other";
    public const string AskContact = "Nodes join through the first node of their zone";
    public const string OwnContacts = "As in the table of nodes";
    public const string ContactsHint =
        "Dotted arrows lead to the node that is asked. You can change them in the table of nodes.";

    public const string Asks = "Asks to join";
    public const string AsksNobody = "waits";
    public const string Continue = "Continue the run";
    public const string ContinueHint = "Opens a branch of the open run, in which the cluster changes from now on.";
    public const string ContinueName = "drawing changed";
    public const string NeedsNewRun =
        "Only links, latency, loss, faults and new nodes in the last zone can change in a running cluster. "
        + "Press \"Run in the lab\" for a new run.";
    public const string NotFaster =
        "Links between zones can become slower in a running cluster, not faster. Press \"Run in the lab\" for a "
        + "new run.";
    public const string OtherSettings = "The lab has all other settings.";

    public const string KillKind = "Kill";
    public const string PauseKind = "Pause";
    public const string CutOffKind = "Cut off from the others";
    public const string SlowLinkKind = "Slow link (500 ms)";
    public const string SetValueKind = "Set value 7";
    public const string DrawPartition = "Draw a partition on the canvas";
    public const string PartitionHint = "Draw a line across the cluster. It separates both sides from 5 s to 30 s.";
    public const string NoNodes = "Enter a node such as n3, a range such as n0-n3, or the name of a zone.";
    public const string EndBeforeStart = "End must be later than the start and at most 86,400 s.";
    public const string CutOffAll = "At least one node must remain outside of the partition.";
    public const string TooManyLinks = "At most 1,000 links can be slow. Choose fewer nodes.";
    public const string TooManyCommands = "A run can have at most 10,000 commands. Choose fewer nodes.";
    public const string SameEnds = "A slow link needs different nodes at both ends.";

    public const string TwoCenters = "Two data centers";
    public const string TwoCentersText = "A WAN link of 45 ms. One node crashes after 5 seconds.";
    public const string ThreeRegions = "Three regions";
    public const string ThreeRegionsText = "Frankfurt, Virginia and Tokyo with the latencies between them.";
    public const string DeadRack = "A rack fails";
    public const string DeadRackText = "Four racks. After 5 seconds, all nodes of one rack crash at once.";
    public const string Hub = "Hub and spoke";
    public const string HubText = "Four offices. Their nodes talk only to the head office, not to each other.";
    public const string Hospital = "Hospital with 40 wards";
    public const string HospitalText = "Three servers, 40 wards behind a VPN, and 1 % loss in the whole network.";
    public const string Containers = "The article's four containers";
    public const string ContainersText = "Four nodes that run the article's program.";
    public const string Large = "Large cluster";
    public const string LargeText = "Three zones with 300 nodes each.";
    public const string Single = "Empty";
    public const string SingleText = "One node, to start from the beginning.";

    public const string KillMark = "crashes";
    public const string PauseMark = "pauses";
    public const string SlowMark = "slow";
    public const string CutOffMark = "cut off";
    public const string SetMark = "set";
    public const string LeaveMark = "leaves";
    public const string InvalidMark = "invalid input";
    public const string ContactMark = "check contact";
    public const string PathMark = "no path";
    public const string ContactAdvice = "Change \"Asks to join\" in the table of nodes.";
    public const string PathAdvice = "Add a link between them.";
    public const string CannotRun = "The cluster cannot run yet. Correct this first:";

    public const string Palette = "Palette";
    public const string CrashTool = "Crash";
    public const string SlowTool = "Slow";
    public const string PauseTool = "Pauses";
    public const string ZoneToolHint = "Drag onto the canvas, or press, to add a zone with four nodes";
    public const string NodeToolHint = "Drag into a zone, or press, to add a node";
    public const string CrashToolHint = "Drag onto a node or a zone: it crashes after 5 s";
    public const string SlowToolHint = "Drag onto a node or a zone: it takes 500 ms per message";
    public const string PauseToolHint = "Drag onto a node or a zone: it pauses for 2 s every 10 s";
    public const string NoTarget = "Drag this onto a node or a zone, or select one first.";
    public const string NewName = "New name";

    public static string ZoneName(int number) => $"Zone {number}";

    public static string Crash(string node, string time, int seeds) =>
        $"{node} crashes at {time}. Detected by all nodes (median and range of {seeds} seeds):";

    public static string KnownIn(string zone, string? median, string? min, string? max) =>
        min is null ? $"in {zone} not within 2 minutes"
            : $"in {zone} after {median ?? OverLimit} ({min} to {max ?? OverLimit})";

    public static string NameOfNode(int number) => FormattableString.Invariant($"Name of n{number}");

    public static string NameOfZone(int number) => $"Name of zone {number}";

    public static string DeleteItem(string name) => $"Delete {name}";

    public static string MoreLinks(int count) =>
        FormattableString.Invariant($"{count:N0} more links are not listed.");

    public static string NoEnd(string text) => $"There is no node or zone \"{text}\". Correct or clear the field.";

    public static string Range(string label, string min, string max) => $"{label} must be {min} to {max}.";

    public static string NodeCount(int count) => FormattableString.Invariant($"{count:N0} nodes");

    public static string KillRow(string names) => $"Kill {names}";

    public static string RestartRow(string names) => $"Restart {names}";

    public static string PauseRow(string names, string span) => $"Pause {names} for {span}";

    public static string SetRow(long value, string names) => $"Set value {value} at {names}";

    public static string CutOffRow(string names) => $"Cut off {names}";

    public static string ReconnectRow(string names) => $"Reconnect {names}";

    public static string SlowLinkRow(string from, string to, string latency) =>
        $"{latency} slower: {from} – {to}";

    public static string NormalLinkRow(string from, string to) => $"Normal latency: {from} – {to}";

    public static string OverlayName(OverlayKind kind) => kind switch
    {
        OverlayKind.Complete => "Every node with every other",
        OverlayKind.Ring => "Ring",
        OverlayKind.Line => "Line",
        OverlayKind.Star => "Star: all through n0",
        OverlayKind.Tree => "Tree",
        OverlayKind.Grid => "Grid",
        OverlayKind.RandomRegular => "Random neighbors",
        OverlayKind.SmallWorld => "Small world",
        OverlayKind.ScaleFree => "Scale free",
        _ => "As drawn: connect nodes on the canvas",
    };
}

/// <summary>The test ids of the topology editor.</summary>
internal static class DesignTestIds
{
    public const string Design = "design";
    public const string Canvas = "design-canvas";
    public const string Picture = "design-picture";
    public const string Palette = "design-palette";
    public const string Forecast = "design-forecast";
    public const string Run = "design-run";
    public const string Continue = "design-continue";
    public const string Problems = "design-problems";
    public const string Templates = "design-templates";
    public const string TemplatePrefix = "design-template-";
    public const string Undo = "design-undo";
    public const string Redo = "design-redo";
    public const string Delete = "design-delete";
    public const string Duplicate = "design-duplicate";
    public const string Arrange = "design-arrange";
    public const string Files = "design-files";
    public const string Save = "design-save";
    public const string Open = "design-open";
    public const string Svg = "design-svg";
    public const string Png = "design-png";
    public const string Members = "design-members";
    public const string MemberText = "design-member-text";
    public const string MemberDraw = "design-member-draw";
    public const string TabPrefix = "design-tab-";
    public const string AddZone = "design-add-zone";
    public const string EqualZones = "design-equal-zones";
    public const string AddNode = "design-add-node";
    public const string NodeFields = "design-node-fields";
    public const string AddLink = "design-add-link";
    public const string AddFault = "design-add-fault";
    public const string Partition = "design-partition";
    public const string RowPrefix = "design-row-";
}
