using GossipLab.Core.Membership;
using GossipLab.Core.Settings;

namespace GossipLab.Analysis.Tuning;

/// <summary>
/// Generates the candidates of a search: first a grid around the original settings, then variations of the best one.
/// Original settings outside of the bounds of the search do not make the grid smaller: it lies around the nearest
/// settings within the bounds.
/// </summary>
internal static class TuningGrid
{
    private const int MaxMultiplier = 32;

    private static readonly string[] Names =
    [
        nameof(MembershipOptions.ProbeInterval), nameof(MembershipOptions.ProbeTimeout),
        nameof(MembershipOptions.SuspicionMultiplier), nameof(MembershipOptions.IndirectChecks),
        nameof(MembershipOptions.GossipNodes), nameof(MembershipOptions.GossipInterval),
        nameof(MembershipOptions.RetransmitMultiplier),
    ];

    // Shorter times are not useful: many systems have timer ticks of this length.
    private static readonly TimeSpan MinTimeout = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan MinInterval = 2 * MinTimeout;
    private static readonly TimeSpan MaxInterval = TimeSpan.FromSeconds(60);

    /// <summary>The settings that the candidates vary, in the order of result files.</summary>
    public static IReadOnlyList<RunSetting<MembershipOptions>> Varied { get; } = [.. Names.Select(Find)];

    /// <summary>
    /// Returns the two settings of the grid: the probe interval and the suspicion multiplier, or what the program can
    /// change instead.
    /// </summary>
    public static (RunSetting<MembershipOptions> Column, RunSetting<MembershipOptions> Row) AxesOf(TuningPlan plan)
    {
        var hasProbes = plan.CanChange(nameof(MembershipOptions.ProbeInterval));
        return (
            Find(hasProbes ? nameof(MembershipOptions.ProbeInterval) : nameof(MembershipOptions.GossipInterval)),
            Find(plan.CanChange(nameof(MembershipOptions.SuspicionMultiplier))
                ? nameof(MembershipOptions.SuspicionMultiplier)
                : hasProbes ? nameof(MembershipOptions.GossipInterval) : nameof(MembershipOptions.GossipNodes)));
    }

    /// <summary>Returns the original settings and 16 settings around them, without duplicates.</summary>
    public static List<MembershipOptions> Around(TuningPlan plan)
    {
        if (plan.Profiles.Count > 0)
        {
            return [.. plan.Profiles.Prepend(plan.Options).Distinct()];
        }

        var found = new List<MembershipOptions> { plan.Options };
        var center = WithinBounds(plan.Options);
        var (column, row) = AxesOf(plan);
        foreach (var options in Along(column, center).SelectMany(options => Along(row, options)))
        {
            Add(found, options);
        }

        return found;
    }

    /// <summary>Returns settings that differ in one other parameter.</summary>
    /// <param name="plan">The plan, which says what the program can change.</param>
    /// <param name="best">The settings to vary.</param>
    public static List<MembershipOptions> VariationsOf(TuningPlan plan, MembershipOptions best)
    {
        if (plan.Profiles.Count > 0)
        {
            return [];
        }

        best = WithinBounds(best);
        var found = new List<MembershipOptions> { best };
        (string Setting, MembershipOptions Options)[] variations =
        [
            (nameof(best.ProbeTimeout), best with { ProbeTimeout = Whole(best.ProbeTimeout / 2) }),
            (nameof(best.ProbeTimeout), best with { ProbeTimeout = Whole(best.ProbeTimeout * 3 / 2) }),
            (nameof(best.GossipInterval), best with { GossipInterval = Whole(best.GossipInterval / 2) }),
            (nameof(best.GossipInterval), best with { GossipInterval = best.GossipInterval * 2 }),
            (nameof(best.GossipNodes), best with { GossipNodes = best.GossipNodes + 2 }),
            (nameof(best.IndirectChecks), best with { IndirectChecks = best.IndirectChecks * 2 }),
            (nameof(best.IndirectChecks), best with { IndirectChecks = Math.Max(1, best.IndirectChecks / 2) }),
        ];
        foreach (var (setting, options) in variations)
        {
            if (plan.CanChange(setting))
            {
                Add(found, options);
            }
        }

        found.RemoveAt(0);
        return found;
    }

