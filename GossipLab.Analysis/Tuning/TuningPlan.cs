using System.Globalization;
using GossipLab.Analysis.Runs;
using GossipLab.Core.Membership;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Analysis.Tuning;

/// <summary>
/// Definition of a search for settings: the cluster, the limits, the original settings and the number of runs. The plan
/// alone determines the results; the number of workers and the order of the runs do not matter.
/// </summary>
public sealed record TuningPlan
{
    /// <summary>Minimum number of runs in a search.</summary>
    public const int MinRuns = 240;

    /// <summary>Maximum number of runs in a search.</summary>
    public const int MaxRuns = 20_000;

    // At this interval, a cancellation takes effect within one or two milliseconds.
    private const int EventsBetweenLooks = 256;

    private static readonly TimeSpan MinCounted = TimeSpan.FromSeconds(120);
    private static readonly TimeSpan UsualWait = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(10);

    /// <summary>The settings that a search varies.</summary>
    public static IReadOnlyList<RunSetting<MembershipOptions>> Varied => TuningGrid.Varied;

    /// <summary>The cluster that the search simulates.</summary>
    public TuningCluster Cluster { get; init; } = new();

    /// <summary>Limits that the settings have to meet.</summary>
    public required TuningLimits Limits { get; init; }

    /// <summary>The original settings, where the search begins.</summary>
    public MembershipOptions Options { get; init; } = MembershipOptions.Lan;

    /// <summary>The settings that the program can change; default all that a search varies.</summary>
    public IReadOnlyList<RunSetting<MembershipOptions>> Changeable { get; init; } = TuningGrid.Varied;

    /// <summary>
    /// The only settings that the program can have, such as the profiles of Serf. Empty (default) if they can be chosen
    /// freely.
    /// </summary>
    public IReadOnlyList<MembershipOptions> Profiles { get; init; } = [];

    /// <summary>The two settings that form the grid of the first round.</summary>
    public (RunSetting<MembershipOptions> Column, RunSetting<MembershipOptions> Row) Axes => TuningGrid.AxesOf(this);

    /// <summary>Random seed of the first run of each candidate; default 1.</summary>
    public ulong Seed { get; init; } = 1;

    /// <summary>Total number of runs; 240 to 20,000, default 600.</summary>
    public int Runs { get; init; } = 600;

    /// <summary>Returns the first error, with the name and range of the field; null if the plan is valid.</summary>
    public string? FindError()
    {
        if (Runs is < MinRuns or > MaxRuns)
        {
            return string.Create(CultureInfo.InvariantCulture, $"runs: {Runs} is not within {MinRuns} to {MaxRuns}");
        }

        if ((Cluster.FindError() ?? Limits.FindError()) is { } error)
        {
            return error;
        }

        if (Options.Errors() is [var wrong, ..])
        {
            return $"{wrong.Name}: {wrong.Value} is not within {wrong.Allowed}";
        }

        var longest = TuningGrid.Around(this).Max(DurationOf);
        var stalls = Cluster.PauseDuration > TimeSpan.Zero ? Cluster.SlowNodes * (longest / Cluster.PauseCycle + 1) : 0;
        return stalls + Cluster.SlowNodes + 1 > Scenario.MaxCommands
            ? $"overloaded nodes: they would be paused more than {Scenario.MaxCommands} times in a run; use a "
                + "longer cycle"
            : null;
    }

    /// <summary>Returns whether the program can change a setting.</summary>
    /// <param name="setting">Name of the option, for example <c>ProbeInterval</c>.</param>
    public bool CanChange(string setting) => Changeable.Any(known => known.Name == setting);

    /// <summary>
    /// Returns the time from which false deaths are counted, which is also the time of the crash: the maximum duration
    /// of a suspicion, so that suspicions from the start of the run have ended; but at most 2 minutes or twice the
    /// minimum duration of a suspicion, whichever is longer, and at most 10 minutes.
    /// </summary>
    public TimeSpan CountingStart(MembershipOptions options)
    {
        var (shortest, longest) = Suspicions(options);
        var latest = 2 * shortest > UsualWait ? 2 * shortest : UsualWait;
        var from = longest < latest ? longest : latest;
        return WholeSeconds(from < MaxWait ? from : MaxWait);
    }

    /// <summary>
    /// Time in which false deaths are counted in a run: 2 minutes, or twice the limit for detection if that is longer.
    /// </summary>
    public TimeSpan CountedDuration
    {
        get
        {
            var twice = 2 * (Limits.DetectWithin ?? MinCounted / 2);
            return WholeSeconds(twice > MinCounted ? twice : MinCounted);
        }
    }

    /// <summary>Returns the duration of a run with the given settings, in simulated time.</summary>
    public TimeSpan DurationOf(MembershipOptions options) => CountingStart(options) + CountedDuration;

