using System.Globalization;
using GossipLab.Core.Nodes;
using GossipLab.Operations.RealClusters;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Web.Features.Watch;

/// <summary>The texts of the state of a watched cluster.</summary>
internal static class WatchText
{
    public const string State = "State of the cluster";
    public const string History = "History";
    public const string HistoryHint = "When members were suspected or down in the last hour";
    public const string Member = "Member";
    public const string Suspected = "suspected";
    public const string Failed = "declared dead";
    public const string Changed = "joined, left or changed its role";
    public const string Refuted = "refutation";
    public const string Why = "Why?";
    public const string WhyHint = "Shows the log lines of the agents about this member";
    public const string Silent = "does not answer GossipLab";
    public const string Later = "Detected later than in 95 % of simulated runs:";
    public const string Earlier = "Detected earlier than in 95 % of simulated runs:";
    public const string AsExpected = "Detected as in a simulation:";
    public const string TooClose = "Too close to the simulated range to tell:";
    public const string RemovedBy = "failed, then removed by";
    public const string NotListedBy = "not listed by";
    public const string SuspectedBy = "suspected by";
    public const string DeadTo = "dead to";
    public const string AliveTo = "alive to";
    public const string BeforeWatching = "first problem before watching began";
    public const string Replay = "Replay in the lab";
    public const string ReplayTitle = "A simulation, not a recording.";
    public const string ReplayHint =
        "A simulated run of this size, in which the same nodes stop and return at the same times as in the last "
        + "ten minutes";

    public const string FindSettings = "Find settings";
    public const string FindSettingsHint = "Search settings that detect deaths sooner or with fewer errors";
    public const string NoLines = "No other member gives a reason.";
    public const string NoLogs =
        "Member lists do not tell who accused a member. Serf agents tell it over RPC: enter their addresses when "
        + "you start watching. For other programs, open their logs in Diagnose.";

    public const string PassedOn =
        "A member that learns of a suspicion can pass it on in its own name, so the first line counts.";

    public const string HealthHint =
        "A member refutes the suspicion that it is dead. Members that do so often are overloaded or have a bad "
        + "network. A change of tags is counted too, because members announce it in the same way.";

    public const string LateCuts = "A cut shows only once the members notice it.";
    public const string Join = "Join as a member…";
    public const string JoinEffect =
        "The cluster will list GossipLab, probe it and send it gossip. Its members must be able to connect to this "
        + "server, or they list GossipLab as failed. You will see who reports a suspicion, and "
        + "the events of users, and you can send a value to all members. GossipLab leaves when you stop watching.";

    public const string JoinNow = "Join the cluster";
    public const string Joining = "Joining…";
    public const string Leave = "Leave the cluster";
    public const string Leaving = "Leaving…";
    public const string Value = "Value";
    public const string SetValue = "Send value";
    public const string ValueHint =
        "Event handlers of Serf agents receive it as the event \"value\"; \"serf event value 7\" sends one";

    public const string Events = "Last events";

    public const string DesignImport = "Draw this cluster";
    public const string DesignImportHint = "Open a copy with these members and zones in the topology editor";

    public static string IsMember(string name, string address) =>
        $"Member. The cluster lists GossipLab as {name} at {address}.";

    public static string Refutations(int count, string? most)
    {
        if (count == 0)
        {
            return "No refutations in the last minute.";
        }

        return string.Create(CultureInfo.InvariantCulture,
            $"{count:N0} {(count == 1 ? "refutation" : "refutations")} in the last minute, most by {most}.");
    }

    public static string Versions(IReadOnlyList<(string Version, int Members)> versions) => versions.Count == 1
        ? $"Version: {versions[0].Version}."
        : $"Versions: {string.Join(", ", versions.Select(one => $"{one.Members} × {one.Version}"))}.";

    public static string OtherAddress(string member, string address, string other) =>
        $"{member} answers at {address}, but others list it at {other}.";

    public static string FailedEarlier(string names) => $"Failed before watching began: {names}.";

    public static string Episodes(int count) =>
        string.Create(CultureInfo.InvariantCulture, $"{count:N0} {(count == 1 ? "entry" : "entries")}");

    public static string Believers(string belief, int believers, int observers) => believers == observers
        ? string.Create(CultureInfo.InvariantCulture, $"{belief} all {observers:N0} others")
        : string.Create(CultureInfo.InvariantCulture, $"{belief} {believers:N0} of {observers:N0} others");

    public static string ReplayLimits(GossipNodeOptions node)
    {
        var roles = (ReplicaModel.Of(node), ReplicaModel.CountOf(node)) switch
        {
            (null, _) => "It has no leader.",
            (_, 0) => "All nodes are primaries here, so it has no failover.",
            _ => "It starts with the roles from when watching began.",
        };
        return "It has the outages that GossipLab saw, but not your network or load. "
            + $"Your cluster may have reacted differently. {roles}";
    }

    public static string Began(string time) => $"first problem {time} ago";

    public static string Detection(string time, string from, string to) =>
        $"{time} after its last answer; simulated: {from} to {to}";

    public static string More(int count) =>
        string.Create(CultureInfo.InvariantCulture, $"and {count:N0} more, see the members below");

    public static string LogProblem(string address, string problem) => $"No log from {address}: {problem}.";

    /// <summary>Returns one short sentence per fact, and whether it needs attention.</summary>
    public static IEnumerable<(string Text, bool IsUnusual)> HealthOf(RealClusterView view)
    {
        var health = view.Health;
        if (view.Options.Watched is { UsesSwim: true } && view.ObservedNodes > 0)
        {
            yield return (Refutations(
                health.Refutations, health.MostRefuting is { } most ? view.Names.Of(most) : null),
                health.Refutations > 0);
        }

        if (health.Versions.Count > 0)
        {
            yield return (Versions(health.Versions), health.Versions.Count > 1);
        }

        var roles = view.Report.Members.Where(member => member is { Answers: true, Role: not null }).ToList();
        var primaries = roles.Count(member => member.Role?.StartsWith("primary", StringComparison.Ordinal) is true);
        if (roles.Count > 0)
        {
            yield return ($"Answering: {primaries:N0} {(primaries == 1 ? "primary" : "primaries")}, "
                + $"{roles.Count - primaries:N0} {(roles.Count - primaries == 1 ? "replica" : "replicas")}.", false);
        }

        foreach (var (member, address) in health.OtherAddresses.Take(1))
        {
            yield return (OtherAddress(
                view.Names.Of(member), view.NodeRows[member.Index].Address ?? "", address), true);
        }
    }
}

/// <summary>The test ids of the state of a watched cluster.</summary>
internal static class WatchTestIds
{
    public const string Design = "watch-design";
    public const string State = "watch-state";
    public const string History = "watch-history";
    public const string Timeline = "watch-timeline";
    public const string Health = "watch-health";
    public const string Join = "watch-join";
    public const string JoinNow = "watch-join-now";
    public const string Leave = "watch-leave";
    public const string Value = "watch-value";
    public const string SendValue = "watch-send-value";
    public const string Replay = "watch-replay";
    public const string Tune = "watch-tune";
    public const string ProblemPrefix = "problem-";
}
