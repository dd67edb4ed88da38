using System.Globalization;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>
/// The constant part of a message that a program or its library for gossip writes. Phrases are searched in the
/// whole line, so the format around the message does not matter. Neither does case, which differs between versions.
/// </summary>
/// <param name="Text">The text before the name of the subject.</param>
/// <param name="Kind">What the message reports.</param>
/// <param name="After">The text after the name; empty if the name ends at a space or quotation mark.</param>
internal sealed record LogPhrase(string Text, LogEventKind Kind, string After = "")
{
    private const StringComparison AnyCase = StringComparison.OrdinalIgnoreCase;

    /// <summary>The receiver logs these errors with the sender's address, the sender with a connection.</summary>
    public static readonly string[] KeyErrors =
    [
        "Decrypt packet failed", "No installed keys could decrypt", "Remote state is encrypted and",
        "with unacceptable label", "unexpected double packet label", "unexpected double stream label",
    ];

    /// <summary>The machine is down, or its firewall answers "prohibited", as firewalld does by default.</summary>
    internal static readonly PhraseSearch NoRoute = new(["connect: no route to host"]);

    private static readonly PhraseSearch AllKeyErrors = new([.. KeyErrors, "Encryption is configured but remote"]);

    private static readonly PhraseSearch Refusals =
        new(["operation not permitted", "invalid argument", "no buffer space available", "network is unreachable"]);

    // Such an attempt never leaves the machine, so it tells nothing about the network or the other end.
    private static readonly PhraseSearch LocalLimits = new(
        ["too many open files", "cannot assign requested address", "cannot allocate memory", "address already in use"]);

    // Without the data of cultures, Contains is slow if it ignores case.
    private static readonly PhraseSearch Refused = new(["refused"]);
    private static readonly PhraseSearch Dialing = new(["dial tcp"]);
    private static readonly PhraseSearch OtherProtocol = new(["expected pushPullMsg"]);
    private static readonly PhraseSearch TimedOut = new(["i/o timeout", "connection timed out"]);

    // The errors of Go, then those of OpenSSL. That also reports a connection which has ended with its process.
    private static readonly PhraseSearch OfTls = new(
    [
        " tls: ", "\"tls: ", "x509: ", "Non-TLS connection",
        "certificate verify failed", "tlsv1 alert", "tlsv13 alert", "sslv3 alert", "tls alert", "wrong version number",
    ]);

    private static readonly PhraseSearch NoFiles = new(["socket: too many open files"]);
    private static readonly PhraseSearch Reading = new(["read tcp"]);
    private static readonly PhraseSearch Writing = new(["write tcp"]);

    /// <summary>How the message names its subject.</summary>
    public SubjectForm Form { get; init; }

    /// <summary>The field of the line with the name of the subject, or with a number; empty if there is none.</summary>
    public string Field { get; init; } = "";

    /// <summary>Whether the message is the result of an attempt to join.</summary>
    public bool IsJoin { get; init; }

    /// <summary>Whether the message is the result of the periodic exchange of all state over TCP.</summary>
    public bool IsSync { get; init; }

    /// <summary>Whether the author reports its start only after it has listed itself.</summary>
    public bool IsLateStart { get; init; }

    /// <summary>Whether the message is a forced failover, or the leave of a member listed as failed.</summary>
    public bool IsForced { get; init; }

    /// <summary>Whether a process writes the message once for a change, and again only after the opposite.</summary>
    public bool IsOnce { get; init; }

    /// <summary>Reads the rest of a message whose form is not that of memberlist; default none.</summary>
    public MessageReader? Read { get; init; }

    /// <summary>Tells by the text after the phrase whether a line has the message; by default all have.</summary>
    public Func<ReadOnlySpan<char>, bool>? Condition { get; init; }

    public static LogPhrase OfAddress(string text, LogEventKind kind) => new(text, kind) { Form = SubjectForm.Address };

    public static LogPhrase OfAuthor(string text, LogEventKind kind) => new(text, kind) { Form = SubjectForm.Author };

    public static LogPhrase OfJoin(string text) =>
        OfAddress(text, LogEventKind.ConnectionTimeout) with { IsJoin = true };

