using System.Globalization;
using GossipLab.Analysis.Runs;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Settings;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;
using static GossipLab.Simulation.Scenarios.TimedCommand;

namespace GossipLab.Web.Features.Compare;

/// <summary>One broadcast of a race.</summary>
/// <param name="Name">Its label.</param>
/// <param name="Scenario">Its run.</param>
/// <param name="Result">How the last message has spread.</param>
/// <param name="DoneAt">The moment at which the last copy of that message had arrived.</param>
public sealed record BroadcastEntry(string Name, Scenario Scenario, BroadcastResult Result, Instant DoneAt);

/// <summary>The same message and the same fault with a flood, a tree and a mesh, over the same overlay.</summary>
/// <param name="Entries">The broadcasts.</param>
public sealed record BroadcastRace(IReadOnlyList<BroadcastEntry> Entries) : IMeasuredRace
{
    private const string Setting = "26 nodes have 12 peers each, and an earlier message has formed the tree. ";
    private const int Nodes = 26;
    private const double SentAtSecond = 3;

    private static readonly NodeId Author = new(0);
    private static readonly TimeSpan Resolution = TimeSpan.FromMilliseconds(10);
    private static readonly Instant Limit = Instant.FromMilliseconds(15_000);

    private static readonly (string Name, string Payload)[] Broadcasts =
        [("flood", "flood"), ("tree", "plumtree"), ("mesh", "mesh")];

    /// <summary>The cases, in the order of their buttons.</summary>
    public static IReadOnlyList<RaceCase> Cases { get; } =
    [
        new("crash", "6 crashes", Setting + "Six crash, and n0 sends.",
            Sending(new SetValue(Author, 2), Enumerable.Range(1, 6).Select(node => new KillNode(new NodeId(node)))))
        {
            Explanation = "A node that is cut off from the tree waits 500 ms before it asks. Flood and mesh have "
                + "other paths in use.",
        },
        new("calm", "No fault", Setting + "n0 sends again.", Sending(new SetValue(Author, 2), []))
        {
            Explanation = "The flood tries every path, which is fast and costs copies. The tree has one path to each "
                + "node.",
        },
        new("large", "Slow uplinks", Setting + "Each can send 20 Mbit/s, and n0 sends 128 KiB.",
            Sending(new SetValue(Author, 2) { Bytes = 128 * 1024 }, []) with
            {
                Network = new() { UplinkKbit = 20_000 },
            })
        {
            Explanation = "A copy takes 52 ms of an uplink, so duplicates delay first copies. A node of the tree that "
                + "waits too long asks, and can get two.",
        },
    ];

    /// <inheritdoc/>
    public IEnumerable<(string Name, Scenario Scenario)> Runs => Entries.Select(entry => (entry.Name, entry.Scenario));

    /// <inheritdoc/>
    public Instant Start => Instant.Zero + TimeSpan.FromSeconds(SentAtSecond - 0.2);

    /// <inheritdoc/>
    public Instant End => Entries.Max(entry => entry.DoneAt) + TimeSpan.FromMilliseconds(100);

    /// <summary>Simulates a case with each broadcast.</summary>
    public static BroadcastRace Run(RaceCase chosen, ulong seed)
    {
        ArgumentNullException.ThrowIfNull(chosen);
        var kind = RunSettings.All.First(setting => setting.Path == "payload.kind");
        var entries =
            from broadcast in Broadcasts
            let scenario = SettingText.Read(kind, chosen.Scenario with { Seed = seed }, broadcast.Payload)
            select Measure(broadcast.Name, scenario!); // The payloads are built in.
        return new BroadcastRace([.. entries]);
    }

    /// <inheritdoc/>
    public IReadOnlyList<RaceChart> ChartsAt(IReadOnlyList<LabView?> views)
    {
        RaceChart Chart(string title, string format, Func<BroadcastResult, double> read) =>
            new(title, [.. Entries.Zip(views, (entry, view) => BarOf(entry, view, read(entry.Result), format))])
            {
                Full = Entries.Max(entry => read(entry.Result)),
            };

        return
        [
            Chart(CompareText.Copies, "0.0", result => result.Copies),
            Chart(CompareText.LastHop, "0", result => result.LastHop),
            Chart(CompareText.TimeUntilAll, "#,0", result => result.Time.TotalMilliseconds),
        ];
    }

    private static (string, double, string) BarOf(BroadcastEntry entry, LabView? view, double number, string format) =>
        view?.Now >= entry.DoneAt
            ? (entry.Name, number, number.ToString(format, CultureInfo.InvariantCulture))
            : (entry.Name, 0, CompareText.NotYet);

    private static BroadcastEntry Measure(string name, Scenario scenario)
    {
        var cluster = new SimulatedCluster(scenario);
        cluster.RunUntil(scenario.LastCommandAt);
        BroadcastResult? result = null;
        var doneAt = cluster.Now;
        for (var moment = doneAt; moment < Limit; moment += Resolution)
        {
            cluster.RunUntil(moment);
            var present = BroadcastResult.Of(cluster.Broadcasts, ^1..);
            if (present != result)
            {
                result = present;
                doneAt = moment;
            }
        }

        return new BroadcastEntry(name, scenario, result!, doneAt); // Some peers of the author run in every case.
    }

    private static Scenario Sending(SetValue message, IEnumerable<ClusterCommand> faults) => new()
    {
        Name = "broadcasts",
        Nodes = Nodes,
        Overlay = new OverlayOptions { Kind = OverlayKind.RandomRegular, Degree = 12 },
        Commands =
        [
            AtSecond(2, new SetValue(Author, 1)),
            .. faults.Select(fault => AtSecond(SentAtSecond - 0.1, fault)),
            AtSecond(SentAtSecond, message),
        ],
    };
}
