using System.Runtime.CompilerServices;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;

namespace GossipLab.Core.Dissemination;

/// <summary>
/// Spreads the value: at every tick it contacts a few live members and sends the value, requests theirs, or both
/// (Demers et al. 1987). It does not compare values; the node reports whether an offered value was known. A struct for
/// the same reason as <see cref="Values.ValueStore"/>.
/// </summary>
public struct Disseminator
{
    private readonly DisseminationOptions _options;
    private readonly PeerPicker _picker;
    private int _useless;
    private int _rounds;

    // Requests answered since the last tick: whether there were any, and whether any requester needed the value.
    private bool _served;
    private bool _wasNeeded;

    /// <summary>Creates the disseminator of one node.</summary>
    /// <param name="options">The settings for spreading the value.</param>
    public Disseminator(DisseminationOptions options)
    {
        _options = options;
        _picker = PeerPicker.Of(options.Peers);
    }

    /// <summary>Whether the node still sends the newest value that it knows.</summary>
    public bool IsSpreading { readonly get; private set; } = true;

    /// <summary>Number of ticks at which the node spread the current value.</summary>
    public readonly int Rounds => _rounds;

    /// <summary>Number of consecutive useless contacts, for the feedback rule.</summary>
    public readonly int UselessContacts => _useless;

    // All requests that were answered since the last tick count as one contact.
    private readonly bool CountsRequests =>
        _options is { Stop: StopRule.FeedbackCounter, Mode: DisseminationMode.Pull };

    /// <summary>Starts the periodic tick.</summary>
    /// <param name="turn">The turn.</param>
    public void Start<TEffects>(in Turn<TEffects> turn)
        where TEffects : struct, IEffects
    {
        var interval = _options.Interval.Ticks / TimeSpan.TicksPerMicrosecond;
        var delay = _options.Phase == TickPhase.LockStep
            ? interval - turn.Now.Microseconds % interval
            : turn.Draw(DrawPurpose.TimerPhase, (ulong)TimerKind.ValueTick + 1).Below(interval);
        turn.After(TimeSpan.FromMicroseconds(delay), Timer.Of(TimerKind.ValueTick));
    }

    /// <summary>Handles one tick of the periodic timer.</summary>
    /// <param name="turn">The turn.</param>
    /// <param name="roster">The members the node knows.</param>
    /// <param name="values">The values that the node holds: one value, or several siblings.</param>
    [SkipLocalsInit] // The peers are written before they are read.
    public void Tick<TEffects>(in Turn<TEffects> turn, IRoster roster, ReadOnlySpan<VersionedValue> values)
        where TEffects : struct, IEffects
    {
        turn.After(_options.Interval, Timer.Of(TimerKind.ValueTick));
        JudgeCycle(turn);
        var isWritten = values[0].Generation != Generation.Zero;
        if (!HasWork(isWritten))
        {
            return;
        }

        Unsafe.SkipInit(out PeerList list);
        Span<NodeId> peers = list;
        var count = _picker.Pick(turn, roster, peers[.._options.FanOut]);
        var message = default(Message);
        Compose(values[0], ref message);
        foreach (var peer in peers[..count])
        {
            turn.Send(peer, message);
            if (values.Length > 1)
            {
                SendSiblings(turn, peer, values[1..]);
            }
        }

        CountRound(turn, isWritten, count);
    }

    /// <summary>Starts to spread a new value and resets the counters of the stop rule.</summary>
    /// <param name="turn">The turn.</param>
    public void StartSpreading<TEffects>(in Turn<TEffects> turn)
        where TEffects : struct, IEffects
    {
        _useless = 0;
        _rounds = 0;
        _served = false;
        _wasNeeded = false;
        if (!IsSpreading)
        {
            IsSpreading = true;
            turn.Report(NodeEvent.Of(NodeEventKind.Upkeep, Rule.SpreadStarted, turn.Self));
        }
    }

    /// <summary>
    /// Returns whether the node answers requests for its value. With pull and the feedback counter (Demers section
    /// 1.4), only a rumor that is still spreading is sent. Otherwise every request is answered, as in anti-entropy.
    /// </summary>
    /// <param name="isWritten">Whether the node's value was ever set by a client.</param>
    public readonly bool AnswersRequests(bool isWritten) => !CountsRequests || (IsSpreading && isWritten);

