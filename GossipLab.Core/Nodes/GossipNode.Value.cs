using GossipLab.Core.Dissemination;
using GossipLab.Core.Protocol;
using GossipLab.Core.Values;

namespace GossipLab.Core.Nodes;

/// <content>The value of the node: writes by clients, offers by other nodes, and requests.</content>
public sealed partial class GossipNode
{
    /// <summary>
    /// Replaces the value without telling other nodes, as a restart with this value on the disk would. For drivers that
    /// must undo a change because it could not be saved.
    /// </summary>
    /// <param name="value">The value on the disk.</param>
    public void Restore(in VersionedValue value) => _store = new ValueStore(Id, _options.Value, value);

    private Rule SetNow<TEffects>(in Turn<TEffects> turn, long value)
        where TEffects : struct, IEffects
    {
        var rule = _store.Set(value, turn.Now);
        turn.Report(NodeEvent.OfValue(
            rule == Rule.ValueSet ? NodeEventKind.ValueChanged : NodeEventKind.ValueIgnored, rule, Id, _store.Current));
        if (rule == Rule.ValueSet)
        {
            _disseminator.StartSpreading(turn);
        }

        return rule;
    }

    private Rule AskMajority<TEffects>(in Turn<TEffects> turn, QuorumWrite quorum, long value)
        where TEffects : struct, IEffects
    {
        if (quorum.IsPending)
        {
            turn.Report(NodeEvent.OfValue(
                NodeEventKind.ValueIgnored, Rule.ValueSetRefused, Id, _store.Current));
            return Rule.ValueSetRefused;
        }

        quorum.Value = value;
        quorum.Start(turn, _roster, Message.Pull(), _options.Dissemination.Interval);
        turn.Report(NodeEvent.Of(NodeEventKind.Upkeep, Rule.ValueQuorumAsked, Id, quorum.RequiredAnswers));
        return quorum.TryComplete() ? SetNow(turn, value) : Rule.ValueQuorumAsked;
    }

    private void ReceiveValue<TEffects>(in Turn<TEffects> turn, NodeId from, in Message message)
        where TEffects : struct, IEffects
    {
        switch (message.Kind)
        {
            case MessageKind.Pull:
                AnswerPull(turn, from);
                return;
            case MessageKind.PushFeedback:
                _disseminator.HandleFeedback(turn, message.Flag);
                return;
            case MessageKind.Exchange or MessageKind.ExchangeReply when message.Flag:
                ReceiveVote(turn, from, message);
                return;
            case MessageKind.Exchange:
                Answer(turn, from, message.Kind);
                break;
            case MessageKind.Push or MessageKind.PullReply
                when _options.Dissemination.Stop == StopRule.FeedbackCounter:
                _disseminator.AnswerPush(turn, from, WasKnown(turn, message.Value));
                break;
        }

        Offer(turn, from, message.Value);
        if (message.Kind == MessageKind.PullReply && _optional is { } optional)
        {
            HandleAnswer(turn, optional, from, message.Value);
        }
    }

    private void HandleAnswer<TEffects>(
        in Turn<TEffects> turn, OptionalNodeState optional, NodeId from, in VersionedValue held)
        where TEffects : struct, IEffects
    {
        if (optional.Check is { } check)
        {
            check.NoteAnswer(from, held, turn.Now);
            TakeConfirmed(turn, check);
        }

        if (optional is { Voters: null, Quorum: { IsPending: true } quorum })
        {
            quorum.AddAnswer(from);
            if (optional.Check?.IsWaiting(_store, turn.Now) is not true && quorum.TryComplete())
            {
                SetNow(turn, quorum.Value);
            }
        }
    }

    private void AnswerPull<TEffects>(in Turn<TEffects> turn, NodeId to)
        where TEffects : struct, IEffects
    {
        var isWritten = _store.Before(turn.Now).Generation != Generation.Zero;
        if (_disseminator.AnswersRequests(isWritten) || _options.Value.NeedsMajority)
        {
            Answer(turn, to, MessageKind.Pull);
        }
    }

    // Send one answer per sibling. Otherwise, siblings would not reach nodes that only pull.
    private void Answer<TEffects>(in Turn<TEffects> turn, NodeId to, MessageKind question)
        where TEffects : struct, IEffects
    {
        if (_store.Siblings.Length == 1 && _options.Value.TieBreak != TieBreak.Sum)
        {
            var value = _store.Before(turn.Now);
            turn.Send(to, question == MessageKind.Pull ? Message.PullReply(value) : Message.ExchangeReply(value));
            return;
        }

        foreach (ref readonly var value in _store.Siblings)
        {
            turn.Send(to, question == MessageKind.Pull ? Message.PullReply(value) : Message.ExchangeReply(value));
        }
    }

    // In Demers' rule, a contact is useless if it knew the value at the start of the cycle. If two pushes arrive at the
    // same time, both are therefore useful.
    private bool WasKnown<TEffects>(in Turn<TEffects> turn, in VersionedValue value)
        where TEffects : struct, IEffects => _store.WasKnown(value, turn.Now);

    private void Offer<TEffects>(in Turn<TEffects> turn, NodeId from, in VersionedValue value)
        where TEffects : struct, IEffects
    {
        var rule = _store.Offer(value, from, turn.Now);
        var changes = ValueStore.Changes(rule);
        turn.Report(NodeEvent.OfValue(
            changes ? NodeEventKind.ValueChanged : NodeEventKind.ValueIgnored, rule, from, value));
        if (changes)
        {
            _disseminator.StartSpreading(turn);
        }
        else if (rule == Rule.ValueFarAhead)
        {
            CheckFarAhead(turn, from, value);
        }
    }
}
