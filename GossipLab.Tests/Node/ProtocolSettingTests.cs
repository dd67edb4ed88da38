using System.Net;
using GossipLab.Benchmarks.RealNodes;
using GossipLab.Core.Hosting;
using GossipLab.Core.Nodes;
using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;
using GossipLab.Node.Running;
using GossipLab.Node.Settings;
using GossipLab.Tests.TestKit;
using GossipLab.Views.Texts;

namespace GossipLab.Tests.Node;

/// <summary>Each setting of the simulator either works at real nodes or is refused.</summary>
[RealTime]
public sealed class ProtocolSettingTests : IDisposable
{
    private const string Quick = "dissemination.intervalMs=100,membership.probeIntervalMs=200,"
        + "membership.probeTimeoutMs=100,membership.suspicionMultiplier=2,membership.suspicionMaxMultiplier=2,"
        + "membership.healthMaxMultiplier=2,membership.syncIntervalMs=1000,membership.reconnectIntervalMs=1000";

    // Settings with choices are tried with all others than the default.
    private static readonly Dictionary<string, string> Numbers = new()
    {
        ["dissemination.fanOut"] = "1", ["dissemination.intervalMs"] = "50", ["value.initial"] = "-5",
        ["value.maxGenerationJump"] = "1", ["membership.probeIntervalMs"] = "100",
        ["membership.probeTimeoutMs"] = "200", ["membership.indirectChecks"] = "0",
        ["membership.retransmitMultiplier"] = "1", ["membership.suspicionMultiplier"] = "1",
        ["membership.suspicionMaxMultiplier"] = "1", ["membership.syncIntervalMs"] = "0",
        ["membership.healthMaxMultiplier"] = "1", ["membership.gossipNodes"] = "0",
        ["membership.gossipIntervalMs"] = "0", ["membership.gossipToTheDeadTimeMs"] = "0",
        ["membership.deadNodeReclaimTimeMs"] = "0", ["membership.reconnectIntervalMs"] = "0",
        ["membership.reconnectTimeoutMs"] = "0", ["membership.leaveTimeoutMs"] = "0",
        ["membership.nackAtShareOfTimeout"] = "0.5",
    };

    private readonly string _folder = Directory.CreateTempSubdirectory("gossiplab-test").FullName;

    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task With_each_accepted_setting_three_nodes_get_through_a_crash_a_freeze_and_a_leave()
    {
        var usual = new NodeSettings().Protocol;
        var cases = ProtocolSettings.Accepted.SelectMany(setting => (setting.Choices.Count == 0
            ? [Numbers[setting.Path]] : setting.Choices.Select(choice => SettingText.WordOf(choice.Value)))
            .Where(value => value != SettingText.Write(setting, usual)).Select(value => (setting, value))).ToArray();

        await Parallel.ForEachAsync(cases, new ParallelOptions { MaxDegreeOfParallelism = 8 }, async (one, _) =>
        {
            var failure = await Record.ExceptionAsync(() => RunAsync(one.setting, one.value));
            Assert.True(failure is null, $"{one.setting.Path}={one.value}: {failure}");
        });

        Assert.Equal(ProtocolSettings.Accepted, cases.Select(one => one.setting).Distinct());
    }

    [Fact]
    public void All_other_settings_are_refused_and_documented() =>
        Assert.All(GossipNodeSettings.All.Except(ProtocolSettings.Accepted), setting =>
        {
            var change = $"{setting.Path}={SettingText.Write(setting, GossipNodeOptions.Swim)}";

            Assert.StartsWith($"--set: {setting.Path} is only for simulations: ",
                SettingsReader.Read(["--set", change], _ => null, null).Error);
            Assert.Contains($"`{setting.Path}`", Repository.Read("docs/reference/NODE.md"));
        });

    [Fact]
    public async Task A_voter_without_a_majority_is_not_ready_and_says_that_it_did_not_set_the_value()
    {
        await using var servers = new NodeServers();
        var node = await servers.StartAsync(NodeServers.Quick() with { Voters = ["n1", "n2", "n3"] });

        using var set = await servers.Client.GetAsync(NodeServers.AddressOf(node, "/set/7"), Cancel);
        using var ready = await servers.Client.GetAsync(NodeServers.AddressOf(node, "/readyz"), Cancel);

        Assert.Equal((HttpStatusCode.ServiceUnavailable, "the value was not set: no majority of the voters answered"),
            (set.StatusCode, await set.Content.ReadAsStringAsync(Cancel)));
        Assert.Contains("sets need 2 of 3 voters; missing: n2, n3", await ready.Content.ReadAsStringAsync(Cancel));
    }

    private async Task RunAsync(RunSetting<GossipNodeOptions> setting, string value)
    {
        await using var servers = new NodeServers();
        int[] ports = [ChildNode.FreePort(), ChildNode.FreePort(), ChildNode.FreePort()];
        Task<NodeServer> StartAsync(int index) => servers.StartAsync(Read(setting.Path, value, ports, index));
        NodeServer[] nodes = [await StartAsync(0), await StartAsync(1), await StartAsync(2)];
        Assert.Equal(value, SettingText.Write(setting, nodes[0].Host.Options.Node));
        await servers.UntilAliveAsync(3);

        await servers.CrashAsync(nodes[0]);
        await SetWithoutAsync(nodes[1], "n0", 7);
        nodes[0] = await StartAsync(0);
        await UntilAllHoldAsync(nodes, 7);

        using (await FrozenHost.FreezeAsync(nodes[2].Host))
        {
            await SetWithoutAsync(nodes[0], "n2", 8);
        }

        await UntilAllHoldAsync(nodes, 8);
        await nodes[1].LeaveAsync(Cancel).WaitAsync(Patience.Max, Cancel);
    }

    private NodeSettings Read(string path, string value, int[] ports, int index)
    {
        string[] voters = path == "value.needsMajority" ? ["--voters", "n0,n1,n2"] : [];
        var (name, port, contact) = (FormattableString.Invariant($"n{index}"),
            FormattableString.Invariant($"{ports[index]}"), FormattableString.Invariant($"127.0.0.1:{ports[0]}"));
        var reading = SettingsReader.Read(
            [
                "--name", name, "--port", port, "--join", contact, "--data", Path.Combine(_folder, port),
                "--log", "off", "--set", $"{Quick},{path}={value}", .. voters,
            ],
            _ => null, null);
        return reading.Settings ?? throw new InvalidOperationException(reading.Error);
    }

    private static async Task SetWithoutAsync(NodeServer node, string absent, long value)
    {
        await ChildNode.UntilAsync(async () => !(await node.Host.ReportAsync(Cancel)).Members
            .Any(member => member.Name == absent && member.State is MemberState.Alive or MemberState.Suspect));
        await ChildNode.UntilAsync(
            async () => (await node.Host.SetAsync(value, cancel: Cancel)).Result == SetResult.Set);
    }

    private static Task<TimeSpan> UntilAllHoldAsync(NodeServer[] nodes, long value) =>
        ChildNode.UntilAsync(() => Task.FromResult(
            nodes[0].Host.Value is { } held && held.Value == value && nodes.All(node => node.Host.Value == held)));
}
