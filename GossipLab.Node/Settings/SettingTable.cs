using System.Globalization;
using System.Net;
using System.Text.Json;
using GossipLab.Core.Dissemination;
using GossipLab.Core.Hosting;
using GossipLab.Core.Nodes;
using GossipLab.Core.Settings;
using GossipLab.Core.Values;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Node.Settings;

/// <summary>Table of all settings of the node program.</summary>
public static class SettingTable
{
    private const int SerfPort = 7946;
    private const int MinSecret = 16;
    private const int MaxSecretLength = 4096;
    private const int MaxTokens = 16;
    private const int MaxVoters = 15;
    private const int MaxAllowedHosts = 32;

    private static readonly TimeSpan MinInterval = TimeSpan.FromMilliseconds(10);
    private static readonly TimeSpan MaxInterval = TimeSpan.FromHours(1);

    /// <summary>All settings, in the order of the help text.</summary>
    public static IReadOnlyList<Setting> All { get; } =
    [
        new("name", "1 to 128 letters of A-Z a-z 0-9 - _ . : @", "unique name of the node (host-port)",
            static (to, text) => AddressBook.IsName(text) ? to with { Name = text } : null),
        new("bind", "loopback, any, or an IP address", "address to listen on (loopback)", Bind),
        new("port", "1 to 65535", "port to listen on (8080)",
            static (to, text) => Number(text, 1, 65535) is { } port ? to with { Port = (int)port } : null),
        new("advertise", "a host, or host:port", "address at which other nodes reach this node (detected)",
            static (to, text) => OwnAddress.TryComplete(text, to.Port) is null ? null : to with { Advertise = text })
        {
            ArticleVariable = "ADVERTISE_ADDR",
        },
        new("join", "up to 16 of host or host:port, separated by commas",
            "members to contact for joining the cluster, and again whenever they are missing",
            static (to, text) => Contacts(to.Join, text, NodeSettings.DefaultPort) is { } all
                ? to with { Join = all } : null)
        {
            ArticleVariable = "CLUSTER_ADDR",
            Clear = static to => to with { Join = [] },
        },
        new("voters", "up to 15 different names of nodes, separated by commas",
            "nodes of which a majority must store each set, the same at all nodes; requires --data (none)", Voters)
        {
            Clear = static to => to with { Voters = [] },
        },
        new("serf", "up to 16 of host or host:port, separated by commas",
            "members of a Serf cluster that receives the value as events and can set it (none)",
            static (to, text) => Contacts(to.Serf, text, SerfPort) is { } all ? to with { Serf = all } : null)
        {
            Clear = static to => to with { Serf = [] },
        },
        new("serf-key-file", "a file with 16, 24 or 32 bytes in Base64", "encryption key of the Serf cluster (none)",
            static (to, text) => SecretIn(text) is { } key && EncryptionKey.TryParse(key, out _)
                ? to with { SerfKey = key } : null),
        new("preset", "usual, article or fast", "preset for the protocol settings (usual)",
            static (to, text) => Word<NodePreset>(text) is { } preset ? to with { Preset = preset } : null),
        new("value", "a whole number from -2^63 to 2^63-1", "initial value (42)",
            static (to, text) => Number(text, long.MinValue, long.MaxValue) is { } value
                ? to with { Value = value } : null),
        new("interval", "10ms to 1h", "time between two gossip rounds (2s)",
            static (to, text) => Duration(text) is { } span && span >= MinInterval && span <= MaxInterval
                ? to with { Interval = span } : null),
        new("fanout", "1 to 16", "number of other nodes to contact per round (2)",
            static (to, text) => Number(text, 1, DisseminationOptions.MaxFanOut) is { } fanOut
                ? to with { FanOut = (int)fanOut } : null),
        new("tie-break", "highest-writer, keep-mine or highest-value",
            "rule for two values with the same generation (highest-writer)",
            static (to, text) => Word<TieBreak>(text) is { } tie and not (TieBreak.KeepBoth or TieBreak.Sum)
                ? to with { TieBreak = tie } : null),
        new("membership", "lan, wan or local", "preset of memberlist for the failure detector (lan)",
            static (to, text) => Word<MembershipPreset>(text) is { } preset ? to with { Membership = preset } : null),
        new("set", "setting=value, separated by commas, with names and values of docs/reference/SCENARIOS.md",
            "other protocol settings, for example membership.probeTimeoutMs=200 (none)", Change)
        {
            Clear = static to => to with { Changes = [] },
        },
        new("data", "a folder", "folder for value, incarnation and members, so that they survive a crash (none)",
            static (to, text) => text.Length > 0 && text.IndexOfAny(Path.GetInvalidPathChars()) < 0
                ? to with { DataFolder = text } : null),
        new("secret-file", "a file of 16 to 4096 bytes", "shared secret that authenticates nodes (none)",
            static (to, text) => SecretIn(text) is { } secret ? to with { Secret = secret } : null),
        new("previous-secret-file", "a file of 16 to 4096 bytes",
            "the previous secret, still accepted while --secret-file replaces it (none)",
            static (to, text) => SecretIn(text) is { } secret ? to with { PreviousSecret = secret } : null),
        new("token-file", "a file of 1 to 16 lines of at least 16 characters, 4096 bytes in total",
            "tokens for clients that set the value if there is a secret, one per line (none)",
            static (to, text) =>
                SecretIn(text)?.Split('\n', StringSplitOptions.TrimEntries) is { Length: <= MaxTokens } all
                && all.All(token => token.Length >= MinSecret) ? to with { Tokens = all } : null),
        new("allowed-hosts", "up to 32 of name, *.name or *, separated by commas",
            "additional host names for this node; others are rejected to block pages of other sites", AllowedHosts)
        {
            Clear = static to => to with { AllowedHosts = [] },
        },
        new("accept-version-1", "on or off", "communicate with nodes of version 1 during an upgrade (off)",
            static (to, text) => Switch(text) is { } on ? to with { AcceptsVersion1 = on } : null)
        {
            IsSwitch = true,
        },
        new("api", "both, article or v1", "available HTTP routes (both)",
            static (to, text) => Word<ApiKind>(text) is { } api ? to with { Api = api } : null),
        new("faults", "on or off", "let programs that know the secret inject message faults (off)",
            static (to, text) => Switch(text) is { } on ? to with { AllowsFaults = on } : null)
        {
            IsSwitch = true,
        },
        new("end-with-input", "on or off", "stop when the standard input ends (off)",
            static (to, text) => Switch(text) is { } on ? to with { EndsWithInput = on } : null)
        {
            IsSwitch = true,
        },
        new("log", "text, json or off", "format of the log (text)",
            static (to, text) => Word<LogFormat>(text) is { } format ? to with { Log = format } : null),
    ];

