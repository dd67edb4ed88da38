using System.Globalization;
using System.Text.RegularExpressions;
using GossipLab.Core.Protocol;
using GossipLab.Labs.Playback;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Benchmarks.Pictures;

/// <summary>
/// Reads a caption as a student does, and compares each of its claims with the nodes and the network. It knows nothing
/// of the narrator's conditions. Words that it does not know count as false.
/// </summary>
public sealed class CaptionJudge
{
    private const string Node = @"n(\d+)";
    private const string Count = @"(-?\d[\d,]*)";
    private const string Share = $@"(?:(All|Both|The other|The only) ?(?:{Count}|others|node)?|{Count} of {Count})";

    // Explanations and reports of the past, which no later state contradicts.
    private const string Timeless = @"Nobody is told about a crash|To the others this looks like a crash"
        + @"|Connections that are still open go on|A connection repeats a lost packet after 200\sms"
        + @"|It tells the others before it stops|It reaches no other node|They cannot reach the rest"
        + "|Its process ends in a few seconds"
        + @"|A partition stops that|Lost messages stay lost|That took .*|The higher incarnation won"
        + @"|, [\d.]+ m?s after the crash|n\d+ told n\d+|^At [\d.]+ s:"
        + @"|Each node decides for itself|These are opinions, until one node has heard a majority"
        + @"|, and so on|Message \d+ is (?:dropped|held back|delivered now|duplicated)|The network changes: .*";

    private readonly LabRun _run;
    private readonly ItemCaptionJudge? _items;
    private readonly BroadcastCaptionJudge? _broadcast;
    private readonly FigureCaptionJudge _figure;
    private readonly List<(Regex Words, Func<int[], bool> Holds)> _claims = [];
    private readonly List<(Regex Words, Func<int[], bool> Holds)> _counts = [];
    private readonly Dictionary<(int Node, long Pause), long> _verdictsAtPause = [];

    // The member and the belief of the last claim, for "it" and "the others".
    private int _member;
    private MemberState? _state;

    /// <summary>Creates a judge for every later moment of a run.</summary>
    /// <param name="run">A run whose nodes have the usual names: n0, n1 and so on.</param>
    public CaptionJudge(LabRun run)
    {
        ArgumentNullException.ThrowIfNull(run);
        _run = run;
        _items = run.Options.HasKeys ? new ItemCaptionJudge(run) : null;
        _broadcast = run.Cluster.Broadcasts is null ? null : new BroadcastCaptionJudge(run);
        _figure = new FigureCaptionJudge(run);
        AddSummaries();
        AddPartitions();
        AddViews(run.Options.Protocol?.Words ?? MemberWords.Default);
        AddCommands();
        if (_items is null && _broadcast is null)
        {
            AddValues();
        }

        AddEvents();
        AddFailover();
        AddBeliefs(run.Options.Protocol?.Words ?? MemberWords.Default);
        Add(Timeless, _ => true);
    }

    private SimulatedCluster Cluster => _run.Cluster;

    private TimeSpan Latency => Cluster.Network.Latency.Base;

    private IEnumerable<int> Up => Enumerable.Range(0, Cluster.NodeCount).Where(node => Process(node).IsUp);

    private IEnumerable<int> Dissenters => Up.Where(node => node != _member && Belief(node, _member) != _state);

    private long Newest => Up.Select(GenerationOf).DefaultIfEmpty().Max();

    /// <summary>Returns the words of a caption that are false now, or unknown; null if all are true.</summary>
    public string? FindFalse(string caption)
    {
        var rest = caption;
        if (_items?.FindFalse(caption, out rest) is { } aboutKeys)
        {
            return aboutKeys;
        }

        if (_broadcast?.FindFalse(caption, out rest) is { } aboutBroadcast)
        {
            return aboutBroadcast;
        }

        if (_figure.FindFalse(rest, out rest) is { } aboutFigure)
        {
            return aboutFigure;
        }

        foreach (var (words, holds) in _claims)
        {
            foreach (Match claim in words.Matches(rest))
            {
                if (!holds(NumbersOf(claim)))
                {
                    return claim.Value;
                }
            }

            rest = words.Replace(rest, "");
        }

        return rest.Any(char.IsLetterOrDigit) ? $"unknown words: {rest}" : null;
    }

