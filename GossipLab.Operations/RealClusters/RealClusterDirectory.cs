using System.Collections.Concurrent;
using System.Globalization;
using System.Security.Cryptography;
using GossipLab.Core.Hosting;
using GossipLab.Labs.Playback;
using GossipLab.Labs.Visitors;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Operations.RealClusters.Polling;
using GossipLab.Services.Scheduling;

namespace GossipLab.Operations.RealClusters;

/// <summary>
/// All real clusters of this server by id, within its limits. A cluster that nobody watches is stopped after <see
/// cref="RealClusterLimits.StopAfter"/>, and all clusters are stopped with the server.
/// </summary>
public sealed class RealClusterDirectory : IAsyncDisposable
{
    private const int IdBytes = 9;

    private static readonly TimeSpan LookEvery = TimeSpan.FromSeconds(15);

    private readonly ConcurrentDictionary<string, RealCluster> _clusters = new(StringComparer.Ordinal);
    private readonly SemaphoreSlim _opening = new(1);
    private readonly RealClusterLimits _limits;
    private readonly RealClusterHost _host;
    private readonly ITimer _look;

    /// <summary>Creates a directory without clusters.</summary>
    public RealClusterDirectory(
        RealClusterLimits limits, NodeStarter starter, RunScheduler runs, TimeProvider time,
        ILogger<RealClusterDirectory> logger)
    {
        _limits = limits;
        _host = new RealClusterHost(limits, time, logger, starter, runs);
        _look = time.CreateTimer(_ => StopUnwatchedAsync().Observe(), null, LookEvery, LookEvery);
    }

    /// <summary>The limits of this server.</summary>
    public RealClusterLimits Limits => _limits;

    /// <summary>All clusters.</summary>
    public IReadOnlyList<RealCluster> All => [.. _clusters.Values];

