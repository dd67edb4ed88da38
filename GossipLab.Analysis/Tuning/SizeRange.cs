using GossipLab.Analysis.Runs;
using GossipLab.Core.Membership;
using GossipLab.Core.Nodes;

namespace GossipLab.Analysis.Tuning;

/// <summary>A figure that can pass its limit when the size of the cluster changes.</summary>
public enum SizeFigure : byte
{
    /// <summary>False deaths of healthy nodes per day.</summary>
    FalseDeaths,

    /// <summary>Seconds until all nodes detect a crash.</summary>
    Detection,

    /// <summary>Bytes per node and second.</summary>
    Traffic,
}

/// <summary>The nearest size at which settings are no longer within their limits.</summary>
/// <param name="Nodes">Number of nodes.</param>
/// <param name="Figure">The figure that passes its limit.</param>
/// <param name="Expected">The figure at this size, by formulas.</param>
/// <param name="Limit">Its limit.</param>
public sealed record SizeEdge(int Nodes, SizeFigure Figure, Estimate Expected, double Limit);

/// <summary>
/// Tells whether settings that are within the limits stay so in a cluster that is a tenth smaller or larger. The
/// measured figures are scaled by formulas. They jump where memberlist changes the number of copies of an update, at
/// each power of ten, and the interval of exchanges, after each power of two.
/// </summary>
public sealed class SizeRange
{
    private const int Steps = 10; // In each direction.
    private const double SecondsPerDay = 86_400;

    private readonly TuningPlan _plan;
    private readonly CandidateResult _result;
    private readonly MembershipOptions _options;
    private readonly (double Deaths, double Seconds, double Bytes) _here;

    /// <summary>Looks at the sizes around that of a plan.</summary>
    /// <param name="plan">The plan of the search.</param>
    /// <param name="result">Results that are within all limits.</param>
    public SizeRange(TuningPlan plan, CandidateResult result)
    {
        ArgumentNullException.ThrowIfNull(plan);
        ArgumentNullException.ThrowIfNull(result);
        _plan = plan;
        _result = result;
        _options = result.Candidate.Options;
        var nodes = plan.Cluster.Nodes;
        _here = ModelOf(nodes);
        Smallest = nodes - nodes / 10;
        Largest = Math.Min(TuningCluster.MaxNodes, nodes + nodes / 10);
        Edges = [.. new[] { FindEdge(Smallest), FindEdge(Largest) }.OfType<SizeEdge>()];
    }

    /// <summary>The smallest size that was looked at.</summary>
    public int Smallest { get; }

    /// <summary>The largest size that was looked at.</summary>
    public int Largest { get; }

    /// <summary>Where the settings stop, the smaller size first; empty if they hold in the whole range.</summary>
    public IReadOnlyList<SizeEdge> Edges { get; }

    private SizeEdge? FindEdge(int end)
    {
        var good = _plan.Cluster.Nodes;
        foreach (var size in SizesUpTo(end))
        {
            if (Judge(size) is { } edge)
            {
                return Narrow(good, edge);
            }

            good = size;
        }

        return null;
    }

    // The size below a power of ten is the worst one, and can lie between two steps.
    private IEnumerable<int> SizesUpTo(int end)
    {
        var nodes = _plan.Cluster.Nodes;
        int[] worst = [9, 99, 999, 9_999];
        return Enumerable.Range(1, Steps).Select(step => nodes + (end - nodes) * step / Steps)
            .Concat(worst.Where(size => size >= Math.Min(nodes, end) && size <= Math.Max(nodes, end)))
            .Where(size => size != nodes).Distinct().OrderBy(size => Math.Abs(size - nodes));
    }

    private SizeEdge Narrow(int good, SizeEdge edge)
    {
        while (Math.Abs(edge.Nodes - good) > 1)
        {
            var middle = (edge.Nodes + good) / 2;
            if (Judge(middle) is { } nearer)
            {
                edge = nearer;
            }
            else
            {
                good = middle;
            }
        }

        return edge;
    }

    private SizeEdge? Judge(int nodes)
    {
        var there = ModelOf(nodes);
        var limits = _plan.Limits;
        var deaths = _result.FalseDeaths.PerDay.Times(_here.Deaths > 0 ? there.Deaths / _here.Deaths : 1);
        var seconds = _result.Detection.Percentile95 + there.Seconds - _here.Seconds;
        var added = there.Bytes - _here.Bytes;
        var bytes = new Estimate(_result.Bytes.Value + added, _result.Bytes.Low + added, _result.Bytes.High + added);
        return Find(SizeFigure.FalseDeaths, deaths, limits.FalseDeathsPerDay)
            ?? Find(SizeFigure.Detection, new Estimate(seconds, seconds, seconds), limits.DetectWithin?.TotalSeconds)
            ?? Find(SizeFigure.Traffic, bytes, limits.BytesPerNodeSecond);

        SizeEdge? Find(SizeFigure figure, Estimate expected, double? limit) =>
            limit is { } most && expected.High > most ? new(nodes, figure, expected, most) : null;
    }

    // The parts of the figures that depend on the size. To be safe, suspicions never become fewer.
    private (double Deaths, double Seconds, double Bytes) ModelOf(int nodes)
    {
        var formulas = new GossipFormulas(_plan.Cluster with { Nodes = nodes }, _options);
        var growth = Math.Max(1, (double)nodes / _plan.Cluster.Nodes);
        var suspicions = growth * _result.FalseSuspicionsPerDay.Value / SecondsPerDay;
        var ofOne = formulas.Miss() * formulas.NoRescue(_result.FalseDeaths.ConfirmedChance, suspicions);
        var updates = suspicions + _result.SlowDeathsPerDay.Value / SecondsPerDay;
        var exchanges = SteadyTraffic.ExchangedPerSecond(GossipNodeOptions.Swim with { Membership = _options }, nodes);
        return (growth * ofOne * formulas.Observers, _options.SuspicionTime(nodes, nodes).TotalSeconds,
            exchanges + Math.Min(formulas.Capacity, updates * formulas.BytesPerSuspicion));
    }
}
