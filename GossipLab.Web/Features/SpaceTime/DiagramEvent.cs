using System.Buffers.Binary;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Simulation.Observers;

namespace GossipLab.Web.Features.SpaceTime;

/// <summary>The kinds of events in the diagram. The JavaScript module uses the same numbers.</summary>
public enum DiagramEventKind : byte
{
    /// <summary>A command without a symbol of its own.</summary>
    Command = 0,

    /// <summary>A message was sent.</summary>
    Sent = 1,

    /// <summary>A message arrived.</summary>
    Arrived = 2,

    /// <summary>A message was lost.</summary>
    Lost = 3,

    /// <summary>A node accepted a value.</summary>
    Value = 4,

    /// <summary>A belief changed. The detail contains the new state.</summary>
    Belief = 5,

    /// <summary>Any other event that a node reported about itself.</summary>
    Self = 6,

    /// <summary>A process was killed.</summary>
    Killed = 7,

    /// <summary>A process was restarted.</summary>
    Restarted = 8,

    /// <summary>A process was paused. The end time of the event is the end of the pause.</summary>
    Paused = 9,

    /// <summary>A process was resumed.</summary>
    Resumed = 10,
}

/// <summary>An event of a run with the data that the diagram needs.</summary>
/// <param name="Entry">The recorded event.</param>
/// <param name="Kind">The kind of the event.</param>
/// <param name="End">The time at which a message is due or was lost, or a pause ends; otherwise zero.</param>
/// <param name="Detail">The kind of a message, or the state of a belief.</param>
/// <param name="Color">The number of the value's color, from 1; 0 for none.</param>
public sealed record DiagramEvent(TraceEntry Entry, DiagramEventKind Kind, Instant End, byte Detail, byte Color)
{
    /// <summary>Size of an event in the binary format for the browser, in bytes.</summary>
    public const int Bytes = 32;

    /// <summary>The identifier of the event.</summary>
    public long Id => Entry.Stamp.Id;

    /// <summary>The node at whose line the event is drawn; none for events of the network.</summary>
    public NodeId Line => Kind switch
    {
        DiagramEventKind.Sent => Entry.Flight.From,
        DiagramEventKind.Arrived or DiagramEventKind.Lost => Entry.Flight.To,
        _ => Entry.Stamp.Node,
    };

    private NodeId Other => Kind switch
    {
        DiagramEventKind.Sent => Entry.Flight.To,
        DiagramEventKind.Arrived or DiagramEventKind.Lost => Entry.Flight.From,
        DiagramEventKind.Belief => Entry.What.Subject,
        _ => NodeId.None,
    };

    private bool IsMessage => Kind is DiagramEventKind.Sent or DiagramEventKind.Arrived or DiagramEventKind.Lost;

    /// <summary>Writes the event in little-endian byte order.</summary>
    /// <param name="to">The buffer, with room for <see cref="Bytes"/> bytes.</param>
    public void Write(Span<byte> to)
    {
        BinaryPrimitives.WriteUInt32LittleEndian(to, (uint)Id);
        BinaryPrimitives.WriteDoubleLittleEndian(to[4..], Entry.Stamp.At.Microseconds);
        BinaryPrimitives.WriteDoubleLittleEndian(to[12..], Math.Min(End.Microseconds, 1e15));
        BinaryPrimitives.WriteUInt32LittleEndian(to[20..], (uint)(IsMessage ? Entry.Flight.Id : Entry.Stamp.Cause));
        BinaryPrimitives.WriteInt16LittleEndian(to[24..], Short(Line));
        BinaryPrimitives.WriteInt16LittleEndian(to[26..], Short(Other));
        to[28] = (byte)Kind;
        to[29] = Detail;
        to[30] = Color;
        to[31] = (byte)(Entry.Stamp.CauseKind == CauseKind.Timer ? 1 : 0);
    }

    private static short Short(NodeId node) => (short)Math.Clamp(node.Index, -1, short.MaxValue);
}