    /// <summary>Starts a cluster.</summary>
    /// <param name="options">The settings of the cluster.</param>
    /// <param name="visitor">The visitor who starts the cluster and may control it.</param>
    /// <exception cref="LabLimitException">
    /// The visitor may not start real nodes, or a limit of the server is reached; the message says why and what to do.
    /// </exception>
    public async Task<RealCluster> OpenAsync(RealClusterOptions options, Visitor visitor)
    {
        if ((FindRefusal(visitor) ?? options.FindError(_limits)) is { } wrong)
        {
            throw new LabLimitException(wrong);
        }

        await _opening.WaitAsync().ConfigureAwait(false);
        try
        {
            if (FindBusy(options) is { } busy)
            {
                throw new LabLimitException(busy);
            }

            var id = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(IdBytes));
            var cluster = Make(id, options with { Owner = visitor.Id });
            _clusters[id] = cluster;
            await cluster.StartAsync().ConfigureAwait(false);
            return cluster;
        }
        finally
        {
            _opening.Release();
        }
    }

    /// <summary>Watches a cluster that was started elsewhere.</summary>
    /// <param name="request">The program and the address of the cluster.</param>
    /// <param name="visitor">The visitor who watches the cluster.</param>
    /// <param name="cancel">Cancels the request.</param>
    /// <exception cref="LabLimitException">
    /// The cluster was not found or exceeds a limit; the message says why.
    /// </exception>
    public async Task<RealCluster> AttachAsync(
        WatchRequest request, Visitor visitor, CancellationToken cancel)
    {
        // Checked before the first connection: a visitor without permission must not learn anything about the address.
        if ((FindRefusal(visitor) ?? FindFull()) is { } refusal)
        {
            throw new LabLimitException(refusal);
        }

        using var probe = new ClusterProbe(_limits);
        var (options, error) = request.Program == WatchedProgram.GossipLab
            ? await probe.FindAsync(request.Address, request.Secret, cancel).ConfigureAwait(false)
            : await PolledSource.FindAsync(request, _limits, _host.Time, cancel).ConfigureAwait(false);
        return options is null
            ? throw new LabLimitException(error!) : await OpenAsync(options, visitor).ConfigureAwait(false);
    }

    /// <summary>Returns the cluster with an id; null when it was stopped or never existed.</summary>
    public RealCluster? Find(string? id) =>
        id is not null && _clusters.TryGetValue(id, out var cluster) ? cluster : null;

    /// <summary>Stops a cluster with all its nodes.</summary>
    public async Task StopAsync(string id)
    {
        if (_clusters.TryRemove(id, out var cluster))
        {
            await cluster.DisposeAsync().ConfigureAwait(false);
        }
    }

    /// <summary>Stops the clusters that nobody has watched for too long.</summary>
    public Task StopUnwatchedAsync() => Task.WhenAll(
        _clusters.Values.Where(cluster => cluster.Unwatched > _limits.StopAfter).Select(one => StopAsync(one.Id)));

    /// <inheritdoc/>
    public async ValueTask DisposeAsync()
    {
        await _look.DisposeAsync().ConfigureAwait(false);
        await Task.WhenAll(_clusters.Keys.Select(StopAsync)).ConfigureAwait(false);
        _opening.Dispose();
    }

    private RealCluster Make(string id, RealClusterOptions options)
    {
        try
        {
            return new RealCluster(id, options, _host);
        }
        catch (InvalidOperationException noPorts)
        {
            throw new LabLimitException(noPorts.Message);
        }
    }

    private string? FindRefusal(Visitor visitor)
    {
        if (_limits.MaxClusters == 0)
        {
            return "Real nodes are disabled on this server.";
        }

        return visitor.IsTeacher ? null : "Only teachers can use real nodes. Sign in first.";
    }

    private string? FindFull() => _clusters.Count < _limits.MaxClusters ? null : string.Create(
        CultureInfo.InvariantCulture,
        $"This server has reached its limit of {_limits.MaxClusters} real clusters. Stop one first.");

    private string? FindBusy(RealClusterOptions options)
    {
        var full = FindFull();
        if (full is not null || options.Kind == NodeKind.Watched)
        {
            return full;
        }

        var most = options.Kind == NodeKind.Processes ? _limits.MaxProcessesInAll : _limits.MaxInProcessInAll;
        var there = _clusters.Values.Where(one => one.Options.Kind == options.Kind).Sum(one => one.Options.MaxNodes);
        if (there + options.MaxNodes > most)
        {
            return string.Create(CultureInfo.InvariantCulture,
                $"This server runs {there:N0} of {most:N0} allowed nodes; {options.MaxNodes:N0} more exceed the "
                + $"limit. Enter at most {most - there:N0}, or stop a cluster.");
        }

        return options.Kind == NodeKind.Processes ? FindNoMemory(options.MaxNodes) : null;
    }

    private string? FindNoMemory(int processes)
    {
        var memory = GC.GetGCMemoryInfo();
        var free = memory.TotalAvailableMemoryBytes - memory.MemoryLoadBytes;
        var fits = (int)Math.Min(int.MaxValue, Math.Max(0, free) / _limits.FreeBytesPerProcess);
        return fits >= processes ? null : string.Create(CultureInfo.InvariantCulture,
            $"There is memory for {fits:N0} more processes, not for {processes:N0}. Enter fewer nodes, or run them in "
            + $"the dashboard process.");
    }
}

/// <summary>The services and settings that the real clusters of a server share.</summary>
/// <param name="Limits">The limits of the server.</param>
/// <param name="Time">The wall clock.</param>
/// <param name="Logger">The logger for failures.</param>
/// <param name="Starter">Starts nodes.</param>
/// <param name="Runs">Measures the runs of the simulated baselines.</param>
public sealed record RealClusterHost(
    RealClusterLimits Limits, TimeProvider Time, ILogger Logger, NodeStarter Starter, RunScheduler Runs)
{
    /// <summary>The frame rate of the clusters.</summary>
    public DrawingRate Rate { get; } = new(Time);

    /// <summary>The frame rate of clusters that report only their member lists.</summary>
    public DrawingRate ListRate { get; } = new(Time) { IsAnimated = false };
}
