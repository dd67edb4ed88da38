using GossipLab.Labs.Visitors;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.Presenter;

/// <summary>The duration of a presentation. The browser counts; each window starts from the server's time.</summary>
public sealed partial class PresentationTimer(IJSRuntime js, Visitor visitor) : IAsyncDisposable
{
    private ElementReference _clock;
    private readonly BrowserObject _count = new("./js/lab/talk-clock.mjs");
    private IDisposable? _subscription;
    private long? _counted;

    [Parameter, EditorRequired]
    public Presentation Presentation { get; set; } = null!;

    public async ValueTask DisposeAsync()
    {
        _subscription?.Dispose();
        await _count.DisposeAsync();
    }

    protected override void OnInitialized() =>
        _subscription = Presentation.Subscribe(() => InvokeAsync(StateHasChanged), visitor);

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (_counted != Presentation.StartedAt)
        {
            _counted = Presentation.StartedAt;
            await _count.CreateAsync(js, "count", _clock, Presentation.Elapsed.TotalMilliseconds);
        }
    }
}
