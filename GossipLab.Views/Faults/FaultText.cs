using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Texts;

namespace GossipLab.Views.Faults;

/// <summary>The texts of the controls that inject faults.</summary>
internal static class FaultText
{
    public const string NodeMenu = "Node actions";
    public const string QuickActions = "Actions";
    public const string QuickSet = "Set a value";
    public const string QuickKill = "Kill a node";
    public const string QuickKillHint = "Kills a random running node. To choose one, click it on the stage.";
    public const string QuickRestartHint = "Restarts all stopped nodes";
    public const string QuickHeal = "Heal";
    public const string SetValue = "Set value…";
    public const string Kill = "Kill";
    public const string Restart = "Restart";
    public const string RestartEmpty = "Restart, empty disk";
    public const string Pause = "Pause";
    public const string PauseFor = "Pause for…";
    public const string Resume = "Resume";
    public const string Slow = "Slow down…";
    public const string Lossy = "Set loss…";
    public const string Leave = "Leave";
    public const string CutLink = "Cut link…";
    public const string AddNode = "Add node";
    public const string RemoveLater = "Remove";
    public const string Partition = "Partition…";
    public const string PartitionEmpty = "choose at least one node, on the stage or in this field";
    public const string Heal = "Heal network";
    public const string HealHint =
        "Removes all partitions, cut links, and delays and losses of single links and nodes (u)";

    public const string SetValueTitle = "Set value at";
    public const string Value = "Value";
    public const string PauseTitle = "Pause";
    public const string Duration = "Duration";
    public const string SlowTitle = "Slow down";
    public const string Delay = "Delay per message";
    public const string LossTitle = "Message loss at";
    public const string Loss = "Loss";
    public const string CutTitle = "Cut a link of";
    public const string OtherNode = "Other node";
    public const string Apply = "Apply";
    public const string Cancel = "Cancel";
    public const string Milliseconds = "ms";
    public const string Percent = "%";
    public const string NormalAgain = "Normal";

    public const string QuickPut = "Put a key";
    public const string Put = "Put…";
    public const string Delete = "Delete…";
    public const string Add = "Add…";
    public const string SetClock = "Set clock…";
    public const string Load = "Load…";
    public const string PutTitle = "Put a key at";
    public const string DeleteTitle = "Delete a key at";
    public const string AddTitle = "Add to a key at";
    public const string ClockTitle = "Set the clock of";
    public const string LoadTitle = "Apply a load";
    public const string Key = "Key";
    public const string Amount = "Amount";
    public const string ClockOffset = "Time ahead of the true time";
    public const string LoadRate = "Writes per second";
    public const string LoadKeys = "Keys, from a on";
    public const string LoadWriters = "Writers, from n0 on";
    public const string MessageLoadTitle = "Send messages at a steady rate";
    public const string MessageRate = "Messages per second";
    public const string Senders = "Senders, from n0 on";
    public const string Uplink = "Limit uplink…";
    public const string UplinkTitle = "Limit the uplink of";
    public const string UplinkRate = "Rate, or 0 for no limit";
    public const string Kbit = "kbit/s";

    public const string Network = "Live network";
    public const string NetworkHint = "Changes the running network. Each change is recorded as part of the run.";
    public const string LiveLoss = "Loss";
    public const string LiveLatency = "Latency";
    public const string RemovePartition = "Remove";

    public const string PartitionMode = "One side of the partition";
    public const string PartitionHint = "Select nodes of one side, or enter them: n0-n7, n9";
    public const string PartitionHalf = "Split in half";
    public const string PartitionCreate = "Create partition";

    public const string NotAWholeNumber =
        "Value must be a whole number from -9,223,372,036,854,775,808 to 9,223,372,036,854,775,807.";

    public static string NotAKey(string range) => $"{Key} must be {range}.";

    public static string NotWhole(string label, string least, string most) =>
        $"{label} must be a whole number from {least} to {most}.";

    public static string NotAnotherNode(NodeId node, int nodes) =>
        $"Enter a node from n0 to n{nodes - 1}, other than {node}.";

    public static string Without(IReadOnlyList<TimedCommand> actions, Scenario run) =>
        actions is [var only] ? $"without {Describe(only, run)}" : $"without {actions.Count} later actions";

    public static string StillToCome(IReadOnlyList<TimedCommand> actions, Scenario run, bool isNewBranch)
    {
        var lead = isNewBranch ? "This new branch repeats" : "This run still has";
        return actions is [var only]
            ? $"{lead} a later action: {Describe(only, run)}."
            : $"{lead} {actions.Count} later actions. The first is: {Describe(actions[0], run)}.";
    }

