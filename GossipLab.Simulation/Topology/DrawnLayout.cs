namespace GossipLab.Simulation.Topology;

/// <summary>The center of a drawn node.</summary>
/// <param name="X">Distance to the right, in any unit.</param>
/// <param name="Y">Distance downwards, in the same unit.</param>
public readonly record struct DrawnNode(int X, int Y);

/// <summary>The rectangle of a drawn zone.</summary>
/// <param name="X">The left edge.</param>
/// <param name="Y">The upper edge.</param>
/// <param name="Width">The width; at least 1.</param>
/// <param name="Height">The height; at least 1.</param>
public readonly record struct DrawnZone(int X, int Y, int Width, int Height);

/// <summary>
/// Where the nodes and zones of a scenario were drawn. It has no effect on the run. A display scales it to its size,
/// and places nodes and zones that are not in the lists itself.
/// </summary>
public sealed record DrawnLayout
{
    /// <summary>Maximum distance of a coordinate from zero.</summary>
    public const int MaxCoordinate = 1_000_000;

    /// <summary>The nodes by number. Default empty.</summary>
    public IReadOnlyList<DrawnNode> Nodes { get; init; } = [];

    /// <summary>The zones by number. Default empty.</summary>
    public IReadOnlyList<DrawnZone> Zones { get; init; } = [];
}
