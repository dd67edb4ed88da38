using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Broadcasts;
using GossipLab.Simulation.Engine;
using GossipLab.Simulation.Links;
using GossipLab.Simulation.Observers;
using GossipLab.Simulation.Scenarios;

namespace GossipLab.Labs.Playback.Narration;

/// <summary>What a network message does for the broadcast message that is shown.</summary>
public enum BroadcastRole
{
    /// <summary>It is about something else.</summary>
    None,

    /// <summary>It brings the message to a node that lacks it.</summary>
    Copy,

    /// <summary>It brings the message to a node that has it.</summary>
    Duplicate,

    /// <summary>It names the message to a node that lacks it.</summary>
    Announcement,

    /// <summary>It names the message, which its sender lacks.</summary>
    Request,

    /// <summary>It answers a duplicate.</summary>
    Answer,

    /// <summary>It names the message to a node that has it.</summary>
    Late,
}

/// <summary>
/// Follows the one message of a broadcast that the stage shows: the last one that a client has sent. Of a load it
/// takes the first message, and then one every few seconds.
/// </summary>
/// <param name="cluster">Returns the cluster, whose payload is a broadcast.</param>
public sealed class ShownBroadcast(Func<SimulatedCluster> cluster)
{
    // The rows of an earlier message are kept only if they have this share of the nodes that links reach now.
    private const double MinPlacedShare = 0.75;

    // A message of a load is shown for at least the first time. After the second it gives way though it is not done.
    private static readonly TimeSpan MinShown = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxShown = TimeSpan.FromSeconds(10);

    // A request without a timer counts as open for this time.
    private static readonly TimeSpan MaxRequestAge = TimeSpan.FromSeconds(1);

    // A message is large if one copy occupies the uplink of its author for this time.
    private static readonly TimeSpan MinLargeTransfer = TimeSpan.FromMilliseconds(5);

    // The receivers of the network messages that can still change who has the message, or a link; by flight.
    private Dictionary<long, NodeId> _flights = [];
    private HashSet<NodeId> _waiting = [];
    private (NodeId Node, Instant At) _duplicate = (NodeId.None, Instant.Zero);
    private bool _isNew;
    private bool _isNextOfLoad;
    private bool _isLoadNew;

    // The nodes that have got the message, and are down or have lost it; as of a number of starts and stops.
    private (int ProcessChanges, int Count)? _formerHolders;

    /// <summary>The number of the message; 0 before the first one.</summary>
    public int Number { get; private set; }

    /// <summary>How the message has spread; null before the first one.</summary>
    public BroadcastSpread? Spread => Number == 0 ? null : Census.Messages[Number - 1];

    /// <summary>The rows of the nodes, which change when a message is done; null before the first message.</summary>
    public HopRows? Rows { get; private set; }

    /// <summary>Whether no copy is on its way and no node waits. A later announcement can end that.</summary>
    public bool IsDone { get; private set; } = true;

    /// <summary>Whether a copy, a request or an announcement that matters is in flight.</summary>
    public bool HasFlights => _flights.Count > 0;

    /// <summary>Whether the message is a later one of a load, for which time does not slow.</summary>
    public bool IsRoutine { get; private set; }

    /// <summary>The time for which one copy of a large message occupies its author's uplink; else null.</summary>
    public TimeSpan? TransferTime { get; private set; }

    /// <summary>Whether a node has answered a duplicate of the message by making its link faint.</summary>
    public bool HasPruned { get; private set; }

    /// <summary>Whether packet loss has stalled a copy for a node that lacked the message.</summary>
    public bool HasStalled { get; private set; }

    /// <summary>The name of the network message with which nodes ask for the message.</summary>
    public string RequestName { get; private set; } = "request";

    /// <summary>Number of running nodes that have the message, its author included.</summary>
    public int Informed
    {
        get
        {
            if (Spread is not { } spread)
            {
                return 0;
            }

            if (_formerHolders is not { } former || former.ProcessChanges != Census.ProcessChanges)
            {
                former = (Census.ProcessChanges, spread.Deliveries + 1 - Census.CountInformed(spread));
                _formerHolders = former;
            }

            return spread.Deliveries + 1 - former.Count;
        }
    }

