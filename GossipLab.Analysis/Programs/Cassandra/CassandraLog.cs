using System.Globalization;
using GossipLab.Analysis.Diagnosis;
using GossipLab.Core.Membership;
using static GossipLab.Analysis.Diagnosis.LogPhrase;

namespace GossipLab.Analysis.Programs.Cassandra;

/// <summary>The lines about gossip of Cassandra 2 to 5, and those of ScyllaDB that are the same.</summary>
internal static class CassandraLog
{
    private const string Source = "Cassandra";
    private const bool Harmless = true;
    private const bool ActOnIt = false;

    public static LogVocabulary Format { get; } = new()
    {
        Programs =
        [
            new("Cassandra", MembershipOptions.Lan, ["Gossiper.java", "FailureDetector.java", "] gossip - "])
            {
                ReportsProbes = false,
                IsTunable = false,
                FailedWord = "marked DOWN",
                Advice = new Dictionary<FaultKind, string>
                {
                    [FaultKind.FrozenProcess] = "Look at this time for lines of GCInspector, for swapping, and for a "
                        + "paused machine. \"Tune\" finds the phi_convict_threshold that survives such a pause.",
                },
            },
        ],
        Phrases =
        [
            new(" is now DOWN", LogEventKind.Failed) { Read = ReadAddressBefore },
            new(" is now UP", LogEventKind.Joined) { Read = ReadAddressBefore },
            new(" state jump to shutdown", LogEventKind.Left) { Read = ReadAddressBefore },
            OfAuthor("due to local pause of ", LogEventKind.Paused) with { Read = ReadPause },
            OfAuthor("Cassandra version: ", LogEventKind.Started),
            OfAuthor("Announcing shutdown", LogEventKind.Stopped),
            OfAuthor("Starting Messaging Service on ", LogEventKind.Identified) with { Read = ReadOwnAddress },
        ],
        Messages = Messages,
    };

    private static MessageNote[] Messages =>
    [
        new(Source, "InetAddress <address> is now DOWN", ActOnIt,
            "This node has heard nothing new of that one for about 18 s, or that one has announced its shutdown. Each "
            + "node decides for itself."),
        new(Source, "InetAddress <address> is now UP", Harmless,
            "That node answers again. The line often appears twice."),
        new(Source, "Not marking nodes down due to local pause of <nanoseconds>", ActOnIt,
            "This process stood still for that long, so it does not blame the others. Soon after a start the line is "
            + "harmless: it then counts the time of the start."),
    ];

    // "InetAddress /10.0.0.1:7000" or "Node name/10.0.0.1". Other programs use the same words with other subjects.
    private static LogMessage ReadAddressBefore(
        LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after)
    {
        var space = Math.Max(0, before.LastIndexOf(' '));
        var isOfNode = before[..space].EndsWith("InetAddress") || before[..space].EndsWith("- Node");
        return message with { Subject = isOfNode ? HostOf(before[(space + 1)..]) : default };
    }

    private static LogMessage ReadOwnAddress(LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after) =>
        message with { OwnName = LogAddress.At(after).Contains('/') ? HostOf(LogAddress.At(after)) : default };

    // Cassandra writes nanoseconds, and ScyllaDB milliseconds.
    private static LogMessage ReadPause(LogMessage message, ReadOnlySpan<char> before, ReadOnlySpan<char> after)
    {
        var digits = after.IndexOfAnyExceptInRange('0', '9') is >= 0 and var end ? after[..end] : after;
        var perSecond = after.Contains("(milliseconds)", StringComparison.Ordinal) ? 1e3 : 1e9;
        return double.TryParse(digits, CultureInfo.InvariantCulture, out var pause)
            ? message with { Number = byte.CreateSaturating(Math.Round(pause / perSecond)) } : message;
    }

    private static ReadOnlySpan<char> HostOf(ReadOnlySpan<char> address) =>
        LogAddress.HostOf(address[(address.IndexOf('/') + 1)..]);
}
