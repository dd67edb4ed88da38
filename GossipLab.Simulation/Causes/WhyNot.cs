using GossipLab.Core.Dissemination;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;

namespace GossipLab.Simulation.Causes;

/// <summary>
/// Finds out what could have caused a state that has not been reached, and how likely a failure of all of it was.
/// </summary>
internal sealed class WhyNot(Inquiry inquiry, CauseGraphBuilder builder)
{
    private readonly SimulatedCluster _cluster = inquiry.Cluster;
    private readonly NodeId _node = inquiry.Question.Node;
    private readonly NodeId _subject = inquiry.Question.Subject;

    /// <summary>Returns why a node does not know the newest value yet.</summary>
    public WhyNotAnswer OfNotInformed()
    {
        var newest = _cluster.Census.Newest;
        if (_cluster.Node(_node).Store.Current.Generation >= newest)
        {
            return new WhyNotAnswer((newest == Generation.Zero, _cluster.Condition(_node).IsUp) switch
            {
                (true, _) => "No running node holds a value that a client has set.",
                (_, true) => $"{_node} holds the newest generation, {newest}.",
                _ => $"{_node} is down. It held the newest generation, {newest}, while it ran.",
            });
        }

        var isUserNode = inquiry.Scenario.UserCode is not null;
        var offers = FindMessages(way => way.Sent.Flight.To == _node && newest == (way.Sent.Message.CarriesValue
            ? way.Sent.Message.Value : (way.Sent.Message.Body as UserNodes.UserNodeMessage)?.Value)?.Generation);
        var gap = new ValueGap(inquiry, builder.MachineFaultHistory);
        var (none, model) = isUserNode || gap.IsSeparated ? (null, "") : IgnoranceModel.Of(inquiry, newest);
        var text = ExplainIgnorance(gap, offers, isUserNode);
        return Answer(text, offers) with { ProbabilityOfNone = none, Model = model, Removals = gap.Removals };
    }

    /// <summary>Returns why a node does not consider another member dead yet.</summary>
    public WhyNotAnswer OfNotDead()
    {
        var truth = builder.MachineFaultHistory.DescribeState(_subject, inquiry.At);
        if (_cluster.Node(_node).Swim is { } swim && swim.SuspicionDeadline(_subject) is { } deadline)
        {
            return Answer($"{_node} suspects {_subject} and waits for a refutation until "
                + $"{CausePhrases.Time(deadline)}; confirmations by other nodes shorten the wait. {truth}.",
                Accusations());
        }

        var state = StateOf() is { } belief ? CausePhrases.State(belief) : "unknown";
        if (inquiry.Scenario.Protocol is not null)
        {
            return Answer($"{_node} lists {_subject} as {state}: no rule has changed that yet. {truth}.",
                FindMessages(way => way.Sent.Flight.From == _subject && way.Sent.Flight.To == _node));
        }

        var since = (builder.MachineFaultHistory.Find(_subject, MachineFaultKind.Down, inquiry.At)
            ?? builder.MachineFaultHistory.Find(_subject, MachineFaultKind.Paused, inquiry.At))?.From;
        var answer = Answer($"{_node} lists {_subject} as {state}: no accusation has reached {_node}. {truth}.",
            Accusations());
        return since is not { } from ? answer : answer with
        {
            ProbabilityOfNone = NotProbed(from),
            None = $"no probe of {_subject} has begun",
            Model = NotProbedModel(from),
        };
    }

    /// <summary>Returns why a node does not accept another member's refutation.</summary>
    public WhyNotAnswer OfNotCleared()
    {
        var refuted = inquiry.Record.LastBefore(long.MaxValue, entry => entry.Kind == TraceKind.Reported
            && entry.Stamp.Node == _subject && entry.What.Rule == Rule.SelfRefuted);
        if (refuted is null && inquiry.Scenario.Protocol is { } protocol)
        {
            return new WhyNotAnswer($"{_subject} has not refuted: the protocol \"{protocol.Label}\" has other rules. "
                + $"{QuestionSubject.Of(inquiry.Question, _cluster)}.");
        }

        if (refuted is null)
        {
            var state = builder.MachineFaultHistory.DescribeState(_subject, inquiry.At);
            return Answer($"{_subject} has not refuted: {state}. It refutes as soon as it receives an accusation.",
                FindMessages(way => way.Sent.Flight.To == _subject && Mentions(way, false)));
        }

        var number = refuted.What.Number;
        var told = FindMessages(way => way.Sent.Flight.To == _node && Mentions(way, true)
            && way.Sent.Stamp.Id > refuted.Stamp.Id);
        if (StateOf() == MemberState.Alive)
        {
            return Answer($"{_node} has accepted the refutation: it lists {_subject} as alive.", told);
        }

        var refutation = $"{_subject} refuted at {CausePhrases.Time(refuted.Stamp.At)} with incarnation "
            + CausePhrases.Number(number);
        var text = told.Length == 0
            ? $"No node that knows the refutation has told {_node} yet: {refutation}."
            : $"{refutation}; the messages that carried it to {_node} have not arrived, "
                + "or arrived after a newer accusation.";
        return Answer(text, told);
    }

