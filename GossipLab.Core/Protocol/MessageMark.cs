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

    /// <summary>One character inside the symbol. Default empty.</summary>
    public string Letter { get; init; } = "";

    /// <summary>Whether only the outline is drawn, as for most answers. Default false.</summary>
    public bool IsHollow { get; init; }

    /// <summary>Whether the symbol is not rotated into the direction of flight. Default false.</summary>
    public bool IsUpright { get; init; }
}
