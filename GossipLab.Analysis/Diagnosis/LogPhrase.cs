using System.Globalization;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// The constant part of a message that memberlist, Serf or a program with them writes. Phrases are searched in the
/// whole line, so the format around the message does not matter. Neither does case, which differs between versions.
/// </summary>
/// <param name="Text">The text before the name of the subject.</param>
/// <param name="Kind">What the message reports.</param>
/// <param name="After">The text after the name; empty if the name ends at a space or quotation mark.</param>
internal sealed record LogPhrase(string Text, LogEventKind Kind, string After = "")
{
    private const StringComparison AnyCase = StringComparison.OrdinalIgnoreCase;

    // Consul writes this after it has listed itself.
    private const string LateStart = "started state syncer";

    // The name of the member follows.
    private const string DockerStart = "will use memberlist nodeID:";

    // The receiver of a message logs these errors with the sender's address, the sender as the result of a connection.
    private static readonly string[] KeyErrors =
    [
        "Decrypt packet failed", "No installed keys could decrypt", "Remote state is encrypted and",
        "with unacceptable label", "unexpected double packet label", "unexpected double stream label",
    ];

    private static readonly PhraseSearch AllKeyErrors = new([.. KeyErrors, "Encryption is configured but remote"]);

    private static readonly PhraseSearch Refusals =
        new(["operation not permitted", "invalid argument", "no buffer space available"]);

    /// <summary>How the message names its subject.</summary>
    public SubjectForm Form { get; init; }

    /// <summary>The field of the line with the name of the subject, or with a number; empty if there is none.</summary>
    public string Field { get; init; } = "";

    /// <summary>Whether the message is the result of an attempt to join.</summary>
    public bool IsJoin { get; init; }

