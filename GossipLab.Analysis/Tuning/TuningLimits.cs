using GossipLab.Analysis.Runs;
using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;

namespace GossipLab.Analysis.Tuning;

/// <summary>Limits that the settings have to meet. At least one limit is required.</summary>
public sealed record TuningLimits
{
    /// <summary>
    /// Time within which all healthy nodes must believe a crash, in 19 of 20 crashes; 100 ms to 10 minutes, or null for
    /// no limit.
    /// </summary>
    public TimeSpan? DetectWithin { get; init; }

    /// <summary>
    /// Maximum number of healthy nodes that healthy nodes believe dead, per day of the whole cluster; 0.01 to
    /// 1,000,000, or null for no limit. A node that several nodes believe dead counts once.
    /// </summary>
    public double? FalseDeathsPerDay { get; init; }

    /// <summary>
    /// Maximum number of times that healthy nodes believe overloaded (slow but running) nodes dead, per day of the
    /// whole cluster; 0.01 to 1,000,000, or null for no limit. Short timeouts increase this number first.
    /// </summary>
    public double? SlowDeathsPerDay { get; init; }

    /// <summary>Maximum average number of bytes that a node sends per second; 1 to 1e9, or null for no limit.</summary>
    public double? BytesPerNodeSecond { get; init; }

    /// <summary>
    /// Returns limits that ask for at most one false death a day, at a moderate price. Detection may take half as long
    /// again as a slow detection with the given settings, rounded to 5 s. Probes and gossip may take 1.5 kB/s beside
    /// the push/pull exchanges, rounded up to whole kB/s. For 150 nodes with LAN settings that is 20 s and 2 kB/s.
    /// </summary>
    /// <param name="options">The given settings.</param>
    /// <param name="nodes">Number of nodes; at least 1.</param>
    public static TuningLimits Default(MembershipOptions options, int nodes)
    {
        ArgumentNullException.ThrowIfNull(options);
        var slow = options.SuspicionTime(nodes, confirmations: nodes) + 5 * options.ProbeInterval;
        var exchanges = SteadyTraffic.ExchangedPerSecond(GossipNodeOptions.Swim with { Membership = options }, nodes);
        return new()
        {
            DetectWithin = TimeSpan.FromSeconds(Math.Clamp(5 * Math.Round(1.5 * slow.TotalSeconds / 5), 5, 600)),
            FalseDeathsPerDay = 1,
            BytesPerNodeSecond = Math.Min(1e9, 1_000 * Math.Ceiling(1.5 + exchanges / 1_000)),
        };
    }

    /// <summary>Returns the first error, with the name and range of the field; null if the limits are valid.</summary>
    public string? FindError()
    {
        if (DetectWithin is null && FalseDeathsPerDay is null && SlowDeathsPerDay is null && BytesPerNodeSecond is null)
        {
            return "limits: set at least one";
        }

        if (DetectWithin is { } within
            && (within < TimeSpan.FromMilliseconds(100) || within > TimeSpan.FromMinutes(10)))
        {
            return "detection time: must be 0.1 s to 600 s";
        }

        if (FalseDeathsPerDay is { } deaths && !(deaths >= 0.01 && deaths <= 1e6))
        {
            return "false deaths per day: must be 0.01 to 1,000,000";
        }

        if (SlowDeathsPerDay is { } slow && !(slow >= 0.01 && slow <= 1e6))
        {
            return "false deaths of overloaded nodes per day: must be 0.01 to 1,000,000";
        }

        return BytesPerNodeSecond is { } bytes && !(bytes >= 1 && bytes <= 1e9)
            ? "bytes per second and node: must be 1 to 1,000,000,000" : null;
    }
}
