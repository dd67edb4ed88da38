using System.Threading;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire;

namespace GossipLab.Core.Hosting;

/// <content>
/// The loop: handles inputs and timers, saves the state, then publishes events, messages and answers.
/// </content>
public sealed partial class NodeHost
{
    private readonly List<(NodeId To, Message Message)> _outbox = [];
    private readonly List<NodeEvent> _events = [];
    private readonly List<Action> _answers = [];
    private readonly KeyedRandom _random;
    private byte[] _bytes = new byte[1024];

    private delegate void TurnAct(in Turn<Effects> turn);

    private Instant Now => _loop.Timers.Now;

    private void RunTurn(TurnAct act)
    {
        var effects = new Effects(this);
        act(new Turn<Effects>(AddressBook.Self, Now, _random, ref effects));
    }

    private void Commit()
    {
        BeginQueuedSet();
        var wasLost = _status == OwnValueStatus.Lost;
        SaveAndPublish();
        CheckRunningSet();
        CountMembers();
        foreach (var what in _events)
        {
            EventReported?.Invoke(what);
        }

        _events.Clear();
        foreach (var (to, message) in _outbox)
        {
            // An outdated value must not be sent, even if the current one arrived later in the same batch.
            if (!wasLost || !message.CarriesValue)
            {
                Dispatch(to, message);
            }
        }

        _outbox.Clear();
        foreach (var answer in _answers)
        {
            answer();
        }

        _answers.Clear();
        _book.RemoveUnused();
    }

    private void CountMembers()
    {
        if (_node.Swim is { } swim)
        {
            for (var state = MemberState.Alive; state <= MemberState.Left; state++)
            {
                Counters.NoteMembers(state, swim.CountOf(state));
            }
        }
    }

    private void Dispatch(NodeId to, in Message message)
    {
        var home = _node.Swim is { } swim && !message.Kind.IsAnswer() ? _book.TextOf(swim.AddressOf(to)) : null;
        if ((home ?? _book.AddressOf(to)) is not { } address)
        {
            Counters.Unaddressed++;
            return;
        }

        if (_bytes.Length < WireCodec.MaxBytesOf(message))
        {
            _bytes = new byte[2 * WireCodec.MaxBytesOf(message)];
        }

        var envelope = new Envelope(AddressBook.Self, NodeAddress.Of(AddressBook.Self),
            _book.IsContact(to) ? NodeId.None : to, message);
        var length = WireCodec.Write(envelope, _book, _bytes);
        Counters.CountSent(message.Kind, length);
        _transport.Send(address, _bytes.AsSpan(0, length).ToArray());
    }

    private WireError Take(ReadOnlyMemory<byte> bytes)
    {
        Interlocked.Add(ref _waitingBytes, -bytes.Length);
        var error = WireCodec.TryRead(bytes.Span, _book, out var envelope);
        if (error == WireError.None && (envelope.From == AddressBook.Self
            || (envelope.To.IsValid && envelope.To != AddressBook.Self)))
        {
            error = WireError.Misdirected;
        }

        if (error != WireError.None)
        {
            Counters.CountRefused(error);
            return error;
        }

        _book.SetAddress(envelope.From, envelope.Address);
        Counters.CountReceived(envelope.Message.Kind, bytes.Length);
        Receive(envelope.From, envelope.Message);
        return WireError.None;
    }

    /// <summary>The side effects of the node.</summary>
    private readonly struct Effects(NodeHost host) : IEffects
    {
        public void Send(NodeId to, in Message message) => host._outbox.Add((to, message));

        public void After(TimeSpan delay, in Protocol.Timer timer) => host._loop.Timers.Add(delay, timer);

        public void Report(in NodeEvent what)
        {
            if (what.Rule == Rule.ValueFarAhead)
            {
                host.Counters.FarAhead++;
            }

            if (what.Rule == Rule.IncarnationRefused)
            {
                host.Counters.RefusedIncarnations++;
            }

            host._events.Add(what);

            // A reconnect needs the address of a failed member, also of one that never sent to this node.
            if (what.Kind == NodeEventKind.BeliefChanged && host._book.AddressOf(what.Subject) is null)
            {
                host._book.SetAddress(what.Subject, host._node.Swim?.AddressOf(what.Subject) ?? default);
            }

            if (what.Rule == Rule.LeaveSpread)
            {
                var left = host._left;
                host._answers.Add(() => left.TrySetResult());
            }
        }
    }
}
