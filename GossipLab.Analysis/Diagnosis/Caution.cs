namespace GossipLab.Analysis.Diagnosis;

/// <summary>A note on what the obvious repair would miss or destroy.</summary>
/// <param name="Text">The note as sentences.</param>
/// <param name="HasRescue">Whether it says how to save keys that a node may still have.</param>
internal sealed record Caution(string Text, bool HasRescue)
{
    /// <summary>Whether it is about one repair only, and does not tell which node has the latest keys.</summary>
    public bool IsOfOneRepair { get; init; }
}
