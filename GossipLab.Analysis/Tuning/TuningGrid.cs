using GossipLab.Core.Membership;
using GossipLab.Core.Settings;
using static GossipLab.Core.Settings.SettingNumber;

namespace GossipLab.Analysis.Tuning;

/// <summary>
/// Generates the candidates of a search: first a grid around the given settings, then variations of the best one.
/// Given settings outside of the bounds of the search do not make the grid smaller: it lies around the nearest
/// settings within the bounds.
/// </summary>
internal static class TuningGrid
{
    private const int Side = 4;
    private static readonly int[] LargeFactors = [4, 8, 16, 32];

    // Shorter times are not useful: many systems have timer ticks of this length.
    private static readonly TimeSpan MinTimeout = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan MinInterval = 2 * MinTimeout;
    private static readonly TimeSpan MaxInterval = TimeSpan.FromSeconds(60);

    // In the order of their effect on false deaths. The first two that a program can change form the grid.
    private static readonly Range[] Ranges =
    [
        new(nameof(MembershipOptions.RetransmitMultiplier), 1, 32),
        new(nameof(MembershipOptions.SuspicionMultiplier), 2, 32),
        new(nameof(MembershipOptions.ProbeInterval), Milliseconds(MinInterval), Milliseconds(MaxInterval)),
        new(nameof(MembershipOptions.SyncInterval), 1_000, 3_600_000),
        new(nameof(MembershipOptions.GossipInterval), Milliseconds(MinTimeout), Milliseconds(MaxInterval)),
        new(nameof(MembershipOptions.GossipNodes), 1, MembershipSettings.MaxPeers),
        new(nameof(MembershipOptions.ProbeTimeout), Milliseconds(MinTimeout), Milliseconds(MaxInterval)),
        new(nameof(MembershipOptions.IndirectChecks), 1, MembershipSettings.MaxPeers),
        new(nameof(MembershipOptions.SuspicionMaxMultiplier), 1, 32),
        new(nameof(MembershipOptions.HealthMaxMultiplier), 1, 64),
    ];

    /// <summary>The settings that the candidates vary, in the order of result files.</summary>
    public static IReadOnlyList<RunSetting<MembershipOptions>> Varied { get; } =
        [.. Ranges.Select(range => range.Setting)];

    /// <summary>Returns the two settings of the grid.</summary>
    public static (RunSetting<MembershipOptions> Column, RunSetting<MembershipOptions> Row) AxesOf(TuningPlan plan) =>
        RangesOfAxes(plan) is var (column, row) ? (column.Setting, row.Setting) : default;

    /// <summary>Returns the 16 settings of the grid; none if the settings cannot be chosen freely.</summary>
    public static List<MembershipOptions> Around(TuningPlan plan)
    {
        var (column, row) = RangesOfAxes(plan);
        return plan.IsCheck || plan.Profiles.Count > 0 ? [] :
        [
            .. column.Along(WithinBounds(plan, plan.Options)).SelectMany(row.Along)
                .Where(options => IsUseful(plan, options)),
        ];
    }

    /// <summary>Returns settings with a lower and a higher value of each setting that the program can change.</summary>
    /// <param name="plan">The plan, which says what the program can change.</param>
    /// <param name="best">The settings to vary.</param>
    public static List<MembershipOptions> VariationsOf(TuningPlan plan, MembershipOptions best)
    {
        var center = WithinBounds(plan, best);
        return plan.IsCheck || plan.Profiles.Count > 0 ? [] :
        [
            .. Changeable(plan).SelectMany(range => range.Beside(center)).Where(options => IsUseful(plan, options)),
        ];
    }

    /// <summary>Returns settings with much slower probes, as far as the limit for the detection allows them.</summary>
    /// <remarks>While probes are faster than an overloaded node, one step changes little, and variations end.</remarks>
    public static List<MembershipOptions> SlowerThan(TuningPlan plan, CandidateResult best)
    {
        var room = plan.Limits.DetectWithin?.TotalSeconds / best.Detection.Percentile95 ?? double.MaxValue;
        var center = WithinBounds(plan, best.Candidate.Options);
        return plan.IsCheck || plan.Profiles.Count > 0 ? [] :
        [
            .. Changeable(plan).Where(range => range.Setting.Name == nameof(center.ProbeInterval))
                .SelectMany(range => LargeFactors.Where(one => one <= room).Select(one => range.Times(center, one)))
                .Where(options => IsUseful(plan, options)),
        ];
    }

