using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Values;

namespace GossipLab.Core.Nodes;

/// <content>Writes in two phases; see <see cref="MajorityWrite"/>.</content>
public sealed partial class GossipNode
{
    /// <summary>The running or last write in two phases; null if there was none.</summary>
    public MajorityWrite? Write => _optional?.Write;

    /// <summary>Begins a write in two phases. <see cref="Write"/> shows its progress and outcome.</summary>
    /// <param name="turn">The turn.</param>
    /// <param name="write">The write.</param>
    /// <returns>False if another write is running; then nothing changed.</returns>
    /// <exception cref="InvalidOperationException">The settings of the node have no such writes.</exception>
    public bool TryBeginWrite<TEffects>(in Turn<TEffects> turn, MajorityWrite write)
        where TEffects : struct, IEffects
    {
        ArgumentNullException.ThrowIfNull(write);
        if (_optional is not { Voters: { } voters, Quorum: { } quorum } optional)
        {
            throw new InvalidOperationException("the node has no writes in two phases");
        }

        if (quorum.IsPending)
        {
            turn.Report(NodeEvent.OfValue(NodeEventKind.ValueIgnored, Rule.ValueSetRefused, Id, _store.Current));
            return false;
        }

        // The first number is random, because answers from before a restart may still arrive.
        var sequence = optional.Write?.Sequence + 1
            ?? (uint)turn.Draw(DrawPurpose.TimerPhase, (ulong)TimerKind.QuorumTimeout + 1).Next();
        optional.Write = write with { State = WriteState.Reading, Sequence = sequence };
        quorum.Start(turn, voters, Message.VoteRequest(_store.Current, sequence), MajorityWrite.PhaseTimeout);
        turn.Report(NodeEvent.Of(NodeEventKind.Upkeep, Rule.ValueQuorumAsked, Id, quorum.RequiredAnswers));
        AdvanceWrite(turn);
        return true;
    }

    /// <summary>Ends the running write without a further step. For drivers whose disk fails.</summary>
    public void AbandonWrite()
    {
        if (_optional is { Write: { IsPending: true } write } optional)
        {
            optional.Quorum?.Cancel();
            optional.Write = write with { State = FailureOf(write) };
        }
    }

    private static WriteState FailureOf(MajorityWrite write) =>
        write.State == WriteState.Storing ? WriteState.Unconfirmed : WriteState.NoMajority;

    private void TimeOutWrite<TEffects>(in Turn<TEffects> turn, QuorumWrite quorum)
        where TEffects : struct, IEffects
    {
        var rule = Write?.State == WriteState.Storing ? Rule.ValueQuorumUnconfirmed : Rule.ValueQuorumMissed;
        turn.Report(NodeEvent.Of(NodeEventKind.Upkeep, rule, Id, quorum.RequiredAnswers));
        AbandonWrite();
    }

    private void ReceiveVote<TEffects>(in Turn<TEffects> turn, NodeId from, in Message message)
        where TEffects : struct, IEffects
    {
        Offer(turn, from, message.Value);
        if (message.Kind == MessageKind.Exchange)
        {
            turn.Send(from, Message.Vote(_store.Siblings[0], message.Sequence));
            return;
        }

        if (_optional is not { Write: { IsPending: true } write, Voters: { } voters, Quorum: { } quorum }
            || message.Sequence != write.Sequence || !voters.IsLive(from))
        {
            return;
        }

        // A value that is far ahead is not accepted at once, neither here nor at the voter.
        var held = message.Value.Generation;
        if (write.State == WriteState.Reading ? held <= _store.Current.Generation : held >= write.Written.Generation)
        {
            quorum.AddAnswer(from);
            AdvanceWrite(turn);
        }
    }

    // A single voter is its own majority, and passes both phases at once.
    private void AdvanceWrite<TEffects>(in Turn<TEffects> turn)
        where TEffects : struct, IEffects
    {
        while (_optional is { Write: { } write, Voters: { } voters, Quorum: { } quorum } && quorum.TryComplete())
        {
            if (write.State == WriteState.Storing)
            {
                _optional.Write = write with { State = WriteState.Stored };
                turn.Report(NodeEvent.Of(NodeEventKind.Upkeep, Rule.ValueQuorumStored, Id, quorum.RequiredAnswers));
                return;
            }

            write = write with { State = SetAfterReading(turn, write), Sequence = write.Sequence + 1 };
            _optional.Write = write with { Written = _store.Current };
            if (write.IsPending)
            {
                quorum.Start(
                    turn, voters, Message.VoteRequest(_store.Current, write.Sequence), MajorityWrite.PhaseTimeout);
            }
        }
    }

    private WriteState SetAfterReading<TEffects>(in Turn<TEffects> turn, MajorityWrite write)
        where TEffects : struct, IEffects
    {
        var before = _store;
        if (write.Expected is { } expected && expected != before.Current.Generation)
        {
            return WriteState.Changed;
        }

        if (before.Current.Generation < write.Used)
        {
            Restore(before.Current with { Generation = write.Used });
        }

        if (SetNow(turn, write.Value) == Rule.ValueSet)
        {
            return WriteState.Storing;
        }

        _store = before;
        return WriteState.OutOfBounds;
    }
}
