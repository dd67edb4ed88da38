using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;
using GossipLab.Node.Api;
using GossipLab.Node.Security;
using GossipLab.Node.Settings;
using GossipLab.Node.Storage;
using GossipLab.Node.Transport;
using GossipLab.Node.Json;

namespace GossipLab.Node.Running;

/// <summary>A real node: runs the protocol in real time behind its own HTTP server.</summary>
public sealed class NodeServer : IAsyncDisposable
{
    private const string MemberFileName = "members.txt";
    private const int MaxNamedMembers = 5;

    private static readonly TimeSpan MaxDraining = TimeSpan.FromMilliseconds(500);

    private readonly NodeSettings _settings;
    private readonly bool _usesTls;
    private readonly WebApplication _app;
    private readonly NodeJournal? _journal;
    private readonly MemberFile? _memberFile;
    private readonly HttpTransport _posts;
    private readonly FaultyTransport _transport;
    private readonly MetricsApi _metrics;
    private readonly SerfValue? _serf;
    private readonly CancellationTokenSource _over = new();

    private NodeServer(NodeSettings settings, NodeServerOptions around)
    {
        _settings = settings;
        _usesTls = around.UsesTls;
        _journal = settings.DataFolder is { } folder ? OpenJournal(folder) : null;
        _app = NodeWeb.Build(settings, around);
        var signer = settings.Secret is { } secret
            ? new RequestSigner(new[] { secret, settings.PreviousSecret }.OfType<string>(), around.Time) : null;
        var credentials = new PeerCredentials(signer, around.Receivers, settings.AcceptsVersion1);
        _posts = new HttpTransport(around.Connections, credentials, around.UsesTls, around.Time);
        _transport = new FaultyTransport(_posts, around.Time);
        _memberFile = OpenMemberFile(around.Time);
        Host = new NodeHost(settings.HostOptions with { MemberFile = _memberFile }, _transport, _journal, around.Time);
        var gate = new RequestGate(settings, signer, around.Time);
        _metrics = new MetricsApi(NodeMetrics.Of(Host, _posts.Counters, gate));
        _serf = settings.Serf.Count > 0 ? new SerfValue(Host, settings, _app.Logger) : null;
        Map(gate, around);
        if (!around.IsOneOfMany)
        {
            _metrics.Publish();
        }
    }

    /// <summary>The host that runs the protocol.</summary>
    public NodeHost Host { get; }

    /// <summary>Counters of the messages that the node sent.</summary>
    public TransportCounters Sent => _posts.Counters;

    private string VoterList => _settings.Voters.Count == 0 ? "none" : string.Join(',', _settings.Voters);

    /// <summary>Starts the HTTP server. <see cref="Begin"/> starts the protocol.</summary>
    /// <param name="settings">Settings of the node.</param>
    /// <param name="options">Resources that are shared with other nodes of the process.</param>
    /// <param name="cancel">Cancels the start.</param>
    /// <exception cref="IOException">
    /// The port is in use, or the data folder cannot be used; the message says which.
    /// </exception>
    public static async Task<NodeServer> StartAsync(
        NodeSettings settings, NodeServerOptions options, CancellationToken cancel = default)
    {
        var node = new NodeServer(settings, options);
        try
        {
            await node._app.StartAsync(cancel);
            if (!options.IsOneOfMany)
            {
                node.LogStartup();
            }

            return node;
        }
        catch (Exception)
        {
            // The caller gets the exception; release all resources first.
            await node.DisposeAsync();
            throw;
        }
    }

    /// <summary>Starts the protocol of the node, and joins the Serf cluster if the settings name one.</summary>
    /// <exception cref="IOException">No port is free for the Serf cluster.</exception>
    public void Begin()
    {
        Host.Start();
        _serf?.Start();
    }

    /// <summary>Leaves the cluster and waits until other members have been informed.</summary>
    /// <param name="cancel">Ends the waiting.</param>
    public async Task LeaveAsync(CancellationToken cancel = default)
    {
        await Task.WhenAll(Host.LeaveAsync(cancel), _serf?.LeaveAsync(cancel) ?? Task.CompletedTask);
        await _posts.DrainAsync(MaxDraining);
    }

    /// <summary>Stops the node immediately, as if its process were killed.</summary>
    public async ValueTask DisposeAsync()
    {
        await _over.CancelAsync();
        await (_serf?.DisposeAsync() ?? ValueTask.CompletedTask);
        await Host.DisposeAsync();
        await (_memberFile?.DisposeAsync() ?? ValueTask.CompletedTask);
        await _transport.DisposeAsync();
        await _posts.DisposeAsync();
        await AbortConnectionsAsync();
        await _app.DisposeAsync();
        _metrics.Dispose();
        _journal?.Dispose();
        _over.Dispose();
    }

    private static NodeJournal OpenJournal(string folder)
    {
        try
        {
            return new NodeJournal(folder);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            throw new IOException($"--data: \"{folder}\" cannot be used: {fault.Message}", fault);
        }
    }

    private MemberFile? OpenMemberFile(TimeProvider time)
    {
        if (_settings.DataFolder is not { } folder)
        {
            return null;
        }

        var log = _app.Logger;
        return new MemberFile(
            Path.Combine(folder, MemberFileName), time, problem => NodeLog.MemberFileFails(log, problem));
    }