    /// <summary>
    /// Returns the first count of nodes in any text that is false now, such as "All 8 nodes have 7"; otherwise null.
    /// </summary>
    public string? FindFalseCount(string text) => (
        from count in _counts
        from Match claim in count.Words.Matches(text)
        where !count.Holds(NumbersOf(claim))
        select claim.Value).FirstOrDefault();

    private static int[] NumbersOf(Match claim) =>
    [
        .. claim.Groups.Values.Skip(1).Where(group => group.Success).Select(group => group.Value switch
        {
            "All" => -1,
            "Both" => -2,
            "The other" or "The only" => -3,
            var digits => int.Parse(digits, NumberStyles.Number, CultureInfo.InvariantCulture),
        }),
    ];

    // Takes the numbers that Share has matched.
    private static bool IsShare(int[] numbers, int part, int whole) => numbers switch
    {
        [-1, var all] => part == all && whole == all,
        [-2] => part == 2 && whole == 2,
        [-3] => part == 1 && whole == 1,
        [var some, var all] => part == some && whole == all,
        _ => false,
    };

    private void Add(string words, Func<int[], bool> holds) => _claims.Add((new Regex(words), holds));

    private void AddCount(string words, Func<int[], bool> holds)
    {
        Add(words, holds);
        _counts.Add(_claims[^1]);
    }

    // The line that sums up the cluster.
    private void AddSummaries()
    {
        var members = () => Enumerable.Range(0, Cluster.NodeCount);
        Add($"^{Count} of {Count} informed$", n => IsShare(n, CountInformed(), Up.Count()));
        Add($"^{Count} of {Count} nodes running$", n => IsShare(n, Up.Count(Runs), Cluster.NodeCount));
        Add($"^{Node} believed dead by {Count} of {Count}$", n => AreBelieving([n[1], n[2], n[0]], MemberState.Dead));
        Add($"^{Count} of {Count} nodes believed dead by others$",
            n => IsShare(n, members().Count(member => IsBelieved(member, MemberState.Dead)), Cluster.NodeCount));
        Add($"^{Count} of {Count} nodes forgotten by others$",
            n => IsShare(n, Up.Count(member => IsBelieved(member, state: null)), Cluster.NodeCount));
        Add($"^{Count} values:", n => Cluster.Census.Values.Count == n[0]);
    }

    private int CountInformed() => Up.Count(
        node => Cluster.Node(new NodeId(node)).Store.IsWritten && StoredAt(node).Generation == Cluster.Census.Newest);

    private IEnumerable<int> Believers(MemberState state) =>
        Up.Where(node => node != _member && Belief(node, _member) == state);

    private bool IsBelieved(int member, MemberState? state) =>
        Up.Any(node => node != member && Belief(node, member) == state);

    // The present tense is false once the value has been spreading for a while.
    private bool IsSetRecent() => Cluster.Census.Informed <= 3 || Cluster.Scenario.Commands.Any(
        timed => timed.Command is SetValue && (Cluster.Now - timed.At).TotalSeconds is >= 0 and <= 3.5);

