using GossipLab.Core.Dissemination;
using GossipLab.Core.Nodes;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Aggregates;
using static System.FormattableString;
using static GossipLab.Simulation.Protocols.Averaging.AveragingProtocol;

namespace GossipLab.Simulation.Protocols.Averaging;

/// <summary>
/// Averages with one random peer in each round. A process that starts later puts its value in only with the next
/// epoch: its predecessor's value may still be in the running one.
/// </summary>
internal sealed class AveragingNode(PayloadContext context) : IAggregateNode
{
    private const int MaxFirstValue = 100;

    // The epoch of a late process, until it learns the running one.
    private const int Unknown = -1;

    private readonly AveragingRule _rule = (AveragingRule)Exchange.Get(context.Options);
    private readonly AggregateFunction _function = (AggregateFunction)Function.Get(context.Options);
    private readonly TimeSpan _interval = (TimeSpan)Interval.Get(context.Options);
    private readonly int _epochRounds = (int)EpochRounds.Get(context.Options);
    private int _rounds;

    public AggregateState State { get; private set; }

    public object Stored => State.Input;

    private bool TakesPart => State.Start.Weight > 0;

    public void Start(in Turn<DriverEffects> turn, ReadOnlySpan<NodeId> known)
    {
        turn.After(FirstDelay(turn), Round.Create());
        State = new AggregateState(context.Stored as long? ?? FirstValue(turn), Unknown, default, default);
        if (turn.Now == Instant.Zero)
        {
            Begin(turn, epoch: 0);
        }
        else
        {
            turn.Report(Waits.Estimate(State, turn.Self));
        }
    }

    public void Fire(in Turn<DriverEffects> turn, in Timer timer)
    {
        turn.After(_interval, timer);
        if (_epochRounds > 0 && _rounds >= _epochRounds)
        {
            Begin(turn, State.Epoch + 1);
        }

        _rounds++;
        Span<NodeId> partner = [NodeId.None];
        if (State.Held.Weight == 0 || PeerPicker.Of(PeerSelection.Uniform).Pick(turn, context.Peers, partner) == 0)
        {
            return;
        }

        if (_rule == AveragingRule.PushSum)
        {
            var half = State.Held.Half();
            Hold(turn, State.Held - half, Halves, partner[0]);
            turn.Send(partner[0], AveragingProtocol.Half.Create(new MassMessage(State.Epoch, half, IsMoved: true)));
        }
        else
        {
            turn.Send(partner[0], Offer.Create(new MassMessage(State.Epoch, State.Held, IsMoved: false)));
        }
    }

    public void Receive(in Turn<DriverEffects> turn, NodeId from, in Message message)
    {
        if (message.Body is not MassMessage body || body.Epoch < State.Epoch)
        {
            return;
        }

        if (State.Epoch == Unknown)
        {
            State = State with { Epoch = body.Epoch };
        }
        else if (body.Epoch > State.Epoch)
        {
            Begin(turn, body.Epoch);
        }

        // What has left its sender must be kept, also by a node that has no value in the epoch.
        if (body.IsMoved)
        {
            Hold(turn, State.Held + body.Mass, _rule == AveragingRule.PushSum ? Adds : Settles, from);
        }
        else if (TakesPart && _rule == AveragingRule.PushPull)
        {
            ReturnDifference(turn, from, body.Mass);
        }
        else if (TakesPart)
        {
            TakeMean(turn, from, body.Mass, answers: message.Type == Offer);
        }
    }

    public void Execute(in Turn<DriverEffects> turn, ClientRequest request)
    {
        if (request is ClientRequest.Write { Value: var value })
        {
            var change = TakesPart ? Mass.Of((Int128)value - State.Input, weight: 0) : default;
            State = State with { Input = value, Start = State.Start + change };
            Hold(turn, State.Held + change, Changes, turn.Self);
        }
    }

    public void SyncState(StateSerializer state)
    {
        State = state.SyncValue(State, static own => own);
        _rounds = state.Sync(_rounds);
    }

    public IReadOnlyList<NodeFact> Inspect() =>
    [
        new("Own value", Invariant($"{State.Input}")),
        new("Estimate", State.EstimateOf(_function) is { } estimate ? Invariant($"{estimate:0.###}") : "none yet"),
        new("Sum", Invariant($"{State.Held.SumValue:G4}")),
        new("Weight", Invariant($"{State.Held.WeightValue:G4}")),
        new("Epoch", DescribeEpoch()),
    ];

    private string DescribeEpoch() => _epochRounds switch
    {
        _ when TakesPart => Invariant($"{State.Epoch}"),
        0 => "missed the only one",
        _ => "waits for the next one",
    };

    private TimeSpan FirstDelay(in Turn<DriverEffects> turn)
    {
        var interval = (long)_interval.TotalMicroseconds;
        return (bool)LockStep.Get(context.Options)
            ? TimeSpan.FromMicroseconds(interval - turn.Now.Microseconds % interval)
            : new NodeDraws(isOfPayload: true).Phase(turn, _interval);
    }

    private long FirstValue(in Turn<DriverEffects> turn) => _function == AggregateFunction.Count
        ? Convert.ToInt64(turn.Self.Index == 0) : new Rng(turn.Constant(DrawPurpose.Protocol)).Below(MaxFirstValue + 1);

    private void Begin(in Turn<DriverEffects> turn, int epoch)
    {
        var own = Mass.Of(State.Input, weight: 1);
        State = State with { Epoch = epoch, Start = own };
        _rounds = 0;
        Hold(turn, own, Begins, turn.Self);
    }

    // The answer carries what this node has taken, with the opposite sign. The sum stays whatever happens meanwhile.
    private void ReturnDifference(in Turn<DriverEffects> turn, NodeId to, Mass theirs)
    {
        var taken = (theirs - State.Held).Half();
        Hold(turn, State.Held + taken, Meets, to);
        turn.Send(to, Answer.Create(new MassMessage(State.Epoch, default(Mass) - taken, IsMoved: true)));
    }

    private void TakeMean(in Turn<DriverEffects> turn, NodeId peer, Mass theirs, bool answers)
    {
        var before = State.Held;
        Hold(turn, (before + theirs).Half(), TakesMean, peer);
        if (answers)
        {
            turn.Send(peer, Answer.Create(new MassMessage(State.Epoch, before, IsMoved: false)));
        }
    }

    private void Hold(in Turn<DriverEffects> turn, Mass mass, ProtocolRule rule, NodeId peer)
    {
        State = State with { Held = mass };
        turn.Report(rule.Estimate(State, peer));
    }
}
