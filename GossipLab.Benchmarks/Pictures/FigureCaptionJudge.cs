using System.Globalization;
using System.Text.RegularExpressions;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Aggregates;
using GossipLab.Simulation.Scenarios;
using static GossipLab.Benchmarks.Pictures.FigureWitness;

namespace GossipLab.Benchmarks.Pictures;

/// <summary>The part of <see cref="CaptionJudge"/> that knows the sentences about estimates and about views.</summary>
internal sealed class FigureCaptionJudge
{
    private const string Count = @"(\d+(?:,\d{3})*)";
    private const string Node = @"n(\d+)";
    private const string Number = @"(−?\d+(?:,\d{3})*(?:\.\d+)?[kMGTPE]?)";

    // The present tense is false after this time.
    private static readonly TimeSpan MaxAge = TimeSpan.FromSeconds(3.5);

    private readonly LabRun _run;
    private readonly FigureWitness _seen;
    private readonly List<(Regex Words, Func<string[], bool> Holds)> _claims = [];

    public FigureCaptionJudge(LabRun run)
    {
        _run = run;
        _seen = new FigureWitness(run);
        if (_seen.HasEstimates)
        {
            AddEstimates();
            AddBooks();
        }

        if (_seen.HasViews)
        {
            AddViews();
        }

        if (_seen.HasEstimates || _seen.HasViews)
        {
            Add("No node runs", _ => _seen.Up.Count == 0);
        }
    }

    private IEnumerable<TimedCommand> Past => _run.Cluster.Scenario.Commands.Where(one => one.At <= _run.Cluster.Now);

    private IEnumerable<ClusterCommand> Recent =>
        Past.Where(timed => _run.Cluster.Now - timed.At <= MaxAge).Select(timed => timed.Command);

    private List<AggregateState> States => _seen.Up.ConvertAll(_seen.StateOf);

    private List<int> GroupSizes => [.. _seen.FindComponents().Select(group => group.Count).Where(size => size > 1)];

    private List<int> Isolated => [.. _seen.FindComponents().Where(one => one.Count == 1).Select(one => one.Single())];

    private List<int> StalePeers => [.. _seen.Up.SelectMany(_seen.PeersOf).Where(peer => !_seen.IsUp(peer)).Distinct()];

    private int Epoch => _run.Cluster.Aggregate?.Epoch ?? 0;

    private MassBalance Balance => _run.Cluster.Balance() ?? default;

    /// <summary>Returns the first claim that is false now, or null.</summary>
    /// <param name="caption">The caption.</param>
    /// <param name="rest">The words that are about something else.</param>
    public string? FindFalse(string caption, out string rest)
    {
        rest = caption;
        foreach (var (words, holds) in _claims)
        {
            var wrong = words.Matches(rest).FirstOrDefault(claim => !holds(
                [.. claim.Groups.Values.Skip(1).SelectMany(group => group.Captures).Select(part => part.Value)]));
            if (wrong is not null)
            {
                return wrong.Value;
            }

            rest = words.Replace(rest, "");
        }

        return null;
    }

    private static int IntOf(string text) => int.Parse(text, NumberStyles.Number, CultureInfo.InvariantCulture);

    private static double RatioOf(Mass mass) => mass.SumValue / mass.WeightValue;

    private void Add(string words, Func<string[], bool> holds) => _claims.Add((new Regex(words), holds));

    private bool IsShare(string[] parts, int count) => IntOf(parts[0]) == count && IntOf(parts[1]) == _seen.Up.Count;

    private bool IsRange(string lowest, string highest) =>
        _seen.Estimates is [_, ..] all && IsRounded(lowest, all.Min()) && IsRounded(highest, all.Max());

    private bool Agree(int nodes, string number) =>
        _seen.Up.Count == nodes && _seen.Estimates.Count == nodes && IsRange(number, number);

    private bool IsFewRoundsOld(Instant at) => _run.Cluster.Now - at <= 9 * _run.Options.Rounds.Interval;

    // All nodes of the scenario begin the first epoch, unless a command comes before that.
    private bool MayHaveMissedStart(int node) => Epoch == 0
        ? node >= _run.Options.Nodes || Past.Any(timed => timed.At == Instant.Zero)
        : _seen.StateOf(node) is var state && (state.Start.Weight == 0 || state.Epoch < Epoch);

    private void AddEstimates()
    {
        Add($"^{Count} of {Count} within 1 % of the truth$", parts => IsShare(
            parts, _seen.Estimates.Count(estimate => Math.Abs(_seen.ErrorOf(estimate)) <= 0.01)));
        Add("No node has an estimate", _ => _seen.Estimates.Count == 0);
        Add("Nothing of the sum is left", _ => Balance.InFlight.Sum
            == -States.Where(state => state.Epoch == Epoch).Aggregate(Int128.Zero, (sum, one) => sum + one.Held.Sum));
        Add($"The only node estimates {Number}", parts => Agree(1, parts[0]));
        Add($"Both nodes agree on {Number}", parts => Agree(2, parts[0]));
        Add($"All {Count} nodes agree on {Number}", parts => Agree(IntOf(parts[0]), parts[1]));
        Add($"The estimates range from {Number} to {Number}",
            parts => _seen.Estimates.Count == _seen.Up.Count && IsRange(parts[0], parts[1]));
        Add($"{Count} of {Count} nodes (?:has|have) an estimate(?::|, from) {Number}(?: to {Number})?",
            parts => IsShare(parts, _seen.Estimates.Count) && IsRange(parts[2], parts[^1]));
        Add($"The truth is {Number}", parts => IsRounded(parts[0], _seen.Truth));
        Add($@"A client sets the own value of {Node} to (-?\d+)", parts => Recent.OfType<SetValue>().Any(
            set => set.Node.Index == IntOf(parts[0]) && set.Value.ToString(CultureInfo.InvariantCulture) == parts[1]));
        Add("The node adds the difference to its sum", _ => Recent.OfType<SetValue>().Any(set =>
            _run.Cluster.Aggregate?.StateOf(set.Node) is not { } state || state.Start.SumValue == state.Input));
        Add($@"Clients set {Count} values? in [\d.]+ \w+",
            parts => Recent.OfType<ApplyLoad>().Any(load => load.Writes == IntOf(parts[0])));
        Add($@"Epoch {Count} begins\. A node that enters it starts anew from its own value",
            parts => _run.Cluster.Aggregate?.Epoch == IntOf(parts[0]));
    }

