namespace GossipLab.Core.Values;

/// <summary>Where the nodes of a cluster keep the value.</summary>
public enum ValueStorage
{
    /// <summary>Every node gets the value, and has it again after a restart with its disk.</summary>
    DiskOfEveryNode,

    /// <summary>Only one primary and its replicas get the value, and each loses it when its process ends.</summary>
    MemoryOfOneShard,
}
