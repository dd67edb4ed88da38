using GossipLab.Core.Settings;
using static GossipLab.Core.Settings.SettingFactory<GossipLab.Simulation.Topology.OverlayOptions>;

namespace GossipLab.Simulation.Topology;

/// <summary>Describes the settings of <see cref="OverlayOptions"/>, in the order of scenario files.</summary>
public static class OverlaySettings
{
    /// <summary>All settings of the overlay except its edges, which only scenario files contain.</summary>
    public static IReadOnlyList<RunSetting<OverlayOptions>> All { get; } =
    [
        Choice("OverlayKind", from => from.Kind, (to, kind) => to with { Kind = kind },
            (OverlayKind.Complete, "complete"), (OverlayKind.Ring, "ring"), (OverlayKind.Line, "line"),
            (OverlayKind.Star, "star"), (OverlayKind.Tree, "tree"), (OverlayKind.Grid, "grid"),
            (OverlayKind.RandomRegular, "random regular"), (OverlayKind.SmallWorld, "small world"),
            (OverlayKind.ScaleFree, "scale free"), (OverlayKind.Edges, "edges of the file")) with
        {
            Key = "kind",
            Label = "Overlay",
            Help = "The graph of neighbors. A node gossips with its neighbors only; in a complete graph with all "
                + "nodes.",
            Group = SettingGroup.Network,
            IsAlwaysWritten = true,
        },
        Count("OverlayDegree", 2, OverlayOptions.MaxDegree,
            from => from.Degree, (to, count) => to with { Degree = count }) with
        {
            Key = "degree",
            Label = "Overlay degree",
            Help = "Number of neighbors of a node in a random regular graph or a tree, on average in small-world and "
                + "scale-free graphs.",
            Group = SettingGroup.Network,
            Applies = overlay => overlay.UsesDegree,
        },
        Share("OverlayRewire", from => from.Rewire, (to, share) => to with { Rewire = share }) with
        {
            Key = "rewire",
            Label = "Shortcuts",
            Help = "Share of the edges of a small-world graph that lead to a random node.",
            Group = SettingGroup.Network,
            Applies = overlay => overlay.Kind == OverlayKind.SmallWorld,
        },
    ];
}
