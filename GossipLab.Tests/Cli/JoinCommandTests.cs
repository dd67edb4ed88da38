using System.Text.Json.Nodes;
using GossipLab.Benchmarks.RealNodes;
using GossipLab.Cli;
using GossipLab.Node.Settings;
using GossipLab.Operations.RealClusters;
using GossipLab.Tests.Services.RealClusters;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Cli;

/// <summary>Real programs that answer a join but refuse the member. The command and the dashboard say so.</summary>
[RealTime]
public sealed class JoinCommandTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("gossiplab-nomad").FullName;
    private readonly CancellationToken _cancel = TestContext.Current.CancellationToken;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task Nomad_refuses_the_join_and_its_servers_stay_as_they_are()
    {
        var (ports, file) = (ChildNode.Ports.Reserve(3), Path.Combine(_folder, "server.hcl"));
        await File.WriteAllTextAsync(file, $$"""
            ports { http = {{ports[0]}}, rpc = {{ports[1]}}, serf = {{ports[2]}} }
            advertise { http = "127.0.0.1", rpc = "127.0.0.1", serf = "127.0.0.1" }
            disable_update_check = true
            """, _cancel);
        using var server = await LoggedProcess.StartAsync(await RequiredProgram.Nomad.FindOrSkipAsync(),
            ["agent", "-server", "-bootstrap-expect=1", "-bind=127.0.0.1", $"-data-dir={_folder}", $"-config={file}"],
            ready: "cluster leadership acquired");
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false }, disposeHandler: true);
        var members = new Uri($"http://127.0.0.1:{ports[0]}/v1/agent/members");
        var before = await http.GetStringAsync(members, _cancel);

        await AssertRefusedAsync($"127.0.0.1:{ports[2]}", "Nomad admits only its own servers.");

        var after = await http.GetStringAsync(members, _cancel);
        Assert.True(JsonNode.DeepEquals(JsonNode.Parse(before), JsonNode.Parse(after)), $"{before} became {after}");
    }

    [Fact]
    public async Task Consul_refuses_the_join_in_its_WAN_pool_and_admits_it_in_its_LAN_pool()
    {
        var ports = ChildNode.Ports.Reserve(2);
        using var agents = await SerfAgents.StartConsulAsync(
            1, "-server", "-bootstrap", $"-serf-wan-port={ports[0]}", $"-server-port={ports[1]}");

        await AssertRefusedAsync($"127.0.0.1:{ports[0]}", "Consul's WAN pool admits only Consul servers.");
        using var member = await LoggedProcess.StartCommandAsync(
            ["join", agents.AddressOf(0), "--name", "guest"], ready: "guest is a member");

        Assert.Contains("guest", await agents.ListMembersAsync(0), StringComparison.Ordinal);
    }

    private static async Task AssertRefusedAsync(string address, string reason)
    {
        await using var rig = new RealClusterRig();
        var cluster = await rig.AttachAsync(new WatchRequest(WatchedProgram.Memberlist, address));
        var member = cluster.Member!; // Clusters that use memberlist offer a join.
        using var output = new StringWriter();
        using var interrupt = new CancellationTokenSource(Patience.Max);

        var ofPage = member.JoinAsync();
        var code = await CommandLine.RunAsync(
            ["join", address, "--name", "guest"], new Terminal(output, output), interrupt.Token);

        var lines = $"{output}".TrimEnd().Split(Environment.NewLine);
        Assert.StartsWith("Joining a cluster of ", lines[0], StringComparison.Ordinal);
        Assert.Equal($"gossiplab: The join was refused: {address} answers, but does not list \"guest\" as a member. "
            + reason, lines[^1]);
        Assert.Equal(ExitCode.InvalidInput, code);
        Assert.EndsWith(reason, (await ofPage)?.Text, StringComparison.Ordinal);
        Assert.Null(member.Status);
        Assert.Equal(MembershipPreset.Wan, cluster.Options.Membership);
    }
}
