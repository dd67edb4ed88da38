using System.Globalization;
using GossipLab.Analysis.Configuration;
using GossipLab.Core.Membership;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Tuning;

/// <summary>
/// Definition of a search for settings: the cluster, the limits, the given settings and the effort. The plan alone
/// determines the results; the number of workers and the order of the runs do not matter.
/// </summary>
public sealed record TuningPlan
{
    /// <summary>Maximum factor for the number of runs.</summary>
    public const int MaxEffort = 16;

    /// <summary>The settings that a search varies, if the program can change them.</summary>
    public static IReadOnlyList<RunSetting<MembershipOptions>> Varied => TuningGrid.Varied;

    /// <summary>The cluster that is tuned.</summary>
    public TuningCluster Cluster { get; init; } = new();

    /// <summary>Limits that the settings have to meet.</summary>
    public required TuningLimits Limits { get; init; }

    /// <summary>The given settings, where the search begins.</summary>
    public MembershipOptions Options { get; init; } = MembershipOptions.Lan;

    /// <summary>The settings that the program can change; default all that a search varies.</summary>
    public IReadOnlyList<RunSetting<MembershipOptions>> Changeable { get; init; } = TuningGrid.Varied;

    /// <summary>
    /// The only settings that the program can have, such as the profiles of Serf. Empty (default) if they can be chosen
    /// freely.
    /// </summary>
    public IReadOnlyList<MembershipOptions> Profiles { get; init; } = [];

    /// <summary>What the program sends beside membership, in sentences; null (default) if that is little.</summary>
    public string? OtherTraffic { get; init; }

    /// <summary>Whether members may run with other settings than were read; default false.</summary>
    public bool HasUnreadSettings { get; init; }

    /// <summary>Why a timeout of the program can drop messages that the runs deliver; default null.</summary>
    public string? ShortTimeout { get; init; }

    /// <summary>Whether the user has limited a bandwidth of which only a part is simulated; default false.</summary>
    public bool LimitsOtherTraffic { get; init; }

    /// <summary>Whether only the given settings are judged; default false.</summary>
    public bool IsCheck { get; init; }

    /// <summary>Random seed of the first run of each trial; default 1.</summary>
    public ulong Seed { get; init; } = 1;

    /// <summary>Factor for the number of runs; 1 (default) to 16. More runs give narrower bounds.</summary>
    public int Effort { get; init; } = 1;

    /// <summary>The two settings that form the grid of the first round.</summary>
    public (RunSetting<MembershipOptions> Column, RunSetting<MembershipOptions> Row) Axes => TuningGrid.AxesOf(this);

    /// <summary>The runs of the search.</summary>
    public TuningSimulation Simulation => new(Cluster, Seed);

    /// <summary>Returns the search for a configuration, with the default limits.</summary>
    /// <param name="configuration">A valid configuration.</param>
    /// <param name="cluster">The cluster that uses it.</param>
    public static TuningPlan For(GossipConfiguration configuration, TuningCluster cluster)
    {
        ArgumentNullException.ThrowIfNull(configuration);
        ArgumentNullException.ThrowIfNull(cluster);
        return new()
        {
            Cluster = cluster,
            Limits = TuningLimits.Default(configuration.Options, cluster.Nodes),
            Options = configuration.Options,
            Changeable = configuration.Changeable,
            Profiles = configuration.Profiles,
            OtherTraffic = configuration.Program?.OtherTraffic,
            HasUnreadSettings = configuration.Unread.Count > 0 || !configuration.Proof.IsGiven,
            ShortTimeout = configuration.FindShortTimeout(2 * cluster.MaxLatency),
        };
    }

    /// <summary>Returns this plan with the limits that a user entered. Null keeps a limit.</summary>
    /// <param name="falseDeathsPerDay">The limit for false deaths of healthy nodes.</param>
    /// <param name="detectWithinSeconds">The limit for the detection of a crash; 0.1 to 600.</param>
    /// <param name="kilobytesPerSecond">The limit for the bandwidth of a node.</param>
    public TuningPlan WithLimits(double? falseDeathsPerDay, double? detectWithinSeconds, double? kilobytesPerSecond) =>
        this with
        {
            Limits = Limits with
            {
                FalseDeathsPerDay = falseDeathsPerDay ?? Limits.FalseDeathsPerDay,
                DetectWithin = detectWithinSeconds is { } seconds ? TimeSpan.FromSeconds(seconds) : Limits.DetectWithin,
                BytesPerNodeSecond = kilobytesPerSecond * 1_000 ?? Limits.BytesPerNodeSecond,
            },
            LimitsOtherTraffic = OtherTraffic is not null && kilobytesPerSecond is not null,
        };

    /// <summary>Returns the first error, with the name and range of the field; null if the plan is valid.</summary>
    public string? FindError()
    {
        if (Effort is < 1 or > MaxEffort)
        {
            return string.Create(CultureInfo.InvariantCulture, $"effort: {Effort} is not within 1 to {MaxEffort}");
        }

        if ((Cluster.FindError() ?? Limits.FindError()) is { } error)
        {
            return error;
        }

        if (Options.Errors() is [var wrong, ..])
        {
            return $"{wrong.Name}: {wrong.Value} is not within {wrong.Allowed}";
        }

        return Profiles.Append(Options).All(Simulation.Fits) ? null
            : $"overloaded nodes: they would be paused more than {Scenario.MaxCommands} times in a run; use a "
                + "longer cycle";
    }

    /// <summary>Returns whether the program can change a setting.</summary>
    /// <param name="setting">Name of the option, for example <c>ProbeInterval</c>.</param>
    public bool CanChange(string setting) => Changeable.Any(known => known.Name == setting);
}
