using GossipLab.Core.Hosting;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Parts;

/// <summary>Raises an event every two seconds while it is on a page. It draws nothing.</summary>
public sealed class Poll(TimeProvider time) : ComponentBase, IDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);

    private ITimer? _timer;

    /// <summary>Raised after each interval. Its receiver is then rendered again.</summary>
    [Parameter, EditorRequired]
    public EventCallback Elapsed { get; set; }

    public void Dispose() => _timer?.Dispose();

    protected override void OnAfterRender(bool firstRender) =>
        _timer ??= time.CreateTimer(_ => InvokeAsync(Elapsed.InvokeAsync).Observe(), null, Interval, Interval);
}