    // These sentences begin with the node whose view is shown.
    private void AddViews(MemberWords words)
    {
        foreach (var state in Enum.GetValues<MemberState>())
        {
            const string Start = @"(?:(?<=^n\d+ lists )|, and )";
            var label = $@"as ""?{Regex.Escape(words.Of(state).Label)}""?(?=[.,])";
            Add($"{Start}{Node}(?: and {Node})? {label}", n => InView(state).SequenceEqual(n));
            Add($"{Start}all {Count} others {label}",
                n => InView(state).Count() == n[0] && n[0] == Cluster.NodeCount - 1);
            Add($"{Start}{Count} of {Count} others {label}",
                n => InView(state).Count() == n[0] && n[1] == Cluster.NodeCount - 1);
        }

        Add($"^{Node} lists ", n => _run.Lens?.Index == n[0]);
        Add($"{Node} is paused, so it decides nothing", n => Process(n[0]) is { IsUp: true, IsPaused: true });
        Add($@"{Node} is not running\. This was its last view", n => !Process(n[0]).IsUp);
        Add($"But these {Count} are running", n => InView(MemberState.Dead).Count(Runs) == n[0]);
        Add($"{Count} running nodes? (?:is|are) not in its list", n => InView(null).Count(Runs) == n[0]);
    }

    private IEnumerable<int> InView(MemberState? state) => Enumerable.Range(0, Cluster.NodeCount)
        .Where(node => _run.Lens is { Index: var lens } && node != lens && Belief(lens, node) == state);

    // Read first, because these sentences can begin like others.
    private void AddPartitions()
    {
        Add($@"(?<=^{Node} (?:\D+){Node}\b.*)[Aa] partition separates them", n => AreSeparated(n[0], n[1]));
        Add($@"(?<=^{Node} .*)A partition stops its request to join {Node}", n => AreSeparated(n[0], n[1]));
        Add($"A partition separates {Count} nodes? from all that have {Count}", n => n[0] == Up.Count(
            node => !Has(node, n[1]) && Up.All(other => !Has(other, n[1]) || AreSeparated(node, other))));
        Add("That took .* after the network healed", _ => Cluster.Scenario.Commands.Any(
            timed => timed.Command is HealNetwork or RemovePartition && timed.At <= Cluster.Now));
    }

    private bool AreSeparated(int one, int other) =>
        Cluster.Network.Partitions.Any(partition => partition.Side.Contains(one) != partition.Side.Contains(other));

    // An observer may rightly have judged such a member earlier.
    private bool WasSilent(int member, int observer) => Cluster.Scenario.Commands.Any(
        timed => timed.At <= Cluster.Now && timed.Command switch
        {
            CreatePartition { Side: var side } => side.Contains(new(member)) != side.Contains(new(observer)),
            KillNode or PauseNode or LeaveNode => CommandValidator.NodeOf(timed.Command).Index == member,
            _ => false,
        });

    private void AddCommands()
    {
        Add(@"^(?:A client sets|Clients set) -?\d+ at n\d+(?: and -?\d+ at n\d+)*", _ => IsSetRecent());
        Add($"{Node} is killed", n => !Process(n[0]).IsUp);
        Add($"{Count} nodes are killed", n => Cluster.NodeCount - Up.Count() >= n[0]);
        Add($@"{Count} nodes restart\. Their messages were only in memory", n => Up.Count() >= n[0]);
        Add($"{Count} nodes (?:start|restart)", n => Up.Count() >= n[0]);
        Add($"{Node} is paused", n => Process(n[0]) is { IsUp: true, IsPaused: true });
        Add($@"{Node} (?:starts|restarts with .*? disk)\. It has {Count} and asks n\d+ to let it join",
            n => _items is null && Runs(n[0]) && ValueOf(n[0]) == n[1]);
        Add($@"{Node} restarts\. Its (?:data was|messages were) only in memory", n => Runs(n[0]));
        Add($@"{Node} (?:resumes|starts|restarts with .*? disk)(?:\. It asks n\d+ to let it join)?", n => Runs(n[0]));
        Add($@"{Node} asks n\d+ to let it join", n => Runs(n[0]));
        Add($"{Node} leaves", n => Process(n[0]).HasLeft);
        Add($"{Node} becomes slow: it needs .*? for each message", n => Process(n[0]).ProcessingDelay > TimeSpan.Zero);
        Add($"{Node} is fast again", n => Process(n[0]).ProcessingDelay == TimeSpan.Zero);
        Add($"{Node} now loses .*? of its messages", n => Cluster.Network.NodeLoss.ContainsKey(n[0]));
        Add($"{Node} is no longer lossy", n => !Cluster.Network.NodeLoss.ContainsKey(n[0]));
        Add($@"A partition cuts off {Node}(?: and {Node})?",
            n => Cluster.Network.Partitions.Any(partition => partition.Side.SetEquals(n)));
        Add($"A partition cuts off {Count} nodes",
            n => Cluster.Network.Partitions.Any(partition => partition.Side.Count == n[0]));
        Add("A partition ends|The network is healed", _ => Cluster.Network.Partitions.Count == 0);
        Add($"The link (?:between|from) {Node} (?:and|to) {Node} is cut",
            n => Cluster.Network.Links.GetValueOrDefault((n[0], n[1])).IsCut);
        Add($"The network changes: latency {Count} ms.*", n => Latency.TotalMilliseconds == n[0]);
        Add($"The network changes: latency {Count} s.*", n => Latency.TotalSeconds == n[0]);
        Add($"The network now loses {Count} ?% of all packets",
            n => Math.Round(100 * Cluster.Network.Loss.Value) == n[0]);
    }

