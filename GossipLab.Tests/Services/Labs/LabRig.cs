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

    public static Lab Open(Scenario? scenario = null, LabStart? start = null, bool isSlow = false) => new(
        "lab", scenario ?? Rumour(), start ?? Manual,
        new LabHost(new LabLimits(), TimeProvider.System, NullLogger.Instance)
        {
            // A step is complete when it returns, even on a slow machine; in a slow lab it has only begun.
            MaxIntentTime = TimeSpan.FromSeconds(isSlow ? 0 : 10),
        });

    /// <summary>Opens a paused lab and waits until it has reached a moment.</summary>
    public static async Task<Lab> OpenAtAsync(Scenario scenario, Instant at)
    {
        var lab = Open(scenario, Manual with { PauseAt = at });
        await StandsAtAsync(lab, at);
        return lab;
    }

    /// <summary>Waits until a paused lab has reached a moment, even on a slow machine.</summary>
    public static async Task StandsAtAsync(Lab lab, Instant at)
    {
        var arrived = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var subscription = lab.Subscribe(Look);
        await Look();
        await arrived.Task.WaitAsync(TestContext.Current.CancellationToken);

        Task Look()
        {
            if (lab.View.Status == LabStatus.Paused && lab.View.Now == at)
            {
                arrived.TrySetResult();
            }

            return Task.CompletedTask;
        }
    }

    public static LabDirectory Directory(LabLimits limits, TimeProvider? time = null) =>
        new(limits, time ?? TimeProvider.System, NullLogger<LabDirectory>.Instance);
}
