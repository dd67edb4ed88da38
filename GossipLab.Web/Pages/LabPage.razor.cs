using GossipLab.Web.Features.Scenarios;
using GossipLab.Web.Labs;
using GossipLab.Web.Visitors;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace GossipLab.Web.Pages;

/// <summary>Opens the lab that the address names, or a new one whose identifier is then added to the address.</summary>
public sealed partial class LabPage(
    LabDirectory labs, Visitor visitor, NavigationManager navigation, ISnackbar snackbar)
{
    private LabLink _link = null!; // Set before the first render.
    private Lab? _lab;
    private string? _problem;

    protected override async Task OnParametersSetAsync()
    {
        var link = LabLinkReader.Read(new Uri(navigation.Uri));
        if (_lab is not null && link.LabId == _lab.Id)
        {
            return;
        }

        _link = link;
        _lab = link.LabId is { } id ? labs.Find(id) : null;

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
            _lab = labs.Open(_link.Scenario, _link.Start, visitor);
        }
        catch (LabLimitException limit)
        {
            _problem = limit.Message;
            return;
        }

        if (_link.LabId is not null)
        {
            snackbar.Add(ScenarioText.RunGone, Severity.Info);
        }

        // Before the first wait: later, the visitor may have followed a link to another page, and would be called back.
        navigation.NavigateTo(LabLinkWriter.Open(_link, _lab.Id), replace: true);
        await _lab.SelectAsync(_link.Selected);
        await _lab.SetLensAsync(_link.Lens);
    }
}
