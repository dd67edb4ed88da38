namespace GossipLab.Analysis.Diagnosis;

/// <summary>A note on what the obvious repair would miss or destroy.</summary>
/// <param name="Text">The note as sentences.</param>
/// <param name="HasRescue">Whether it says how to save keys that a node may still have.</param>
internal sealed record Caution(string Text, bool HasRescue);