    /// <summary>Returns the setting with a flag name; null if there is none.</summary>
    /// <param name="name">Flag name without dashes.</param>
    public static Setting? Find(string name) => All.FirstOrDefault(setting => setting.Name == name);

    private static NodeSettings? Bind(NodeSettings to, string text) => text switch
    {
        "loopback" => to with { Bind = IPAddress.Loopback },
        "any" => to with { Bind = IPAddress.Any },
        _ when IPAddress.TryParse(text, out var address) => to with { Bind = address },
        _ => null,
    };

    private static string[]? Contacts(IReadOnlyList<string> known, string text, int defaultPort)
    {
        var added = text.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Select(one => OwnAddress.TryComplete(one, defaultPort)).ToArray();
        string[] all = [.. known, .. added.OfType<string>()];
        return added.Contains(null) || all.Length > NodeHostOptions.MaxContacts ? null : all;
    }

    private static NodeSettings? Voters(NodeSettings to, string text)
    {
        string[] all = [.. to.Voters, .. text.Split(',', StringSplitOptions.TrimEntries)];
        return all.Length <= MaxVoters && all.Distinct().Count(name => AddressBook.IsName(name)) == all.Length
            ? to with { Voters = all } : null;
    }

    private static NodeSettings? Change(NodeSettings to, string text)
    {
        foreach (var change in text.Split(',', StringSplitOptions.TrimEntries))
        {
            var (path, value) = change.Split('=', 2) is [var left, var right] ? (left, right) : (change, "");
            if (GossipNodeSettings.All.FirstOrDefault(setting => setting.Path == path) is not { } setting
                || SettingText.Read(setting, to.Protocol, value) is null)
            {
                return null;
            }

            to = to with { Changes = [.. to.Changes.Where(one => one.Setting != setting), (setting, value)] };
        }

        return to;
    }

