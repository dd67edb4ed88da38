using System.Diagnostics;
using System.Threading.Channels;
using GossipLab.Analysis.Runs;
using GossipLab.Analysis.Sweeps;
using GossipLab.Benchmarks.RealNodes;
using GossipLab.Cli;
using GossipLab.Labs.Visitors;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Services.Scheduling;
using GossipLab.Services.Sweeps;
using GossipLab.Tests.Analysis;
using GossipLab.Tests.TestKit;
using GossipLab.Workers;
using Microsoft.Extensions.Logging.Abstractions;

namespace GossipLab.Tests.Cli;

/// <summary>Two processes that share a sweep: this one, and <c>gossiplab work</c>.</summary>
[RealTime]
public sealed class WorkCommandTests : IDisposable
{
    private const string Secret = "a secret of 32 or more characters";

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    private readonly string _folder = Directory.CreateTempSubdirectory("gossiplab-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public Task Two_processes_give_the_same_results_as_one() =>
        ShareSweepAsync($"localhost:{ChildNode.FreePort()}", secretFile: null);

    [Fact]
    public async Task Processes_with_the_same_secret_find_each_other_through_Redis()
    {
        var (port, secretFile) = (ChildNode.FreePort(), Path.Combine(_folder, "secret"));
        await File.WriteAllTextAsync(secretFile, Secret, TestContext.Current.CancellationToken);
        using var redis = await LoggedProcess.StartAsync(await RequiredProgram.RedisServer.FindOrSkipAsync(),
            ["--port", $"{port}", "--bind", "127.0.0.1", "--dir", _folder, "--requirepass", Secret],
            ready: "Ready to accept connections");

        await ShareSweepAsync($"redis:127.0.0.1:{port}", secretFile);
    }

    [Fact]
    public async Task A_worker_reports_that_Redis_came_back_empty()
    {
        var port = $"{ChildNode.FreePort()}";
        using var redis = await LoggedProcess.StartAsync(await RequiredProgram.RedisServer.FindOrSkipAsync(),
            ["--port", port, "--bind", "127.0.0.1", "--dir", _folder], ready: "Ready to accept connections");
        using var worker = await LoggedProcess.StartCommandAsync(
            ["work", "--farm", $"redis:127.0.0.1:{port}"], ready: "Joined the cluster");

        await ExternalProcess.RunAsync(new(await RequiredProgram.RedisCli.FindOrSkipAsync(), ["-p", port, "FLUSHALL"]),
            Patience, TestContext.Current.CancellationToken);

        await worker.UntilAsync("has lost the list of machines; joining again. Start Redis with --appendonly yes");
    }

    [Fact]
    public async Task A_frozen_worker_is_lost_and_joins_again_when_it_continues()
    {
        var (address, cancel) = ($"localhost:{ChildNode.FreePort()}", TestContext.Current.CancellationToken);
        var changes = Channel.CreateUnbounded<string>();
        using var end = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        end.CancelAfter(Patience);
        var options = WorkerClusterOptions.Read(address, null, null, out _)!; // Valid.
        var use = WorkerCluster.UseAsync(options, (_, lost) =>
        {
            changes.Writer.TryWrite("joined");
            lost.Register(() => changes.Writer.TryWrite("lost"));
            return Task.CompletedTask;
        }, static _ => { }, end.Token);
        async Task<string> NextAsync() => await changes.Reader.ReadAsync(end.Token);
        using var frozen = await LoggedProcess.StartCommandAsync(["work", "--farm", address], "Joined the cluster");
        Assert.Equal("joined", await NextAsync());

        Signals.Stop(frozen.Id);
        Assert.Equal("lost", await NextAsync());
        Signals.Continue(frozen.Id);

        Assert.Equal("joined", await NextAsync());
        await end.CancelAsync();
        await use;
    }

    [Theory]
    [InlineData("--farm is missing", "work")]
    [InlineData("--farm-secret-file", "work", "--farm", "redis:10.0.0.5:6379")]
    [InlineData("must be redis:HOST:PORT", "work", "--farm", "10.0.0.5")]
    public async Task A_worker_without_address_or_secret_says_what_to_do(string advice, params string[] words)
    {
        using var notes = new StringWriter();

        var code = await CommandLine.RunAsync(
            words, new Terminal(TextWriter.Null, notes), TestContext.Current.CancellationToken);

        Assert.Equal(ExitCode.InvalidInput, code);
        Assert.Contains(advice, notes.ToString(), StringComparison.Ordinal);
    }

    private static async Task ShareSweepAsync(string address, string? secretFile)
    {
        var plan = SweepRig.FanOuts(64, 100, 1, 2);
        var secret = secretFile is null ? null : Secret;
        var options = WorkerClusterOptions.Read(address, secret, secret, out _)!; // Valid.
        using var scheduler = new RunScheduler(
            new RunLimits { MaxParallel = 1 }, TimeProvider.System, NullLogger<RunScheduler>.Instance);
        using var pool = new WorkerPool(options, scheduler, TimeProvider.System, static _ => { });
        string[] secrets = secretFile is null ? []
            : ["--farm-secret-file", secretFile, "--farm-redis-password-file", secretFile];
        using var worker = Process.Start(
            "dotnet", [Path.Combine(AppContext.BaseDirectory, "gossiplab.dll"), "work", "--farm", address, .. secrets]);

        // This process continues after its first run when the other one has completed some.
        var runner = new LedgerRunner<SweepLedger, RunResult>(new SweepLedger(plan), TimeProvider.System, _ =>
            SpinWait.SpinUntil(() => scheduler.Machines.Any(machine => machine is { Runs: > 1 }), Patience));
        await pool.StartAsync(TestContext.Current.CancellationToken);
        var job = scheduler.Submit(VisitorId.New(), runner, out _)!; // The limits are not reached.
        job.KeepsRunning = true;
        await job.Ended;
        worker.Kill();
        await pool.StopAsync(TestContext.Current.CancellationToken);

        Assert.Equal(SweepExport.Hash(SweepRig.Finish(new SweepLedger(plan))), runner.Read(SweepExport.Hash));
        Assert.True(scheduler.Machines is [_, { Runs: > 0, Cores: > 0 }], "the other process did nothing");
    }
}
