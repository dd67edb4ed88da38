using System.CommandLine;
using System.Globalization;
using Akka.Actor;
using Akka.Cluster;
using GossipLab.Benchmarks.LiveClusters;

namespace GossipLab.Benchmarks.Detectors;

/// <summary>Members of Akka.Cluster with its default settings. Each is a process of this program.</summary>
internal sealed class AkkaCluster : FaultedCluster
{
    private const string NodeCommand = "akka-node";

    private readonly int[] _healthy = new int[Count];

    protected override TimeSpan? LearningTime => TimeSpan.FromSeconds(25);

    /// <summary>Creates the command of one member. It prints its events, and ends with its standard input.</summary>
    public static Command CreateNodeCommand()
    {
        var port = new Argument<int>("port");
        var seed = new Argument<int>("seed-port");
        var command = new Command(NodeCommand, "A process of \"detectors\".") { port, seed };
        command.Hidden = true;
        command.SetAction(given =>
        {
            using var system = ActorSystem.Create("lab", $$"""
                akka.actor.provider = cluster
                akka.loglevel = OFF
                akka.remote.dot-netty.tcp { hostname = 127.0.0.1, port = {{given.GetValue(port)}} }
                akka.cluster.seed-nodes = ["akka.tcp://lab@127.0.0.1:{{given.GetValue(seed)}}"]
                """);
            Cluster.Get(system).Subscribe(system.ActorOf(Props.Create<Listener>()),
                ClusterEvent.InitialStateAsEvents, typeof(ClusterEvent.IClusterDomainEvent));
            Console.In.ReadToEnd();
        });
        return command;
    }

    protected override string[] LineOf(int node)
    {
        Volatile.Write(ref _healthy[node], 0);
        return [.. ProgramNetwork.Self, NodeCommand, $"{Ports[node]}", $"{Ports[0]}"];
    }

    protected override (int Subject, DateTime At)? Read(int node, string line)
    {
        if (line.Split(' ') is ["healthy", var count])
        {
            Volatile.Write(ref _healthy[node], int.Parse(count, CultureInfo.InvariantCulture));
        }

        return line.Split(' ') is ["unreachable", var port, var ticks]
            ? (Ports.ToList().IndexOf(int.Parse(port, CultureInfo.InvariantCulture)),
                new DateTime(long.Parse(ticks, CultureInfo.InvariantCulture), DateTimeKind.Local))
            : null;
    }

    protected override Task<bool> IsWholeAsync() =>
        Task.FromResult(Array.TrueForAll(_healthy, count => count == Count));

    /// <summary>Prints who becomes unreachable, and how many members are up and reachable.</summary>
    public sealed class Listener : UntypedActor
    {
        private readonly HashSet<UniqueAddress> _up = [];
        private readonly HashSet<UniqueAddress> _unreachable = [];

        protected override void OnReceive(object message)
        {
            switch (message)
            {
                case ClusterEvent.UnreachableMember { Member: var member }:
                    Console.WriteLine($"unreachable {member.Address.Port} {DateTime.Now.Ticks}");
                    _unreachable.Add(member.UniqueAddress);
                    break;
                case ClusterEvent.ReachableMember { Member: var member }:
                    _unreachable.Remove(member.UniqueAddress);
                    break;
                case ClusterEvent.MemberUp { Member: var member }: _up.Add(member.UniqueAddress); break;
                case ClusterEvent.IMemberEvent { Member: var member }: _up.Remove(member.UniqueAddress); break;
            }

            Console.WriteLine($"healthy {_up.Except(_unreachable).Count()}");
        }
    }
}