    public static string TakesNoValue(NodeId node) =>
        $"{node} is stopped or paused. Set the value at a node that is running.";

    public static string NotInRange(string least, string most, string unit) =>
        $"Enter a number from {least} to {most} {unit}.";

    public static string PartitionStands(string name, IEnumerable<NodeId> side) =>
        $"{name} separates {CommandText.Ranges(side)} from the rest";

    public static string LinksChanged(int count) =>
        count == 1 ? "1 link changed" : $"{count} links changed";

    private static string Describe(TimedCommand timed, Scenario run) =>
        $"{CommandText.Of(timed.Command, run.Payload)} at {TimeText.Of(timed.At)}";
}

/// <summary>The texts of the messages in flight.</summary>
internal static class FlightText
{
    public const string Title = "In flight";
    public const string WhilePlaying = "Pause the run to inspect and change messages in flight.";
    public const string None = "No messages in flight.";
    public const string Drop = "Drop";
    public const string Hold = "Hold";
    public const string Deliver = "Deliver now";
    public const string Duplicate = "Duplicate";
    public const string Kind = "Kind";
    public const string From = "From";
    public const string To = "To";
    public const string Cause = "Cause";
    public const string Payload = "Content";
    public const string OldState = "This answer comes from an old state. The newest state gives:";
    public const string NothingCarried = "It carries no updates.";
    public const string Known = "no, nothing changes";
    public const string Confirms = "confirms a suspicion";
    public const string Refuted = "about itself: it would refute";
    public const string Menu = "Message";

    public static string Due(string span) => $"in {span}";

    public static string Held => "held";

    public static string DueAt(string at, string span) => $"due {at} (in {span})";

    public static string IsNewTo(string receiver) => $"New to {receiver}?";

    public static string New(string? held) => held is null ? "yes" : $"yes, it believes {held}";

    public static string ByTimer(string node, string timer) => $"a timer of {node}: {timer}";

    public static string ByMessage(string node, string number) =>
        $"a message that arrived at {node} (event {number})";

    public static string ByCommand(string number) => $"a command (event {number})";

    public static string ByStart(string node) => $"the start of {node}";

    public static string Listed(int listed, string all) => $"These are the next {listed} of {all} messages.";

    public static string Way(string from, string to) => $"{from} → {to}";
}

/// <summary>The test ids of the controls that inject faults.</summary>
internal static class FaultTestIds
{
    public const string NodeMenu = "node-menu";
    public const string NodeActions = "node-actions";
    public const string QuickSet = "quick-set";
    public const string QuickKill = "quick-kill";
    public const string QuickRestart = "quick-restart";
    public const string QuickHeal = "quick-heal";
    public const string SetValue = "set-value";
    public const string Kill = "kill";
    public const string Restart = "restart";
    public const string RestartEmpty = "restart-empty";
    public const string Pause = "pause";
    public const string PauseFor = "pause-for";
    public const string Resume = "resume";
    public const string Slow = "slow";
    public const string Lossy = "lossy";
    public const string Leave = "leave";
    public const string CutLink = "cut-link";
    public const string Join = "join";
    public const string AddNode = "add-node";
    public const string Put = "put-key";
    public const string Delete = "delete-key";
    public const string Add = "add-to-key";
    public const string SetClock = "set-clock";
    public const string Load = "apply-load";
    public const string Uplink = "limit-uplink";
    public const string FormFieldPrefix = "form-field-";
    public const string AskField = "ask-field";
    public const string AskApply = "ask-apply";
    public const string NetworkTools = "network-tools";
    public const string Partition = "wall";
    public const string PartitionBar = "wall-bar";
    public const string PartitionSide = "wall-side";
    public const string PartitionHalf = "wall-half";
    public const string PartitionApply = "wall-apply";
    public const string PartitionCancel = "wall-cancel";
    public const string Heal = "heal";
    public const string LiveLoss = "live-loss";
    public const string LiveLatency = "live-latency";
    public const string Messages = "messages";
    public const string MessagePrefix = "message-";
    public const string MessagePayload = "message-payload";
    public const string MessageCause = "message-cause";
    public const string MessageMenu = "message-menu";
    public const string MessageDetail = "message-detail";
    public const string Drop = "drop";
    public const string Hold = "hold";
    public const string Deliver = "deliver";
    public const string Duplicate = "duplicate";
}
