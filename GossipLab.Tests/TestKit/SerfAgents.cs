using System.Diagnostics;
using GossipLab.Benchmarks.RealNodes;
using GossipLab.Operations.RealClusters.Nodes;

namespace GossipLab.Tests.TestKit;

/// <summary>Real agents of Serf or Consul on the loopback interface, named n0, n1 and so on.</summary>
internal sealed class SerfAgents : IDisposable
{
    private readonly string _program;
    private readonly string? _data; // Consul needs a folder.
    private readonly List<(LoggedProcess Process, string Gossip, string Api)> _agents = [];

    private SerfAgents(string program, string? data) => (_program, _data) = (program, data);

    /// <summary>Starts agents of Serf that form a cluster.</summary>
    /// <param name="count">The number of agents.</param>
    /// <param name="options">More options of "serf agent".</param>
    public static async Task<SerfAgents> StartAsync(int count, params string[] options) =>
        await StartAsync(new SerfAgents(await RequiredProgram.Serf.FindOrSkipAsync(), null), count, options);

    /// <summary>Starts agents of Consul that form a cluster. By default, none of them is a server.</summary>
    /// <param name="count">The number of agents.</param>
    /// <param name="options">More options of "consul agent".</param>
    public static async Task<SerfAgents> StartConsulAsync(int count, params string[] options) => await StartAsync(
        new SerfAgents(await RequiredProgram.Consul.FindOrSkipAsync(),
            Directory.CreateTempSubdirectory("gossiplab-consul").FullName),
        count, options);

    /// <summary>Starts one more agent and waits until all agents know each other.</summary>
    public async Task AddAsync(params string[] options)
    {
        _agents.Add(await LaunchAsync(_agents.Count, options));
        foreach (var agent in _agents)
        {
            for (var member = 0; member < _agents.Count; member++)
            {
                await agent.Process.UntilAsync($"EventMemberJoin: n{member} ");
            }
        }
    }

    /// <summary>Lets an agent other than the first one leave, and starts it under its name at other ports.</summary>
    public async Task MoveAsync(int agent, params string[] options)
    {
        await RunAsync(agent, "leave");
        var old = _agents[agent].Process;
        _agents[agent] = await LaunchAsync(agent, options);
        old.Dispose();
    }

    /// <summary>Returns the address at which an agent listens for other agents.</summary>
    public string AddressOf(int agent) => _agents[agent].Gossip;

    /// <summary>Returns the address at which an agent answers commands: of Serf's RPC, or of Consul's HTTP.</summary>
    public string ApiOf(int agent) => _agents[agent].Api;

    /// <summary>Returns the lines that an agent logged.</summary>
    public IEnumerable<string> LogOf(int agent) => _agents[agent].Process.Lines;

    /// <summary>Waits until an agent has logged a text.</summary>
    public Task UntilLoggedAsync(int agent, string text) =>
        _agents[agent].Process.UntilAsync(text);

    /// <summary>Returns the output of "serf members" or "consul members" at an agent.</summary>
    public Task<string> ListMembersAsync(int agent) => RunAsync(agent, "members");

    /// <summary>Runs a command of Serf or Consul at an agent and returns its output.</summary>
    public async Task<string> RunAsync(int agent, string command, params string[] words) =>
        (await ExternalProcess.RunAsync(
            new ProcessStartInfo(_program,
                [command, $"-{(_data is null ? "rpc" : "http")}-addr={_agents[agent].Api}", .. words]),
            Patience.Max, TestContext.Current.CancellationToken)).Output;

    public void Kill(int agent) => _agents[agent].Process.Kill();

    public void Pause(int agent) => Signals.Stop(_agents[agent].Process.Id);

    public void Resume(int agent) => Signals.Continue(_agents[agent].Process.Id);

    public void Dispose()
    {
        foreach (var (process, _, _) in _agents)
        {
            process.Dispose();
        }

        if (_data is not null)
        {
            Directory.Delete(_data, recursive: true);
        }
    }

    private async Task<(LoggedProcess, string, string)> LaunchAsync(int agent, string[] options)
    {
        var ports = ChildNode.Ports.Reserve(2);
        var (gossip, api) = ($"127.0.0.1:{ports[0]}", $"127.0.0.1:{ports[1]}");
        string[] join = agent == 0 ? [] : [$"-join={_agents[0].Gossip}"];
        string[] place = _data is null ? [$"-bind={gossip}", $"-rpc-addr={api}"] :
        [
            "-bind=127.0.0.1", $"-serf-lan-port={ports[0]}", $"-http-port={ports[1]}", "-dns-port=-1",
            $"-data-dir={Path.Combine(_data, $"{agent}")}",
        ];
        var process = await LoggedProcess.StartAsync(_program,
            ["agent", $"-node=n{agent}", .. place, .. join, .. options], ready: "agent running");
        return (process, gossip, api);
    }

    private static async Task<SerfAgents> StartAsync(SerfAgents agents, int count, string[] options)
    {
        try
        {
            for (var index = 0; index < count; index++)
            {
                await agents.AddAsync(options);
            }

            return agents;
        }
        catch
        {
            agents.Dispose();
            throw;
        }
    }
}