    private void AddValues()
    {
        Add($"The cluster has {Count} nodes?", n => n[0] == Cluster.NodeCount);
        AddCount($"{Share} (?:nodes? )?(?:has|have) {Count} and {Count}",
            n => IsShare(n[..^2], Keepers(n[^2..]), Up.Count()));
        Add($"{Count} (?:nodes? )?(?:has|have) (?:the values )?{Count} and {Count}", n => Keepers(n[1..]) == n[0]);
        AddCount($"{Share} (?:nodes? )?(?:has|have) {Count}(?![\\d,]* and -?\\d)",
            n => IsShare(n[..^1], Holders(n[^1]), Up.Count()));
        Add($"{Count} (?:nodes? )?(?:has|have) (?:the value )?{Count} from {Node}",
            n => Up.Count(node => ValueOf(node) == n[1] && StoredAt(node).Writer.Index == n[2]) == n[0]);
        Add($"{Count} (?:nodes? )?(?:has|have) (?:the value )?{Count}", n => Holders(n[1]) == n[0]);
        Add($"(?:The generation rises to|(?:Both|All) get generation|They share generation) {Count}",
            n => Newest == n[0]);
        Add("Most messages are redundant now", _ => !_run.IsPushMode || Up.Any(IsPushing));
        Add("Only the nodes of one shard store it", _ => Cluster.Census.Informed
            <= 1 + ReplicaModel.CountOf(_run.Options.Node));
        Add($"All have stopped sending {Count}, so {Count} nodes? will never receive it",
            n => !Up.Any(IsPushing) && Up.Count() - Holders(n[0]) == n[1]);
        Add("They have all stopped pushing it", _ => !Up.Any(IsPushing));
        Add($"(?:It|One) gets generation {Count}, but a newer one exists", n => Newest > n[0]);
        Add($"It won the tie-break, and {Count} is lost", n => Holders(n[0]) == 0);
        Add("The generations are equal, so this stays until the next set",
            _ => Up.All(node => GenerationOf(node) == Newest));
        Add($"{Node} refuses {Count}: its own value has generation {Count}, too",
            n => ValueOf(n[0]) != n[1] && GenerationOf(n[0]) == n[2]);
        Add($@"{Node} takes {Count}: the generations are equal, and -?\d+ wins the tie-break",
            n => ValueOf(n[0]) == n[1]);
        Add($@"{Node} keeps -?\d+ beside its own value: both have generation {Count}", n => GenerationOf(n[0]) == n[1]);
        Add($@"{Node} learns {Count}(?: from n\d+)?\. Generation \d+ is higher than its own",
            n => ValueOf(n[0]) == n[1]);
        Add($"{Node} asks for a majority before it sets the value", n => IsWriting(n[0]));
        Add($"{Node} (?:refuses|cannot confirm) the set(?:: no majority answered)?", n => Runs(n[0]));
    }

