using System.Globalization;
using GossipLab.Core.Primitives;

namespace GossipLab.Web.Features.Compare;

/// <summary>The playback controls and the timeline for several labs. A mark shows the first difference.</summary>
public sealed partial class SharedTimeline
{
    private static string Whole(Instant at) => at.Milliseconds.ToString("0", CultureInfo.InvariantCulture);

    private string Mark(Instant at) => string.Create(CultureInfo.InvariantCulture,
        $"M{1000 * (at - Labs.From).TotalSeconds / Math.Max(0.001, (Labs.Until - Labs.From).TotalSeconds):0.#} 0v10");
}
