namespace GossipLab.Benchmarks.LiveClusters;

/// <summary>Three agents of Serf, servers of Consul or Nomad, or instances of Alertmanager.</summary>
internal sealed class MemberlistCluster(ProgramSetup setup) : ProgramCluster(setup)
{
    public override int Count => 3;

    public override int Port => Setup.Program switch
    {
        "Serf" => 7946,
        "Consul" => 8301,
        "Nomad" => 4648,
        _ => 9094,
    };

    public override async Task LeaveAsync(int node)
    {
        await (Setup.Program switch
        {
            "Serf" => ChildProgram.RunAsync(Setup.Find("serf"), "leave", $"-rpc-addr={AddressOf(node)}:7373"),
            "Consul" => ChildProgram.RunAsync(Setup.Find("consul"), "leave", $"-http-addr={AddressOf(node)}:8500"),
            _ => this[node].StopAsync(),
        });
        await this[node].WaitForExitAsync();
    }

    protected override string[] LineOf(int node, string folder)
    {
        var own = AddressOf(node);
        var file = Path.Combine(folder, Setup.Program == "Nomad" ? "agent.hcl" : "agent.yml");
        string[] peers = [.. Enumerable.Range(0, Count).Where(other => other != node).Select(AddressOf)];
        string[] joins = ["-retry-interval=1s", .. peers.Select(peer => $"-retry-join={peer}")];
        File.WriteAllText(file, Setup.Program == "Nomad" ? NomadFileOf(node, folder)
            : "route: { receiver: nobody }\nreceivers: [{ name: nobody }]\n");
        return Setup.Program switch
        {
            "Serf" =>
            [
                Setup.Find("serf"), "agent", $"-node=n{node}", $"-bind={own}", $"-rpc-addr={own}:7373",
                $"-profile={(Setup.IsQuick ? "local" : "lan")}", .. joins,
            ],
            "Consul" =>
            [
                Setup.Find("consul"), "agent", "-server", "-bootstrap-expect=3", $"-node=n{node}", $"-bind={own}",
                $"-client={own}", $"-data-dir={folder}", "-hcl=disable_update_check = true", .. joins,
            ],
            "Nomad" => [Setup.Find("nomad"), "agent", $"-config={file}", .. joins],
            _ =>
            [
                Setup.Find("prometheus-alertmanager"), $"--config.file={file}", $"--storage.path={folder}",
                $"--web.listen-address={own}:9093", $"--cluster.listen-address={own}:9094",
                .. peers.Select(peer => $"--cluster.peer={peer}:9094"),
            ],
        };
    }

    // By default, a server does not leave when it ends.
    private string NomadFileOf(int node, string folder) => $$"""
        name = "n{{node}}"
        data_dir = "{{folder}}/data"
        bind_addr = "{{AddressOf(node)}}"
        disable_update_check = true
        leave_on_terminate = {{(node == Count ? "true" : "false")}}
        advertise { http = "{{AddressOf(node)}}", rpc = "{{AddressOf(node)}}", serf = "{{AddressOf(node)}}" }
        server { enabled = true, bootstrap_expect = 3 }
        consul { auto_advertise = false, server_auto_join = false }
        """;
}
