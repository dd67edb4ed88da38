using GossipLab.Labs.Playback;
using GossipLab.Web.Resources;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace GossipLab.Web.Features.SpaceTime;

/// <summary>Sends the events of a run to the diagram in the browser, each event once.</summary>
public sealed class SpaceTimeFeed(IJSRuntime js) : IAsyncDisposable
{
    private readonly BrowserObject _diagram = new("./js/space-time/diagram.mjs");
    private long _sent;
    private int _beginning = -1;

    /// <summary>Whether the diagram exists.</summary>
    public bool IsOpen => _diagram.IsOpen;

    /// <summary>Creates the diagram in the browser.</summary>
    public Task OpenAsync<T>(ElementReference canvas, T component)
        where T : class => _diagram.CreateAsync(js, "create", canvas, _diagram.ReferenceTo(component));

    /// <summary>Sends the events since the last call, or all events if the run was restarted.</summary>
    public Task SendAsync(SpaceTimeRun run, LabView view)
    {
        var isReset = _beginning != run.RestartCount;
        var standing = isReset ? run.Recorder.InitialState : [];
        List<DiagramEvent> updates = [.. run.Recorder.Events.Where(one => isReset || one.Id > _sent)];
        _beginning = run.RestartCount;
        if (updates.Count > 0)
        {
            _sent = updates[^1].Id;
        }
        else if (isReset)
        {
            _sent = 0;
        }

        var facts = new
        {
            isReset, now = (double)view.Now.Microseconds, subject = view.Selected?.Id.Index ?? -1,
        };
        return CallAsync("take", Encode([.. standing, .. updates]), standing.Count, facts);
    }

    /// <summary>Calls a function of the diagram.</summary>
    public Task CallAsync(string what, params object?[] with) => _diagram.CallAsync(what, with);

    public ValueTask DisposeAsync() => _diagram.DisposeAsync();

    /// <summary>Returns the events in their binary format, one after the other.</summary>
    internal static byte[] Encode(IReadOnlyList<DiagramEvent> events)
    {
        var bytes = new byte[events.Count * DiagramEvent.Bytes];
        for (var index = 0; index < events.Count; index++)
        {
            events[index].Write(bytes.AsSpan(index * DiagramEvent.Bytes));
        }

        return bytes;
    }
}