    /// <summary>Whether all running nodes have the message, and there is one.</summary>
    public bool IsComplete => Informed > 0 && Informed == Census.Running;

    /// <summary>The nodes that wait or ask for the message now, in no order.</summary>
    public IEnumerable<NodeId> Waiting => _waiting.Where(node => WaitOf(node) is not null);

    internal SimulatedCluster Cluster => cluster();

    internal BroadcastCensus Census => Cluster.Broadcasts!; // The payload is a broadcast.

    internal LinkCensus Links => Cluster.PayloadLinks!; // Every broadcast has links.

    internal long Bytes => 64 + 32L * (_flights.Count + _waiting.Count);

    /// <summary>Returns whether a node has got the message since it last started.</summary>
    public bool Has(NodeId node) => Spread is { } spread && Census.Has(spread, node);

    /// <summary>Returns how the message has reached a node; null unless it <see cref="Has"/> it.</summary>
    public Receipt? ReceiptOf(NodeId node) => Has(node) ? Spread?.ReceiptOf(node) : null;

    /// <summary>Returns how a node waits or asks for the message now; null if it does neither.</summary>
    public MessageWait? WaitOf(NodeId node)
    {
        if (!_waiting.Contains(node) || Spread?.WaitOf(node) is not { } wait)
        {
            return null;
        }

        var end = wait.Until > wait.Since ? wait.Until : wait.Since + MaxRequestAge;
        return Cluster.Now < end && Cluster.Condition(node).IsUp ? wait : null;
    }

    /// <summary>Returns what a network message does for the shown message, if it is sent now.</summary>
    public BroadcastRole RoleOf(in Flight flight, in Message message)
    {
        if (Spread is not { } spread)
        {
            return BroadcastRole.None;
        }

        var isKnown = Has(flight.To);
        if (IsCopy(message))
        {
            return isKnown ? BroadcastRole.Duplicate : BroadcastRole.Copy;
        }

        return message.Body switch
        {
            not BroadcastIds => BroadcastRole.None,
            BroadcastIds ids when !ids.Messages.Contains(spread.Message) => BroadcastRole.None,
            _ when !Has(flight.From) => BroadcastRole.Request,
            _ when !isKnown => BroadcastRole.Announcement,
            _ => _duplicate == (flight.From, flight.SentAt) ? BroadcastRole.Answer : BroadcastRole.Late,
        };
    }

    /// <summary>Returns whether a network message is a copy of the shown message.</summary>
    public bool IsCopy(in Message message) => message.Body is BroadcastCopy copy && copy.Message.Number == Number;

    internal ShownBroadcast Copy()
    {
        var copy = (ShownBroadcast)MemberwiseClone();
        copy._flights = new(_flights);
        copy._waiting = [.. _waiting];
        return copy;
    }

    internal void OnCommand(ClusterCommand command)
    {
        _isNextOfLoad = command is SetValue { IsOfLoad: true };
        _isLoadNew |= command is ApplyLoad;
        if (command is KillNode killed)
        {
            _waiting.Remove(killed.Node);
        }
        else if (command is PauseNode pause)
        {
            _flights = _flights.Where(flight => flight.Value != pause.Node).ToDictionary();
        }
    }

    internal void OnStep(in TraceStamp stamp, in BroadcastEvent step)
    {
        if (step.Step == BroadcastStep.Published && GivesWay(stamp.At))
        {
            Show(Census.Messages[step.Message - 1].Message);
        }

        if (step.Message != Number)
        {
            return;
        }

        IsDone = false;
        if (step.Step == BroadcastStep.Duplicate)
        {
            _duplicate = (stamp.Node, stamp.At);
        }
        else if (step.Step == BroadcastStep.Delivered)
        {
            _waiting.Remove(stamp.Node);
            if (Spread?.ReceiptOf(stamp.Node) is { Hop: 0 } or { Copies: > 1 })
            {
                _formerHolders = null; // The node has it again.
            }
        }
        else if (step.Step != BroadcastStep.Published && !Has(stamp.Node))
        {
            _waiting.Add(stamp.Node);
        }
    }