    private void AddEvents()
    {
        Add($@"{Node} gets no answer from {Node}: it asks other nodes to ping n\d+", n => Runs(n[0]));
        Add($"{Node} answers (?:after all|over TCP): {Node} does not suspect it",
            n => Runs(n[0]) && Belief(n[1], n[0]) == MemberState.Alive);
        AddBelief($@"{Node} suspects {Node}:(?: a timer starts, and n\d+ tells the others)?", MemberState.Suspect);
        Add($"{Node} confirms the suspicion: the wait gets shorter", _ => _run.Beliefs.Suspicions > 0);
        Add($"{Node} declares {Node} dead: a confirmation has cut its timer short", n => Process(n[0]).IsUp
            && Belief(n[0], n[1]) == MemberState.Dead && Times(RuleNames.Of(Rule.SuspectConfirmed), n[0]) > 0);
        AddBelief($"{Node} declares {Node} dead(?:: its timer ran out)?", MemberState.Dead);
        Add($"{Node} refutes: it is alive, and raises its incarnation to {Count}",
            n => Runs(n[0]) && Cluster.Node(new NodeId(n[0])).Detector?.Incarnation.Number == n[1]);
        AddBelief($"{Node} tries to reconnect to {Node}, which it believes dead", MemberState.Dead);
        AddBelief($"{Node} receives no heartbeats from {Node} and believes it dead", MemberState.Dead);

        AddBelief($@"{Node} receives no pong from {Node} and flags it as ""fail\?""", MemberState.Suspect);
        AddBelief($@"{Node} counts a majority against {Node} and flags it as ""fail""", MemberState.Dead);
        Add($"{Node} answers again: {Node} keeps the flag until it is two node timeouts old",
            n => Runs(n[0]) && Belief(n[1], n[0]) == MemberState.Dead);
        AddBelief($@"{Node} flags {Node} as ""fail"" because n\d+ says so", MemberState.Dead);
        Add($"CLUSTERDOWN: {Node} refuses writes", n => RefusesWrites(n[0]));
        Add($"{Node} accepts writes again", n => !RefusesWrites(n[0]));

        AddBelief($"{Node} receives no heartbeat response from {Node} and records it as unreachable", MemberState.Dead);
        Add($"{Node} believes what the gossip of {Node} says about {Node}",
            n => Belief(n[0], n[2]) == Belief(n[1], n[2]));
        Add($"Split-brain resolver: {Node} downs {Node} for good", n => n[0] == n[1] || !ListsAsAlive(n[0], n[1]));
        AddBelief($"The leader {Node} moves {Node} to Up", MemberState.Alive);
        Add($"The leader {Node} removes {Node}", n => !ListsAsAlive(n[0], n[1]));
        Add($"{Node} is no longer a member: it shuts down", n => !Process(n[0]).IsUp);

        AddBelief($"{Node} sees no new version of {Node} for too long and marks it DOWN", MemberState.Dead);
        AddBelief($"{Node} learns that {Node} was decommissioned", MemberState.Left);
        Add($"{Node} notices that it was paused: it judges nobody for 5 s",
            n => Runs(n[0]) && HasJudgedNobodySincePause(n[0])
                && Up.All(other => other == n[0] || Belief(n[0], other) != MemberState.Dead || WasSilent(other, n[0])));
    }

