using System.Globalization;
using System.Text.RegularExpressions;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Broadcasts;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols.Plumtree;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Benchmarks.Pictures;

/// <summary>
/// Compares the claims of a caption about a broadcast with the censuses. Of the narrator it takes only the number of
/// the shown message, which the stage writes in its first counter.
/// </summary>
internal sealed class BroadcastCaptionJudge
{
    private const string Node = @"n(\d+)";
    private const string Count = @"(\d[\d,]*)";
    private const string Message = $@"message\s{Count}";
    private const string Decimal = @"(\d+\.\d+)";

    private readonly LabRun _run;
    private readonly List<(Regex Words, Func<double[], bool> Holds)> _claims = [];

    public BroadcastCaptionJudge(LabRun run)
    {
        _run = run;
        AddCommands();
        AddCounts();
        AddReasons();
    }

    private SimulatedCluster Cluster => _run.Cluster;

    private IReadOnlyList<BroadcastSpread> Messages => Cluster.Broadcasts?.Messages ?? [];

    private int Shown => _run.Narration.Broadcast?.Shown.Number ?? 0;

    private BroadcastSpread Spread => Messages[Shown - 1];

    private List<NodeId> Up => [.. All.Where(node => Cluster.Condition(node).IsUp)];

    private IEnumerable<NodeId> All => Enumerable.Range(0, Cluster.NodeCount).Select(index => new NodeId(index));

    private List<NodeId> Holders => Up.FindAll(Has);

    private List<NodeId> Others => Up.FindAll(node => !Has(node));

    private List<Receipt> Receipts => [.. All.Select(Spread.ReceiptOf).OfType<Receipt>()];

    /// <summary>Returns the first claim that is false now; null if there is none.</summary>
    /// <param name="caption">The caption.</param>
    /// <param name="rest">The caption without the claims about the broadcast.</param>
    public string? FindFalse(string caption, out string rest)
    {
        rest = caption;
        foreach (var (words, holds) in _claims)
        {
            if (words.Matches(rest).FirstOrDefault(claim => !holds(NumbersOf(claim))) is { } wrong)
            {
                return wrong.Value;
            }

            rest = words.Replace(rest, "");
        }

        return null;
    }

    private static double[] NumbersOf(Match claim) => [.. claim.Groups.Values.Skip(1).Select(
        group => double.Parse(group.Value, NumberStyles.Number, CultureInfo.InvariantCulture))];

    private static NodeId IdOf(double index) => new((int)index);

    private void Add(string words, Func<double[], bool> holds) =>
        _claims.Add((new Regex(words, RegexOptions.NonBacktracking), holds));

    private void AddCommands()
    {
        Add($"{Node} sends {Message}", said => IsShown(said[1]) && Spread.Message.Author == IdOf(said[0]));
        Add($"The stage no longer shows {Message}", said => said[0] < Shown);
        Add($"It has {Count} KiB", said => Spread.Message.Bytes / 1024 == (int)said[0]);
        Add($@"Clients send {Count} messages? in [\d.]+\sm?s", said => Cluster.Scenario.Commands.Any(
            timed => timed.At <= Cluster.Now && timed.Command is ApplyLoad load && load.Writes == (int)said[0]));
        Add("The stage follows one message at a time|A crash closes connections", _ => true);
        Add("Behind a partition, a crash is noticed late",
            _ => Cluster.Scenario.Commands.Any(timed => timed.At <= Cluster.Now && timed.Command is CreatePartition));
    }

    private void AddCounts()
    {
        Add("No message has been sent yet", _ => Messages.Count == 0);
        Add($"0 of {Count} have a message", said => Messages.Count == 0 && Up.Count == (int)said[0]);
        Add($"No running node has {Message}", said => IsShown(said[0]) && Holders.Count == 0);
        Add($"{Count} of {Count} (?:nodes )?ha(?:s|ve) {Message}",
            said => IsShown(said[2]) && (Holders.Count, Up.Count) == ((int)said[0], (int)said[1]));
        Add($@"Message\s{Count} is on its way", said => IsShown(said[0]) && Holders.Count > 0 && Others.Count > 0);
        Add($"All {Count} nodes have {Message}", said => HaveAll(said[0], said[1]) && Up.Count == Cluster.NodeCount);
        Add($"All {Count} running nodes have {Message}", said => HaveAll(said[0], said[1]));
        Add($"Both (?:running )?nodes have {Message}", said => HaveAll(2, said[0]));
        Add($"The only (?:running )?node has {Message}", said => HaveAll(1, said[0]));
        Add("None got it twice", _ => Receipts.TrueForAll(one => one.Copies == Math.Min(1, one.Hop)));
        Add($"(?:They got )?{Decimal} copies each",
            said => Math.Abs(said[0] - Receipts.Sum(one => one.Copies) / (Receipts.Count - 1.0)) < 0.051);
        Add($"last hop {Count}", said => Receipts.Max(one => one.Hop) == (int)said[0]);
        Add($"{Count} ms until all", said => IsTimeUntilAll(said[0], toleranceMs: 0.51));
        Add($"{Decimal} s until all", said => IsTimeUntilAll(1_000 * said[0], toleranceMs: 51));
    }

