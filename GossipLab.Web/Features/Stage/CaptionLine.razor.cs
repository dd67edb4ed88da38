using GossipLab.Core.Protocol;
using GossipLab.Services.Clusters;
using GossipLab.Services.Labs;
using GossipLab.Web.Parts;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Stage;

/// <summary>
/// A sentence about the current state of the cluster, also read aloud, and a note that explains why a run does not
/// progress.
/// </summary>
public sealed partial class CaptionLine(TimeProvider time)
{
    // A caption of an older event begins with its time, because the state may have changed since.
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(5);

    private Announcer _announcer = null!; // Set before the first render.
    private ClusterView? _noted;
    private string? _note;

    [Parameter, EditorRequired]
    public ClusterView View { get; set; } = null!;

    /// <summary>Text shown instead of the caption of the cluster, for example in a tour.</summary>
    [Parameter]
    public string? Override { get; set; }

    [Parameter]
    public EventCallback<NodeId> NodeChosen { get; set; }

    private ClusterSummary Summary => ClusterSummary.Of(View);

    private string Sentence => View switch
    {
        { Caption: "" } => Quiet,
        { CaptionAt: { } at } when View.Now - at > MaxAge => CaptionText.Earlier(TimeText.Of(at), View.Caption),
        _ => View.Caption,
    };

    private string Quiet => View.Capabilities switch
    {
        { KnowsTruth: true } => CaptionText.Quiet,
        { CanControl: true } => CaptionText.RealQuiet,
        _ => View.ObservedNodes == 0 ? CaptionText.RealNothingHeard : CaptionText.AttachQuiet,
    };

    // A node that is known to be stopped is not expected to report.
    private int Reporters => View.NodeRows.Count(node => node.IsUp || node.Process == ProcessState.Unknown);

    protected override void OnInitialized() => _announcer = new Announcer(time);

    protected override void OnParametersSet()
    {
        _announcer.Offer(Override ?? View.Caption, View is LabView { Status: not LabStatus.Live });
        if (!ReferenceEquals(_noted, View))
        {
            (_noted, _note) = (View, View is LabView run ? StatusNote.Of(run) : null);
        }
    }
}