    private void AddFailover()
    {
        Add($"{Node} asks the primaries for their votes to replace {Node}",
            n => Runs(n[0]) && Times("Redis.VotesRequested", n[0]) > 0);
        Add($@"{Node} has a majority of the votes: it is the primary in place of n\d+", n => RoleOf(n[0]) == "primary");
        Add($@"{Node} learns that n\d+ has replaced it: it becomes a replica", n => RoleOf(n[0]) != "primary");
        Add($"{Node} acknowledges it without waiting for a replica", n => Times("Value.Set", n[0]) > 0);
        Add($"{Node} answers CLUSTERDOWN: {Count} is not written", n => Times("Redis.WriteRefused", n[0]) > 0);
        Add($@"{Node} answers that the key belongs to n\d+: {Count} is not written",
            n => Times("Redis.WriteMoved", n[0]) > 0);
        Add($@"{Node} copies the data of n\d+: an acknowledged write is lost",
            n => Runs(n[0]) && Times("Redis.WriteLost", n[0]) > 0);
    }

    private bool HasJudgedNobodySincePause(int node)
    {
        var pause = (node, Times("Cassandra.LocalPause", node));
        var verdicts = Times("Cassandra.Convicted", node);
        _verdictsAtPause.TryAdd(pause, verdicts);
        return _verdictsAtPause[pause] == verdicts;
    }

    private string? RoleOf(int node) => (Cluster.Node(new NodeId(node)).Protocol as FailureDetectorNode)?.Role;

    private void AddBelief(string words, MemberState state) =>
        Add(words, n => Process(n[0]).IsUp && Belief(n[0], n[1]) == state);

    private void AddBeliefs(MemberWords words)
    {
        AddCount($"{Share} knows? that {Node} is dead",
            n => AreBelieving(n, MemberState.Dead) && !Process(n[^1]).IsUp);
        foreach (var state in Enum.GetValues<MemberState>())
        {
            var verbs = new[] { words.Of(state).Singular, words.Of(state).Plural }
                .Select(verb => Regex.Escape(verb.Replace("{subject}", "@")).Replace("@", Node));
            AddCount($"{Share} (?:{string.Join('|', verbs)})", n => AreBelieving(n, state));
        }

        Add($"{Share} do(?:es)? not list {Node}", n => AreBelieving(n, state: null));
        Add("Behind the partition, that belief may be outdated", _ => Cluster.Network.Partitions.Count > 0);
        Add("So far, no node suspects it", _ => Up.All(node => Belief(node, _member) != MemberState.Suspect));
        Add("But it is only paused", _ => Process(_member) is { IsUp: true, IsPaused: true });
        Add("Unless a refutation arrives, it will be declared dead", _ => _state == MemberState.Suspect);
        Add("But it runs behind the partition",
            _ => Runs(_member) && Believers(MemberState.Dead).All(node => AreSeparated(node, _member)));
        Add("They could not reach it anyway",
            _ => Believers(MemberState.Dead).All(node => AreSeparated(node, _member)));
        Add($"{Count} of them could not reach it anyway",
            n => Believers(MemberState.Dead).Count(node => AreSeparated(node, _member)) == n[0]);
        Add($"And {Count} (?:{Regex.Escape(words.Dead.Verb(2, "it"))}|{Regex.Escape(words.Dead.Verb(1, "it"))})",
            n => Believers(MemberState.Dead).Count() == n[0]);
        Add("But it still runs", _ => Runs(_member));
        Add($"But {Node} is running", n => Runs(n[0]));
        Add($"But {Node} is not running", n => !Up.Contains(n[0]));
        Add("Each node waits for its own timeout", _ => Up.Any(node => node != _member && ListsAsAlive(node, _member)));
        Add("Its refutation races the accusation", _ => Times(RuleNames.Of(Rule.SelfRefuted), _member) > 0
            && Up.Any(node => node != _member && !ListsAsAlive(node, _member)));
        Add("Its new incarnation races the accusation",
            _ => Runs(_member) && Dissenters.Any() && Dissenters.All(IsOutdated));
        Add("The others have not heard yet", _ => Dissenters.Any() && Dissenters.All(IsOutdated));
        Add("A partition keeps that from some nodes",
            _ => Cluster.Network.Partitions.Count > 0 && Dissenters.Any() && Dissenters.All(IsOutdated));
        Add("A paused node hears nothing", _ => Dissenters.Any() && Dissenters.All(node => Process(node).IsPaused));
        Add("The others do not list it",
            _ => Dissenters.Any() && Dissenters.All(node => Belief(node, _member) is null));
        Add("Some do not list it", _ => Dissenters.Any(node => Belief(node, _member) is null));
        Add($"No other node (?:is known to list|lists) {Node}",
            n => Up.All(node => node == n[0] || Belief(node, n[0]) is null));
    }