    /// <summary>Returns the settings if a grid can lie around them, otherwise the nearest ones.</summary>
    public static MembershipOptions WithinBounds(MembershipOptions options)
    {
        var interval = Clamp(options.ProbeInterval, MinInterval, MaxInterval);
        var isUseful = options.ProbeTimeout >= MinTimeout && options.ProbeTimeout < interval;
        return options with
        {
            ProbeInterval = interval,
            ProbeTimeout = isUseful ? options.ProbeTimeout : Whole(interval / 2),
            GossipInterval = options.GossipInterval == TimeSpan.Zero ? MembershipOptions.Lan.GossipInterval
                : Clamp(options.GossipInterval, MinTimeout, MaxInterval),
            GossipNodes = options.GossipNodes == 0 ? MembershipOptions.Lan.GossipNodes : options.GossipNodes,
        };
    }

    // Returns four values of a setting. The original value is one of them.
    private static IEnumerable<MembershipOptions> Along(
        RunSetting<MembershipOptions> setting, MembershipOptions center) => setting.Name switch
        {
            nameof(MembershipOptions.ProbeInterval) => Doubled(center.ProbeInterval, MinInterval).Select(interval =>
                center with
                {
                    ProbeInterval = interval,
                    ProbeTimeout = Clamp(
                        Whole(interval * (center.ProbeTimeout / center.ProbeInterval)), MinTimeout, interval),
                }),
            nameof(MembershipOptions.GossipInterval) => Doubled(center.GossipInterval, MinTimeout).Select(
                interval => center with { GossipInterval = interval }),
            nameof(MembershipOptions.SuspicionMultiplier) =>
                Stepped(center.SuspicionMultiplier, 2, MaxMultiplier).Select(
                    multiplier => center with { SuspicionMultiplier = multiplier }),
            _ => Stepped(center.GossipNodes, 1, MembershipSettings.MaxPeers).Select(
                nodes => center with { GossipNodes = nodes }),
        };

    // Returns a quarter, half, once and twice the interval; more or less where that is out of bounds.
    private static IEnumerable<TimeSpan> Doubled(TimeSpan interval, TimeSpan least)
    {
        var low = interval / 4;
        for (; low < least; low *= 2)
        {
        }

        for (; low * 8 > MaxInterval; low /= 2)
        {
        }

        return Enumerable.Range(0, 4).Select(step => Whole(low * (1 << step)));
    }

    // Returns one value below the original and two above it, in steps of 2, within the bounds.
    private static IEnumerable<int> Stepped(int value, int least, int most)
    {
        var low = value - 2 >= least ? value - 2 : Math.Max(value, least);
        for (; low + 6 > most; low -= 2)
        {
        }

        return Enumerable.Range(0, 4).Select(step => low + 2 * step);
    }

    private static RunSetting<MembershipOptions> Find(string name) =>
        MembershipSettings.All.First(setting => setting.Name == name);

    // Configurations should not contain fractions of a millisecond.
    private static TimeSpan Whole(TimeSpan span) => TimeSpan.FromMilliseconds(Math.Round(span.TotalMilliseconds));

    private static TimeSpan Clamp(TimeSpan span, TimeSpan least, TimeSpan most) =>
        span < least ? least : span > most ? most : span;

    private static void Add(List<MembershipOptions> found, MembershipOptions options)
    {
        if (options.ProbeTimeout >= MinTimeout && options.GossipInterval >= MinTimeout
            && options.ProbeTimeout < options.ProbeInterval && options.Errors().Count == 0 && !found.Contains(options))
        {
            found.Add(options);
        }
    }
}
