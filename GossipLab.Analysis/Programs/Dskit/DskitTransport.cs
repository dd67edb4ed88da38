using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;

namespace GossipLab.Analysis.Programs.Dskit;

/// <summary>
/// The durations of dskit that are not simulated. It opens a connection for each packet, and drops the packet after a
/// timeout. Source: kv/memberlist/tcp_transport.go.
/// </summary>
internal static partial class DskitTransport
{
    private const string FlagPrefix = "memberlist.";
    private const string StreamTimeout = "stream_timeout";

    private static readonly string[] Timeouts = ["packet_dial_timeout", "packet_write_timeout", StreamTimeout];

    private static readonly string[] Durations =
    [
        .. Timeouts, "acquire_writer_timeout", "notify_interval", "min_join_backoff", "max_join_backoff",
        "rejoin_interval", "left_ingesters_timeout", "obsolete_entries_timeout", "leave_timeout",
        "broadcast_timeout_for_local_updates_on_shutdown",
    ];

    /// <summary>Adds an error for each of these durations that is a number without a unit.</summary>
    /// <remarks>Version 2 of go-yaml takes it as nanoseconds. Version 3 and Go's flags refuse it (decode.go).</remarks>
    public static void CheckUnits(SettingReading reading)
    {
        var entries = reading.Section?.Settings ?? reading.Root.Entries.Where(IsFlag);
        foreach (var entry in entries.Where(entry => Durations.Contains(NameOf(entry.Key))))
        {
            if (Number().IsMatch(entry.Value)
                && !EntryValue.TryReadDuration(entry, reading.Syntax, allowsNumbers: !IsFlag(entry), out _, out _))
            {
                reading.AddNote(entry, ConfigurationNoteKind.Error, "needs a unit, as in 5s. Without one, the program "
                    + "counts nanoseconds or does not start");
            }
        }
    }

    /// <summary>Returns the timeouts of connections in a whole text, whether in files or in flags.</summary>
    public static IEnumerable<TransportTimeout> TimeoutsIn(EmbeddedText whole)
    {
        var plain = CommentMask.Apply(whole.Text);
        var keys = Pair().Matches(plain).Select(pair =>
            new ConfigurationEntry(pair.Groups["key"].Value, pair.Index) { Value = pair.Groups["value"].Value });

        // The duration 0 turns the timeouts of packets off.
        return
            from entry in keys.Concat(FlagReader.Read(plain).Entries.Where(IsFlag))
            where Timeouts.Contains(NameOf(entry.Key)) && entry.Value is not ("null" or "~")
            let duration = DurationOf(entry.Value)
            where duration != TimeSpan.Zero || NameOf(entry.Key) == StreamTimeout
            select new TransportTimeout(whole.PlaceOf(entry.KeyAt).Line, entry.Key, duration);
    }

    private static TimeSpan? DurationOf(string value)
    {
        var withUnit = Number().IsMatch(value) ? $"{value}ns" : value;
        return GoDuration.TryParse(withUnit, out var span) ? span : null;
    }

    private static bool IsFlag(ConfigurationEntry entry) => entry.Key.StartsWith(FlagPrefix, StringComparison.Ordinal);

    private static string NameOf(string key) => key.Replace(FlagPrefix, "", StringComparison.Ordinal).Replace('-', '_');

    [GeneratedRegex(@"^[+-]?[0-9][0-9_.]*$", RegexOptions.NonBacktracking)]
    private static partial Regex Number();

    [GeneratedRegex("""(?<key>\w[\w.-]*timeout)["']?:[ \t]*["']?(?<value>[^\s"',}\\]+)""",
        RegexOptions.NonBacktracking)]
    private static partial Regex Pair();
}