    private void AddReasons()
    {
        Add($"{Count} nodes? (?:is|are) cut off from the tree", said => IsCutOff(said[0]) && CountTrees() > 0);
        Add($"{Count} nodes? (?:is|are) cut off", said => IsCutOff(said[0]));
        Add($"No [a-z ]*link leads there from a node that has {Message}",
            said => IsShown(said[0]) && IsCutOff(Others.Count));
        Add("The [a-z ]*links form a tree", _ => Others.Count == 0 && CountTrees() == 1);
        Add("Those with a ring have heard of the message, and wait for it",
            _ => Others.Exists(node => Spread.WaitOf(node)?.Until > Cluster.Now));
        Add("A link that brings a duplicate becomes a lazy link",
            _ => Spread.Copies > Spread.Deliveries && Cluster.Scenario.Payload == PlumtreeProtocol.Definition);
        Add($"Of them, {Count} got it on request", said => All.Count(GotOnRequest) == (int)said[0]);
        Add("Several nodes have asked for it", _ => All.Count(node => Spread.WaitOf(node)?.HasAsked == true) > 1);
        Add("Requests have repaired the tree",
            _ => Others.Count == 0 && CountTrees() == 1 && Holders.Exists(GotOnRequest));
        Add($"{Node} asks {Node} for the message, and for a link in the tree", said => Others.Contains(IdOf(said[0]))
            && HasAsked(IdOf(said[0]), IdOf(said[1])) && Sends(IdOf(said[0]), IdOf(said[1])));
        Add($"{Node} asks {Node} for the message",
            said => Others.Contains(IdOf(said[0])) && HasAsked(IdOf(said[0]), IdOf(said[1])));
        Add($"{Node} has asked {Node} for it", said => HasAsked(IdOf(said[0]), IdOf(said[1])));
        Add($"{Node} has started since, without earlier messages",
            said => Others is [var only] && only == IdOf(said[0]) && StartedSince(only));
        Add("The others have started since, without earlier messages", _ => Others.TrueForAll(StartedSince));
        Add("No copy is on its way to the others", _ => !Cluster.InFlight().Any(
            one => one.Message.Body == new BroadcastCopy(Spread.Message) && Others.Contains(one.Flight.To)));
        Add($"No link at all is left to a node that has {Message}", said => IsShown(said[0])
            && !Others.Exists(node => Holders.Exists(peer => Cluster.PayloadLinks?.StyleOf(node, peer) is not null)));
        Add("Packet loss has stalled a copy", _ => Cluster.Counters.LostTo(LossReason.Network) > 0);
        Add($@"{Count}\s% of all packets are lost and must be repeated",
            said => Math.Abs(100 * Cluster.Network.Loss.Value - said[0]) < 0.5);
        Add("Only paused nodes lack it", _ => Others.TrueForAll(node => Cluster.Condition(node).IsPaused));
        Add($"A partition separates (?:the rest|that part) from {Node}",
            said => Others.TrueForAll(node => IsApart(node, said[0])));
        Add($"A partition separates some nodes from {Node}", said => Others.Exists(node => IsApart(node, said[0])));
        Add($"{Count} copies share the uplink of {Node}", said => (int)said[0]
            == Cluster.UplinkOf(IdOf(said[1])).Count(one => one.Message.Body == new BroadcastCopy(Spread.Message)));
    }

    private bool IsApart(NodeId node, double other) => Cluster.Network.Partitions
        .Any(partition => partition.Side.Contains(node.Index) != partition.Side.Contains((int)other));

    private bool Has(NodeId node) => Cluster.Broadcasts?.Has(Spread, node) == true;

    private bool StartedSince(NodeId node) => Cluster.Broadcasts?.StartedAfter(Spread, node) == true;

    private bool HasAsked(NodeId node, NodeId peer) =>
        Spread.WaitOf(node) is { HasAsked: true } wait && wait.Peer == peer;

    private bool GotOnRequest(NodeId node) => Spread.CameOnRequest(node) && Spread.WaitOf(node) is not null;

    private bool IsShown(double message) => Shown > 0 && (int)message == Shown;

    private bool HaveAll(double count, double message) =>
        IsShown(message) && Others.Count == 0 && Up.Count == (int)count;

    private bool IsTimeUntilAll(double ms, double toleranceMs) => Others.Count == 0
        && Math.Abs((Receipts.Max(one => one.At) - Spread.Message.At).TotalMilliseconds - ms) < toleranceMs;

    private bool Sends(NodeId from, NodeId to) =>
        Cluster.PayloadLinks?.StyleOf(from, to, Spread.Message.Author) is { IsFaint: false };

    private bool IsCutOff(double count) => Others is var others && others.Count == (int)count
        && !Holders.Exists(holder => others.Exists(other => Sends(holder, other)));

    // A graph is a forest if it has as many edges as nodes, less one for each component. Returns 0 for any other.
    private int CountTrees()
    {
        var up = Holders;
        var edges = (from one in up
                     from other in up
                     where one.Index < other.Index && (Sends(one, other) || Sends(other, one))
                     select (One: one, Other: other)).ToList();
        var components = up.ConvertAll(node => new HashSet<NodeId> { node });
        foreach (var (one, other) in edges)
        {
            var joined = components.FindAll(nodes => nodes.Contains(one) || nodes.Contains(other));
            components.RemoveAll(joined.Contains);
            components.Add([.. joined.SelectMany(nodes => nodes)]);
        }

        return edges.Count == up.Count - components.Count ? components.Count : 0;
    }
}
