using GossipLab.Analysis.Runs;

namespace GossipLab.Web.Features.Design;

/// <summary>When the nodes of a zone know of a crash, in runs with several seeds.</summary>
/// <param name="Zone">The name of the zone.</param>
/// <param name="Min">The shortest time; null if the nodes do not know of it in any run.</param>
/// <param name="Median">The median; null if they do not know of it in most runs.</param>
/// <param name="Max">The longest time; null if they do not know of it in some run.</param>
internal sealed record DetectionRange(string Zone, TimeSpan? Min, TimeSpan? Median, TimeSpan? Max)
{
    /// <summary>Returns the range of each zone that has running nodes, in the order of the zones.</summary>
    public static IEnumerable<DetectionRange> Of(IEnumerable<CrashMeasurement> runs) =>
        from detection in runs.SelectMany(run => run.Zones)
        group detection by detection.Index into zone
        orderby zone.Key
        let times = zone.Select(one => one.After).OrderBy(after => after ?? TimeSpan.MaxValue).ToList()
        select new DetectionRange(zone.First().Zone, times[0], times[times.Count / 2], times[^1]);
}
