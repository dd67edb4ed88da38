namespace GossipLab.Analysis.Tuning;

/// <summary>Where a rate of false deaths comes from.</summary>
public enum FalseDeathBasis : byte
{
    /// <summary>Deaths are too rare to count: suspicions are measured, and a formula does the rest.</summary>
    Model,

    /// <summary>Enough deaths were counted.</summary>
    Counted,

    /// <summary>Deaths were counted, because their number contradicts the formula.</summary>
    CountDisagrees,

    /// <summary>Deaths were counted, because suspicions can end while their refutation still spreads.</summary>
    RefutationsAreLate,

    /// <summary>Deaths were counted, because updates have to wait for room in the gossip packets.</summary>
    GossipIsCongested,
}

/// <summary>How often healthy nodes believe a healthy node dead. Each episode counts once.</summary>
/// <param name="PerDay">False deaths per day of the whole cluster.</param>
/// <param name="Basis">Where the rate comes from.</param>
/// <param name="Events">Number of false deaths in the runs.</param>
/// <param name="Observed">Simulated time in which they were counted.</param>
public sealed record FalseDeathRate(Estimate PerDay, FalseDeathBasis Basis, int Events, TimeSpan Observed)
{
    /// <summary>Number of times that each node sends a refutation.</summary>
    public int Copies { get; init; }

    /// <summary>Probability that a node receives none of the copies of a refutation (model).</summary>
    public double MissChance { get; init; }

    /// <summary>Probability that a suspicion gets one more confirmation, which shortens it (model).</summary>
    public double ConfirmedChance { get; init; }
}