    internal void OnSent(in Flight flight, in Message message)
    {
        var role = RoleOf(flight, message);
        if (role == BroadcastRole.Request && message.Type is { } type)
        {
            RequestName = type.Name;
        }

        if (role == BroadcastRole.Answer && Spread is { Message.Author: var author })
        {
            HasPruned |= !StrongLinks.Leads(Links, flight.From, flight.To, author);
        }

        // A message waits at a paused node for any time.
        if (role is not (BroadcastRole.None or BroadcastRole.Late) && !Cluster.Condition(flight.To).IsPaused)
        {
            _flights[flight.Id] = flight.To;
            IsDone = false;
        }
    }

    internal void OnLost(in Flight flight, in Message message, LossReason reason) =>
        HasStalled |= reason == LossReason.Network && RoleOf(flight, message) == BroadcastRole.Copy;

    /// <summary>Takes a network message that has arrived or is lost, and returns whether it mattered.</summary>
    internal bool OnEnded(in Flight flight) => _flights.Remove(flight.Id);

    /// <summary>Returns whether the last event has made the message done, and then moves the nodes.</summary>
    internal bool Settle()
    {
        if (_isNew && Rows is { Message: 0 } distances)
        {
            AddFirstHop(distances);
        }

        _isNew = false;
        if (IsDone || Spread is not { } spread)
        {
            return false;
        }

        IsDone = !HasFlights && !Waiting.Any() && !IsInUplink();

        // The duplicates of a large message go on long after its hops are known.
        var hasAllHops = IsDone || (TransferTime is not null && IsComplete);
        if (hasAllHops && Rows is { } rows && (rows.Message, rows.Deliveries) != (Number, spread.Deliveries))
        {
            Rows = HopRows.ByHop(spread, Census.NodeCount);
        }

        return IsDone;
    }

    // An author may send its own message over faint links, too.
    private void AddFirstHop(HopRows distances)
    {
        var author = distances.Author;
        List<NodeId> receivers =
        [
            .. Cluster.InFlight().Where(one => IsCopy(one.Message)).Select(one => one.Flight.To)
                .Union(Cluster.UplinkOf(author).Where(one => IsCopy(one.Message)).Select(one => one.To)),
        ];
        if (receivers.Exists(node => distances.PlaceOf(node).Row != 1))
        {
            Rows = HopRows.ByDistance(Links, author, receivers);
        }
    }

    private bool IsInUplink() =>
        Cluster.BusyUplinks.Any(node => Cluster.UplinkOf(node).Any(transfer => IsCopy(transfer.Message)));

    private bool GivesWay(Instant now) => !_isNextOfLoad || _isLoadNew || Spread is not { } shown
        || now - shown.Message.At >= (IsDone ? MinShown : MaxShown);

    private void Show(BroadcastMessage message)
    {
        Number = message.Number;
        HasPruned = false;
        HasStalled = false;
        _isNew = true;
        IsRoutine = _isNextOfLoad && !_isLoadNew;
        _isLoadNew &= !_isNextOfLoad;
        _flights.Clear();
        _waiting.Clear();
        _formerHolders = null;

        var kbit = Cluster.Network.UplinkKbitOf(message.Author);
        var transfer = kbit == 0 ? TimeSpan.Zero : TimeSpan.FromMilliseconds(8.0 * message.Bytes / kbit);
        TransferTime = transfer >= MinLargeTransfer ? transfer : null;
        if (Rows?.Author != message.Author)
        {
            Rows = HopRows.ByDistance(Links, message.Author);
        }
        else if (Rows.Placed < MinPlacedShare * Census.Running
            && HopRows.ByDistance(Links, message.Author) is var distances
            && Rows.Placed < MinPlacedShare * distances.Placed)
        {
            Rows = distances;
        }
    }
}
