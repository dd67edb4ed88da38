using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;
using GossipLab.Views.Links;
using GossipLab.Web.Features.Presenter;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Pages.Learn;

/// <summary>The speaker notes of a presentation, in a window separate from the audience's screen.</summary>
public sealed partial class NotesPage(
    LabDirectory labs, Visitor visitor, PresentationService presentations, NavigationManager navigation)
{
    private Presentation? _presentation;
    private IDisposable? _subscription;

    public void Dispose() => _subscription?.Dispose();

    protected override void OnInitialized() => Find();

    private void Find()
    {
        _presentation = presentations.Find(labs.Find(LabLinkReader.Read(new Uri(navigation.Uri)).LabId));
        if (_presentation is not { } presentation || !RendererInfo.IsInteractive)
        {
            return;
        }

        _subscription = presentation.Subscribe(() => InvokeAsync(() => RefreshAsync(presentation)), visitor);
    }

    private async Task RefreshAsync(Presentation presentation)
    {
        await presentation.Talk.UpdateAsync();
        StateHasChanged();
    }
}
