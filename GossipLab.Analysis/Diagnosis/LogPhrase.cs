using System.Buffers;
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

    // The receiver of a message logs these errors with the sender's address, the sender as the result of a connection.
    private static readonly string[] KeyErrors =
    [
        "Decrypt packet failed", "No installed keys could decrypt", "Encryption is configured but remote",
        "Remote state is encrypted and", "with unacceptable label", "unexpected double packet label",
        "unexpected double stream label",
    ];

    private static readonly SearchValues<string> AllKeyErrors = SearchValues.Create(KeyErrors, AnyCase);

    /// <summary>How the message names its subject.</summary>
    public SubjectForm Form { get; init; }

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
        new("Conflicting address for ", LogEventKind.AddressConflict, ". Mine:"),
        OfAddress("Failed to send ping: ", LogEventKind.FailedPing),
        OfAddress("Failed to send UDP ping: ", LogEventKind.FailedPing),
        OfAddress("compound ping and suspect message to ", LogEventKind.FailedPing),
        OfAddress("Failed to join ", LogEventKind.ConnectionTimeout),
        new("Failed to join ", LogEventKind.ConnectionTimeout) { Form = SubjectForm.Contact },
        OfAddress("Failed fallback TCP ping: ", LogEventKind.ConnectionTimeout),
        OfAddress("Failed TCP fallback ping: ", LogEventKind.ConnectionTimeout),
        OfAddress("Failed fallback ping: ", LogEventKind.ConnectionTimeout),
        new("Push/Pull with ", LogEventKind.ConnectionTimeout, " failed: "),
        .. KeyErrors.Select(text => OfAddress(text, LogEventKind.KeyMismatch)),
        OfAuthor("memberlist.health.score", LogEventKind.HealthScore),
        OfAuthor("handler queue full, dropping message", LogEventKind.QueueFull),
        OfAuthor("Serf agent starting", LogEventKind.Started),
        // The greetings of Consul and Nomad have no time, or are missing. Their servers begin with Raft.
        OfAuthor("raft: initial configuration: ", LogEventKind.Started),
        OfAuthor("raft: Initial configuration (", LogEventKind.Started),
        OfAuthor("\"initial configuration\"", LogEventKind.Started),
        OfAuthor("started state syncer", LogEventKind.Started),
        OfAuthor("Using memberlist cluster label and node name", LogEventKind.Started),
        OfAuthor("Starting Alertmanager", LogEventKind.Started),
        OfAuthor("requesting serf shutdown", LogEventKind.Stopped),
        OfAuthor("requesting shutdown", LogEventKind.Stopped),
        OfAuthor("leaving memberlist cluster", LogEventKind.Stopped),
    ];

    private static readonly SearchValues<string> AllTexts =
        SearchValues.Create([.. All.Select(phrase => phrase.Text).Distinct()], AnyCase);

    /// <summary>Finds the first known message of a line.</summary>
    /// <param name="line">The line of the log.</param>
    /// <param name="message">The message.</param>
    /// <returns>Whether the line contains a known message.</returns>
    public static bool TryFind(ReadOnlySpan<char> line, out LogMessage message)
    {
        for (var start = line.IndexOfAny(AllTexts); start >= 0; start = line.IndexOfAny(AllTexts))
        {
            line = line[start..];
            foreach (var phrase in All)
            {
                if (line.StartsWith(phrase.Text, AnyCase) && phrase.TryRead(line[phrase.Text.Length..], out message))
                {
                    return true;
                }
            }

            line = line[1..];
        }

        message = default;
        return false;
    }

    private static LogPhrase OfAddress(string text, LogEventKind kind) =>
        new(text, kind) { Form = SubjectForm.Address };

    private static LogPhrase OfAuthor(string text, LogEventKind kind) => new(text, kind) { Form = SubjectForm.Author };

    private bool TryRead(ReadOnlySpan<char> text, out LogMessage message)
    {
        var subject = Form switch
        {
            SubjectForm.Author => default,
            SubjectForm.Address => LogName.FindAddress(text),
            SubjectForm.Contact => LogName.WithoutPort(text),
            _ when After.Length == 0 => LogName.At(text),
            _ => text[..Math.Max(0, text.IndexOf(After, AnyCase))],
        };
        var kind = Kind == LogEventKind.ConnectionTimeout ? FindKindOfError(text) : Kind;
        message = new LogMessage
        {
            Kind = kind ?? Kind,
            Form = Form,
            Subject = subject,
            Number = Kind == LogEventKind.DeclaredFailed ? FindNumber(text, "reached (")
                : Kind == LogEventKind.HealthScore ? FindNumber(text, "': ") : null,
            Rest = Form == SubjectForm.Name ? text[subject.Length..] : text,
        };
        return kind is not null && (Form == SubjectForm.Author || subject.Length is > 0 and <= LogName.MaxLength);
    }

    // A ping fits into the buffer of a new connection, so its write times out only if the process itself is late.
    private LogEventKind? FindKindOfError(ReadOnlySpan<char> text) =>
        text.ContainsAny(AllKeyErrors) ? LogEventKind.KeyMismatch
        : text.Contains("refused", AnyCase) ? LogEventKind.ConnectionRefused
        : text.Contains("dial tcp", AnyCase) ? LogEventKind.ConnectionTimeout
        : Text.Contains("ping", AnyCase) && text.Contains("write tcp", AnyCase) && text.Contains("i/o timeout", AnyCase)
            ? LogEventKind.LateWrite
        : text.Contains("read tcp", AnyCase) || text.Contains("write tcp", AnyCase) ? LogEventKind.ConnectionSilent
        : null;

    private static byte? FindNumber(ReadOnlySpan<char> text, string before)
    {
        text = text.IndexOf(before, AnyCase) is >= 0 and var start ? text[(start + before.Length)..] : default;
        text = text.IndexOfAnyExceptInRange('0', '9') is >= 0 and var end ? text[..end] : text;
        return byte.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : null;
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

    /// <summary>The peer confirmations of a declared failure, or a health score; null if the line has none.</summary>
    public byte? Number { get; init; }

    /// <summary>The text after the name.</summary>
    public ReadOnlySpan<char> Rest { get; init; }
}
