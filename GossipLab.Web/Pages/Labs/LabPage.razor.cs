using GossipLab.Core.Hosting;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;
using GossipLab.Simulation.Scenarios;
using GossipLab.Views.Links;
using GossipLab.Web.Resources;
using GossipLab.Web.Visitors;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Routing;
using Microsoft.JSInterop;
using MudBlazor;

namespace GossipLab.Web.Pages.Labs;

/// <summary>
/// Opens the lab that the address names, from the server or from the browser's copy. Otherwise opens a new one, whose
/// identifier is then added to the address. An address that names nothing opens the first example.
/// </summary>
public sealed partial class LabPage(
    LabDirectory labs, Visitor visitor, NavigationManager navigation, ISnackbar snackbar, IJSRuntime js) : IDisposable
{
    private readonly PageLab _own = new(labs, visitor);
    private LabLink _link = null!; // Set before the first render.

    [Inject]
    private BrowserPreferences Preferences { get; set; } = null!;

    // The description of a built-in scenario is false once the link has changed anything in it.
    private string Description => ScenarioLibrary.Find(_link.Scenario.Name) is { } known
        && ScenarioJson.Write(known.Scenario) == ScenarioJson.Write(_link.Scenario)
            ? known.Description : PageText.LinkedRun(_link.Scenario.Nodes);

    public void Dispose() => navigation.LocationChanged -= OnLocationChanged;

    protected override Task OnInitializedAsync()
    {
        navigation.LocationChanged += OnLocationChanged;
        return FollowAddressAsync();
    }

    // A link from one lab to another changes only the query, which gives this page no new parameters.
    private void OnLocationChanged(object? sender, LocationChangedEventArgs change) => InvokeAsync(async () =>
    {
        try
        {
            if (navigation.CurrentPath() == PageRoutes.Lab)
            {
                await FollowAddressAsync();
            }

            StateHasChanged();
        }
        catch (Exception error) when (error is InvalidOperationException or ArgumentException or JSException)
        {
            await DispatchExceptionAsync(error);
        }
    }).Observe();

    private async Task FollowAddressAsync()
    {
        var address = new Uri(navigation.Uri);
        var link = LabLinkReader.Read(address);
        link = link with
        {
            Scenario = address.Query.Length > 1 ? link.Scenario : ScenarioLibrary.All[0].Scenario,
            Plays = link.Plays && !Preferences.IsMotionReduced,
        };
        if (_own.Lab is { } shown && link.LabId == shown.Id)
        {
            return;
        }

        _link = link;
        _own.MayRunScript = false;
        if (_own.Find(link.LabId) is null && RendererInfo.IsInteractive)
        {
            await OpenAsync(link);
        }
    }

    private Task RunScriptAsync()
    {
        _own.MayRunScript = true;
        return OpenAsync(_link);
    }

    private async Task OpenAsync(LabLink link)
    {
        var address = navigation.Uri;
        if (await _own.RestoreAsync(link, js, () => navigation.Uri == address) is not { } lab || lab.Id == link.LabId)
        {
            return;
        }

        if (link.LabId is not null)
        {
            snackbar.Add(ScenarioText.RunGone, Severity.Info);
        }

        navigation.NavigateFromAsync(js, PageRoutes.Lab, LabLinkWriter.Open(link, lab.Id), replace: true).Observe();
    }
}
