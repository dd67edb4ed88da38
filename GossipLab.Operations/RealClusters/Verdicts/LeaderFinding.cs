namespace GossipLab.Operations.RealClusters.Verdicts;

/// <summary>What the servers of one datacenter or region say about their leader.</summary>
/// <param name="Kind">The verdict if gossip shows no problem.</param>
/// <param name="Headline">The problem as a sentence; empty without one.</param>
public sealed record LeaderFinding(VerdictKind Kind, string Headline)
{
    /// <summary>Sentences that say who names which leader, and who cannot be asked; empty before any answer.</summary>
    public string Note { get; init; } = "";

    /// <summary>The name of each server with its role, such as "leader".</summary>
    public IReadOnlyList<(string Name, string Role)> Roles { get; init; } = [];

    /// <summary>Whether at least one server has answered.</summary>
    public bool IsChecked { get; init; }

    /// <summary>Whether the only problem is that a server cannot be asked.</summary>
    public bool LacksAccess { get; init; }

    /// <summary>Whether an answer is awaited, or a problem is so new that it can be a quick election.</summary>
    public bool IsPending { get; init; }
}
