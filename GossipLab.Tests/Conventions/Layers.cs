namespace GossipLab.Tests.Conventions;

/// <summary>
/// The layers of docs/design/ARCHITECTURE.md. A namespace may use those on lower layers and itself; namespaces on the
/// same layer are independent.
/// </summary>
internal sealed class Layers
{
    private readonly string _root;
    private readonly string[][] _layers;

    private Layers(string root, params string[][] layers)
    {
        _root = root;
        _layers = layers;
    }

    public static Layers OfCore { get; } = new("GossipLab.Core",
        ["Primitives"],
        ["Protocol"],
        ["Settings"],
        ["Values", "Dissemination", "Wire"],
        ["Membership"],
        ["Nodes"],
        ["Hosting"]);

    public static Layers OfNode { get; } = new("GossipLab.Node",
        ["Json"],
        ["Settings"],
        ["Security", "Storage"],
        ["Transport"],
        ["Api"],
        ["Running"]);

    public static Layers OfLabs { get; } = new("GossipLab.Labs",
        ["Expressions", "Visitors"],
        ["Scheduling", "Clusters"],
        ["Playback"]);

    public static Layers OfTeaching { get; } = new("GossipLab.Teaching",
        ["Lessons"],
        ["Courses"],
        ["Recordings"],
        ["Classes"]);

    public static Layers OfViews { get; } = new("GossipLab.Views",
        ["Texts"],
        ["Links", "Stage", "Faults"],
        ["Why", "Race", "Game", "Home"]);

    public static Layers OfScreens { get; } = new("GossipLab.Screens",
        ["Pages"],
        ["Hosting"],
        ["Parts"],
        ["Routes"]);

    public static Layers OfServices { get; } = new("GossipLab.Services",
        ["Scheduling", "Files", "Classes"],
        ["Sweeps"]);

    public static Layers OfOperations { get; } = new("GossipLab.Operations",
        ["RealClusters", "Tuning"],
        ["Storytelling"]);

    /// <summary>The projects with all that dashboard and command line do without a screen.</summary>
    public static IReadOnlyList<string> BelowScreens { get; } =
    [
        "GossipLab.Labs", "GossipLab.Teaching", "GossipLab.Views", "GossipLab.Screens", "GossipLab.Services",
        "GossipLab.Operations",
    ];

    public static Layers OfWeb { get; } = new("GossipLab.Web",
        ["Resources"],
        ["Visitors"],
        ["Parts", "Server"],
        ["Features", "Shell"],
        ["Standalone"],
        ["Pages"]);

    /// <summary>Returns the reason why a file of one namespace must not use another one, or null if it may.</summary>
    public string? FindError(string from, string to)
    {
        if (!to.StartsWith(_root + ".", StringComparison.Ordinal) || PartOf(from) == PartOf(to))
        {
            return null;
        }

        var (mine, other) = (LayerOf(from), LayerOf(to));
        return (mine, other) switch
        {
            (null, _) => $"{from} has no layer: add it in {nameof(Layers)} and in docs/design/ARCHITECTURE.md",
            (_, null) => $"{to} has no layer: add it in {nameof(Layers)} and in docs/design/ARCHITECTURE.md",
            _ when other < mine => null,
            _ => $"{from} (layer {mine}) uses {to} (layer {other})",
        };
    }

    // Each feature counts as a namespace of its own, so two features are independent although they share a folder.
    private string PartOf(string name)
    {
        var steps = name[_root.Length..].Split('.', StringSplitOptions.RemoveEmptyEntries);
        return steps is ["Features", var feature, ..] ? $"Features.{feature}" : steps.FirstOrDefault("");
    }

    private int? LayerOf(string name)
    {
        var folder = PartOf(name).Split('.')[0];
        var layer = Array.FindIndex(_layers, names => names.Contains(folder));
        return layer < 0 ? null : layer;
    }
}
