using GossipLab.Core.Protocol;

namespace GossipLab.Core.Wire;

/// <summary>
/// Encodes and decodes messages; all transports use this format. Invalid input is refused with a reason. Decoding never
/// throws and never allocates more than the input could contain.
/// <code>
/// 'G' 'L' version kind flag | from, address | to | subject | value generation writer | sequence | n, update x n
/// name, address: length, bytes       number: seven bits per byte, the lowest first
/// update: state subject incarnation from, optional details: address, min max spoken versions, meta
/// </code>
/// Subject, sequence, value and updates are present if the kind of message has them. The highest bit of the state of an
/// update tells whether its details follow.
/// </summary>
public static class WireCodec
{
    /// <summary>Format version. It is always written, and other versions are refused.</summary>
    public const byte Version = 1;

    /// <summary>Maximum size of a message, in bytes.</summary>
    public const int MaxBytes = 1 << 20;

    /// <summary>Maximum length of a name or address, in bytes.</summary>
    public const int MaxNameBytes = 128;

    /// <summary>Maximum number of updates in a message.</summary>
    public const int MaxUpdates = 1 << 13;

    private const byte First = (byte)'G';
    private const byte Second = (byte)'L';
    private const int MaxHeaderBytes = 512;
    private const int MaxBytesPerUpdate = 3 * MaxNameBytes + 64;
    private const byte Details = 0x80;

    // Minimum size of an update. A count that does not fit into the remaining bytes is refused.
    private const int MinBytesPerUpdate = 5;

    /// <summary>Returns the maximum size of a message, in bytes.</summary>
    /// <param name="message">The message.</param>
    public static int MaxBytesOf(in Message message)
    {
        var bytes = MaxHeaderBytes + message.Updates.Count * MaxBytesPerUpdate;
        foreach (ref readonly var update in message.Updates.Items)
        {
            bytes += update.Meta.Bytes;
        }

        return bytes;
    }

    /// <summary>Writes a message with its envelope.</summary>
    /// <param name="envelope">The message with its sender and receiver.</param>
    /// <param name="names">Converts numbers to names.</param>
    /// <param name="to">The destination; at least <see cref="MaxBytesOf"/> bytes.</param>
    /// <returns>The number of bytes written.</returns>
    public static int Write(in Envelope envelope, IMemberNames names, Span<byte> to)
    {
        var message = envelope.Message;
        var writer = new WireWriter(to, names);
        writer.Byte(First);
        writer.Byte(Second);
        writer.Byte(Version);
        writer.Byte((byte)message.Kind);
        writer.Byte(message.Flag ? (byte)1 : (byte)0);
        writer.Name(envelope.From);
        writer.Address(envelope.Address);
        writer.Name(envelope.To);
        if (message.HasSubject)
        {
            writer.Name(message.Subject);
        }

        if (message.CarriesValue)
        {
            writer.Signed(message.Value.Value);
            writer.Signed(message.Value.Generation.Number);
            writer.Name(message.Value.Writer);
        }

        // After the value, so that a node that does not expect both refuses the message instead of misreading it.
        if (message.HasSequence)
        {
            writer.Number(message.Sequence);
        }

        if (!message.IsAboutValue)
        {
            writer.Number((ulong)message.Updates.Count);
            foreach (ref readonly var update in message.Updates.Items)
            {
                Write(ref writer, update);
            }
        }

        return writer.Length;
    }

    /// <summary>Reads a message with its envelope.</summary>
    /// <param name="bytes">The received bytes.</param>
    /// <param name="names">Converts names to numbers.</param>
    /// <param name="envelope">The message with its sender and receiver.</param>
    /// <returns>The reason why the bytes are invalid, or <see cref="WireError.None"/>.</returns>
    public static WireError TryRead(ReadOnlySpan<byte> bytes, IMemberNames names, out Envelope envelope)
    {
        try
        {
            return ReadEnvelope(bytes, names, out envelope);
        }
#pragma warning disable CA1031 // An unexpected exception invalidates the message but must not stop the node.
        catch (Exception)
#pragma warning restore CA1031
        {
            envelope = default;
            return WireError.Unreadable;
        }
    }

