using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace GossipLab.Membership;

/// <summary>
/// Joins the cluster when the program starts, and leaves it at the end, also after SIGTERM. It starts before all other
/// services and ends after them, so that they can use the membership.
/// </summary>
internal sealed partial class MembershipLifetime(GossipMembership membership, ILogger<GossipMembership> logger)
    : IHostedLifecycleService
{
    private Task _leave = Task.CompletedTask;

    /// <inheritdoc/>
    public Task StartingAsync(CancellationToken cancellationToken)
    {
        membership.Start();
        return Task.CompletedTask;
    }

    /// <inheritdoc/>
    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <inheritdoc/>
    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Begins to leave, while the other services finish their work.</summary>
    /// <param name="cancellationToken">Ends the leave.</param>
    public Task StoppingAsync(CancellationToken cancellationToken)
    {
        if (membership.Address is not null)
        {
            _leave = LeaveAsync(cancellationToken);
        }

        return Task.CompletedTask;
    }

    /// <inheritdoc/>
    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <inheritdoc/>
    public Task StoppedAsync(CancellationToken cancellationToken) => _leave;

    private async Task LeaveAsync(CancellationToken cancel)
    {
        try
        {
            await membership.LeaveAsync(cancel).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            LogLateLeave(membership.Name);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning,
        Message = "{Name} had no time to leave the cluster: the other members will list it as failed")]
    private partial void LogLateLeave(string name);
}
