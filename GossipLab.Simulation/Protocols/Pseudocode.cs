namespace GossipLab.Simulation.Protocols;

/// <summary>A few lines that show a rule to a reader.</summary>
/// <param name="Lines">The lines, indented with spaces. Up to 38 characters fit beside the stage.</param>
/// <param name="Running">The numbers of the lines that the rule runs, counted from 0.</param>
public sealed record Pseudocode(IReadOnlyList<string> Lines, IReadOnlyList<int> Running)
{
    /// <summary>The anchor of the section of docs/reference/PROTOCOL.md that explains it. Default empty.</summary>
    public string Section { get; init; } = "";
}
