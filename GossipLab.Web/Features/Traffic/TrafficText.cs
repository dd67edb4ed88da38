namespace GossipLab.Web.Features.Traffic;

/// <summary>The texts of the traffic panel.</summary>
internal static class TrafficText
{
    public const string Title = "Traffic";
    public const string Sent = "Sent";
    public const string Delivered = "Delivered";
    public const string Lost = "Lost";
    public const string Pending = "Pending";
    public const string PendingHint = "Messages in flight, or waiting at a paused or slow node";
    public const string Bytes = "Bytes";
    public const string Writes = "Writes";
    public const string StaleCopies = "Copies out of date";
    public const string StaleCopiesHint = "Keys for which a running node is not up to date, summed over the nodes";
    public const string Useful = "Useful";
    public const string Wasted = "Wasted";
    public const string WastedHint =
        "Received values that the receiver already held, as a share of all received values";
    public const string PerNode = "Node bandwidth";
    public const string PerNodeHint = "Bytes per node and second, uncompressed. Full state exchanges count with "
        + "their average cost, also before the first one";
    public const string FalseSuspicions = "False suspicions";
    public const string FalseSuspicionsHint =
        "Number of times a running node was suspected; simultaneous suspicions of one node count once";
    public const string FalseDeaths = "False deaths";
    public const string FalseDeathsHint =
        "Number of times a running node was believed dead; simultaneous beliefs about one node count once";
    public const string Refutations = "Refutations";
    public const string RefutationsHint =
        "Number of times a node learned that it was accused and answered with a higher incarnation";
    public const string Suspected = "Suspected nodes";
    public const string SuspectedHint = "Nodes that at least one running node suspects now";
    public const string BelievedDead = "Believed dead";
    public const string BelievedDeadHint = "Nodes that at least one running node believes dead now";
    public const string Forgotten = "Forgotten";
    public const string ForgottenHint =
        "Running nodes that at least one running node removed from its list after it believed them dead or left";
    public const string NotRunning = "Not running";
    public const string NotRunningHint = "Nodes whose process was killed or has left the cluster";
    public const string Kind = "Message";
    public const string Count = "Sent";
    public const string Size = "Bytes";
    public const string SizeHint = "Uncompressed. A connection attempt that the network blocks has no bytes";
    public const string Nothing = "No message has been sent yet.";

    public static string PerSecond(string bytes) => $"{bytes}/s";
}

/// <summary>The test ids of the traffic panel.</summary>
internal static class TrafficTestIds
{
    public const string Traffic = "traffic";
}
