using GossipLab.Core.Hosting;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.Presenter;

/// <summary>The duration of a presentation. The browser counts; each window starts from the server's time.</summary>
public sealed partial class PresentationTimer(IJSRuntime js) : IAsyncDisposable
{
    private ElementReference _clock;
    private readonly BrowserObject _count = new("./js/lab/talk-clock.mjs");
    private long? _counted;

    [Parameter, EditorRequired]
    public Presentation Presentation { get; set; } = null!;

    public async ValueTask DisposeAsync()
    {
        Presentation.Changed -= Refresh;
        await _count.DisposeAsync();
    }

    protected override void OnInitialized() => Presentation.Changed += Refresh;

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (_counted != Presentation.StartedAt)
        {
            _counted = Presentation.StartedAt;
            await _count.CreateAsync(js, "count", _clock, Presentation.Elapsed.TotalMilliseconds);
        }
    }

    private void Refresh(object? sender, EventArgs change) => InvokeAsync(StateHasChanged).Observe();
}