    // A killed process does not wait until its connections are closed.
    private async Task AbortConnectionsAsync()
    {
        try
        {
            await _app.StopAsync(new CancellationToken(canceled: true));
        }
        catch (OperationCanceledException)
        {
            // Open connections are aborted.
        }
    }

    private void Map(RequestGate gate, NodeServerOptions around)
    {
        var status = new StatusApi(Host, _settings, FindReadiness(), around.Time.GetUtcNow());
        _app.Use(Problems.HandleAsync);
        _app.Use(new CrossSiteGuard(_settings, HttpTransport.Path).HandleAsync);
        if (_settings.Api != ApiKind.V1)
        {
            _app.Use(new ArticleApi(Host, gate, _settings.Api == ApiKind.Article).HandleAsync);
        }

        _app.UseRouting();
        if (_settings.Api != ApiKind.Article)
        {
            new ValueApi(Host, gate).Map(_app);
            status.Map(_app);
            status.MapHealth(_app);
            new EventsApi(Host, gate, _over.Token).Map(_app);
            _metrics.Map(_app);
            NodeWeb.MapDocument(_app, around);
        }

        new PeerApi(Host, gate, _settings.AllowsFaults ? _transport : null).Map(_app);
    }

    private Readiness FindReadiness()
    {
        var readiness = new Readiness();
        readiness.Add(report => report switch
        {
            { BlockedJoin: { } blocked } => BlockedJoinText.Of(blocked),
            { IsJoining: true } => $"no contact has accepted this node yet; trying {string.Join(", ", _settings.Join)}",
            _ => null,
        });
        readiness.Add(report => report.Value is null
            ? $"{report.StoreDamage}. The lost lines may have contained a newer value, so this node does not serve it "
                + "until it receives one from another member" : null);
        readiness.Add(report => report is { IsCatchingUp: true, IsJoining: false }
            ? "this node has asked the other members for the current value and waits for their answers" : null);
        readiness.Add(report => report.StoreFault is { } error
            ? $"the value cannot be written to disk: {error}. Writes are rejected until it works; retrying every second"
            : null);
        readiness.Add(FindMissingMajority);
        readiness.Add(FindOtherVoters);
        readiness.Add(_posts.Refusals.FindReason);
        readiness.Add(report => report.Unconfirmed is { } offered
            ? $"{offered.From ?? "a member"} offers generation {offered.Generation}, this node has generation "
                + $"{report.Value?.Generation}, and no other member confirms either; if this persists, restart the "
                + "wrong node without its data" : null);
        return readiness;
    }

    private string? FindMissingMajority(HostReport report)
    {
        var voters = _settings.Voters;
        var missing = voters.Except(report.Members
            .Where(member => member.State is MemberState.Alive or MemberState.Suspect)
            .Select(member => member.Name)).ToArray();
        return missing.Length > (voters.Count - 1) / 2
            ? $"sets need {voters.Count / 2 + 1} of {voters.Count} voters; missing: {string.Join(", ", missing)}"
            : null;
    }

    private string? FindOtherVoters(HostReport report)
    {
        if (report.MembersWithOtherVoters.Count == 0)
        {
            return null;
        }

        var names = string.Join(", ", report.MembersWithOtherVoters.Take(MaxNamedMembers));
        return $"these members have other --voters than this node ({VoterList}): {names}. "
            + "Sets are refused; give all nodes the same list";
    }

    private void LogOtherVoters(NodeEvent what)
    {
        if (what is { Kind: NodeEventKind.BeliefChanged, State: MemberState.Alive }
            && Host.HasOtherVoters(what.Subject))
        {
            NodeLog.OtherVoters(_app.Logger, Host.ToHostEvent(what).Subject, VoterList);
        }
    }

    private void LogStartup()
    {
        var log = _app.Logger;
        var scheme = _usesTls ? Uri.UriSchemeHttps : Uri.UriSchemeHttp;
        NodeLog.Listens(log, Host.Name, $"{scheme}://{_settings.Listens}:{_settings.Port}", Host.Options.Address);
        if (_settings.Bind is null)
        {
            NodeLog.LoopbackOnly(log);
        }
        else if (_settings.Secret is null && !System.Net.IPAddress.IsLoopback(_settings.Listens))
        {
            NodeLog.Open(log, $"{_settings.Listens}:{_settings.Port}");
        }

        if (_settings is { Secret: not null, Tokens: [] })
        {
            NodeLog.NoTokens(log);
        }

        if (_journal is null)
        {
            NodeLog.KeepsNothing(log);
        }
        else if (Host.StoreDamage is { } damage)
        {
            NodeLog.Damaged(log, damage);
        }

        if (_journal is not null && Host.Value is { Generation: > 0 } found)
        {
            NodeLog.Found(log, found.Value, found.Generation);
        }

        Host.EventReported += what => NodeLog.LogEvent(log, Host.ToHostEvent(what));
        Host.EventReported += LogOtherVoters;
        Host.StoreChanged += error => NodeLog.LogStoreChange(log, error);
        _posts.Refusals.Begun += reason => NodeLog.Refused(log, reason);
    }
}
