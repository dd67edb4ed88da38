using System.Net;
using GossipLab.Node.Api;
using GossipLab.Node.Security;
using GossipLab.Operations.RealClusters.Verdicts;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace GossipLab.Cli;

/// <summary>Serves the report of a watched cluster at /metrics, in the text format of Prometheus.</summary>
internal static class WatchMetrics
{
    private const int MaxConnections = 256;

    /// <summary>Reads PORT, for the loopback interface, or IP:PORT.</summary>
    /// <exception cref="FormatException">The text is neither.</exception>
    public static IPEndPoint Parse(string text)
    {
        var withHost = text.Contains(':') ? text : $"127.0.0.1:{text}";
        if (!IPEndPoint.TryParse(withHost, out var address) || address.Port == 0)
        {
            throw new FormatException($"--metrics must be PORT or IP:PORT, 1 to 65535, not \"{text}\"");
        }

        return address;
    }

    /// <summary>Starts the server. The caller disposes of it.</summary>
    /// <param name="address">The address to listen on.</param>
    /// <param name="hosts">Host names that requests may use besides IP addresses and the names of this machine.</param>
    /// <param name="report">Returns the present report.</param>
    /// <exception cref="IOException">The port is in use.</exception>
    public static async Task<WebApplication> StartAsync(
        IPEndPoint address, IEnumerable<string> hosts, Func<WatchReport> report)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.Services.AddConnectionGuard(MaxConnections, TimeProvider.System);
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(address));
        builder.Services.AddRoutingCore().AddSingleton<IHostLifetime, CommandLifetime>();
        var server = builder.Build();
        server.Use(new CrossSiteGuard(hosts).HandleAsync);
        using var metrics = new MetricsApi(Of(report)); // It has no meter that a disposal would end.
        metrics.Map(server);
        try
        {
            await server.StartAsync();
            return server;
        }
        catch (Exception refused) when (refused is IOException or System.Net.Sockets.SocketException)
        {
            await server.DisposeAsync();
            throw new IOException($"--metrics: cannot listen on {address}: {refused.GetBaseException().Message}");
        }
    }

    private static NodeMetric[] Of(Func<WatchReport> report) =>
    [
        new("gossiplab_watch_verdict", "1 for the present verdict on the cluster, 0 for the others.", false, () =>
            report().Verdict.Kind is var present
                ? Enum.GetValues<VerdictKind>().Select(kind => ("verdict", WordOf(kind), kind == present ? 1.0 : 0))
                : []),
        new("gossiplab_watch_members", "Expected members by state.", false, () => CountMembers(report())),
        new("gossiplab_watch_disagreeing_pairs",
            "Pairs of answering members in which the first does not believe the second alive.", false,
            () => [("", "", report().DisagreeingPairs)]),
        new("gossiplab_watch_suspicions_total", "Times that a member became suspected.", true,
            () => [("", "", report().Suspicions)]),
        new("gossiplab_watch_refutations_total", "Times that a member raised its incarnation.", true,
            () => [("", "", report().Refutations)]),
        new("gossiplab_watch_answer_age_seconds", "Time since the last answer of each expected member.", false,
            () => AgesOf(report())),
    ];

    private static string WordOf(Enum value) => value.ToString().ToLowerInvariant();

    private static IEnumerable<(string, string, double)> CountMembers(WatchReport report)
    {
        var counts = report.Members.CountBy(member => member.Condition).ToDictionary();
        MemberCondition[] running = [MemberCondition.Healthy, MemberCondition.Disputed, MemberCondition.Silent];
        return running.Select(state => ("state", WordOf(state), (double)counts.GetValueOrDefault(state))).Append(
            ("state", WordOf(MemberCondition.Down), report.Verdict.Expected - running.Sum(counts.GetValueOrDefault)));
    }

    private static IEnumerable<(string, string, double)> AgesOf(WatchReport report) =>
        from member in report.Members
        where member is { Condition: not MemberCondition.Gone, AnswerAge: not null }
        let name = member.Name.Replace("\\", "\\\\", StringComparison.Ordinal)
            .Replace("\"", "\\\"", StringComparison.Ordinal)
        select ("member", name, Math.Round(member.AnswerAge.GetValueOrDefault().TotalSeconds, 3));

    /// <summary>The command handles Ctrl+C and SIGTERM itself.</summary>
    private sealed class CommandLifetime : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
