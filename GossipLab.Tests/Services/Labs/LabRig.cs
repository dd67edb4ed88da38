using GossipLab.Core.Dissemination;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Scenarios;
using Microsoft.Extensions.Logging.Abstractions;

namespace GossipLab.Tests.Services.Labs;

/// <summary>Labs without a server.</summary>
internal static class LabRig
{
    public static readonly LabStart Manual = new() { IsManual = true, IsPlaying = false };

    public static Scenario Rumour(int nodes = 16, ulong seed = 7) => new()
    {
        Name = "rumour",
        Nodes = nodes,
        Seed = seed,
        Node = new GossipNodeOptions { Dissemination = new DisseminationOptions { Phase = TickPhase.LockStep } },
        Commands = [new TimedCommand(new Instant(400_000), new SetValue(new NodeId(0), 7))],
    };

    /// <summary>Opens a lab with the smallest budget, so that steps and jumps continue in later turns.</summary>
    public static Lab Open(Scene? scene = null, LabStart? start = null) => new(
        "lab", scene ?? Rumour(), start ?? Manual,
        new LabHost(new LabLimits { RequestBudget = TimeSpan.Zero }, TimeProvider.System, NullLogger.Instance));

    /// <summary>Opens a paused lab and waits until it has reached a moment.</summary>
    public static async Task<Lab> OpenAtAsync(Scenario scenario, Instant at, long? lastEvent = null)
    {
        var lab = Open(new Scene(scenario) { Start = at, StartEvent = lastEvent });
        await lab.SendAsync();
        return lab;
    }

    public static LabDirectory Directory(LabLimits limits, TimeProvider? time = null) =>
        new(limits, time ?? TimeProvider.System, NullLogger<LabDirectory>.Instance);
}
