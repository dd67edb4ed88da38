using System.Reflection;
using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;
using GossipLab.Node.Settings;
using GossipLab.Node.Json;

namespace GossipLab.Node.Api;

/// <summary>Routes for the identity, members, configuration and health of the node.</summary>
/// <param name="host">The node that is served.</param>
/// <param name="settings">Settings that the node was started with.</param>
/// <param name="readiness">Reasons why the node is not ready.</param>
/// <param name="startedAt">Time at which the node was started.</param>
public sealed class StatusApi(
    NodeHost host, NodeSettings settings, Readiness readiness, DateTimeOffset startedAt)
{
    /// <summary>Version of the program.</summary>
    public static string Version { get; } =
        typeof(StatusApi).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!
            .InformationalVersion.Split('+')[0];

    /// <summary>Adds the routes for members, status and configuration.</summary>
    /// <param name="routes">Builder that receives the routes.</param>
    public void Map(IEndpointRouteBuilder routes)
    {
        routes.MapGet("/v1/members", (Delegate)MembersAsync).WithName("GetMembers")
            .WithSummary("All members that this node knows, including itself, with their states")
            .Produces<IReadOnlyList<NamedMember>>();
        routes.MapGet("/v1/status", (Delegate)StatusAsync).WithName("GetStatus").WithSummary("Status of the node")
            .Produces<StatusResponse>();
        routes.MapGet("/v1/config", (Delegate)ConfigAsync).WithName("GetConfig")
            .WithSummary("Settings of the node, without its secret").Produces<ConfigResponse>();
    }

    /// <summary>Adds the health routes for orchestrators. They exist with every API setting.</summary>
    /// <param name="routes">Builder that receives the routes.</param>
    public void MapHealth(IEndpointRouteBuilder routes)
    {
        routes.MapGet("/healthz", (Delegate)AliveAsync).WithName("GetHealth")
            .WithSummary("200 while the main loop of the node is running")
            .Produces<string>(StatusCodes.Status200OK, "text/plain");
        routes.MapGet("/readyz", (Delegate)ReadyAsync).WithName("GetReadiness")
            .WithSummary("200 while the node can serve clients, otherwise 503 with all reasons")
            .Produces<string>(StatusCodes.Status200OK, "text/plain")
            .Produces<ProblemResponse>(StatusCodes.Status503ServiceUnavailable, Problems.MediaType);
    }

    private async Task MembersAsync(HttpContext context)
    {
        var report = await host.ReportAsync(context.RequestAborted);
        await context.Response.WriteAsJsonAsync(
            report.Members, NodeJson.Default.IReadOnlyListNamedMember, cancellationToken: context.RequestAborted);
    }

    private async Task StatusAsync(HttpContext context)
    {
        var report = await host.ReportAsync(context.RequestAborted);
        int Of(MemberState state) => report.Members.Count(member => member.State == state);
        var status = new StatusResponse(
            host.Name, host.Options.Address, Version, startedAt, report.IsJoining, report.IsLeaving,
            report.Incarnation, report.Health, Of(MemberState.Alive), Of(MemberState.Suspect), Of(MemberState.Dead),
            Of(MemberState.Left), settings.DataFolder is not null, report.StoreFault, report.StoreDamage);
        await context.Response.WriteAsJsonAsync(
            status, NodeJson.Default.StatusResponse, cancellationToken: context.RequestAborted);
    }

    private Task ConfigAsync(HttpContext context)
    {
        var protocol = settings.Protocol;
        var config = new ConfigResponse(
            host.Name, settings.Listens.ToString(), settings.Port, host.Options.Address, settings.Join,
            settings.Preset.ToString(), protocol.Value.InitialValue, protocol.Dissemination.Interval.ToString(),
            protocol.Dissemination.FanOut, protocol.Value.TieBreak.ToString(), settings.Membership.ToString(),
            settings.DataFolder, settings.Secret is not null, settings.Api.ToString(), settings.AllowsFaults,
            settings.AllowedHosts, settings.AcceptsVersion1, settings.Voters);
        return context.Response.WriteAsJsonAsync(
            config, NodeJson.Default.ConfigResponse, cancellationToken: context.RequestAborted);
    }

    private async Task AliveAsync(HttpContext context)
    {
        await host.IsJoiningAsync(context.RequestAborted);
        await context.Response.WriteAsync("ok\n", context.RequestAborted);
    }

    private async Task ReadyAsync(HttpContext context)
    {
        var reasons = readiness.FindReasons(await host.ReportAsync(context.RequestAborted));
        if (reasons.Count == 0)
        {
            await context.Response.WriteAsync("ready\n", context.RequestAborted);
        }
        else
        {
            await Problems.WriteAsync(context, StatusCodes.Status503ServiceUnavailable, reasons);
        }
    }
}
