using GossipLab.Simulation.Network;
using GossipLab.Views.Texts;

namespace GossipLab.Web.Features.Faults;

/// <summary>A named latency that can be selected while a cluster runs.</summary>
internal sealed record LatencyProfile(string Name, LatencyOptions Latency)
{
    /// <summary>The name for a latency that matches no profile.</summary>
    public const string OwnName = "own";

    /// <summary>All profiles, from near to far.</summary>
    public static IReadOnlyList<LatencyProfile> All { get; } =
    [
        new("none", Of(LatencyKind.Fixed, 0, 0)),
        new("same rack, 0.1–0.5 ms", Of(LatencyKind.Uniform, 0.1, 0.4)),
        new("same region, 10–30 ms", Of(LatencyKind.Uniform, 10, 20)),
        new("same continent, 40–80 ms", Of(LatencyKind.Uniform, 40, 40)),
        new("worldwide, 150–250 ms", Of(LatencyKind.Uniform, 150, 100)),
        new("long tail, 20 ms + 80 ms", Of(LatencyKind.LogNormal, 20, 80)),
    ];

    /// <summary>Latencies that real nodes can add to each message.</summary>
    public static IReadOnlyList<LatencyProfile> Injected { get; } =
    [
        All[0],
        .. new[] { 20, 100, 300, 1000, 3000 }.Select(milliseconds => new LatencyProfile(
            $"+ {TimeText.Of(TimeSpan.FromMilliseconds(milliseconds))}", Of(LatencyKind.Fixed, milliseconds, 0))),
    ];

    /// <summary>Returns the name of a latency among some profiles.</summary>
    public static string NameOf(LatencyOptions latency, IReadOnlyList<LatencyProfile> profiles) =>
        profiles.FirstOrDefault(profile => profile.Latency == latency)?.Name ?? OwnName;

    /// <summary>Returns a description of a latency, for example <c>10 ms to 30 ms</c>.</summary>
    public static string Describe(LatencyOptions latency)
    {
        var least = TimeText.Of(latency.Base);
        return latency.Kind switch
        {
            LatencyKind.Fixed => least,
            LatencyKind.Uniform => $"{least} to {TimeText.Of(latency.Base + latency.Spread)}",
            LatencyKind.Exponential => $"{least} + exponential, mean {TimeText.Of(latency.Spread)}",
            _ => $"{least} + log-normal, median {TimeText.Of(latency.Spread)}",
        };
    }

    private static LatencyOptions Of(LatencyKind kind, double least, double spread) => new()
    {
        Kind = kind,
        Base = TimeSpan.FromMilliseconds(least),
        Spread = TimeSpan.FromMilliseconds(spread),
    };
}
