namespace GossipLab.Analysis.Diagnosis;

/// <summary>A log that would falsify what the others tell.</summary>
/// <param name="Name">The name of its member.</param>
/// <param name="Paths">The paths of its files.</param>
/// <param name="Reason">What is wrong with it and what to give instead, as sentences.</param>
internal sealed record UnusableLog(string Name, IReadOnlyList<string> Paths, string Reason)
{
    /// <summary>What the answer says about it.</summary>
    public string Note => $"The log of {Name} was set aside, and counts as not given. {Reason}";
}
