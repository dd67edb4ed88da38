namespace GossipLab.Core.Wire.Memberlist;

/// <summary>Encodes and decodes Serf's messages, which memberlist carries without reading them.</summary>
public static class SerfCodec
{
    private const int MaxEventCapacity = 1 << 14;

    /// <summary>Reads a message. Invalid input is refused with a reason.</summary>
    /// <param name="bytes">The payload of a user message or of an answer, or the state of a member list.</param>
    /// <param name="message">The message; null after an error.</param>
    public static MemberlistError TryRead(ReadOnlyMemory<byte> bytes, out SerfMessage? message)
    {
        message = null;
        if (bytes.IsEmpty)
        {
            return MemberlistError.Truncated;
        }

        var reader = new MsgpackReader(bytes[1..]);
        var value = reader.Read();
        if (reader.Error != MemberlistError.None)
        {
            return reader.Error;
        }

        var fields = new MsgpackFields(value);
        var kind = (SerfKind)bytes.Span[0];
        var read = kind switch
        {
            SerfKind.Relay => ReadRelay(ref fields, bytes[(1 + reader.Position)..]),
            SerfKind.ConflictResponse or SerfKind.KeyRequest or SerfKind.KeyResponse =>
                new SerfInternalMessage(kind, value),
            _ => Read(kind, ref fields),
        };
        message = fields.IsValid ? read : null;
        return message is null ? MemberlistError.Malformed : MemberlistError.None;
    }

    /// <summary>Writes a message for the payload of a <see cref="UserMessage"/> or of an answer.</summary>
    public static byte[] Write(SerfMessage message)
    {
        var (kind, fields) = FieldsOf(message);
        byte[] bytes = [(byte)kind, .. fields.ToBytes()];
        return message is SerfRelay relay ? [.. bytes, .. relay.Message.Span] : bytes;
    }

    private static (SerfKind Kind, MsgpackValue Fields) FieldsOf(SerfMessage message) => message switch
    {
        SerfLeave { IsPruned: { } isPruned } leave => (SerfKind.Leave, MsgpackValue.Map(
            ("LTime", leave.Time), ("Node", leave.Node), ("Prune", isPruned))),
        SerfLeave leave => (SerfKind.Leave, MsgpackValue.Map(("LTime", leave.Time), ("Node", leave.Node))),
        SerfJoin join => (SerfKind.Join, MsgpackValue.Map(("LTime", join.Time), ("Node", join.Node))),
        SerfUserEvent sent => (SerfKind.UserEvent, MsgpackValue.Map(
            ("CC", sent.IsCoalesced), ("LTime", sent.Time), ("Name", sent.Name),
            ("Payload", MsgpackValue.RawOrNil(sent.Payload)))),
        SerfQuery query => (SerfKind.Query, FieldsOf(query)),
        SerfQueryResponse answer => (SerfKind.QueryResponse, MsgpackValue.Map(
            ("Flags", answer.Flags), ("From", answer.From), ("ID", answer.Id), ("LTime", answer.Time),
            ("Payload", MsgpackValue.RawOrNil(answer.Payload)))),
        SerfInternalMessage other => (other.Kind, other.Fields),
        SerfRelay { To: var to } relay => (SerfKind.Relay, MsgpackValue.Map(
            ("DestAddr", MsgpackValue.Map(
                ("IP", MsgpackValue.RawOrNil(to.Address)), ("Port", to.Port), ("Zone", relay.Zone))),
            ("DestName", to.Node))),
        SerfDirectMessage direct => (SerfKind.Direct, MsgpackValue.Map(
            ("From", direct.From), ("Payload", MsgpackValue.RawOrNil(direct.Payload)))),
        SerfState state => (SerfKind.State, FieldsOf(state)),
        _ => throw new ArgumentException($"{message.GetType().Name} is unknown.", nameof(message)),
    };

    private static MsgpackValue FieldsOf(SerfQuery query) => MsgpackValue.Map(
        ("Addr", MsgpackValue.RawOrNil(query.Source.Address)),
        ("Filters", query.Filters is [] ? default
            : MsgpackValue.Array([.. query.Filters.Select(MsgpackValue.Raw)])),
        ("Flags", query.Flags), ("ID", query.Id), ("LTime", query.Time), ("Name", query.Name),
        ("Payload", MsgpackValue.RawOrNil(query.Payload)), ("Port", query.Source.Port),
        ("RelayFactor", query.RelayFactor), ("SourceNode", query.Source.Node),
        ("Timeout", query.Timeout.Ticks * TimeSpan.NanosecondsPerTick));

