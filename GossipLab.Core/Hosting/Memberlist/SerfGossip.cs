using System.Threading;
using System.Threading.Tasks;
using GossipLab.Core.Dissemination;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;
using Timer = GossipLab.Core.Protocol.Timer;

namespace GossipLab.Core.Hosting.Memberlist;

/// <summary>
/// Sends what a <see cref="SerfMember"/> passes on. In a small cluster, gossip ends after one or two rounds and misses
/// a member about once in a hundred messages. The node therefore also sends its own messages directly.
/// </summary>
/// <param name="member">The state of the node.</param>
/// <param name="peers">The listed members.</param>
/// <param name="timers">The timers of the node.</param>
internal sealed class SerfGossip(SerfMember member, ClusterPeers peers, TimerQueue timers)
{
    /// <summary>Number of queued events from which on senders wait: about two packets of small ones.</summary>
    public const int MaxQueuedEvents = 64;

    /// <summary>Maximum number of members that get a message of the node directly.</summary>
    public const int MaxToldDirectly = 64;

    private readonly Queue<(SerfUserEvent Event, TaskCompletionSource<bool> Sent, CancellationToken Cancel)> _waiting =
        new();

    private readonly List<MemberlistMessage> _untold = [];
    private UserMessage? _lastEvent;
    private Action? _leaveSpread;
    private bool _hasTick;

    /// <summary>The timer for <see cref="Tick"/>.</summary>
    public static Timer GossipTimer { get; } = Timer.Of(TimerKind.ValueTick);

    /// <summary>The state of the node.</summary>
    public SerfMember Member => member;

    /// <summary>Announces that the node joined the cluster.</summary>
    public void Join() => member.Join();

    /// <summary>Announces that the node leaves. Events that still wait are not sent.</summary>
    /// <param name="spread">Called when the announcement was sent often enough.</param>
    public void Leave(Action spread)
    {
        _leaveSpread = spread;
        TellAll(member.Leave());
    }

    /// <summary>Sends a queued message directly too, after the events that were not sent yet.</summary>
    public void TellAll(UserMessage? message = null)
    {
        _untold.AddRange(message is null ? [] : [message]);
        foreach (var peer in _untold.Count == 0 ? [] : peers.Pick(MaxToldDirectly))
        {
            peers.Send(peer, _untold);
        }

        _untold.Clear();
    }

    /// <summary>Adds an event to those that wait for <see cref="SendWaiting"/>.</summary>
    public void Enqueue(SerfUserEvent sent, TaskCompletionSource<bool> done, CancellationToken cancel) =>
        _waiting.Enqueue((sent, done, cancel));

    /// <summary>Sends the waiting events for which there is room. Call after each batch of inputs.</summary>
    /// <param name="isAnswered">Whether other members answer the node. Otherwise the events could get lost.</param>
    public void SendWaiting(bool isAnswered)
    {
        while (_waiting.TryPeek(out var next))
        {
            if (member.HasAnnouncedLeave)
            {
                next.Sent.TrySetException(new InvalidOperationException("The member has left the cluster."));
            }
            else if (!next.Cancel.IsCancellationRequested)
            {
                if (!isAnswered || !HasRoom)
                {
                    break;
                }

                _lastEvent = member.Send(next.Event.Name, next.Event.Payload, next.Event.IsCoalesced);
                _untold.Add(_lastEvent);
                next.Sent.TrySetResult(true);
            }

            _waiting.Dequeue();
        }

        if (!_hasTick && member.Queue.Count > 0)
        {
            _hasTick = true;
            timers.Add(peers.Options.GossipInterval, GossipTimer);
        }
    }

    /// <summary>Sends one round of gossip.</summary>
    public void Tick()
    {
        _hasTick = false;
        TellAll();
        var limit = RumorQueue.LimitFor(peers.Options.RetransmitMultiplier, peers.LiveCount);
        var picked = peers.Pick(peers.Options.GossipNodes);
        picked.ForEach(peer => peers.Send(peer, member.Queue.Take(MessageSize.MaxPacketBytes, limit)));
        if (picked.Count == 0)
        {
            member.Queue.Clear(); // Members that join later receive the state.
        }

        if (member.IsLeaveSpread)
        {
            _leaveSpread?.Invoke();
        }
    }

    // The events of others cannot keep the node from sending one of its own.
    private bool HasRoom =>
        member.Queue.EventCount < MaxQueuedEvents || _lastEvent is null || !member.Queue.Contains(_lastEvent);
}
