using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;

namespace GossipLab.Simulation.Broadcasts;

/// <summary>Counts how each message of a run has reached each node, from the events that the nodes report.</summary>
public sealed class BroadcastCensus
{
    /// <summary>Maximum of the number of messages times the number of nodes.</summary>
    public const int MaxReceipts = 4_000_000;

    private List<BroadcastSpread> _messages = [];
    private List<NodeProcess> _processes;
    private object _token = new();
    private int _informed;

    /// <summary>Creates the census of running nodes.</summary>
    internal BroadcastCensus(int nodes)
    {
        _processes = [.. Enumerable.Repeat(new NodeProcess(Number: 0, EarlierMessages: 0, IsRunning: true), nodes)];
        Running = nodes;
    }

    /// <summary>The messages in the order of their numbers from 1. Read them again after the run has gone on.</summary>
    public IReadOnlyList<BroadcastSpread> Messages => _messages;

    /// <summary>The message that was published last; null before the first one.</summary>
    public BroadcastSpread? Last => _messages.Count > 0 ? _messages[^1] : null;

    /// <summary>Number of nodes, running or not.</summary>
    public int NodeCount => _processes.Count;

    /// <summary>Number of running nodes.</summary>
    public int Running { get; private set; }

    /// <summary>Counts the starts and stops of nodes since the run began.</summary>
    public int ProcessChanges { get; private set; }

    /// <summary>Counts the changes of the census, so that a reader can tell that nothing has changed.</summary>
    public long Revision { get; private set; }

    /// <summary>Number of copies that have arrived or were lost.</summary>
    internal long EndedCopies { get; private set; }

    /// <summary>How many of the running nodes have the last message.</summary>
    internal SpreadProgress Progress => new(_messages.Count, _informed, Running, _informed > 0 && _informed == Running);

    /// <summary>Returns the maximum number of messages of a run.</summary>
    /// <param name="nodes">The number of nodes.</param>
    public static int MaxMessagesWith(int nodes) => MaxReceipts / Math.Max(1, nodes);

    /// <summary>Returns whether a node has got a message since it last started. Nothing is on disk.</summary>
    /// <param name="message">One of <see cref="Messages"/>.</param>
    /// <param name="node">The node, running or not.</param>
    public bool Has(BroadcastSpread message, NodeId node) =>
        message.ReceiptOf(node) is { } receipt && receipt.Process == _processes[node.Index].Number;

    /// <summary>Returns whether a node has last started after a message was published.</summary>
    /// <param name="message">One of <see cref="Messages"/>.</param>
    /// <param name="node">A node of the run.</param>
    public bool StartedAfter(BroadcastSpread message, NodeId node) =>
        _processes[node.Index].EarlierMessages >= message.Message.Number;

    /// <summary>Returns the number of running nodes that have a message, its author included.</summary>
    /// <param name="message">One of <see cref="Messages"/>.</param>
    public int CountInformed(BroadcastSpread message) =>
        Enumerable.Range(0, NodeCount).Count(node => _processes[node].IsRunning && Has(message, new(node)));

    /// <summary>Returns the number of running nodes that a message has reached, also before a restart.</summary>
    /// <param name="message">One of <see cref="Messages"/>.</param>
    public int CountReached(BroadcastSpread message) => Enumerable.Range(0, NodeCount)
        .Count(node => _processes[node].IsRunning && message.ReceiptOf(new(node)) is not null);

    /// <summary>Returns a copy. Both share each message until one of them changes it.</summary>
    internal BroadcastCensus Copy()
    {
        _token = new();
        var copy = (BroadcastCensus)MemberwiseClone();
        copy._token = new();
        copy._messages = [.. _messages];
        copy._processes = [.. _processes];
        return copy;
    }

    /// <summary>Returns why no further message can be published; null if one can.</summary>
    internal string? ErrorIfFull() => _messages.Count < MaxMessagesWith(NodeCount) ? null
        : FormattableString.Invariant($"a run of {NodeCount} nodes has at most {MaxMessagesWith(NodeCount)} messages");

    /// <summary>Creates the next message, before its author takes it.</summary>
    internal BroadcastMessage Add(NodeId author, Instant now, long value, int bytes)
    {
        var message = new BroadcastMessage(_messages.Count + 1, author, now, value, bytes);
        _messages.Add(new BroadcastSpread(message, NodeCount, _token));
        _informed = 0;
        Revision++;
        return message;
    }

    /// <summary>Applies an event of the kind <see cref="NodeEventKind.Broadcast"/>.</summary>
    internal void Change(int node, in NodeEvent what, Instant now)
    {
        var step = BroadcastEvent.Of(what).GetValueOrDefault();
        var index = step.Message - 1;
        if (_messages[index].Owner != _token)
        {
            _messages[index] = _messages[index].CopyFor(_token);
        }

        if (_messages[index].Count(node, _processes[node].Number, step, now) && step.Message == _messages.Count)
        {
            _informed++;
        }

        if (step.Step is BroadcastStep.Delivered or BroadcastStep.Duplicate)
        {
            EndedCopies++;
        }

        Revision++;
    }

    /// <summary>Counts a message that will not arrive.</summary>
    internal void NoteLoss(in Message message)
    {
        if (message.Body is BroadcastCopy)
        {
            EndedCopies++;
        }
    }

    /// <summary>Counts a node that was restarted or added. It has no message.</summary>
    internal void Start(int node)
    {
        var process = new NodeProcess(Number: 0, _messages.Count, IsRunning: true);
        if (node == NodeCount)
        {
            _processes.Add(process);
        }
        else
        {
            _processes[node] = process with { Number = _processes[node].Number + 1 };
        }

        Running++;
        ProcessChanges++;
        Revision++;
    }

    /// <summary>Stops counting a node.</summary>
    internal void Stop(int node)
    {
        if (Last is { } last && Has(last, new NodeId(node)))
        {
            _informed--;
        }

        _processes[node] = _processes[node] with { IsRunning = false };
        Running--;
        ProcessChanges++;
        Revision++;
    }

    // The present or last process of a node, and the number of messages that were published before it started.
    private readonly record struct NodeProcess(int Number, int EarlierMessages, bool IsRunning);
}
