namespace GossipLab.Core.Protocol;

/// <summary>The symbol of a message on the stage and in the legend.</summary>
/// <param name="Points">
/// The corners of the outline, each coordinate from -1 to 1. X points in the direction of flight, Y down.
/// </param>
public sealed record MessageMark(IReadOnlyList<(double X, double Y)> Points)
{
    /// <summary>A square that stays upright.</summary>
    public static MessageMark Square { get; } =
        new([(0.82, 0.82), (-0.82, 0.82), (-0.82, -0.82), (0.82, -0.82)]) { IsUpright = true };

    /// <summary>A diamond that turns with the flight.</summary>
    public static MessageMark Diamond { get; } = new([(1, 0), (0, 1), (-1, 0), (0, -1)]);

    /// <summary>A pentagon that points in the direction of flight.</summary>
    public static MessageMark Arrow { get; } = new([(1, 0), (0.2, 0.85), (-0.9, 0.85), (-0.9, -0.85), (0.2, -0.85)]);

    /// <summary>A triangle that points up.</summary>
    public static MessageMark Triangle { get; } = new([(0, -1), (1, 0.8), (-1, 0.8)]) { IsUpright = true };

    /// <summary>A plus sign that stays upright.</summary>
    public static MessageMark Plus { get; } = new(
    [
        (0.4, -1), (0.4, -0.4), (1, -0.4), (1, 0.4), (0.4, 0.4), (0.4, 1),
        (-0.4, 1), (-0.4, 0.4), (-1, 0.4), (-1, -0.4), (-0.4, -0.4), (-0.4, -1),
    ])
    { IsUpright = true };

    /// <summary>A minus sign that stays upright.</summary>
    public static MessageMark Minus { get; } = new([(1, 0.4), (-1, 0.4), (-1, -0.4), (1, -0.4)]) { IsUpright = true };

    /// <summary>Two triangles that meet at their tips, and turn with the flight.</summary>
    public static MessageMark Bowtie { get; } =
        new([(1, 0.9), (0, 0.25), (-1, 0.9), (-1, -0.9), (0, -0.25), (1, -0.9)]);

    /// <summary>One character inside the symbol. Default empty.</summary>
    public string Letter { get; init; } = "";

    /// <summary>Whether only the outline is drawn, as for most answers. Default false.</summary>
    public bool IsHollow { get; init; }

    /// <summary>Whether the symbol is not rotated into the direction of flight. Default false.</summary>
    public bool IsUpright { get; init; }
}
