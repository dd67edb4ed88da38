using GossipLab.Core.Protocol;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Stage;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.Stage;

/// <summary>
/// The stage of a cluster. The browser draws it from the frames of its session; this component creates it, marks the
/// selected nodes and handles clicks.
/// </summary>
public sealed partial class StageHost(IJSRuntime js) : IAsyncDisposable
{
    private const double ZoomFactor = 1.4;

    private ElementReference _frame;
    private ElementReference _root;
    private StageBridge? _bridge;
    private bool _isDrawn;
    private NodeId? _selected;
    private IReadOnlyList<NodeId>? _marked;
    private bool _isUnavailable;
    private string[] _marks = [];
    private IReadOnlyList<StageTag> _tags = [];
    private int _places;

    [Parameter, EditorRequired]
    public IClusterSession Session { get; set; } = null!;

    [Parameter, EditorRequired]
    public ClusterView View { get; set; } = null!;

    /// <summary>Whether the visitor asked for reduced motion, regardless of the system setting.</summary>
    [Parameter]
    public bool IsStill { get; set; }

    /// <summary>Whether the controls over the stage are hidden, as on a slide.</summary>
    [Parameter]
    public bool IsBare { get; set; }

    /// <summary>Whether the stage has any controls besides its nodes.</summary>
    [Parameter]
    public bool HasTools { get; set; } = true;

    /// <summary>Whether up to eight nodes stand in one row, without messages and arrows. It cannot change.</summary>
    [Parameter]
    public bool IsRow { get; set; }

    /// <summary>Words that replace the sentence of the narrator; null for none.</summary>
    [Parameter]
    public string? Words { get; set; }

    /// <summary>
    /// Number of places in the ring, up to 64. Those of nodes that will be added are drawn as not started. Default 0.
    /// </summary>
    [Parameter]
    public int Places { get; set; }

    /// <summary>The accessible name of the stage, for pages with two stages.</summary>
    [Parameter]
    public string Title { get; set; } = StageText.Region;

    /// <summary>
    /// Nodes that are marked instead of the selected one, for example one side of a planned partition.
    /// </summary>
    [Parameter]
    public IReadOnlyList<NodeId>? Marked { get; set; }

    /// <summary>Short texts on nodes, by index, for example the number of students who chose each.</summary>
    [Parameter]
    public IReadOnlyList<StageTag> Tags { get; set; } = [];

    [Parameter]
    public EventCallback<NodeId> NodeChosen { get; set; }

    [Parameter]
    public EventCallback GroundChosen { get; set; }

    [Parameter]
    public EventCallback<long> FlightChosen { get; set; }

    [Parameter]
    public EventCallback<MenuRequest> MenuWanted { get; set; }

    /// <summary>Content placed over the stage.</summary>
    [Parameter]
    public RenderFragment? ChildContent { get; set; }

    private bool ShowsTools => HasTools && !IsBare;

    private EventCallback<NodeId> Inspected => ShowsTools ? NodeChosen : default;

    private EventCallback<SetValue> ValueWanted => ShowsTools
        ? EventCallback.Factory.Create<SetValue>(this, set => Session.PostAsync(set).AsTask()) : default;

    private string SummaryId => $"stage-summary-{Session.WatchId}";

    public ValueTask DisposeAsync() => _bridge?.DisposeAsync() ?? default;

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            await BeginAsync();
        }

        if (_bridge is null || !_isDrawn)
        {
            return;
        }

        if (!_tags.SequenceEqual(Tags))
        {
            _tags = Tags;
            await _bridge.SetTagsAsync(Tags);
        }

        if (_places != Places)
        {
            _places = Places;
            await _bridge.SetPlacesAsync(Places);
        }

        if (_selected != View.Selected?.Id || !ReferenceEquals(_marked, Marked))
        {
            _selected = View.Selected?.Id;
            _marked = Marked;
            var shown = Marked ?? (_selected is { } node ? [node] : []);
            await _bridge.SelectAsync(shown);
        }
    }

    private async Task BeginAsync()
    {
        _bridge = new StageBridge(new(
            node => NodeChosen.InvokeAsync(node), id => FlightChosen.InvokeAsync(id),
            () => GroundChosen.InvokeAsync(), wish => MenuWanted.InvokeAsync(wish))
        {
            Key = ChooseKeyAsync,
            Shown = () => Session.BeginAsync().AsTask(),
            MarksChanged = marks => InvokeAsync(() =>
            {
                _marks = marks;
                StateHasChanged();
            }),
        });
        var feed = new StageFeed(Session.WatchId, StageHub.Route, IsStill, IsRow);
        _isDrawn = await _bridge.BeginAsync(js, _root, _frame, feed);
        if (!_isDrawn)
        {
            _isUnavailable = true;
            await Session.BeginAsync(); // The stage is not available, so lists and panels show the run.
        }

        StateHasChanged(); // The selection and the places can be sent now.
    }

    // Without tools there would be no way back to all keys. While nodes are marked, a click adds one.
    private Task ChooseKeyAsync(int key, NodeId node)
    {
        if (ShowsTools && Marked is null)
        {
            return Session.SetSubjectAsync(StageSubject.OfKey(key)).AsTask();
        }

        return NodeChosen.InvokeAsync(node);
    }

    private Task FilterAsync(StageFilter? filter) => _bridge?.FilterAsync(filter) ?? Task.CompletedTask;

    private Task FitAsync() => _bridge?.FitAsync() ?? Task.CompletedTask;

    private Task ZoomAsync(double factor) => _bridge?.ZoomAsync(factor) ?? Task.CompletedTask;
}
