using GossipLab.Web.Features.Scenarios;
using GossipLab.Web.Labs;
using GossipLab.Web.Visitors;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace GossipLab.Web.Pages;

/// <summary>Opens the lab that the address names, or a new one whose identifier is then added to the address.</summary>
public sealed partial class LabPage
{
    private LabLink _link = null!; // Set before the first render.
    private Lab? _lab;
    private string? _problem;

    [Inject]
    private LabDirectory Labs { get; set; } = null!; // Set by dependency injection.

    [Inject]
    private Visitor Visitor { get; set; } = null!; // Set by dependency injection.

    [Inject]
    private NavigationManager Navigation { get; set; } = null!; // Set by dependency injection.

    [Inject]
    private ISnackbar Snackbar { get; set; } = null!; // Set by dependency injection.

    protected override async Task OnParametersSetAsync()
    {
        var link = LabLinkReader.Read(new Uri(Navigation.Uri));
        if (_lab is not null && link.LabId == _lab.Id)
        {
            return;
        }

        _link = link;
        _lab = link.LabId is { } id ? Labs.Find(id) : null;

        // Prerendered components are discarded after the response, so they must not open a lab.
        if (_lab is null && RendererInfo.IsInteractive)
        {
            await OpenAsync();
        }
    }

    private async Task OpenAsync()
    {
        try
        {
            _lab = Labs.Open(_link.Scenario, _link.Start, Visitor);
        }
        catch (LabLimitException limit)
        {
            _problem = limit.Message;
            return;
        }

        if (_link.LabId is not null)
        {
            Snackbar.Add(ScenarioText.RunGone, Severity.Info);
        }

        // Before the first wait: later, the visitor may have followed a link to another page, and would be called back.
        Navigation.NavigateTo(LabLinkWriter.Open(_link, _lab.Id), replace: true);
        await _lab.SelectAsync(_link.Selected);
        await _lab.SetLensAsync(_link.Lens);
    }
}
