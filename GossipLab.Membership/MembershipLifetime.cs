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
        membership.JoinRefused = problem => LogJoinProblem(membership.Name, problem);
        membership.Start();
        _ = ReportErrorAsync();
        LogStart(membership.Name, membership.Address);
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
        _leave = membership.Address is null ? Task.CompletedTask : LeaveAsync(cancellationToken);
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

    private async Task ReportErrorAsync()
    {
        await membership.Completion.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (membership.Completion.Exception is { } error)
        {
            LogError(error.InnerException, membership.Name);
        }
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "{Name} listens for gossip on {Address}")]
    private partial void LogStart(string name, System.Net.IPEndPoint? address);

    [LoggerMessage(Level = LogLevel.Warning, Message = "{Name} has not joined the cluster: {Problem}")]
    private partial void LogJoinProblem(string name, string problem);

    [LoggerMessage(Level = LogLevel.Critical, Message = "{Name} is no longer a member of the cluster after an error")]
    private partial void LogError(Exception? error, string name);

    [LoggerMessage(Level = LogLevel.Warning,
        Message = "{Name} had no time to leave the cluster: the other members will list it as failed")]
    private partial void LogLateLeave(string name);
}
