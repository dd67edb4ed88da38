using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;

namespace GossipLab.Simulation.Causes;

/// <summary>
/// Selects the events of a run that a question can be about, so that the others need not be recorded: events about some
/// members, events about the value, or all events.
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
            CauseQuestionKind.Belief or CauseQuestionKind.NotDead or CauseQuestionKind.NotCleared =>
                Members(question.Subject),
            CauseQuestionKind.Value or CauseQuestionKind.NotInformed => Value(),
            _ when question.IsAboutValue => Value(),
            _ when question.Subject.IsValid => Members([question.Subject, .. question.OtherSubjects]),
            _ => All(),
        };
    }

    internal bool Holds(in NodeEvent what, NodeId node) => (_isValue, _subjects.Count > 0) switch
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
        if (_isValue)
        {
            return message.IsAboutValue || message.Body is UserNodes.UserNodeMessage;
        }

        return _subjects.Count == 0 || (!message.IsAboutValue && IsAboutSubject(flight, message));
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