    private static NodeSettings? AllowedHosts(NodeSettings to, string text)
    {
        string[] all =
        [
            .. to.AllowedHosts,
            .. text.Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries),
        ];
        return all.Length <= MaxAllowedHosts && all.All(host => host == "*" || Uri.CheckHostName(
            host.StartsWith("*.", StringComparison.Ordinal) ? host[2..] : host) == UriHostNameType.Dns)
                ? to with { AllowedHosts = all } : null;
    }

    private static string? SecretIn(string path)
    {
        try
        {
            var file = new FileInfo(path);
            if (!file.Exists || file.Length is < MinSecret or > MaxSecretLength)
            {
                return null;
            }

            var secret = File.ReadAllText(path).Trim();
            return secret.Length < MinSecret ? null : secret;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return null;
        }
    }

    private static long? Number(string text, long least, long most) =>
        long.TryParse(text, NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var number)
        && number >= least && number <= most ? number : null;

    private static bool? Switch(string text) => text switch
    {
        "on" or "true" => true,
        "off" or "false" => false,
        _ => null,
    };

    private static T? Word<T>(string text)
        where T : struct, Enum
    {
        foreach (var value in Enum.GetValues<T>())
        {
            if (NameOf(value) == text)
            {
                return value;
            }
        }

        return null;
    }

    /// <summary>Returns an enum value as written in settings, for example highest-writer for HighestWriter.</summary>
    /// <param name="value">The enum value.</param>
    public static string NameOf<T>(T value)
        where T : struct, Enum => JsonNamingPolicy.KebabCaseLower.ConvertName(value.ToString());

    private static TimeSpan? Duration(string text)
    {
        var digits = text.TrimEnd('m', 's', 'h');
        double? unit = text[digits.Length..] switch
        {
            "ms" => 1,
            "s" => 1_000,
            "m" => 60_000,
            "h" => 3_600_000,
            _ => null,
        };
        return unit is { } milliseconds
            && double.TryParse(digits, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var number)
            && number * milliseconds < MaxInterval.TotalMilliseconds * 2
                ? TimeSpan.FromMilliseconds(number * milliseconds) : null;
    }
}

/// <summary>A setting of the node program: its name, allowed values, description and effect.</summary>
/// <param name="Name">Name of the command-line flag, without dashes.</param>
/// <param name="Range">Description of the allowed values.</param>
/// <param name="Meaning">Description of the purpose, with the default.</param>
/// <param name="Apply">Returns the settings with a new value; null if the value is invalid.</param>
public sealed record Setting(
    string Name, string Range, string Meaning, Func<NodeSettings, string, NodeSettings?> Apply)
{
    /// <summary>Alternative environment variable that the article's program uses.</summary>
    public string? ArticleVariable { get; init; }

    /// <summary>Whether the flag without a value means "on".</summary>
    public bool IsSwitch { get; init; }

    /// <summary>Clears a list before a later source sets it again; null if the setting is not a list.</summary>
    public Func<NodeSettings, NodeSettings>? Clear { get; init; }

    /// <summary>Name of the command-line flag, with dashes.</summary>
    public string Flag => $"--{Name}";

    /// <summary>Name of the environment variable.</summary>
    public string Variable => $"GOSSIPLAB_{Name.ToUpperInvariant().Replace('-', '_')}";
}
