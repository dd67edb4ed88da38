using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using GossipLab.Benchmarks.RealNodes;
using GossipLab.Cli;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Cli;

/// <summary>The command "watch" as a health check of a real cluster.</summary>
[RealTime]
public sealed class WatchCommandTests : IDisposable
{
    private readonly StringWriter _out = new();
    private readonly StringWriter _notes = new();

    public void Dispose()
    {
        _out.Dispose();
        _notes.Dispose();
    }

    [Fact]
    public async Task The_exit_code_is_0_if_members_agree_and_3_if_one_is_missing_or_paused()
    {
        using var agents = await SerfAgents.StartAsync(3, "-profile=local");

        await ChildNode.UntilAsync(async () => await RunAsync("watch", agents.AddressOf(0), "--once") == ExitCode.Done);
        var tooFew = await RunAsync("watch", agents.AddressOf(0), "--once", "--expect", "4");
        agents.Pause(2);
        var broken = await RunAsync("watch", agents.AddressOf(0), "--once");
        agents.Resume(2);

        Assert.Equal((ExitCode.NotWhole, ExitCode.NotWhole), (tooFew, broken));
        Assert.StartsWith("Read-only. The cluster does not list GossipLab.", $"{_out}", StringComparison.Ordinal);
        Assert.Contains("HEALTHY: All 3 members answer and agree.", $"{_out}", StringComparison.Ordinal);
        Assert.Contains("1 member fewer than expected.", $"{_out}", StringComparison.Ordinal);
        Assert.Contains("shows only once the members notice it", $"{_out}", StringComparison.Ordinal);
        Assert.Matches("(take for failed:|No answer from) .*n2", $"{_out}");
    }

    [Fact]
    public async Task A_healthy_single_check_names_what_it_cannot_see()
    {
        using var agents = await SerfAgents.StartAsync(1, "-profile=local");

        await ChildNode.UntilAsync(async () => await RunAsync("watch", agents.AddressOf(0), "--once") == ExitCode.Done);

        Assert.Matches(@"HEALTHY: .*\n  - Blocked UDP .*\n(.*\n)*  - A single check misses", $"{_out}");
    }

    [Fact]
    public async Task A_server_without_a_leader_is_healthy_only_in_a_check_of_the_gossip()
    {
        using var agents = await SerfAgents.StartAsync(
            1, "-profile=local", "-tag=role=consul", "-tag=build=1.7.3", "-tag=port=1");

        var whole = await RunAsync("watch", agents.AddressOf(0), "--once");
        var gossip = await RunAsync("watch", agents.AddressOf(0), "--once", "--gossip-only");

        Assert.Equal((ExitCode.NotWhole, ExitCode.Done), (whole, gossip));
        Assert.Matches(@"UNKNOWN: .*\n(.*\n)*  - .* use --gossip-only", $"{_out}");
        Assert.Contains("HEALTHY: The only member answers. Only membership was", $"{_out}", StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_line_of_JSON_has_the_beliefs_of_each_member()
    {
        using var agents = await SerfAgents.StartAsync(2, "-profile=local");

        await ChildNode.UntilAsync(
            async () => await RunAsync("watch", agents.AddressOf(0), "--once", "--json") == ExitCode.Done);

        var line = JsonElement.Parse($"{_out}".Trim().Split('\n')[^1]);
        Assert.Equal("healthy", $"{line.GetProperty("verdict")}");
        Assert.True(line.GetProperty("agree").GetBoolean());
        var last = line.GetProperty("members").EnumerateArray().Last();
        Assert.Equal("n1", $"{last.GetProperty("name")}");
        Assert.Equal("alive", $"{last.GetProperty("believes").GetProperty("n0").GetProperty("state")}");
    }

    [Fact]
    public async Task The_Redis_password_goes_only_to_the_allowed_networks()
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "Only Linux has all loopback addresses by default.");
        var (cancel, file) = (TestContext.Current.CancellationToken, Path.GetTempFileName());
        await File.WriteAllTextAsync(file, "the password", cancel);
        using var stranger = new TcpListener(IPAddress.Parse("127.0.9.1"), 0);
        stranger.Start();
        using var nodes = await RedisNodes.StartListingAsync($"{stranger.LocalEndpoint}", "the password");
        string[] line = ["watch", nodes.AddressOf(0), "--redis", "--once", "--password-file", file];

        var code = await RunAsync(line);
        var wasAsked = stranger.Pending();
        var first = $"{_out}";
        await RunAsync([.. line, "--networks", "127.0.9.0/24"]);
        File.Delete(file);

        Assert.False(wasAsked);
        Assert.Equal(ExitCode.NotWhole, code);
        Assert.Contains("outside 127.0.0.0/24 (--networks", $"{_out}", StringComparison.Ordinal);
        Assert.Contains("Not asked: bbbbbbbb", first, StringComparison.Ordinal);
        Assert.DoesNotContain("No answer from", first, StringComparison.Ordinal);
        Assert.True(stranger.Pending());
    }

    [Fact]
    public async Task A_port_of_Redis_is_recognized_without_the_option()
    {
        using var nodes = await RedisNodes.StartListingAsync("127.0.0.1:1", password: "");

        var code = await RunAsync("watch", nodes.AddressOf(0), "--once");

        Assert.Equal(ExitCode.NotWhole, code);
        Assert.Contains("is a port of Redis", $"{_notes}", StringComparison.Ordinal);
        Assert.Contains("primary without slots", $"{_out}", StringComparison.Ordinal);
    }

    [Fact]
    public void A_host_without_a_port_that_does_not_answer_gets_the_ports_of_other_programs()
    {
        Assert.Contains("8301 for Consul", WatchCommand.SuggestPorts("10.0.0.7", ["10.0.0.7:7946"]));
        Assert.Empty(WatchCommand.SuggestPorts("10.0.0.7:7946", ["10.0.0.7:7946"]));
    }

    [Theory]
    [InlineData("--networks must be networks such as 10.0.0.0/8", "127.0.0.1", "--networks", "10.0.0.1")]
    [InlineData("--metrics must be PORT or IP:PORT", "127.0.0.1", "--metrics", "70000")]
    [InlineData("--gossip-only is for Consul and Nomad", "127.0.0.1", "--redis", "--gossip-only")]
    [InlineData("a b: must be HOST or HOST:PORT", "a b")]
    [InlineData("no program listens on this port", "127.0.0.1:1")]
    [InlineData("nowhere: file not found", "127.0.0.1", "--key-file", "nowhere")]
    public async Task A_cluster_that_cannot_be_asked_has_exit_code_2_and_a_reason(string reason, params string[] line)
    {
        var code = await RunAsync(["watch", .. line]);

        Assert.Equal(ExitCode.InvalidInput, code);
        Assert.Contains(reason, $"{_notes}", StringComparison.Ordinal);
        Assert.Empty($"{_out}");
    }

    private Task<int> RunAsync(params string[] line) =>
        CommandLine.RunAsync(line, new Terminal(_out, _notes), TestContext.Current.CancellationToken);
}