    /// <summary>Answers a push with the information whether the value was known, if the stop rule needs it.</summary>
    /// <param name="turn">The turn.</param>
    /// <param name="to">The node that sent the push.</param>
    /// <param name="known">Whether the value was known before the current time.</param>
    public readonly void AnswerPush<TEffects>(in Turn<TEffects> turn, NodeId to, bool known)
        where TEffects : struct, IEffects
    {
        if (_options.Stop == StopRule.FeedbackCounter)
        {
            turn.Send(to, Message.PushFeedback(known));
        }
    }

    /// <summary>
    /// Handles the feedback to a push. This is Demers' counter: a useful contact resets it, a useless one increments
    /// it, and at the limit the node stops spreading. With pull, all requests that a node answers in one cycle count as
    /// one contact, which is useful if any requester needed the value (Demers, table 3's footnote).
    /// </summary>
    /// <param name="turn">The turn.</param>
    /// <param name="known">Whether the contact already knew the value.</param>
    public void HandleFeedback<TEffects>(in Turn<TEffects> turn, bool known)
        where TEffects : struct, IEffects
    {
        if (CountsRequests)
        {
            _served = true;
            _wasNeeded = _wasNeeded || !known;
        }
        else
        {
            CountContact(turn, known);
        }
    }

    // Pull and push-pull always have work. Push needs a value that is still spreading.
    internal readonly bool HasWork(bool isWritten) =>
        _options.Mode != DisseminationMode.Push || (IsSpreading && (isWritten || _options.PushUnwritten));

    /// <summary>Writes the state to a serializer, or reads it from one.</summary>
    internal void SyncState(StateSerializer state)
    {
        _useless = state.Sync(_useless);
        _rounds = state.Sync(_rounds);
        var flags = state.Sync((IsSpreading ? 1 : 0) | (_served ? 2 : 0) | (_wasNeeded ? 4 : 0));
        IsSpreading = (flags & 1) != 0;
        _served = (flags & 2) != 0;
        _wasNeeded = (flags & 4) != 0;
        _picker.SyncState(state);
    }

    private readonly void SendSiblings<TEffects>(
        in Turn<TEffects> turn, NodeId peer, ReadOnlySpan<VersionedValue> siblings)
        where TEffects : struct, IEffects
    {
        var message = default(Message);
        foreach (ref readonly var value in _options.Mode == DisseminationMode.Pull ? [] : siblings)
        {
            Compose(value, ref message);
            turn.Send(peer, message);
        }
    }

    private readonly void Compose(in VersionedValue value, ref Message message)
    {
        if (_options.Mode == DisseminationMode.Pull)
        {
            message.Assign(MessageKind.Pull, default);
        }
        else
        {
            message.Assign(
                _options.Mode == DisseminationMode.Push ? MessageKind.Push : MessageKind.Exchange, value);
        }
    }

    private void JudgeCycle<TEffects>(in Turn<TEffects> turn)
        where TEffects : struct, IEffects
    {
        if (_served)
        {
            CountContact(turn, !_wasNeeded);
            _served = false;
            _wasNeeded = false;
        }
    }

    private void CountContact<TEffects>(in Turn<TEffects> turn, bool known)
        where TEffects : struct, IEffects
    {
        _useless = known ? _useless + 1 : 0;
        if (_options.Stop == StopRule.FeedbackCounter && _useless >= _options.StopAfter)
        {
            StopSpreading(turn);
        }
    }

    private void CountRound<TEffects>(in Turn<TEffects> turn, bool isWritten, int contacts)
        where TEffects : struct, IEffects
    {
        if (!isWritten || contacts == 0 || !IsSpreading)
        {
            return;
        }

        _rounds++;
        var stops = _options.Stop switch
        {
            StopRule.AfterRounds => _rounds >= _options.StopAfter,
            StopRule.BlindCoin => LosesInterest(turn, contacts),
            _ => false,
        };
        if (stops)
        {
            StopSpreading(turn);
        }
    }

    private bool LosesInterest<TEffects>(in Turn<TEffects> turn, int contacts)
        where TEffects : struct, IEffects
    {
        var rng = turn.Draw(DrawPurpose.StopDecision);
        var chance = new Ratio(1, (uint)_options.StopAfter);
        var loses = false;
        for (var contact = 0; contact < contacts; contact++)
        {
            loses |= rng.Happens(chance);
        }

        return loses;
    }

    private void StopSpreading<TEffects>(in Turn<TEffects> turn)
        where TEffects : struct, IEffects
    {
        if (IsSpreading)
        {
            IsSpreading = false;
            turn.Report(NodeEvent.Of(NodeEventKind.Upkeep, Rule.SpreadStopped, turn.Self, _rounds));
        }
    }

    [InlineArray(DisseminationOptions.MaxFanOut)]
    private struct PeerList
    {
        private NodeId _peer;
    }
}
