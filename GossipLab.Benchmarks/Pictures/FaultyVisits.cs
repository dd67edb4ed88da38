using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Benchmarks.Pictures;

/// <summary>Runs of the first scenario in which a visitor kills, restarts and sets during a partition.</summary>
public static class FaultyVisits
{
    /// <summary>n0 to n7 are cut off at 12 s. n3 is killed at 13 s and restarts at 35 s. It heals at 60 s.</summary>
    public static Scenario KillInHalf { get; } = With(
        (12, Half()), (13, new KillNode(new(3))), (35, new RestartNode(new(3), KeepDisk: true)),
        (60, new HealNetwork()));

    /// <summary>The same with n12, whose contact is on the other side, and which loses its disk.</summary>
    public static Scenario RestartBehindPartition { get; } = With(
        (12, Half()), (13, new KillNode(new(12))), (35, new RestartNode(new(12), KeepDisk: false)),
        (60, new HealNetwork()));

    /// <summary>n3 is killed at 40 s, when one half already believes it dead.</summary>
    public static Scenario LateKill { get; } = With((12, Half()), (40, new KillNode(new(3))));

    /// <summary>n5 is alone from 12 s to 40 s.</summary>
    public static Scenario OneCutOff { get; } =
        With((12, new CreatePartition("wall", [new(5)])), (40, new HealNetwork()));

    /// <summary>8 is set in one half at 30 s. The network heals at 60 s.</summary>
    public static Scenario SetInHalf { get; } =
        With((12, Half()), (30, new SetValue(new(1), 8)), (60, new HealNetwork()));

    /// <summary>All of them. The first command of each sets 7.</summary>
    public static IReadOnlyList<Scenario> All { get; } =
        [KillInHalf, RestartBehindPartition, LateKill, OneCutOff, SetInHalf];

    private static CreatePartition Half() =>
        new("wall", [.. Enumerable.Range(0, 8).Select(index => new NodeId(index))]);

    private static Scenario With(params (int Second, ClusterCommand Command)[] commands)
    {
        var hello = ScenarioLibrary.Find("hello")!.Scenario; // It exists.
        var later = commands.Select(one => new TimedCommand(Instant.FromMilliseconds(1_000 * one.Second), one.Command));
        return hello with { Commands = [.. hello.Commands, .. later] };
    }
}
