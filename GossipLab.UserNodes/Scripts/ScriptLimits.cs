using System.ComponentModel.DataAnnotations;

namespace GossipLab.UserNodes.Scripts;

/// <summary>Limits of the scripts that visitors run on this server.</summary>
public sealed record ScriptLimits
{
    // What a process needs besides the objects of its nodes.
    private const int RuntimeMegabytes = 64;

    /// <summary>
    /// Maximum number of processes that run scripts; 0 turns scripts off. With more runs, they take turns. Default 16,
    /// but no more than fit into a third of the machine's memory.
    /// </summary>
    [Range(0, 1_000)]
    public int MaxProcesses { get; init; } = 16;

    /// <summary>Maximum memory of the objects of all nodes in one such process, in megabytes. Default 256.</summary>
    [Range(64, 16_000)]
    public int MaxMegabytes { get; init; } = 256;

    /// <summary>Maximum memory of the messages that the server keeps of one run, in megabytes. Default 100.</summary>
    [Range(1, 16_000)]
    public int MaxRunMegabytes { get; init; } = 100;

    /// <summary>Returns the number of processes on a machine: at least 1, unless scripts are turned off.</summary>
    /// <param name="machineBytes">The memory of the machine, or the limit of its container.</param>
    public int ProcessesFor(long machineBytes)
    {
        var fitting = machineBytes / 3 / ((long)(MaxMegabytes + RuntimeMegabytes) << 20);
        return (int)Math.Min(MaxProcesses, Math.Max(1, fitting));
    }
}