    private void AddBooks()
    {
        Add("The share that it held is lost", _ => Past.Any(timed => timed.Command is KillNode));
        Add("The exchanges have changed the sum", _ => Balance.Unexplained != default);
        Add("A running node missed the start of this computation", _ => _seen.Up.Exists(MayHaveMissedStart));
        Add("A stopped node took part in this computation", _ => _seen.Up.Count < _run.Cluster.NodeCount
            && Balance.Start.WeightValue > States.Count(state => state.Start.Weight > 0 && state.Epoch == Epoch));
        Add("This computation has the old value of a restarted node", _ => Past.Any(timed =>
            timed.Command is RestartNode { Node.Index: var node } && _seen.IsUp(node)
            && _seen.StateOf(node) is var state && (state.Start.Weight == 0 || state.Epoch < Epoch)));
        Add("Lost shares have moved the result", _ => Balance.Lost != default);
        Add($"The range includes the paused {Node}",
            parts => _run.Cluster.Condition(new NodeId(IntOf(parts[0]))).IsPaused);
        Add("A value has changed",
            _ => Past.Any(timed => timed.Command is SetValue && IsFewRoundsOld(timed.At)));
        Add("A new epoch has begun",
            _ => _run.Cluster.Aggregate is { Epoch: > 0 } census && IsFewRoundsOld(census.EpochBeganAt));
        Add("Sum and weight fell alike, and only their ratio counts", _ => Balance.Lost.Weight > 0
            && Math.Abs(RatioOf(Balance.Lost) / RatioOf(Balance.Start) - 1) < 0.025);
        Add("Little weight is left, so a change counts many times",
            _ => Balance.Lost.WeightValue > 0.9 * Balance.Start.WeightValue);
        Add("Its share was only in memory", _ => Past.Any(timed => timed.Command is RestartNode));
        Add("The network is partitioned", _ => _run.Cluster.Network.Partitions.Count > 0);
        Add("Duplicated messages were counted twice", _ => Balance.Duplicated != default);
    }

    private void AddViews()
    {
        // A killed node's peers may notice at once, and a paused node's connections stay open.
        Add("Nobody is told about a crash|To the others this looks like a crash|It tells the others", _ => false);
        Add($"{Count} nodes? had it in (?:its view|their views)", _ => true);
        Add($", and {Count} nodes? alone", parts => Isolated.Count == IntOf(parts[0]));
        Add($"There are {Count} groups(?: of (?:{Count}(?:, | and ))+{Count} nodes)?", parts =>
            GroupSizes.Count == IntOf(parts[0])
            && (parts.Length == 1 || GroupSizes.SequenceEqual(parts[1..].Select(IntOf))));
        Add($"No link connects the {Count} groups", parts => GroupSizes.Count == IntOf(parts[0]));
        Add("There is no partition, but", _ => _run.Cluster.Network.Partitions.Count == 0);
        Add("The network is partitioned", _ => _run.Cluster.Network.Partitions.Count > 0);
        Add("Only paused nodes lack it", _ => _seen.Up.Select(node => new NodeId(node)).All(node =>
            _run.Cluster.Condition(node).IsPaused
            || _run.Cluster.Node(node).Store.Current.Generation == _run.Cluster.Census.Newest));
        Add("[Nn]o link connects them", _ => GroupSizes.Count > 1);
        Add($"{Count} nodes? still lists? {Node}, which has stopped",
            parts => !_seen.IsUp(IntOf(parts[1])) && _seen.CountListing(IntOf(parts[1])) == IntOf(parts[0]));
        Add($"{Count} nodes that have stopped are still listed", parts => StalePeers.Count == IntOf(parts[0]));
        Add($"No node lists {Node} any more", parts => _seen.CountListing(IntOf(parts[0])) == 0);
        Add("No node lists a stopped node any more", _ => StalePeers.Count == 0);
        Add("No node has a link", _ => !_seen.Up.SelectMany(_seen.PeersOf).Any());
        Add($"{Node} has no link", parts => Isolated.Contains(IntOf(parts[0])));
        Add($"{Count} of {Count} nodes have no link", parts => IsShare(parts, Isolated.Count));
        Add($"Each of the {Count} nodes lists at most {Count} others?", parts =>
            _seen.Up.Count == IntOf(parts[0]) && _seen.Up.Max(node => _seen.PeersOf(node).Count) == IntOf(parts[1]));
        Add("Their links connect them all", _ => _seen.FindComponents().Count == 1 && !HasBlockedLink());
        Add("A partition blocks some of their links", _ => HasBlockedLink());
        Add($"Links connect all {Count} nodes again",
            parts => _seen.FindComponents() is [var all] && all.Count == IntOf(parts[0]));
    }

    private bool HasBlockedLink() => _run.Cluster.Network.Partitions.Any(partition => _seen.Up.Any(node =>
        _seen.PeersOf(node).Any(peer => _seen.Up.Contains(peer)
            && partition.Side.Contains(node) != partition.Side.Contains(peer))));
}
