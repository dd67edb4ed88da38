using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Tuning;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Operations.Tuning;
using GossipLab.Services.Scheduling;
using GossipLab.Views.Links;
using GossipLab.Web.Features.Tune;
using GossipLab.Web.Parts;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Pages.Operate;

/// <summary>Starts a parameter search, shows its results, and links each figure to its run.</summary>
public sealed partial class TunePage : IDisposable
{
    private IReadOnlyList<(string Name, string Address, RunJob? Job)> _others = [];
    private JobWatch _watch = null!; // Set before the first render.
    private TuningSearch? _search;
    private TuningPicture? _picture;
    private string? _problem;
    private string? _address;
    private ElementReference _state;
    private bool _isJustBegun;
    private string? _note;

    /// <summary>The identifier of a search on this server.</summary>
    [SupplyParameterFromQuery(Name = "id")]
    public string? Id { get; set; }

    [Inject]
    private TuningService Service { get; set; } = null!;

    [Inject]
    private RunScheduler Scheduler { get; set; } = null!;

    [Inject]
    private Visitor Visitor { get; set; } = null!;

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    [Inject]
    private IJSRuntime Js { get; set; } = null!;

    [Inject]
    private TimeProvider Time { get; set; } = null!;

    /// <inheritdoc/>
    public void Dispose() => _watch.Dispose();

    protected override void OnInitialized() => _watch = new JobWatch(Scheduler, Visitor, Time);

    // The answer appears above the form; the focus scrolls there.
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (_isJustBegun && _search is not null)
        {
            _isJustBegun = false;
            await _state.FocusAsync();
        }
    }

    protected override void OnParametersSet()
    {
        if (!RendererInfo.IsInteractive)
        {
            return;
        }

        if (Id is null && _address is not null)
        {
            Show(null); // The visitor went back to the empty form.
            _problem = null;
        }

        _address = Id;
        if (Id is not null && _search?.Id != Id)
        {
            Show(Service.Find(Id));
            _problem = _search is null ? TuneText.Unknown : null;
        }

        List();
    }

    private string ProgressText(TuningPicture picture, TuningSearch search) => search.Runner.Progress.Done switch
    {
        var runs when picture.IsComplete => TuneText.Finished(picture, runs),
        var runs when _watch.IsRunning => TuneText.Progress(picture, runs),
        var runs => TuneText.Stopped(runs),
    };

    private void Start((TuningPlan Plan, GossipConfiguration Configuration) wanted)
    {
        // A second request can be on its way before the browser shows the search.
        if (_watch.IsRunning && _search is not null && _search.IsFor(wanted.Plan, wanted.Configuration))
        {
            return;
        }

        if (Service.Start(wanted.Plan, wanted.Configuration, Visitor.Id, out _problem) is { } search)
        {
            Show(search);
            _isJustBegun = true;
            Navigation.NavigateTo(PageRoutes.TuneOf(search.Id), replace: Id is not null);
        }
    }

    private void Resume(TuningSearch search)
    {
        if (Scheduler.Submit(Visitor.Id, search.Runner, out _problem) is not null)
        {
            Show(search);
        }
    }

    private void Show(TuningSearch? search)
    {
        _search = search;
        _note = null;
        _picture = search?.Runner.Read(TuningPicture.Of);
        _watch.Watch(search?.Runner, () => InvokeAsync(() =>
        {
            _picture = _search?.Runner.Read(TuningPicture.Of);
            List();
            StateHasChanged();
        }));
    }

    private void List() => _others =
    [
        .. from other in Service.Of(Visitor.Id)
           where other != _search
           select (TuneText.SearchName(other.Configuration.Program, other.Plan), PageRoutes.TuneOf(other.Id),
               Scheduler.Find(other.Runner, Visitor.Id)),
    ];

    private async Task CopyAsync(string text) =>
        _note = await Js.CopyAsync(text) ? TuneText.Copied : TuneText.NotCopied;

    private Task SaveAsync(string text) => Js.SaveAsync(
        $"gossip.{_search!.Configuration.FileEnding}", text); // Only an answer of a search is saved.
}
