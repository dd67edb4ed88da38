namespace GossipLab.Analysis.Diagnosis;

/// <summary>A log that starts under the name of another: of a member that has moved, or of a namesake.</summary>
/// <param name="Path">Its path.</param>
/// <param name="First">Time of its first line.</param>
/// <param name="Overlaps">Whether the other log goes on after that.</param>
internal sealed record SecondLog(string Path, TimeSpan First, bool Overlaps);