    /// <summary>The known phrases of all versions.</summary>
    public static IReadOnlyList<LogPhrase> All { get; } =
    [
        new("Failed UDP ping: ", LogEventKind.FailedPing, " (timeout reached)"),
        new("Failed ping: ", LogEventKind.FailedPing, " (timeout reached)"),
        new("Was able to connect to ", LogEventKind.OnlyTcpAnswered, " over TCP but"),
        new("Was able to connect to ", LogEventKind.OnlyTcpAnswered, " but other probes"),
        new("Was able to reach ", LogEventKind.OnlyTcpAnswered, " via TCP but"),
        new("Suspect ", LogEventKind.Suspicion, " has failed, no acks"),
        new("Refuting a suspect message (from: ", LogEventKind.Refutation, ")"),
        new("Refuting a dead message (from: ", LogEventKind.Refutation, ")"),
        new("Marking ", LogEventKind.DeclaredFailed, " as failed, suspect timeout"),
        new("EventMemberFailed: ", LogEventKind.Failed),
        new("EventMemberJoin: ", LogEventKind.Joined),
        new("EventMemberLeave: ", LogEventKind.Left),
        new("EventMemberLeave (forced): ", LogEventKind.Left),
        new("attempting reconnect to ", LogEventKind.Reconnecting),
        new("Conflicting address for ", LogEventKind.AddressConflict, ". Mine:"),
        new("Got ping for unexpected node ", LogEventKind.UnexpectedPing),
        new("NotifyJoin", LogEventKind.Joined) { Field = "node" },
        new("NotifyLeave", LogEventKind.Removed) { Field = "node" },
        new("reconnect result=success", LogEventKind.Reconnecting) { Field = "peer" },
        new("reconnect result=failure", LogEventKind.ReconnectFailed) { Field = "peer" },
        new("Node join event for ", LogEventKind.Joined, "/"),
        new("Node leave event for ", LogEventKind.Removed, "/"),
        new(", joined gossip cluster", LogEventKind.Joined),
        new(", left gossip cluster", LogEventKind.Removed),
        OfAddress("Failed to send ping: ", LogEventKind.FailedPing),
        OfAddress("Failed to send UDP ping: ", LogEventKind.FailedPing),
        OfAddress("compound ping and suspect message to ", LogEventKind.FailedPing),
        OfAuthor("sendto: ", LogEventKind.SendRefused),
        OfJoin("Failed to join "),
        OfJoin("Failed to join ") with { Form = SubjectForm.Contact },
        OfJoin("Join failed: dial "),
        OfJoin("Error joining the cluster: dial "),
        OfJoin("Failed to resolve ") with { Kind = LogEventKind.Unresolved, Form = SubjectForm.Lookup },
        OfAddress("Failed fallback TCP ping: ", LogEventKind.ConnectionTimeout),
        OfAddress("Failed TCP fallback ping: ", LogEventKind.ConnectionTimeout),
        OfAddress("Failed fallback ping: ", LogEventKind.ConnectionTimeout),
        OfAddress("WriteTo failed", LogEventKind.ConnectionTimeout),
        new("Push/Pull with ", LogEventKind.ConnectionTimeout, " failed: "),
        .. KeyErrors.Select(text => OfAddress(text, LogEventKind.KeyMismatch)),
        OfAddress("Encryption is configured but remote", LogEventKind.Unencrypted),
        OfAddress("failed to receive: EOF", LogEventKind.EmptyConnection),
        OfAddress("Failed to receive remote state: EOF", LogEventKind.EmptyConnection),
        OfAddress("stream label header: EOF", LogEventKind.EmptyConnection),
        OfAddress("failed to read message type\" err=EOF", LogEventKind.EmptyConnection),
        OfAddress("invalid msgType (", LogEventKind.HttpRequest),
        OfAddress(" msgType=", LogEventKind.HttpRequest),
        OfAddress("unrecognized RPC byte: ", LogEventKind.HttpRequest),
        OfAuthor("memberlist.health.score", LogEventKind.HealthScore),
        OfAuthor("handler queue full, dropping message", LogEventKind.QueueFull),
        OfAuthor("advertises itself on an unroutable address", LogEventKind.Unroutable),
        OfAuthor("Intent queue depth (", LogEventKind.IntentsDropped),
        OfAuthor("gossip not settled\"", LogEventKind.Counted) with { Field = "now" },
        OfAuthor("Join completed", LogEventKind.JoinSucceeded),
        OfAuthor("Join cluster completed", LogEventKind.JoinSucceeded),
        OfAuthor("Join LAN completed", LogEventKind.JoinSucceeded),
        OfAuthor("joined memberlist cluster", LogEventKind.JoinSucceeded) with { Field = "reached_nodes" },
        OfAuthor("joining memberlist cluster succeeded", LogEventKind.JoinSucceeded) with { Field = "reached_nodes" },
        OfAuthor("fast-join finished", LogEventKind.JoinSucceeded) with { Field = "joined_nodes" },
        OfAuthor("Serf agent starting", LogEventKind.Started),
        // The greetings of Consul and Nomad have no time, or are missing. Their servers begin with Raft.
        OfAuthor("raft: initial configuration: ", LogEventKind.Started),
        OfAuthor("raft: Initial configuration (", LogEventKind.Started),
        OfAuthor("\"initial configuration\"", LogEventKind.Started),
        OfAuthor(LateStart, LogEventKind.Started),
        OfAuthor("Using memberlist cluster label and node name", LogEventKind.Started) with { Field = "node" },
        OfAuthor("Using memberlist cluster node name", LogEventKind.Started) with { Field = "name" },
        OfAuthor(DockerStart, LogEventKind.Started),
        OfAuthor("FinalAdvertiseAddr", LogEventKind.Joined),
        OfAuthor("Starting Alertmanager", LogEventKind.Started),
        OfAuthor("requesting serf shutdown", LogEventKind.Stopped),
        OfAuthor("requesting shutdown", LogEventKind.Stopped),
        OfAuthor("Processing signal 'terminated'", LogEventKind.Stopped),
        OfAuthor("Processing signal 'interrupt'", LogEventKind.Stopped),
        OfAuthor("leaving memberlist cluster", LogEventKind.Stopped),
        OfAuthor("\"leaving cluster\"", LogEventKind.Stopped),
    ];

    private static readonly PhraseSearch Search = new(All.Select(phrase => phrase.Text));

    /// <summary>Finds the first known message of a line.</summary>
    /// <param name="line">The line of the log.</param>
    /// <param name="message">The message.</param>
    /// <returns>Whether the line contains a known message.</returns>
    public static bool TryFind(ReadOnlySpan<char> line, out LogMessage message)
    {
        message = default;
        var first = (Start: int.MaxValue, Phrase: 0);
        foreach (var (phrase, start) in Search.In(line))
        {
            if ((start < first.Start || (start == first.Start && phrase < first.Phrase))
                && All[phrase].TryRead(line, start, out var read))
            {
                message = read;
                first = (start, phrase);
            }
        }

        return first.Start != int.MaxValue;
    }

