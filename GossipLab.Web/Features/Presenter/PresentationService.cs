using System.Runtime.CompilerServices;
using GossipLab.Labs.Playback;
using GossipLab.Web.Parts;

namespace GossipLab.Web.Features.Presenter;

/// <summary>All presentations, by lab. A presentation is garbage-collected with its lab.</summary>
/// <param name="time">The clock that measures the duration of the presentations.</param>
public sealed class PresentationService(TimeProvider time)
{
    private readonly ConditionalWeakTable<Lab, Presentation> _presentations = [];

    /// <summary>Returns the presentation of a lab, or null.</summary>
    public Presentation? Find(Lab? lab) =>
        lab is not null && _presentations.TryGetValue(lab, out var presentation) ? presentation : null;

    /// <summary>Returns the presentation of a lab, or starts one if there is none.</summary>
    public Presentation Begin(Lab lab, Func<IPresentable> talk)
    {
        ArgumentNullException.ThrowIfNull(talk);
        return _presentations.GetValue(lab, shown => new Presentation(shown, talk(), time));
    }
}