    /// <summary>Returns the minimum and maximum duration of a suspicion in this cluster.</summary>
    public (TimeSpan Min, TimeSpan Max) Suspicions(MembershipOptions options)
    {
        ArgumentNullException.ThrowIfNull(options);
        var span = SuspicionTimeout.For(options, Cluster.Nodes);
        return (span.Min, span.Wanted > 0 ? span.Max : span.Min);
    }

    /// <summary>
    /// Returns the scenario of one run. A lab that opens it shows exactly this run. Runs with the same index have the
    /// same random draws of the network, the same pauses and the same crash, whatever the settings.
    /// </summary>
    /// <param name="options">The settings to test.</param>
    /// <param name="run">Index of the run; 0 for the first.</param>
    public Scenario ScenarioOf(MembershipOptions options, int run)
    {
        var begin = Cluster.Begin(unchecked(Seed + (ulong)run));
        var commands = new List<TimedCommand> { new(Instant.Zero + CountingStart(options), new KillNode(Victim(run))) };
        var end = Instant.Zero + DurationOf(options);
        for (var slow = 0; slow < Cluster.SlowNodes; slow++)
        {
            AddOverload(commands, slow, run, end);
        }

        return begin with
        {
            Node = begin.Node with { Membership = options },
            Commands = [.. commands.OrderBy(command => command.At.Microseconds)],
        };
    }

    /// <summary>Simulates and measures one run of the search.</summary>
    /// <param name="options">The settings to test.</param>
    /// <param name="run">Index of the run.</param>
    /// <param name="isCancelled">Returns whether the result is no longer needed; called every 256 events.</param>
    /// <returns>The results, or null if the run was canceled.</returns>
    public TuningRun? Measure(MembershipOptions options, int run, Func<bool> isCancelled) =>
        Measure(options, run, isCancelled, pool: null);

    internal TuningRun? Measure(MembershipOptions options, int run, Func<bool> isCancelled, ClusterPool? pool)
    {
        ArgumentNullException.ThrowIfNull(isCancelled);
        var watch = new TuningObserver(Cluster, Instant.Zero + CountingStart(options));
        return Measure(ScenarioOf(options, run), watch, DurationOf(options), isCancelled, pool);
    }

    internal static TuningRun? Measure(
        Scenario scenario, TuningObserver watch, TimeSpan lasts, Func<bool> isCancelled, ClusterPool? pool = null)
    {
        var cluster = pool?.Start(scenario, watch) ?? new SimulatedCluster(scenario, watch);
        var end = Instant.Zero + lasts;
        while (!cluster.RunUntil(end, EventsBetweenLooks))
        {
            if (isCancelled())
            {
                return null;
            }
        }

        var traffic = SteadyTraffic.BytesPerNodeSecond(cluster, lasts);
        pool?.Return(cluster);
        return new TuningRun
        {
            ToFirst = watch.ToFirst,
            ToAll = watch.ToAll,
            FalseDeaths = watch.FalseDeaths,
            FirstFalseDeathAt = watch.FirstFalseDeathAt,
            FalseSuspicions = watch.FalseSuspicions,
            SlowDeaths = watch.SlowDeaths,
            BytesPerNodeSecond = traffic,
        };
    }

    private void AddOverload(List<TimedCommand> commands, int slow, int run, Instant end)
    {
        var node = new NodeId(Cluster.SlowNode(slow));
        if (Cluster.TimePerMessage > TimeSpan.Zero)
        {
            commands.Add(new TimedCommand(Instant.Zero, new SlowNode(node, Cluster.TimePerMessage)));
        }

        // The cycle has a different offset for each node and each run.
        var at = Instant.Zero + WholeMilliseconds(Cluster.PauseCycle * ((run * 37 + slow * 61 + 1) % 100) / 100);
        for (; Cluster.PauseDuration > TimeSpan.Zero && at < end; at += Cluster.PauseCycle)
        {
            commands.Add(new TimedCommand(at, new PauseNode(node, Cluster.PauseDuration)));
        }
    }

    // A different healthy node crashes in each run, so that no position in the cluster is special.
    private NodeId Victim(int run)
    {
        var node = (int)((run * 7_919L + 1) % Cluster.Nodes);
        while (Cluster.IsSlow(node))
        {
            node = (node + 1) % Cluster.Nodes;
        }

        return new NodeId(node);
    }

    private static TimeSpan WholeSeconds(TimeSpan span) => TimeSpan.FromSeconds(Math.Ceiling(span.TotalSeconds));

    private static TimeSpan WholeMilliseconds(TimeSpan span) =>
        TimeSpan.FromMilliseconds(Math.Floor(span.TotalMilliseconds));
}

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
