using GossipLab.Core.Hosting;
using GossipLab.Labs.Clusters;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Scheduling;
using GossipLab.Labs.Visitors;
using GossipLab.Views.Links;
using GossipLab.Views.Race;
using GossipLab.Views.Texts;
using GossipLab.Web.Features.Compare;
using GossipLab.Web.Parts;
using GossipLab.Web.Resources;
using GossipLab.Web.Visitors;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.WebUtilities;
using Microsoft.JSInterop;

namespace GossipLab.Web.Pages.Labs;

/// <summary>Three labs with the same writes of many keys, one for each exchange.</summary>
public sealed partial class CompareExchanges(
    LabDirectory labs, Visitor visitor, VisitorRuns runs, BrowserPreferences preferences, NavigationManager navigation)
    : IDisposable
{
    private static readonly Choice<string>[] Choices =
    [
        .. ExchangeRace.Cases.Select(
            one => new Choice<string>(one.Key, one.Label, CompareTestIds.CasePrefix + one.Key)),
    ];

    private readonly PageLifetime _lifetime = new();
    private readonly List<PageLab> _labs = [];
    private ExchangeCase _case = ExchangeRace.Cases[0];
    private ulong _seed = 1;
    private ExchangeRace? _race;
    private LabGroup? _group;
    private string? _problem;
    private bool _isOpening;

    [Inject]
    private IJSRuntime Js { get; set; } = null!;

    private bool IsClosed => _lifetime.Closed.IsCancellationRequested;

    public void Dispose()
    {
        _lifetime.Dispose();
        _group?.Dispose();
    }

    protected override async Task OnInitializedAsync()
    {
        var query = QueryHelpers.ParseQuery(new Uri(navigation.Uri).Query);
        _case = ExchangeRace.Find(query.GetValueOrDefault("case"));
        _seed = ulong.TryParse(query.GetValueOrDefault("seed"), out var seed) ? seed : 1;
        if (RendererInfo.IsInteractive)
        {
            await ShowAsync();
        }
    }

    private static List<(string, double, string)> BarsOf(ExchangeRace race, LabGroup group) =>
        [.. race.Entries.Zip(group.Labs, (entry, lab) => BarOf(entry, group.IsReady ? lab.View : null))];

    private static (string, double, string) BarOf(ExchangeEntry entry, LabView? view)
    {
        if (view?.Now >= entry.DoneAt && entry.Result is { ToAll: { } took, Bytes: var total })
        {
            return (entry.Name, total, CompareText.DoneWith(Numbers.Bytes(total), took));
        }

        var bytes = view?.Counters.Bytes ?? 0;
        return (entry.Name, bytes, CompareText.SoFar(Numbers.Bytes(bytes)));
    }

    private async Task ChooseAsync(ExchangeCase chosen, ulong seed)
    {
        _case = chosen;
        _seed = seed;
        await ShowAsync();
        if (!_isOpening && !IsClosed)
        {
            var address = FormattableString.Invariant(
                $"{PageRoutes.Compare}?pair={ExchangeRace.PairKey}&case={_case.Key}&seed={_seed}");
            await navigation.NavigateFromAsync(Js, PageRoutes.Compare, address, replace: true);
        }
    }

    // Of several quick choices, only the first and the latest are simulated.
    private async Task ShowAsync()
    {
        if (_isOpening)
        {
            return;
        }

        _isOpening = true;
        try
        {
            for ((ExchangeCase, ulong)? opened = null; opened != (_case, _seed) && !IsClosed;)
            {
                opened = (_case, _seed);
                _problem = (await OpenAsync(_case, _seed))?.Text;
            }
        }
        finally
        {
            _isOpening = false;
        }
    }

    // Returns null, or why the server has no room for the runs.
    private async Task<Refusal?> OpenAsync(ExchangeCase chosen, ulong seed)
    {
        var speed = _group?.Speed ?? 0.25;
        _group?.Dispose();
        _group = null;
        var race = await runs.AnswerAsync(_ => ExchangeRace.Run(chosen, seed), _lifetime.Closed);
        var shown = new List<Lab>();
        foreach (var (place, entry) in race.Entries.Index())
        {
            if (place == _labs.Count)
            {
                _labs.Add(new PageLab(labs, visitor));
            }

            var scene = new Scene(entry.Scenario) { End = race.End };
            if (await _labs[place].ShowAsync(scene, LabStart.Paused) is not { } lab)
            {
                return _labs[place].Refusal;
            }

            shown.Add(lab);
        }

        _race = race;
        _group = new LabGroup(shown, race.End) { PlaysAtOnce = !preferences.IsMotionReduced };
        await _group.SetSpeedAsync(speed);
        if (!IsClosed)
        {
            _group.Watch(() => InvokeAsync(StateHasChanged), visitor);
            PrepareAsync(_group).Observe();
        }

        return null;
    }

    private async Task PrepareAsync(LabGroup group)
    {
        if (await group.PrepareAsync() is { } refusal && group == _group)
        {
            _problem = refusal.Text;
        }

        StateHasChanged();
    }
}
