using System.Diagnostics.Metrics;
using GossipLab.Core.Protocol;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace GossipLab.Membership;

/// <summary>Adds the membership to the services of an ASP.NET Core or worker program.</summary>
public static class GossipMembershipServices
{
    /// <summary>
    /// Adds <see cref="GossipMembership"/>. It joins the cluster when the program starts, and leaves it at shutdown.
    /// Invalid settings prevent the start and are named in the error.
    /// </summary>
    /// <param name="services">The services.</param>
    /// <param name="configure">Changes the settings.</param>
    public static IServiceCollection AddGossipMembership(
        this IServiceCollection services, Action<GossipMembershipOptions> configure)
    {
        services.AddSingleton<IValidateOptions<GossipMembershipOptions>, GossipOptionsValidator>();
        services.AddOptions<GossipMembershipOptions>().Configure(configure).ValidateOnStart();
        services.AddSingleton(provider => new GossipMembership(
            provider.GetRequiredService<IOptions<GossipMembershipOptions>>().Value,
            provider.GetService<IMeterFactory>(), provider.GetService<ILogger<GossipMembership>>()));
        return services.AddHostedService<MembershipLifetime>();
    }

    /// <summary>Adds the health check "gossip": healthy while the program is in contact with its cluster.</summary>
    /// <param name="checks">The health checks.</param>
    public static IHealthChecksBuilder AddGossipMembership(this IHealthChecksBuilder checks) =>
        checks.AddCheck<MembershipHealthCheck>("gossip");
}

/// <summary>Healthy while <see cref="GossipMembership.IsInContact"/>.</summary>
internal sealed class MembershipHealthCheck(GossipMembership membership) : IHealthCheck
{
    /// <inheritdoc/>
    public Task<HealthCheckResult> CheckHealthAsync(
        HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        var alive = membership.Members.Values.Count(member => member.State == MemberState.Alive);
        return Task.FromResult(membership.IsInContact
            ? HealthCheckResult.Healthy($"{alive} of {membership.Members.Count} members are alive.")
            : new HealthCheckResult(context.Registration.FailureStatus, Problem));
    }

    private string Problem
    {
        get
        {
            if (!membership.HasJoined)
            {
                return membership.JoinProblem ?? "No contact has answered yet.";
            }

            return membership.HasEnded
                ? "The program is no longer a member."
                : $"No other member has answered for {membership.Silence?.TotalSeconds:0} s.";
        }
    }
}
