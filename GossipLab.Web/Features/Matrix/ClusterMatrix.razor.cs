using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Web.Parts;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Matrix;

/// <summary>The belief matrix of a cluster. It is read again when time passes, one read at a time.</summary>
public sealed partial class ClusterMatrix(TimeProvider time)
{
    // For 1,000 nodes one read copies a million beliefs; four reads a second would slow down the run.
    private const int MaxAtOnce = 200;
    private static readonly TimeSpan LargeEvery = TimeSpan.FromSeconds(1);

    private static readonly Choice<MatrixTopic>[] Topics =
    [
        new(MatrixTopic.Membership, MatrixText.Membership, MatrixTestIds.Membership),
        new(MatrixTopic.Data, MatrixText.Data, MatrixTestIds.Data),
    ];

    private static readonly Choice<MatrixOrder>[] Orders =
    [
        new(MatrixOrder.Number, MatrixText.ByNumber, MatrixTestIds.ByNumber),
        new(MatrixOrder.Agreement, MatrixText.ByAgreement, MatrixTestIds.ByAgreement),
    ];

    private BeliefGrid? _grid;
    private BeliefSnapshot? _seen;
    private ClusterView? _read;
    private long _readAt;
    private bool _isReading;
    private MatrixTopic _topic;
    private MatrixOrder _order;

    [Parameter, EditorRequired]
    public IClusterSession Session { get; set; } = null!;

    [Parameter, EditorRequired]
    public ClusterView View { get; set; } = null!;

    /// <summary>Raised when a cell was selected.</summary>
    [Parameter]
    public EventCallback<MatrixChoice> CellChosen { get; set; }

    protected override async Task OnParametersSetAsync()
    {
        var wanted = View;
        if (_isReading || ReferenceEquals(_read, wanted) || IsTooSoon)
        {
            return;
        }

        _isReading = true;
        try
        {
            _seen = await Session.ReadBeliefsAsync();
        }
        catch (LabLimitException)
        {
            return; // The cluster was closed in the meantime; its page shows that.
        }
        finally
        {
            _isReading = false;
        }

        _read = wanted;
        _readAt = time.GetTimestamp();
        Draw();
    }

    private bool IsTooSoon => _read is not null && View.Nodes > MaxAtOnce
        && View is not LabView { Status: not LabStatus.Live }
        && time.GetElapsedTime(_readAt) < LargeEvery;

    private void Draw()
    {
        if (_seen is { } seen)
        {
            _grid = GridBuilder.Build(seen, _topic, _order, View.Names);
        }
    }

    private void Show(MatrixTopic topic, MatrixOrder order)
    {
        _topic = topic;
        _order = order;
        Draw();
    }

    private Task SetLensAsync(NodeId observer) =>
        Session.SetLensAsync(View.Lens == observer ? null : observer).AsTask();
}
