using GossipLab.Core.Protocol;
using GossipLab.Simulation.Broadcasts;
using GossipLab.Simulation.Items;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Protocols;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Simulation.Causes;

/// <summary>
/// Selects the events of a run that a question can be about, so that the others need not be recorded: events about some
/// members, about the value, about a part of the payload, or all events.
/// </summary>
public sealed class Topic
{
    private readonly HashSet<NodeId> _subjects;
    private readonly bool _isValue;
    private readonly HashSet<(NodeId Helper, NodeId Prober, uint Sequence)> _asked = [];

    private Topic(IEnumerable<NodeId> subjects, bool isValue)
    {
        _subjects = [.. subjects];
        _isValue = isValue;
    }

    /// <summary>The item of the topic; null for none.</summary>
    internal int? Item => AboutPayload?.Item;

    /// <summary>Whether a duplicate of any message of a broadcast is recorded once it has changed a link.</summary>
    internal bool FollowsDuplicates => Broadcast is not null;

    /// <summary>Whether a payload's message is recorded once it has caused an event of the topic.</summary>
    internal bool FollowsPayload => AboutPayload is not null;

    /// <summary>Whether the history of each epoch of an aggregate is kept.</summary>
    internal bool IsAboutEstimates { get; private init; }

    // The question, if it is about an item, an exchange or another event of the payload.
    private CauseQuestion? AboutPayload { get; init; }

    // The number of a broadcast's message. Its topic has all changes of links too.
    private long? Broadcast { get; init; }

    private bool IsAll => !_isValue && _subjects.Count == 0 && AboutPayload is null && Broadcast is null;

    /// <summary>Returns a topic that includes all events.</summary>
    public static Topic All() => new([], isValue: false);

    /// <summary>Returns a topic that includes the beliefs and probes about some members.</summary>
    /// <param name="subjects">The members of interest.</param>
    public static Topic Members(params IEnumerable<NodeId> subjects) => new(subjects, isValue: false);

    /// <summary>Returns a topic that includes the events about the replicated value.</summary>
    public static Topic Value() => new([], isValue: true);

    /// <summary>Returns the topic of a question.</summary>
    /// <param name="question">The question to be answered.</param>
    public static Topic Of(CauseQuestion question)
    {
        ArgumentNullException.ThrowIfNull(question);
        return question.Kind switch
        {
            _ when question.Item is not null || question.Exchange is not null || question.IsAboutPayload =>
                new([], isValue: false) { AboutPayload = question },
            _ when question.IsAboutBroadcast => new([], isValue: false) { Broadcast = question.Number },
            CauseQuestionKind.Estimate => new([], isValue: true) { IsAboutEstimates = true },
            CauseQuestionKind.Belief or CauseQuestionKind.NotDead or CauseQuestionKind.NotCleared =>
                Members(question.Subject),
            CauseQuestionKind.Value or CauseQuestionKind.NotInformed => Value(),
            _ when question.IsAboutValue => Value(),
            _ when question.Subject.IsValid => Members([question.Subject, .. question.OtherSubjects]),
            _ => All(),
        };
    }

    /// <summary>Returns whether a payload reported an event.</summary>
    internal static bool IsOfPayload(in TraceStamp stamp, in NodeEvent what) =>
        stamp.Protocols is { Payload: { } payload } protocols && protocols.FindRule(what.Rule) is { } rule
        && payload.Rules.Contains(rule);

    /// <summary>Returns whether the messages of the reporting node explain an event, whatever its subject.</summary>
    internal static bool IsAboutOwnNode(in NodeEvent what) =>
        what.Kind is NodeEventKind.LinkChanged or NodeEventKind.Broadcast or NodeEventKind.EstimateChanged;

    /// <summary>Returns whether a command belongs to the topic. Only writes to other items do not.</summary>
    internal bool Holds(ClusterCommand command) => command is not KeyCommand write || IsAll || write.Key == Item;

    /// <summary>Returns whether a reported event belongs to the topic.</summary>
    /// <param name="stamp">The number, node and cause of the event.</param>
    /// <param name="what">The event.</param>
    /// <param name="lastArrival">Number of the event in which the last message of the topic arrived.</param>
    internal bool Holds(in TraceStamp stamp, in NodeEvent what, long lastArrival) => AboutPayload switch
    {
        { Item: { } item } => what.IsAboutItem && what.Item == item,
        { Exchange: not null } => stamp.CauseKind == CauseKind.Message && stamp.Cause == lastArrival,
        { Number: var number } => stamp.Id == number,
        null when Broadcast is { } number => what.Kind is NodeEventKind.LinkChanged or NodeEventKind.BeliefChanged
            || (what.Kind == NodeEventKind.Broadcast && what.Number == number),
        null when IsAboutOwnNode(what) => IsAll || _subjects.Contains(stamp.Node) || HoldsEntry(stamp, what),
        null => IsAll || (Holds(what, stamp.Node) && !IsOfPayload(stamp, what)),
    };

    // A closed connection can be the cause of a message to a member of the topic.
    private bool HoldsEntry(in TraceStamp stamp, in NodeEvent what) =>
        _subjects.Count > 0 && what.Kind == NodeEventKind.LinkChanged && !ProtocolRule.IsOfPayload(what.Rule)
        && (_subjects.Contains(what.Subject) || stamp.Timer == TimerKind.ConnectionClosed);

    private bool Holds(in NodeEvent what, NodeId node) => (_isValue, _subjects.Count > 0) switch
    {
        (true, _) => what.Kind is NodeEventKind.ValueChanged or NodeEventKind.ValueIgnored
            || what.Rule == Rule.SpreadStopped,
        (_, true) => _subjects.Contains(what.Subject)
            || (_subjects.Contains(node) && what.Kind != NodeEventKind.ValueIgnored),
        _ => true,
    };

    /// <summary>Returns whether a message belongs to the topic. Called once per message, when it is sent.</summary>
    internal bool Holds(in Flight flight, in Message message)
    {
        if (message.Body is ItemMessage body)
        {
            return IsAll || body.Exchange == AboutPayload?.Exchange;
        }

        if (Broadcast is { } number)
        {
            return message.Body switch
            {
                BroadcastCopy copy => copy.Message.Number == number,
                BroadcastIds ids => ids.Messages.Any(named => named.Number == number),
                _ => false,
            };
        }

        if (_isValue)
        {
            return message.IsAboutValue || message.Body is UserNodes.UserNodeMessage;
        }

        return IsAll || (_subjects.Count > 0 && !message.IsAboutValue && IsAboutSubject(flight, message));
    }

    private bool IsAboutSubject(in Flight flight, in Message message)
    {
        if (message.Kind == MessageKind.PingRequest && _subjects.Contains(message.Subject))
        {
            _asked.Add((flight.To, flight.From, message.Sequence));
            return true;
        }

        if (message.Kind is MessageKind.Ack or MessageKind.Nack
            && _asked.Contains((flight.From, flight.To, message.Sequence)))
        {
            return true;
        }

        return _subjects.Contains(flight.From) || _subjects.Contains(flight.To) || _subjects.Contains(message.Subject)
            || MentionsSubject(message.Updates);
    }

    // A full state list reports almost every member as alive, which is relevant only for incarnations above 1.
    private bool MentionsSubject(in MemberUpdates updates)
    {
        var isWhole = updates.Records is { IsFullState: true };
        foreach (ref readonly var update in updates.Items)
        {
            if (_subjects.Contains(update.Subject)
                && (!isWhole || update.State != MemberState.Alive || update.Incarnation.Number > 1))
            {
                return true;
            }
        }

        return false;
    }
}
