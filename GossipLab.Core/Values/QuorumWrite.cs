using GossipLab.Core.Protocol;

namespace GossipLab.Core.Values;

/// <summary>
/// A write that waits until a majority of all members has answered: the first phase of a majority write (Attiya,
/// Bar-Noy and Dolev 1995). The answers also bring the newest generation that these members hold. Consistency over
/// availability: the smaller side of a partition refuses writes. A node runs one such write at a time. A
/// <see cref="MajorityWrite"/> waits in this way twice.
/// </summary>
internal sealed class QuorumWrite
{
    private HashSet<NodeId> _answered = [];
    private uint _token;
    private int _wanted;

    /// <summary>Whether a write waits for answers.</summary>
    public bool IsPending { get; private set; }

    /// <summary>The value to be written.</summary>
    public long Value { get; set; }

    /// <summary>Number of answers needed, the node itself included.</summary>
    public int RequiredAnswers => _wanted;

    /// <summary>Sends a request to all members and starts to wait for their answers.</summary>
    /// <param name="turn">The turn.</param>
    /// <param name="roster">The known members. The majority is calculated from all of them, live or not.</param>
    /// <param name="request">The request.</param>
    /// <param name="timeout">Time until the write is refused.</param>
    public void Start<TEffects>(in Turn<TEffects> turn, IRoster roster, in Message request, TimeSpan timeout)
        where TEffects : struct, IEffects
    {
        _answered.Clear();
        _answered.Add(turn.Self);
        IsPending = true;
        var members = 1;
        for (var place = 0; place < roster.PlaceCount; place++)
        {
            if (roster[place] is { IsValid: true } peer && peer != turn.Self)
            {
                members++;
                turn.Send(peer, request);
            }
        }

        _wanted = members / 2 + 1;
        turn.After(timeout, new Timer(TimerKind.QuorumTimeout, ++_token, NodeId.None));
    }

    /// <summary>Records the answer of a member.</summary>
    /// <param name="from">The member.</param>
    public void AddAnswer(NodeId from)
    {
        if (IsPending)
        {
            _answered.Add(from);
        }
    }

    /// <summary>Returns whether a majority has answered, and if so ends the waiting.</summary>
    public bool TryComplete()
    {
        var isDone = IsPending && _answered.Count >= _wanted;
        IsPending &= !isDone;
        return isDone;
    }

    /// <summary>Handles the timeout of a write.</summary>
    /// <param name="timer">The timer as it was requested.</param>
    /// <returns>Whether the waiting write is now refused.</returns>
    public bool TryTimeOut(in Timer timer)
    {
        var isRefused = IsPending && timer.Token == _token;
        IsPending &= !isRefused;
        return isRefused;
    }

    /// <summary>Ends the waiting without a result.</summary>
    public void Cancel() => IsPending = false;

    /// <summary>Returns an independent copy in the same state.</summary>
    public QuorumWrite Copy()
    {
        var copy = (QuorumWrite)MemberwiseClone();
        copy._answered = [.. _answered];
        return copy;
    }
}
