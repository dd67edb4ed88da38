using System.Security.Claims;
using System.Text;
using System.Text.Json;
using GossipLab.Cli;
using GossipLab.Labs.Visitors;
using GossipLab.Operations.RealClusters;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.Verdicts;
using GossipLab.Services.Scheduling;
using Microsoft.Extensions.Logging.Abstractions;

namespace GossipLab.Benchmarks.LiveClusters;

/// <summary>Watches a cluster as an operator does: with the page, with the running command, and with checks.</summary>
internal sealed class ClusterWatchers : IAsyncDisposable
{
    private readonly ProgramCluster _cluster;
    private readonly NodeStarter _starter = new();
    private readonly RunScheduler _runs = new(new RunLimits(), TimeProvider.System, NullLogger<RunScheduler>.Instance);
    private readonly RealClusterDirectory _pages;
    private readonly CancellationTokenSource _stop = new();
    private readonly VerdictLines _lines = new();
    private RealCluster? _page;
    private Task _command = Task.CompletedTask;

    public ClusterWatchers(ProgramCluster cluster)
    {
        _cluster = cluster;
        _pages = new RealClusterDirectory(
            new RealClusterLimits { Networks = cluster.Setup.Network.Range, StopAfter = TimeSpan.FromDays(1) },
            _starter, _runs, TimeProvider.System, NullLogger<RealClusterDirectory>.Instance);
    }

    /// <summary>What the page shows.</summary>
    public WatchReport Page => _page?.View.Report ?? WatchReport.None;

    /// <summary>The last verdict that the running command printed.</summary>
    public string Command => _lines.Last;

    private bool IsRedis => _cluster is RedisLikeCluster;

    private string Address => $"{_cluster.Setup.Network.AddressOf(0)}:{_cluster.Port}";

    private string[] Line => ["watch", Address, "--json", .. IsRedis ? ["--redis"] : Array.Empty<string>()];

    public async Task StartAsync()
    {
        var teacher = Visitor.Of(new ClaimsPrincipal(new ClaimsIdentity(
            [new Claim(Visitor.IdClaim, "operator"), new Claim(Visitor.TeacherClaim, "table")])));
        _page = await _pages.AttachAsync(
            new WatchRequest(IsRedis ? WatchedProgram.Redis : WatchedProgram.Memberlist, Address), teacher, default);
        _command = CommandLine.RunAsync(Line, new Terminal(_lines, TextWriter.Null), _stop.Token);
    }

    /// <summary>Runs the command once. Returns its exit code and its verdict, with the text after a colon.</summary>
    public async Task<(int Code, string Verdict)> CheckAsync(params string[] options)
    {
        using var lines = new VerdictLines();
        var code = await CommandLine.RunAsync([.. Line, "--once", .. options], new Terminal(lines, lines), default);
        return (code, lines.Last);
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _command;
        await _pages.DisposeAsync();
        await _lines.DisposeAsync();
        _stop.Dispose();
        _runs.Dispose();
        _starter.Dispose();
    }

    private sealed class VerdictLines : TextWriter
    {
        public string Last { get; private set; } = "";

        public override Encoding Encoding => Encoding.UTF8;

        public override void WriteLine(string? value)
        {
            if (value is not ['{', ..])
            {
                Last = value ?? "";
                return;
            }

            using var json = JsonDocument.Parse(value);
            if (json.RootElement.TryGetProperty("verdict", out var verdict))
            {
                Last = $"{verdict}: {json.RootElement.GetProperty("text")}";
            }
        }
    }
}
