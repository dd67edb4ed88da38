using GossipLab.Core.Nodes;
using GossipLab.Core.Settings;

namespace GossipLab.Simulation.Broadcasts;

/// <summary>What can delay a message of a broadcast without any fault.</summary>
public enum BroadcastProblem
{
    /// <summary>Copies wait in a limited uplink.</summary>
    UplinkQueue,

    /// <summary>Messages that spread at the same time prune each other's links.</summary>
    Overlap,
}

/// <summary>A setting that "Why?" tries when it finds a problem.</summary>
/// <param name="Problem">The problem.</param>
/// <param name="Setting">One of the payload's settings.</param>
/// <param name="Value">The value that may help.</param>
public sealed record BroadcastRemedy(BroadcastProblem Problem, RunSetting<GossipNodeOptions> Setting, object Value);
