using Microsoft.AspNetCore.Components.Server.Circuits;

namespace GossipLab.Web.Server;

/// <summary>Handles all messages of a page in the order of their arrival.</summary>
/// <remarks>
/// Blazor 10.0.12 queues the events that arrive during a render, but not the browser's acknowledgment of the render.
/// On a busy server the acknowledgment overtakes the events and releases their handlers, so that input is lost.
/// </remarks>
internal sealed class OrderedCircuit : CircuitHandler
{
    private TaskScheduler? _renderer;

    public override Task OnCircuitOpenedAsync(Circuit circuit, CancellationToken cancellationToken)
    {
        _renderer = TaskScheduler.FromCurrentSynchronizationContext();
        return Task.CompletedTask;
    }

    public override Func<CircuitInboundActivityContext, Task> CreateInboundActivityHandler(
        Func<CircuitInboundActivityContext, Task> next) => message => _renderer is null ? next(message)
        : Task.Factory.StartNew(() => next(message), default, TaskCreationOptions.HideScheduler, _renderer).Unwrap();
}