    // Serf keeps the events of a Lamport time at the index that is the remainder of the time and the capacity.
    private static MsgpackValue FieldsOf(SerfState state)
    {
        var events = new MsgpackValue[state.EventCapacity];
        foreach (var group in state.Events.GroupBy(sent => sent.Time))
        {
            events[group.Key % events.Length] = MsgpackValue.Map(
                ("Events", MsgpackValue.Array([.. group.Select(sent => MsgpackValue.Map(
                    ("Name", sent.Name), ("Payload", MsgpackValue.RawOrNil(sent.Payload))))])),
                ("LTime", group.Key));
        }

        return MsgpackValue.Map(
            ("EventLTime", state.EventTime), ("Events", MsgpackValue.Array(events)), ("LTime", state.Time),
            ("LeftMembers", MsgpackValue.Array([.. state.LeftMembers.Select(name => (MsgpackValue)name)])),
            ("QueryLTime", state.QueryTime),
            ("StatusLTimes", MsgpackValue.Map(
                [.. state.StatusTimes.Select(status => (status.Node, (MsgpackValue)status.Time))])));
    }

    private static SerfMessage? Read(SerfKind kind, ref MsgpackFields fields) => kind switch
    {
        SerfKind.Leave => new SerfLeave(fields.Long("LTime"), fields.Text("Node"),
            fields.Value("Prune").Kind == MsgpackKind.Nil ? null : fields.Flag("Prune")),
        SerfKind.Join => new SerfJoin(fields.Long("LTime"), fields.Text("Node")),
        SerfKind.State => ReadState(ref fields),
        SerfKind.UserEvent => new SerfUserEvent(
            fields.Long("LTime"), fields.Text("Name"), fields.Bytes("Payload"), fields.Flag("CC")),
        SerfKind.Direct => new SerfDirectMessage(fields.Text("From"), fields.Bytes("Payload")),
        SerfKind.Query => ReadQuery(ref fields),
        SerfKind.QueryResponse => new SerfQueryResponse(fields.Long("LTime"), fields.Number("ID"),
            fields.Text("From"), fields.Number("Flags"), fields.Bytes("Payload")),
        _ => null,
    };

    private static SerfQuery ReadQuery(ref MsgpackFields fields)
    {
        var filters = new List<ReadOnlyMemory<byte>>();
        foreach (var filter in fields.Items("Filters"))
        {
            filters.Add(filter.Bytes);
        }

        return new SerfQuery(
            fields.Long("LTime"), fields.Number("ID"), fields.Text("Name"), fields.Bytes("Payload"))
        {
            Source = new MemberSource(fields.Text("SourceNode"), fields.Bytes("Addr"), fields.Port("Port")),
            Filters = filters,
            Flags = fields.Number("Flags"),
            RelayFactor = fields.Byte("RelayFactor"),
            Timeout = new TimeSpan(fields.Long("Timeout") / TimeSpan.NanosecondsPerTick),
        };
    }

    private static SerfRelay ReadRelay(ref MsgpackFields fields, ReadOnlyMemory<byte> message)
    {
        var address = new MsgpackFields(fields.Value("DestAddr"));
        var to = new MemberSource(fields.Text("DestName"), address.Bytes("IP"), address.Port("Port"));
        var zone = address.Text("Zone");
        fields.Check(address.IsValid);
        return new SerfRelay(to, zone, message);
    }

    private static SerfState ReadState(ref MsgpackFields fields)
    {
        var left = new List<string>();
        var times = new List<(string, long)>();
        foreach (var name in fields.Items("LeftMembers"))
        {
            left.Add(name.Text);
        }

        var status = fields.Value("StatusLTimes");
        for (var index = 0; status.Kind == MsgpackKind.Map && index < status.Items.Length; index += 2)
        {
            times.Add((status.Items.Span[index].Text, status.Items.Span[index + 1].Number));
        }

        var groups = fields.Items("Events");
        fields.Check(groups.Length is > 0 and <= MaxEventCapacity);
        return new SerfState(fields.Long("LTime"), fields.Long("EventLTime"), fields.Long("QueryLTime"))
        {
            StatusTimes = times,
            LeftMembers = left,
            Events = ReadEvents(groups, ref fields),
            EventCapacity = groups.Length,
        };
    }

    private static List<SerfUserEvent> ReadEvents(ReadOnlySpan<MsgpackValue> groups, ref MsgpackFields state)
    {
        var events = new List<SerfUserEvent>();
        foreach (var value in groups)
        {
            if (value.Kind == MsgpackKind.Nil)
            {
                continue;
            }

            var group = new MsgpackFields(value);
            var time = group.Long("LTime");
            foreach (var item in group.Items("Events"))
            {
                var sent = new MsgpackFields(item);
                events.Add(new SerfUserEvent(time, sent.Text("Name"), sent.Bytes("Payload"), IsCoalesced: false));
                group.Check(sent.IsValid);
            }

            state.Check(group.IsValid);
        }

        return events;
    }
}