    // A node that has removed a dead member has heard of its death, and one with a higher incarnation knows more.
    private bool IsOutdated(int node)
    {
        if (Belief(node, _member) is not { } belief)
        {
            return _state == MemberState.Alive;
        }

        if (Cluster.Protocol is not null)
        {
            return _state == MemberState.Alive || belief < _state;
        }

        return Up.Any(other => other != _member && Belief(other, _member) == _state
            && EntryOf(other).CompareTo(EntryOf(node)) > 0);
    }

    private (long Incarnation, MemberState State) EntryOf(int observer)
    {
        if (Cluster.Node(new NodeId(observer)).Detector?.TryFind(new NodeId(_member), out var entry) is not true)
        {
            throw new InvalidOperationException($"n{observer} has a belief about n{_member}, but no entry");
        }

        return (entry.Incarnation.Number, entry.State);
    }

    private bool AreBelieving(int[] numbers, MemberState? state)
    {
        _member = numbers[^1];
        _state = state;
        var others = Up.Where(node => node != _member).ToList();
        return IsShare(numbers[..^1], others.Count(node => Belief(node, _member) == state), others.Count);
    }

    private NodeCondition Process(int node) => Cluster.Condition(new NodeId(node));

    private bool Runs(int node) => Process(node) is { IsUp: true, IsPaused: false };

    private VersionedValue StoredAt(int node) => Cluster.Node(new NodeId(node)).Store.Current;

    private long ValueOf(int node) => StoredAt(node).Value;

    private bool Has(int node, long value) => ValueOf(node) == value && GenerationOf(node) == Newest;

    private long GenerationOf(int node) => StoredAt(node).Generation.Number;

    private bool IsPushing(int node) => StoredAt(node).Generation == Cluster.Census.Newest
        && Cluster.Node(new NodeId(node)).IsSpreading;

    // Of the newest generation. A node may keep several values of it.
    private int Holders(long value) => Newest == 0
        ? Up.Count(node => ValueOf(node) == value)
        : Cluster.Census.Values.Where(held => held.Value == value && held.Others.Count == 0).Sum(held => held.Holders);

    private int Keepers(int[] values) => Up.Count(node => GenerationOf(node) == Newest
        && Cluster.Node(new NodeId(node)).Store.Siblings.ToArray().Select(one => (int)one.Value).SequenceEqual(values));

    private bool IsWriting(int node) => Times("Value.Quorum.Asked", node)
        > Times("Value.Set", node) + Times("Value.Quorum.Missed", node);

    private MemberState? Belief(int observer, int member) =>
        MemberBeliefs.StateOf(Cluster.Node(new NodeId(observer)), new NodeId(member));

    private bool ListsAsAlive(int observer, int member) => Belief(observer, member) == MemberState.Alive;

    private bool RefusesWrites(int node) => Times("Redis.ClusterDown", node) > Times("Redis.ClusterOk", node);

    private long Times(string name, int node)
    {
        var rule = Cluster.Protocols.Rules.FirstOrDefault(own => own.Name == name)?.Id
            ?? Enum.GetValues<Rule>().Single(named => RuleNames.Of(named) == name);
        return _run.Observations.Statistics.At(rule, new NodeId(node)).Count;
    }
}
