namespace GossipLab.Analysis.Tuning;

/// <summary>Results of one run of a search. Only the beliefs of healthy nodes count.</summary>
public sealed record TuningRun
{
    /// <summary>Simulated time in which events and bytes were counted.</summary>
    public TimeSpan Counted { get; init; }

    /// <summary>Time from the crash until the first healthy node believed it; null if none did.</summary>
    public TimeSpan? ToFirst { get; init; }

    /// <summary>Time from the crash until every healthy node believed it; null if not all did.</summary>
    public TimeSpan? ToAll { get; init; }

    /// <summary>Number of times that a healthy node was believed dead. Each episode counts once.</summary>
    public int FalseDeaths { get; init; }

    /// <summary>Time of the first false death in the run; null without any.</summary>
    public TimeSpan? FirstFalseDeathAt { get; init; }

    /// <summary>Number of times that a healthy node was suspected. Each episode counts once.</summary>
    public int FalseSuspicions { get; init; }

    /// <summary>Number of times that a healthy node refuted an accusation.</summary>
    public int Refutations { get; init; }

    /// <summary>Number of failed probes of a healthy node by a healthy node.</summary>
    public int FailedProbes { get; init; }

    /// <summary>Number of times that one node began to suspect a healthy node.</summary>
    public int HeardSuspicions { get; init; }

    /// <summary>Number of <see cref="HeardSuspicions"/> that a second accuser shortened.</summary>
    public int ConfirmedSuspicions { get; init; }

    /// <summary>Number of times that an overloaded node was believed dead.</summary>
    public int SlowDeaths { get; init; }

    /// <summary>Bytes of probes and gossip, per node and second, without compression.</summary>
    public double DatagramBytes { get; init; }

    /// <summary>Bytes of push/pull exchanges, per node and second, without compression.</summary>
    public double ExchangeBytes { get; init; }
}
