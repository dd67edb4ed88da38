using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Benchmarks.Pictures;

/// <summary>Random runs with many keys, in which a visitor writes, kills, restarts and partitions.</summary>
public static class KeyVisits
{
    private const int Commands = 14;

    /// <summary>Returns the run of a seed. Its settings and its number of nodes depend on the seed, too.</summary>
    public static Scenario Of(int seed)
    {
        var rng = new KeyedRandom((ulong)seed, 0).Draw(DrawPurpose.Scenario, Instant.Zero);
        T Pick<T>(params T[] choices) => choices[rng.Below(choices.Length)];
        var keys = Pick(2, 4, 16, 16, 100);
        var nodes = Pick(2, 3, 5, 5, 8, 18);
        var scenario = With(Pick("keys-full-state", "keys-digest", "keys-merkle"), ("keys", $"{keys}"),
            ("conflicts", Pick("last-writer-wins", "version-vectors", "counter")), ("graceMs", Pick("0", "3000")),
            ("packetBytes", Pick("140", "300", "1400")), ("initialWriters", Pick("0", "16")));
        var at = Instant.FromMilliseconds(300);
        var commands = new List<TimedCommand>();
        while (commands.Count < Commands)
        {
            at += TimeSpan.FromMilliseconds(Pick(0, 0, 50, 400, 2_000, 6_000));
            var node = new NodeId(rng.Below(nodes));
            var key = rng.Below(Math.Min(keys, 3));
            commands.Add(new TimedCommand(at, Pick<ClusterCommand>(
                new PutKey(node, key, 10 + commands.Count), new SetValue(node, 50 + commands.Count),
                new DeleteKey(node, key), new DeleteKey(node, key), new AddToKey(node, key, 100),
                new SetClock(node, TimeSpan.FromSeconds(Pick(-5, 5))), new KillNode(node),
                new RestartNode(node, KeepDisk: Pick(true, false)), new PauseNode(node, TimeSpan.FromSeconds(5)),
                new CreatePartition("wall", [node]), new HealNetwork(), new AddNode(node),
                new ApplyLoad(20, TimeSpan.FromMilliseconds(500), keys, nodes))));
        }

        return scenario with
        {
            Name = "key-visit",
            Seed = (ulong)seed,
            Nodes = nodes,
            Node = scenario.Node with { MembershipKind = Pick(MembershipKind.Static, MembershipKind.Swim) },
            Network = scenario.Network with { Loss = Ratio.FromDecimal(Pick(0, 0.2m)) },
            Commands = [.. commands],
        };
    }

    /// <summary>Returns a built-in scenario with other settings of its payload.</summary>
    /// <param name="name">The name of the scenario.</param>
    /// <param name="settings">Keys of the section <c>payload</c>, and their values as in links.</param>
    /// <exception cref="ArgumentException">The scenario or a value is unknown.</exception>
    public static Scenario With(string name, params (string Key, string Text)[] settings)
    {
        var scenario = ScenarioLibrary.Find(name)?.Scenario ?? throw new ArgumentException($"no scenario {name}");
        foreach (var (key, text) in settings)
        {
            var setting = RunSettings.All.Single(one => one.Path == $"payload.{key}");
            scenario = SettingText.Read(setting, scenario, text) ?? throw new ArgumentException($"{key} is not {text}");
        }

        return scenario;
    }
}