    private static WireError ReadEnvelope(ReadOnlySpan<byte> bytes, IMemberNames names, out Envelope envelope)
    {
        envelope = default;
        if (bytes.Length > MaxBytes)
        {
            return WireError.TooLong;
        }

        if (bytes is not [First, Second, ..])
        {
            return WireError.NotOurs;
        }

        var reader = new WireReader(bytes[2..], names);
        if (reader.Byte() != Version)
        {
            return WireError.Version;
        }

        var kind = (MessageKind)reader.Byte();
        if ((int)kind >= MessageKinds.Count)
        {
            return WireError.Kind;
        }

        envelope = Read(ref reader, kind);
        if (!reader.IsAtEnd)
        {
            reader.Fail(WireError.Trailing);
        }

        if (reader.Error != WireError.None)
        {
            envelope = default;
        }

        return reader.Error;
    }

    private static Envelope Read(ref WireReader reader, MessageKind kind)
    {
        var flag = reader.Byte();
        if (flag > 1)
        {
            reader.Fail(WireError.Number);
        }

        var from = reader.Name(isSomebody: true);
        var address = reader.Address();
        var to = reader.Name(isSomebody: false);
        var message = Message.OfKind(kind, flag == 1);
        var subject = message.HasSubject ? reader.Name(isSomebody: true) : NodeId.None;
        if (message.CarriesValue)
        {
            message = message.WithValue(new VersionedValue(
                reader.Signed(), new Generation(reader.Signed()), reader.Name(isSomebody: false)));
        }

        message = message.WithSubject(subject, message.HasSequence ? reader.Small() : 0);
        if (!message.IsAboutValue)
        {
            message = message.WithUpdates(ReadUpdates(ref reader));
        }

        return new Envelope(from, address, to, message);
    }

    private static MemberUpdates ReadUpdates(ref WireReader reader)
    {
        var count = reader.Number();
        if (count > MaxUpdates)
        {
            reader.Fail(WireError.TooManyUpdates);
        }
        else if (count * MinBytesPerUpdate > (ulong)reader.Left)
        {
            reader.Fail(WireError.Truncated);
        }

        if (count == 0 || reader.Error != WireError.None)
        {
            return default;
        }

        var updates = MemberUpdates.Rent((int)count);
        for (var index = 0; index < (int)count && reader.Error == WireError.None; index++)
        {
            updates[index] = ReadUpdate(ref reader);
        }

        return new MemberUpdates(updates, (int)count);
    }

    private static void Write(ref WireWriter writer, in MemberUpdate update)
    {
        var hasDetails = update.Address != default || update.Versions.IsStated || update.Meta.Bytes > 0;
        writer.Byte((byte)((byte)update.State | (hasDetails ? Details : 0)));
        writer.Name(update.Subject);
        writer.Number(update.Incarnation.Number);
        writer.Name(update.From);
        if (hasDetails)
        {
            writer.Address(update.Address);
            writer.Byte(update.Versions.Min);
            writer.Byte(update.Versions.Max);
            writer.Byte(update.Versions.Spoken);
            writer.Text(update.Meta.Text);
        }
    }

    private static MemberUpdate ReadUpdate(ref WireReader reader)
    {
        var head = reader.Byte();
        var state = (MemberState)(head & ~Details);
        if (state > MemberState.Left)
        {
            reader.Fail(WireError.Kind);
        }

        var update = new MemberUpdate
        {
            State = state,
            Subject = reader.Name(isSomebody: true),
            Incarnation = new Incarnation(reader.Small()),
            From = reader.Name(isSomebody: false),
        };
        return (head & Details) != 0 ? update with
        {
            Address = reader.Address(),
            Versions = new ProtocolVersions(reader.Byte(), reader.Byte(), reader.Byte()),
            Meta = new MemberMeta(reader.Text(MemberMeta.MaxBytes)),
        }
        : update;
    }
}

/// <summary>A message with its sender and its receiver.</summary>
/// <param name="From">The sender.</param>
/// <param name="Address">The address at which the sender listens.</param>
/// <param name="To">
/// The receiver; <see cref="NodeId.None"/> if the sender knows only an address, so that any node at this address
/// accepts the message.
/// </param>
/// <param name="Message">The message.</param>
public readonly record struct Envelope(NodeId From, NodeAddress Address, NodeId To, Message Message);
