namespace GossipLab.Analysis.Diagnosis;

/// <summary>A time in which a member wrote nothing to its log.</summary>
/// <param name="From">Time of the last line before it.</param>
/// <param name="To">Time of the first line after it.</param>
public readonly record struct LogSilence(TimeSpan From, TimeSpan To)
{
    /// <summary>Duration of the silence.</summary>
    public TimeSpan Duration => To - From;
}
