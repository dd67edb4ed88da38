#!/usr/bin/env bash
# StackExchange.Redis: ClusterNodes() never shows a failed node, and its replicas and slots look like orphans.
#
# Program: StackExchange.Redis 3.4.35 against a small stand-in server, which answers CLUSTER NODES with the text that
# Redis 7 gives for this cluster: A is up, B has the flag "fail", C has the flag "fail?", D is a replica of B.
#
# Behavior: each node in the result has a property IsFail, but a node for which it would be true is never in the list: B
# is left out. C, which is only suspected, is listed. The replica D names B as its parent, yet its Parent is null, and
# the owner of a slot of B is null too, as if nobody had ever had it.
#
# Why it matters: a monitor that counts nodes with IsFail reports zero failures in every outage. It has to remember the
# earlier list, or read the raw text (ClusterNodesRaw) itself.
#
# Output seen:
#   listed: A C(possibly failed) D(replica)
#   nodes with IsFail: 0
#   D: ParentNodeId is B, Parent is null
#   slot 6000 of B: owner is null
#
# Source: src/StackExchange.Redis/ClusterConfiguration.cs of the StackExchange.Redis repository, constructor of
# ClusterConfiguration.
set -euo pipefail

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"

cat > lab.csproj <<'END'
<Project Sdk="Microsoft.NET.Sdk">
  <PropertyGroup>
    <OutputType>Exe</OutputType><TargetFramework>net11.0</TargetFramework><ImplicitUsings>enable</ImplicitUsings>
  </PropertyGroup>
  <ItemGroup><PackageReference Include="StackExchange.Redis" Version="[3.4.35]" /></ItemGroup>
</Project>
END

cat > Program.cs <<'END'
using System.Net;
using System.Net.Sockets;
using System.Text;
using StackExchange.Redis;

var listener = new TcpListener(IPAddress.Loopback, 0);
listener.Start();
var port = ((IPEndPoint)listener.LocalEndpoint).Port;
string Id(char name) => new(name, 40);
var nodes = $"""
    {Id('a')} 127.0.0.1:{port}@10001 myself,master - 0 0 1 connected 0-5460
    {Id('b')} 127.0.0.1:2@10002 master,fail - 1700000000000 1700000000000 2 disconnected 5461-10922
    {Id('c')} 127.0.0.1:3@10003 master,fail? - 1700000000000 1700000000000 3 connected 10923-16383
    {Id('d')} 127.0.0.1:4@10004 slave {Id('b')} 0 1700000000000 2 connected

    """;
_ = Task.Run(async () => { while (true) _ = Serve(await listener.AcceptTcpClientAsync()); });

using var redis = await ConnectionMultiplexer.ConnectAsync($"127.0.0.1:{port},allowAdmin=true,connectTimeout=2000");
var cluster = (await redis.GetServer("127.0.0.1", port).ClusterNodesAsync())!;
string Name(ClusterNode? node) => node?.NodeId[..1].ToUpperInvariant() ?? "null";
var listed = cluster.Nodes.OrderBy(Name).Select(node => Name(node) +
    (node.IsFail ? "(failed)" : node.IsPossiblyFail ? "(possibly failed)" : node.IsReplica ? "(replica)" : ""));
var d = cluster.Nodes.Single(node => node.IsReplica);
Console.WriteLine($"listed: {string.Join(' ', listed)}");
Console.WriteLine($"nodes with IsFail: {cluster.Nodes.Count(node => node.IsFail)}");
Console.WriteLine($"D: ParentNodeId is {d.ParentNodeId![..1].ToUpperInvariant()}, Parent is {Name(d.Parent)}");
Console.WriteLine($"slot 6000 of B: owner is {Name(cluster.GetBySlot(6000))}");
Environment.Exit(0);

async Task Serve(TcpClient client)
{
    using var reader = new StreamReader(client.GetStream(), Encoding.Latin1);
    while (await reader.ReadLineAsync() is { } head)
    {
        var words = new string[int.Parse(head[1..])];
        for (var i = 0; i < words.Length; i++)
        {
            var size = int.Parse((await reader.ReadLineAsync())![1..]);
            var word = new char[size + 2];
            await reader.ReadBlockAsync(word);
            words[i] = new string(word, 0, size);
        }
        var reply = string.Join(' ', words).ToUpperInvariant() switch
        {
            "CLUSTER NODES" => Text(nodes),
            var c when c.StartsWith("HELLO") => "-ERR unknown command\r\n",
            var c when c.StartsWith("INFO") => Text("redis_version:7.2.0\r\nredis_mode:cluster\r\nrole:master\r\n"),
            var c when c.StartsWith("ECHO") => Text(words[1]),
            var c when c.StartsWith("SUBSCRIBE") => $"*3\r\n{Text("subscribe")}{Text(words[1])}:1\r\n",
            _ => "+OK\r\n",
        };
        await client.GetStream().WriteAsync(Encoding.Latin1.GetBytes(reply));
    }
}

string Text(string text) => $"${text.Length}\r\n{text}\r\n";
END

nice -n 10 dotnet build -nodeReuse:false -p:UseSharedCompilation=false > build.log 2>&1 || { cat build.log; exit 1; }
seen=$(nice -n 10 dotnet bin/Debug/net11.0/lab.dll)
expected='listed: A C(possibly failed) D(replica)
nodes with IsFail: 0
D: ParentNodeId is B, Parent is null
slot 6000 of B: owner is null'

echo "$seen"
if [ "$seen" != "$expected" ]; then
  printf 'The behavior changed. Expected:\n%s\nSeen:\n%s\n' "$expected" "$seen"
  exit 1
fi
echo 'as described'