    private static IEnumerable<Range> Changeable(TuningPlan plan) =>
        Ranges.Where(range => plan.CanChange(range.Setting.Name));

    private static (Range Column, Range Row) RangesOfAxes(TuningPlan plan) =>
        Changeable(plan).ToList() is [var column, var row, ..] ? (column, row) : (Ranges[0], Ranges[1]);

    // Returns the settings if a grid can lie around them, otherwise the nearest ones.
    private static MembershipOptions WithinBounds(TuningPlan plan, MembershipOptions options)
    {
        options = Changeable(plan).Aggregate(options, (moved, range) => range.Clamp(moved));
        return options.ProbeTimeout >= options.ProbeInterval && plan.CanChange(nameof(options.ProbeTimeout))
            ? options with { ProbeTimeout = Whole(options.ProbeInterval / 2) } : options;
    }

    private static bool IsUseful(TuningPlan plan, MembershipOptions options) =>
        options.ProbeTimeout < options.ProbeInterval && options.Errors().Count == 0 && plan.Simulation.Fits(options)
        && Varied.All(setting => plan.CanChange(setting.Name) || !setting.Differs(options, plan.Options));

    // Configurations should not contain fractions of a millisecond.
    private static TimeSpan Whole(TimeSpan span) => TimeSpan.FromMilliseconds(Math.Round(span.TotalMilliseconds));

    /// <summary>The values of a setting that a search may try. Times are doubled and halved, counts stepped.</summary>
    private sealed class Range(string name, decimal least, decimal most)
    {
        public RunSetting<MembershipOptions> Setting { get; } = MembershipSettings.All.First(one => one.Name == name);

        private bool IsTime => Setting.Unit == SettingUnit.Milliseconds;

        // Returns four values. The given one is the second, unless a bound is near.
        public IEnumerable<MembershipOptions> Along(MembershipOptions center)
        {
            var values = Enumerable.Range(1 - Side, 2 * Side - 1).Select(steps => (Steps: steps, Value: IsTime
                ? Math.Round(Get(center) * (decimal)Math.Pow(2, steps)) : Get(center) + steps));
            return values.Where(one => one.Value >= least && one.Value <= most)
                .OrderBy(one => Math.Abs(one.Steps - 0.4)).Take(Side).OrderBy(one => one.Value)
                .Select(one => With(center, one.Value));
        }

        public IEnumerable<MembershipOptions> Beside(MembershipOptions center)
        {
            var value = Get(center);
            var step = Math.Max(1, Math.Floor(value / 4));
            decimal[] values = name switch
            {
                nameof(center.ProbeTimeout) => [value / 2, (value + Milliseconds(center.ProbeInterval)) / 2],
                _ when IsTime => [value / 2, value * 2],
                nameof(center.RetransmitMultiplier) => [value - step, value + 1, value + 2],
                _ => [value - step, value + step],
            };
            return values.Select(other => With(center, Math.Clamp(Math.Round(other), least, most)));
        }

        public MembershipOptions Times(MembershipOptions options, int factor) =>
            With(options, Math.Min(factor * Get(options), most));

        // A value that turns the feature off becomes the default.
        public MembershipOptions Clamp(MembershipOptions options) =>
            With(options, Math.Clamp(Get(Get(options) == 0 ? MembershipOptions.Lan : options), least, most));

        private decimal Get(MembershipOptions options) => Setting.GetNumber!(options); // All of them are numbers.

        // The probe timeout keeps its share of the probe interval.
        private MembershipOptions With(MembershipOptions options, decimal value)
        {
            var changed = Setting.WithNumber!(options, value); // See above.
            var timeout = Whole(options.ProbeTimeout * (changed.ProbeInterval / options.ProbeInterval));
            if (changed.ProbeInterval == options.ProbeInterval)
            {
                return changed;
            }

            return changed with { ProbeTimeout = timeout < MinTimeout ? MinTimeout : timeout };
        }
    }
}
