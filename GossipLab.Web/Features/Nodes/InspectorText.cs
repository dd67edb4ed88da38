namespace GossipLab.Web.Features.Nodes;

/// <summary>The texts of the node table and the inspector.</summary>
internal static class InspectorText
{
    public const string Title = "Node";
    public const string All = "All nodes";
    public const string NoneChosen = "Select a node on the stage, or enter its name.";
    public const string Pick = "Node";
    public const string State = "State";
    public const string NoValue = "none";
    public const string Value = "Value";
    public const string Keys = "Keys";
    public const string Clock = "Clock";
    public const string Generation = "Generation";
    public const string Received = "reached this node in a message";
    public const string UserNodeLog = "Log and clients, newest first";
    public const string EmptyLog = "Nothing yet. What the node writes with console.error appears here.";
    public const string Writer = "Set by";
    public const string NoWriter = "no node (initial value)";
    public const string Learned = "Received";
    public const string AtStart = "had it when it started";
    public const string Itself = "itself";
    public const string Spreading = "Still spreading";
    public const string NoValueSet = "no value set";
    public const string Yes = "yes";
    public const string No = "no, it stopped";
    public const string Rounds = "Rounds spread";
    public const string Siblings = "Concurrent values";
    public const string Neighbors = "Neighbors";
    public const string Restarts = "Restarts";
    public const string Process = "Process";
    public const string Address = "Address";
    public const string LastReport = "Last report";
    public const string Live = "live";
    public const string NoReport = "none yet";
    public const string Starts = "Starts";
    public const string Others = "Seen by others as";
    public const string View = "View of the other nodes";
    public const string NothingKnown = "The beliefs of this node are unknown.";
    public const string LastView = "Last view before it stopped";
    public const string NoMembership = "The member list is fixed in this run: no node is ever believed dead.";
    public const string Incarnation = "Inc.";
    public const string SuspicionHint = "Time left to refute, and received confirmations of those needed";
    public const string ViewFilter = "Hide alive nodes";
    public const string Health = "Local health";
    public const string OwnIncarnation = "Own incarnation";
    public const string Rumors = "Updates to send";
    public const string NoRumors = "none";
    public const string Probe = "Probe";
    public const string NoProbe = "none in progress";

    public const string Unlisted = "Missing from its member list";
    public const string UnlistedHint =
        "This node neither probes these nodes nor sends them updates.";
    public const string Forgotten = "forgotten";

    public const string NextProbe = "Next probe";
    public const string AfterProbe = "after this one";
    public const string NextRound = "Next round";
    public const string NextGossip = "Next gossip";
    public const string NextSync = "Next full sync";
    public const string NextReconnect = "Next reconnect";
    public const string Never = "never";

    public const string AttachMembers = "Members";
    public const string AttachMember = "Member";
    public const string AddressAndRole = "Address and role";
    public const string AttachLastAnswer = "Last answer";

    public static string NotReceived(long value) => FormattableString.Invariant($"{value} has not reached this node.");

    public static string KeysOf(int listed, int all) =>
        listed == all ? Keys : FormattableString.Invariant($"{listed} of {all:N0} keys");

    public static string GenerationOf(long number) => $"gen {number}";

    public static string LastHeard(string ago) => $"not now; last {ago}";

    public static string Counts(int live, int suspects, int dead, int left) =>
        left == 0 ? $"{live} alive, {suspects} suspect, {dead} dead"
            : $"{live} alive, {suspects} suspect, {dead} dead, {left} left";

    public static string SendsLeft(int left) => left == 1 ? "1 send left" : $"{left} sends left";

    public static string SuspicionLeft(string left, int confirmations, int wanted) => wanted == 0
        ? $"{left} left" : $"{left} left, {confirmations} of {wanted}";

    public static string HealthOf(int score, int worst) =>
        score == 0 ? $"0 of {worst}, healthy" : $"{score} of {worst}, degraded";

    public static string Probing(string subject, string left) => $"{subject}: pinged, indirect probes in {left}";

    public static string ProbingThrough(string subject, string helpers, string left) =>
        $"{subject}: probed through {helpers}, ends in {left}";

    public static string ByNode(string node) => $"reported by {node}";

    public static string From(string node) => $"from {node}";
}

/// <summary>The test ids of the node table and the inspector.</summary>
internal static class InspectorTestIds
{
    public const string NodeInspector = "node-inspector";
    public const string NodeTable = "node-table";
    public const string NodeTableHead = "node-table-head";
    public const string UserNodeLog = "user-node-log";
    public const string NodePicker = "node-picker";
    public const string NodeStore = "node-store";
    public const string NodeViewTable = "node-view";
    public const string NodeUnlisted = "node-unlisted";
    public const string ViewRowPrefix = "view-";
    public const string NodeHealth = "node-health";
    public const string NodeRumors = "node-rumours";
    public const string WatchedMembers = "watched-members";
}
