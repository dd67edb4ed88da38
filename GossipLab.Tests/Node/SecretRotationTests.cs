using System.Net;
using GossipLab.Node.Running;
using GossipLab.Node.Settings;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Node;

/// <summary>
/// A secret is replaced while the cluster is running, as described in docs/reference/NODE.md, "Replace a secret".
/// </summary>
[RealTime]
public sealed class SecretRotationTests : IAsyncDisposable
{
    private const string Old = "the secret of yesterday";
    private const string New = "the secret of tomorrow";

    private readonly NodeServers _servers = new();
    private readonly List<NodeSettings> _settings = [];
    private readonly List<NodeServer> _nodes = [];

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _servers.DisposeAsync();

    [Fact]
    public async Task Every_value_that_is_set_between_two_steps_reaches_all_nodes()
    {
        await StartAsync(3);
        var value = 100;

        foreach (var previous in new[] { Old, null })
        {
            for (var index = 0; index < _nodes.Count; index++)
            {
                await RestartAsync(index, _settings[index] with { Secret = New, PreviousSecret = previous });
                await _nodes[++value % _nodes.Count].Host.SetAsync(value, cancel: Cancel);
                await _servers.UntilAsync(() => Task.FromResult(_nodes.All(node => node.Host.Value?.Value == value)));
            }
        }

        Assert.All(_settings, one => Assert.Equal((New, null), (one.Secret, one.PreviousSecret)));
    }

    private async Task StartAsync(int count)
    {
        for (var index = 0; index < count; index++)
        {
            _settings.Add(NodeServers.Quick(FormattableString.Invariant($"n{index}")) with
            {
                Secret = Old,
                Bind = IPAddress.Loopback,
            });
        }

        var addresses = _settings.Select(one => one.HostOptions.Address).ToArray();
        for (var index = 0; index < count; index++)
        {
            _settings[index] = _settings[index] with { Join = addresses };
            _nodes.Add(await _servers.StartAsync(_settings[index]));
        }

        await _servers.UntilAliveAsync(count);
    }

    private async Task RestartAsync(int index, NodeSettings settings)
    {
        await _nodes[index].LeaveAsync(Cancel);
        await _servers.CrashAsync(_nodes[index]);
        _settings[index] = settings;
        _nodes[index] = await _servers.StartAsync(settings);
        await _servers.UntilAliveAsync(_nodes.Count);
    }
}