    private static LogPhrase OfAddress(string text, LogEventKind kind) =>
        new(text, kind) { Form = SubjectForm.Address };

    private static LogPhrase OfAuthor(string text, LogEventKind kind) => new(text, kind) { Form = SubjectForm.Author };

    private static LogPhrase OfJoin(string text) =>
        OfAddress(text, LogEventKind.ConnectionTimeout) with { IsJoin = true };

    private bool TryRead(ReadOnlySpan<char> line, int start, out LogMessage message)
    {
        var text = line[(start + Text.Length)..];
        var kind = FindKind(line[start..], text);
        var form = kind == LogEventKind.SendRefused ? SubjectForm.Author : Form;
        var subject = form switch
        {
            SubjectForm.Author => default,
            SubjectForm.Address => LogAddress.FindOtherEnd(line[start..]),
            SubjectForm.Contact => LogAddress.At(text),
            SubjectForm.Lookup => text.LastIndexOf("lookup ") is >= 0 and var lookup
                ? LogAddress.At(text[(lookup + "lookup ".Length)..]) : default,
            _ => FindName(line, start, text),
        };
        message = new LogMessage
        {
            Kind = kind ?? Kind,
            Form = form,
            Subject = subject,
            IsJoin = IsJoin,
            Number = FindNumber(line, text),
            Address = form switch
            {
                SubjectForm.Name => FindAddress(line, start, text),
                _ when Kind == LogEventKind.Joined => FindOwnAddress(line),
                _ => subject,
            },
            OwnName = FindOwnName(line, text),
            IsLateStart = Text == LateStart,
        };
        return kind is not null && (form == SubjectForm.Author || subject.Length is > 0 and <= LogName.MaxLength)
            && !(Kind == LogEventKind.JoinSucceeded && message.Number == 0);
    }

    private ReadOnlySpan<char> FindOwnName(ReadOnlySpan<char> line, ReadOnlySpan<char> text)
    {
        if (Text == DockerStart)
        {
            return LogName.At(text);
        }

        return Kind == LogEventKind.Started && Field.Length > 0 ? LogName.FindField(line, Field) : default;
    }

    private static string FindOwnAddress(ReadOnlySpan<char> line) =>
        LogName.FindField(line, "advertiseAddr") is var host && host.Contains(':')
            ? $"[{host}]:{LogName.FindField(line, "advertisePort")}"
            : $"{host}:{LogName.FindField(line, "advertisePort")}";

    // Docker writes "Node name/address, joined gossip cluster".
    private static ReadOnlySpan<char> WordBefore(ReadOnlySpan<char> line, int start) =>
        line[(line[..start].LastIndexOf(' ') + 1)..start];

    private ReadOnlySpan<char> FindName(ReadOnlySpan<char> line, int start, ReadOnlySpan<char> text)
    {
        if (Field.Length > 0)
        {
            return LogName.FindField(line, Field);
        }

        if (Text[0] == ',')
        {
            return WordBefore(line, start)[..Math.Max(0, WordBefore(line, start).IndexOf('/'))];
        }

        return After.Length == 0 ? LogName.At(text.TrimStart('\'')) : text[..Math.Max(0, text.IndexOf(After, AnyCase))];
    }

    private ReadOnlySpan<char> FindAddress(ReadOnlySpan<char> line, int start, ReadOnlySpan<char> text) => Kind switch
    {
        LogEventKind.UnexpectedPing or LogEventKind.ConnectionTimeout => LogAddress.FindOtherEnd(text),
        _ when Field.Length > 0 => LogName.FindField(line, "addr"),
        _ when Text[0] == ',' => WordBefore(line, start)[(WordBefore(line, start).IndexOf('/') + 1)..],
        _ when After == "/" => LogAddress.At(text[(text.IndexOf('/') + 1)..]),
        _ when After.Length == 0 => LogAddress.At(text[LogName.At(text).Length..].TrimStart(' ')),
        _ => default,
    };