    private string ExplainIgnorance(ValueGap gap, MessageHistory[] offers, bool isUserNode)
    {
        var machines = builder.MachineFaultHistory;
        if (machines.Find(_node, MachineFaultKind.Down, inquiry.At) is not null
            || machines.Find(_node, MachineFaultKind.Paused, inquiry.At) is not null)
            {
            return $"{machines.DescribeState(_node, inquiry.At)}, so it receives no messages.";
        }

        if (machines.LastNewDisk(_node) is { Stamp: var restart }
            && offers.Any(way => way.Arrived?.Stamp.Id < restart.Id))
        {
            return $"The value had reached {_node}, but it restarted with a new disk at "
                + $"{CausePhrases.Time(restart.At)}. {gap.Describe()}".TrimEnd();
        }

        if (offers.Length > 0)
        {
            return $"The value was sent to {_node} but has not arrived. {gap.Describe()}".TrimEnd();
        }

        if (gap.Describe() is { Length: > 0 } reason)
        {
            return $"No node has sent the value to {_node} yet. {reason}";
        }

        return $"No node has sent the value to {_node} yet"
            + (isUserNode ? "." : ": the informed nodes chose other nodes at random.");
    }

    private MemberState? StateOf() => _cluster.Node(_node).Detector?.StateOf(_subject);

    private MessageHistory[] Accusations() => FindMessages(way => way.Sent.Flight.To == _node && Mentions(way, false));

    private bool Mentions(MessageHistory way, bool alive)
    {
        foreach (ref readonly var update in way.Sent.Message.Updates.Items)
        {
            if (update.Subject == _subject && update.State == MemberState.Alive == alive)
            {
                return true;
            }
        }

        return false;
    }

    private MessageHistory[] FindMessages(Predicate<MessageHistory> match)
    {
        var found = new List<MessageHistory>();
        foreach (var entry in inquiry.Record.Entries)
        {
            if (entry.Kind == TraceKind.Sent && inquiry.Record.Messages.TryGetValue(entry.Flight.Id, out var way)
                && match(way))
            {
                found.Add(way);
            }
        }

        return [.. found];
    }

    private WhyNotAnswer Answer(string text, MessageHistory[] ways) => new(text)
    {
        OpportunityCount = ways.Length,
        Opportunities = [.. ways.TakeLast(WhyNotAnswer.MaxOpportunities).Select(Opportunity)],
    };

    private Opportunity Opportunity(MessageHistory way)
    {
        var flight = way.Sent.Flight;
        var message = way.Sent.Message;
        var obstacle = builder.FindObstacle(way, long.MaxValue, inquiry.At);
        return new Opportunity(flight.SentAt, $"{flight.From} sent {flight.To} {CausePhrases.Message(message)}",
            // Without an obstacle the message has arrived.
            obstacle?.Text ?? $"arrived at {CausePhrases.Time(way.Arrived!.Stamp.At)}",
            way.Arrived is null && way.Lost is null)
        {
            Removal = obstacle?.Removal,
        };
    }

    // Each other node probes one random member per period, so it misses this one with probability 1 - 1 / (n - 1).
    private double NotProbed(Instant from)
    {
        var others = Math.Max(1, _cluster.NodeCount - 1);
        return Math.Pow(1 - 1.0 / others, others * Periods(from));
    }

    private double Periods(Instant from) => Math.Max(0, (inquiry.At - from).TotalSeconds
        / inquiry.Scenario.Node.Membership.ProbeInterval.TotalSeconds);

