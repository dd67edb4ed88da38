using GossipLab.Core.Nodes;
using GossipLab.Core.Settings;

namespace GossipLab.Node.Settings;

/// <summary>
/// The settings of the simulator that <c>--set</c> accepts. A new setting is refused until it is listed here, and a
/// test runs real nodes with each listed one.
/// </summary>
public static class ProtocolSettings
{
    private static readonly string[] AcceptedPaths =
    [
        "dissemination.mode", "dissemination.fanOut", "dissemination.intervalMs", "dissemination.peers",
        "dissemination.pushUnwritten", "value.initial", "value.boundGenerations", "value.needsMajority",
        "value.maxGenerationJump", "membership.probeIntervalMs", "membership.probeTimeoutMs",
        "membership.indirectChecks", "membership.retransmitMultiplier", "membership.suspicionMultiplier",
        "membership.suspicionMaxMultiplier", "membership.syncIntervalMs", "membership.healthMaxMultiplier",
        "membership.gossipNodes", "membership.gossipIntervalMs", "membership.gossipToTheDeadTimeMs",
        "membership.deadNodeReclaimTimeMs", "membership.reconnectIntervalMs", "membership.reconnectTimeoutMs",
        "membership.leaveTimeoutMs", "membership.useSuspicion", "membership.healthAwareProbe",
        "membership.dynamicSuspicion", "membership.buddySystem", "membership.useStreamPing",
        "membership.scaleTimeoutWithHealth", "membership.probeInTurn", "membership.nackAtShareOfTimeout",
        "membership.keepIncarnation",
    ];

    /// <summary>The settings that <c>--set</c> accepts.</summary>
    public static IReadOnlyList<RunSetting<GossipNodeOptions>> Accepted { get; } =
        [.. GossipNodeSettings.All.Where(setting => AcceptedPaths.Contains(setting.Path))];

    /// <summary>Returns why real nodes refuse a setting of the simulator; null if they accept it.</summary>
    /// <param name="setting">The setting.</param>
    public static string? FindRefusal(RunSetting setting) => setting.Path switch
    {
        var path when AcceptedPaths.Contains(path) => null,
        "value.tieBreak" => "use --tie-break",
        "dissemination.stop" or "dissemination.stopAfter" => "a node that was down would never receive the value",
        "dissemination.phase" => "real nodes have no common clock",
        "membership.kind" => "real nodes always use SWIM",
        "membership.accusersRaiseIncarnation" => "it demonstrates a bug",
        _ => "it is fixed at real nodes",
    };
}