    /// <summary>Reads the message at a place where a line has the phrase.</summary>
    /// <returns>Whether the rest of the line fits.</returns>
    public bool TryRead(ReadOnlySpan<char> line, int start, out LogMessage message)
    {
        if (Condition?.Invoke(line[(start + Text.Length)..]) == false)
        {
            message = default;
            return false;
        }

        if (Read is null)
        {
            return TryReadUsual(line, start, out message);
        }

        message = new LogMessage { Kind = Kind, Form = Form, IsOnce = IsOnce };
        message = Read(message, line[..start], line[(start + Text.Length)..]);
        return Form == SubjectForm.Author || message.Subject.Length is > 0 and <= LogName.MaxLength;
    }

    private bool TryReadUsual(ReadOnlySpan<char> line, int start, out LogMessage message)
    {
        var text = line[(start + Text.Length)..];
        var kind = FindKind(line[start..], text);
        var form = kind is LogEventKind.SendRefused or LogEventKind.OutOfFiles ? SubjectForm.Author : Form;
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
                _ when kind == LogEventKind.SendRefused => LogAddress.FindTarget(line),
                _ when Kind == LogEventKind.Joined => FindOwnAddress(line),
                _ => subject,
            },
            OwnName = Kind == LogEventKind.Started && Field.Length > 0 ? LogName.FindField(line, Field) : default,
            IsLateStart = IsLateStart,
            IsSync = IsSync,
            IsForced = IsForced,
            IsOnce = IsOnce,
        };
        return kind is not null && (form == SubjectForm.Author || subject.Length is > 0 and <= LogName.MaxLength)
            && !(Kind == LogEventKind.JoinSucceeded && message.Number == 0);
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
        LogEventKind.RaftRefused or LogEventKind.TlsFailed when OfTls.IsIn(message) => LogEventKind.TlsFailed,
        LogEventKind.TlsFailed => null,
        LogEventKind.RaftRefused when Refused.IsIn(text) => Kind,
        LogEventKind.RaftRefused when NoRoute.IsIn(text) => LogEventKind.RaftProhibited,
        LogEventKind.RaftRefused when !TimedOut.IsIn(text) => null,
        LogEventKind.RaftRefused => Dialing.IsIn(text) ? LogEventKind.RaftTimeout : LogEventKind.RaftStalled,
        LogEventKind.RequestTimeout when Refused.IsIn(text) => LogEventKind.RequestRefused,
        LogEventKind.RequestTimeout => TimedOut.IsIn(text) || NoRoute.IsIn(text) ? Kind : null,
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
        _ when Refused.IsIn(text) => LogEventKind.ConnectionRefused,
        _ when Dialing.IsIn(text) && NoFiles.IsIn(text) => LogEventKind.OutOfFiles,
        _ when Dialing.IsIn(text) => LocalLimits.IsIn(text) ? null : LogEventKind.ConnectionTimeout,

        // Another protocol answers.
        _ when OtherProtocol.IsIn(text) => LogEventKind.ConnectionSilent,
        _ when !TimedOut.IsIn(text) => null,
        _ when Writing.IsIn(text) && Text.Contains("ping", AnyCase) => LogEventKind.LateWrite,
        _ when Reading.IsIn(text) || Writing.IsIn(text) => LogEventKind.ConnectionSilent,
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

/// <summary>Returns a message with what the texts before and after its phrase tell.</summary>
internal delegate LogMessage MessageReader(LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after);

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

    /// <summary>What the line tells about a subject that is only an id, such as its address; may be empty.</summary>
    public ReadOnlySpan<char> Label { get; init; }

    /// <summary>The address at which a client has reached the author; empty if the line has none.</summary>
    public ReadOnlySpan<char> OwnAddress { get; init; }

    /// <summary>Whether the message is a forced failover, or the leave of a member listed as failed.</summary>
    public bool IsForced { get; init; }

    /// <summary>Whether a process writes the message once for a change, and again only after the opposite.</summary>
    public bool IsOnce { get; init; }

    /// <summary>The name under which the author starts; empty if the line does not have it.</summary>
    public ReadOnlySpan<char> OwnName { get; init; }

    /// <summary>Whether the message is the result of an attempt to join.</summary>
    public bool IsJoin { get; init; }

    /// <summary>Whether the author reports its start only after it has listed itself.</summary>
    public bool IsLateStart { get; init; }

    /// <summary>Whether the message is the result of the periodic exchange of all state.</summary>
    public bool IsSync { get; init; }
}