    private string NotProbedModel(Instant from) => FormattableString.Invariant(
        $"{Periods(from):0.#} probe periods have passed, and each node probes one random member per period; ")
        + "on average, the first probe of a member comes within 1.58 periods";
}

/// <summary>Explanation why something has not happened yet.</summary>
/// <param name="Text">The answer in one or two sentences.</param>
public sealed record WhyNotAnswer(string Text)
{
    /// <summary>Maximum number of opportunities that are listed.</summary>
    public const int MaxOpportunities = 40;

    /// <summary>Messages that could have caused the state, with their results; latest last.</summary>
    public IReadOnlyList<Opportunity> Opportunities { get; init; } = [];

    /// <summary>Changes that remove an obstacle which belongs to no single message.</summary>
    public IReadOnlyList<RunChange> Removals { get; init; } = [];

    /// <summary>Total number of opportunities, including those that are not listed.</summary>
    public int OpportunityCount { get; init; }

    /// <summary>
    /// Probability that <see cref="None"/> holds so far, computed from a model; null if no model applies.
    /// </summary>
    public double? ProbabilityOfNone { get; init; }

    /// <summary>What <see cref="ProbabilityOfNone"/> is the probability of, as a clause.</summary>
    public string None { get; init; } = "none has succeeded";

    /// <summary>Assumptions and prediction of the model; empty if no model applies.</summary>
    public string Model { get; init; } = "";
}

/// <summary>A message that could have caused the state in question.</summary>
/// <param name="At">Time at which the message was sent.</param>
/// <param name="Text">Description of the message.</param>
/// <param name="Result">What happened to the message.</param>
/// <param name="IsOpen">Whether the message may still arrive.</param>
public sealed record Opportunity(Instant At, string Text, string Result, bool IsOpen)
{
    /// <summary>
    /// Change that removes the obstacle; null if there was no obstacle or no single change removes it.
    /// </summary>
    public RunChange? Removal { get; init; }
}

/// <summary>
/// Computes how likely it is that a node has not received the newest value yet: at each interval, each informed node
/// sends it to <c>FanOut</c> others, drawn without replacement, and each message is lost with the probability of the
/// network. The simulation does not use this result.
/// </summary>
internal static class IgnoranceModel
{
    /// <summary>
    /// Returns the probability and a description of the model; null and an empty text if the model does not cover the
    /// dissemination mode, or if a node can choose only some of the others.
    /// </summary>
    public static (double? None, string Words) Of(Inquiry inquiry, Generation newest)
    {
        var options = inquiry.Scenario.Node.Dissemination;
        var others = inquiry.Cluster.NodeCount - 1;
        var knowsAll = inquiry.Cluster.ViewLinks is null && inquiry.Scenario.Overlay.Kind == OverlayKind.Complete;
        if (options.Mode != DisseminationMode.Push || options.Peers != PeerSelection.Uniform || others < 1 || !knowsAll)
        {
            return (null, "");
        }

        var rounds = Rounds(inquiry, newest);
        var share = Math.Min(1.0, (double)options.FanOut / others) * (1 - inquiry.Cluster.Network.Loss.Value);
        var none = Math.Pow(1 - share, rounds);
        var sent = FormattableString.Invariant(
            $"informed nodes have sent it {rounds} times, each time to {options.FanOut} of {others}");
        if (options.Stop != StopRule.Never)
        {
            return (none, $"{sent}; because of the stop rule, it may never arrive");
        }

        var informed = inquiry.Cluster.Census.Informed;
        var perInterval = informed * Math.Log(1 - Math.Min(share, 0.999999));
        var wait = perInterval < 0 ? Math.Log(0.05) / perInterval * options.Interval.TotalSeconds : 0;
        var by = inquiry.At.Seconds + wait;
        return (none, FormattableString.Invariant(
            $"{sent}; with {informed} informed, 95 % of the uninformed nodes would know it by {by:0.0} s"));
    }

    // Several messages sent by a node at the same time count as one round.
    private static int Rounds(Inquiry inquiry, Generation newest)
    {
        var told = new HashSet<(NodeId, long)>();
        foreach (var entry in inquiry.Record.Entries)
        {
            if (entry is { Kind: TraceKind.Sent, Message.Kind: MessageKind.Push }
                && entry.Message.Value.Generation == newest)
            {
                told.Add((entry.Flight.From, entry.Stamp.At.Microseconds));
            }
        }

        return told.Count;
    }
}
