namespace GossipLab.Benchmarks.LiveClusters;

/// <summary>Three primaries of Redis, Valkey or Garnet, and a replica of the first one.</summary>
internal sealed class RedisLikeCluster(ProgramSetup setup) : ProgramCluster(setup)
{
    private const int Replica = 3;

    private static readonly string[] Slots = ["0 5460", "5461 10922", "10923 16383"];

    public override int Count => 4;

    public override int Port => 6379;

    public override async Task JoinAsync(int node)
    {
        await RequireAsync(node, $"CLUSTER SET-CONFIG-EPOCH {node + 1}");
        if (node < Slots.Length)
        {
            await RequireAsync(node, $"CLUSTER ADDSLOTSRANGE {Slots[node]}");
        }

        for (var other = 0; other < node; other++)
        {
            await RequireAsync(node, $"CLUSTER MEET {AddressOf(other)} {Port}");
        }

        if (node == Replica)
        {
            await RequireAsync(node, $"CLUSTER REPLICATE {await AskAsync(0, "CLUSTER MYID")}");
        }
    }

    public override async Task LeaveAsync(int node)
    {
        var id = await AskAsync(node, "CLUSTER MYID");
        for (var other = 0; other < Count; other++)
        {
            await RequireAsync(other, $"CLUSTER FORGET {id}");
        }

        await this[node].StopAsync();
    }

    /// <summary>Lets the replica take over. Repeated, because the command can time out without an error.</summary>
    public async Task FailOverAsync()
    {
        for (var attempt = 0; attempt < 5; attempt++)
        {
            await AskAsync(Replica, "CLUSTER FAILOVER");
            if (await ChildProgram.UntilAsync(TimeSpan.FromSeconds(20), async () =>
                (await AskAsync(Replica, "CLUSTER NODES")).Contains("myself,master")))
            {
                return;
            }
        }

        throw new IOException($"The replica did not take over: {this[Replica].LastLines}");
    }

    protected override string[] LineOf(int node, string folder)
    {
        if (Setup.Program == "Garnet")
        {
            return
            [
                Setup.Find("garnet-server"), "--cluster", "--aof", "--bind", AddressOf(node), "--checkpointdir", folder,
                "--index", "1m", "--memory", "64m", "--page", "4m", "--device-type", "RandomAccess",
            ];
        }

        return
        [
            Setup.Find($"{Setup.Program.ToLowerInvariant()}-server"), "--cluster-enabled", "yes", "--dir", folder,
            "--bind", AddressOf(node), "--bind-source-addr", AddressOf(node), "--cluster-announce-ip", AddressOf(node),
            "--protected-mode", "no", "--cluster-node-timeout", Setup.IsQuick ? "2000" : "15000",
            "--repl-diskless-sync-delay", "0",
        ];
    }

    private Task<string> AskAsync(int node, string command) =>
        ChildProgram.RunAsync([Setup.Find("redis-cli"), "-h", AddressOf(node), .. command.Split(' ')]);

    private async Task RequireAsync(int node, string command)
    {
        var reply = "";
        if (!await ChildProgram.UntilAsync(TimeSpan.FromMinutes(2), IsAcceptedAsync))
        {
            throw new IOException($"{command}: {reply} {this[node].LastLines}");
        }

        async Task<bool> IsAcceptedAsync()
        {
            reply = await AskAsync(node, command);
            return reply == "OK";
        }
    }
}
