using GossipLab.Labs.Playback;
using GossipLab.Simulation.Causes;
using GossipLab.Views.Links;
using GossipLab.Web.Features.Why;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace GossipLab.Web.Pages;

/// <summary>The dialog "Why?" of the page that is shown when this object is created.</summary>
internal sealed class PageWhyDialog(IDialogService dialogs, NavigationManager navigation)
{
    private readonly string _page = navigation.CurrentPath();

    /// <summary>Pauses a lab, and answers a question about its moment.</summary>
    public async Task ShowAsync(Lab lab, CauseQuestion question)
    {
        await lab.SendAsync(new Pause());

        // The pause waits for a running jump, and the visitor may have gone to another page since.
        if (navigation.CurrentPath() == _page)
        {
            await WhyDialog.ShowAsync(dialogs, lab, question, (scenario, at) => LabLinkWriter.Share(scenario, at));
        }
    }
}