    // Returns null if the rest of the line shows that it is another message.
    private LogEventKind? FindKind(ReadOnlySpan<char> message, ReadOnlySpan<char> text) => Kind switch
    {
        LogEventKind.ConnectionTimeout => FindKindOfError(message),
        LogEventKind.FailedPing when Form == SubjectForm.Address && Refusals.IsIn(text) =>
            LogEventKind.SendRefused,
        LogEventKind.SendRefused => Refusals.IsIn(text) ? Kind : null,
        LogEventKind.HttpRequest => IsHttpMethod(text) ? Kind : null,
        _ => Kind,
    };

    // The first letters of CONNECT, GET, HEAD, OPTIONS and POST, as a number or as a letter.
    private static bool IsHttpMethod(ReadOnlySpan<char> text)
    {
        var number = NumberAt(text.StartsWith("byte=") ? text["byte=".Length..] : text);
        var first = number ?? (text is [var letter, ' ', ..] ? letter : 0);
        return first is 'C' or 'G' or 'H' or 'O' or 'P';
    }

    // A ping fits into the buffer of a new connection, so its write times out only if the process itself is late.
    private LogEventKind? FindKindOfError(ReadOnlySpan<char> text) => text switch
    {
        _ when AllKeyErrors.IsIn(text) => LogEventKind.KeyMismatch,
        _ when text.Contains("refused", AnyCase) => LogEventKind.ConnectionRefused,
        _ when text.Contains("dial tcp", AnyCase) => LogEventKind.ConnectionTimeout,

        // Another protocol answers.
        _ when text.Contains("expected pushPullMsg", AnyCase) => LogEventKind.ConnectionSilent,
        _ when !text.Contains("i/o timeout", AnyCase) => null,
        _ when Text.Contains("ping", AnyCase) && text.Contains("write tcp", AnyCase) => LogEventKind.LateWrite,
        _ when text.Contains("read tcp", AnyCase) => LogEventKind.ConnectionSilent,
        _ when text.Contains("write tcp", AnyCase) => LogEventKind.ConnectionSilent,
        _ => null,
    };

    private byte? FindNumber(ReadOnlySpan<char> line, ReadOnlySpan<char> text) => Kind switch
    {
        LogEventKind.DeclaredFailed => NumberAfter(text, "reached ("),
        LogEventKind.HealthScore => NumberAfter(text, "': "),
        LogEventKind.Counted or LogEventKind.JoinSucceeded when Field.Length > 0 =>
            NumberAt(LogName.FindField(line, Field)),
        _ => null,
    };

    private static byte? NumberAfter(ReadOnlySpan<char> text, string before) =>
        text.IndexOf(before, AnyCase) is >= 0 and var start ? NumberAt(text[(start + before.Length)..]) : null;

    private static byte? NumberAt(ReadOnlySpan<char> text)
    {
        if (text.IndexOfAnyExceptInRange('0', '9') is >= 0 and var end)
        {
            text = text[..end];
        }

        return uint.TryParse(text, CultureInfo.InvariantCulture, out var number) ? byte.CreateSaturating(number) : null;
    }
}

/// <summary>How a message names the member that it is about.</summary>
internal enum SubjectForm
{
    /// <summary>The name of the member follows the phrase.</summary>
    Name,

    /// <summary>The address of the member is in the rest of the message.</summary>
    Address,

    /// <summary>The address of the member follows the phrase.</summary>
    Contact,

    /// <summary>The rest of the message has the DNS name that was looked up.</summary>
    Lookup,

    /// <summary>The message is about the author itself.</summary>
    Author,
}

/// <summary>A known message in a line of a log.</summary>
internal readonly ref struct LogMessage
{
    /// <summary>What the message reports.</summary>
    public LogEventKind Kind { get; init; }

    /// <summary>How the message names its subject.</summary>
    public SubjectForm Form { get; init; }

    /// <summary>Name or address of the member that the message is about; empty if it is the author.</summary>
    public ReadOnlySpan<char> Subject { get; init; }

    /// <summary>Peer confirmations, a health score or a number of members; null if the line has none.</summary>
    public byte? Number { get; init; }

    /// <summary>The address that the subject announces, or the other end of a connection; may be empty.</summary>
    public ReadOnlySpan<char> Address { get; init; }

    /// <summary>The name under which the author starts; empty if the line does not have it.</summary>
    public ReadOnlySpan<char> OwnName { get; init; }

    /// <summary>Whether the message is the result of an attempt to join.</summary>
    public bool IsJoin { get; init; }

    /// <summary>Whether the author reports its start only after it has listed itself.</summary>
    public bool IsLateStart { get; init; }
}
