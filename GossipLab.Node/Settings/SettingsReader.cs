using System.CommandLine.Parsing;
using System.Net;
using System.Text.Json;
using GossipLab.Core.Primitives;

namespace GossipLab.Node.Settings;

/// <summary>Result of reading the settings: the settings or an error.</summary>
/// <param name="Settings">The settings; null if there is an error.</param>
/// <param name="Error">One line with the setting, its value and the allowed values; null if there is no error.</param>
public sealed record SettingsReading(NodeSettings? Settings, string? Error);

/// <summary>
/// Reads settings from a file, the environment and flags; later sources override earlier ones. The file is
/// <c>appsettings.json</c> with an object "Node" whose keys are the flag names.
/// </summary>
public static class SettingsReader
{
    private const string Section = "Node";

    /// <summary>Reads the settings from all sources.</summary>
    /// <param name="flags">Command-line flags.</param>
    /// <param name="variable">Returns the value of an environment variable.</param>
    /// <param name="file">Text of the settings file; null if there is none.</param>
    public static SettingsReading Read(
        IReadOnlyList<string> flags, Func<string, string?> variable, string? file)
    {
        var settings = new NodeSettings();
        foreach (var read in new[] { () => FromFile(file), () => FromEnvironment(variable), () => FromFlags(flags) })
        {
            var (found, error) = read();
            if (error is not null)
            {
                return new SettingsReading(null, error);
            }

            // A list in a later source replaces the earlier list.
            foreach (var clear in found.Select(one => one.Setting.Clear).OfType<Func<NodeSettings, NodeSettings>>())
            {
                settings = clear(settings);
            }

            foreach (var one in found.OrderBy(one => IndexOf(one.Setting)))
            {
                NodeSettings? applied = null;
                _ = ParserGuard.FindError(() => applied = one.Setting.Apply(settings, one.Text));
                if (applied is null)
                {
                    return new SettingsReading(
                        null, $"{one.Source}: \"{Shown(one.Text)}\" is invalid; must be {one.Setting.Range}");
                }

                settings = applied;
            }
        }

        return new SettingsReading(settings, ErrorBetween(settings));
    }

    private static string? ErrorBetween(NodeSettings settings) => settings switch
    {
        { AllowsFaults: true, Secret: null } => "--faults: \"on\" requires a secret (--secret-file)",
        { PreviousSecret: not null, Secret: null } =>
            "--previous-secret-file: the new secret is missing (--secret-file)",
        { Tokens.Count: > 0, Secret: null } =>
            "--token-file: a secret is missing (--secret-file); without it, anyone can set the value",
        { Serf.Count: > 0, Secret: not null, SerfKey: null } =>
            "--serf: a key is missing (--serf-key-file); without it, anyone can set the value without the secret",
        _ when IPAddress.IsLoopback(settings.Listens) && settings.Serf.FirstOrDefault(IsElsewhere) is { } contact =>
            $"--serf: {contact} cannot reach this node, which listens on the loopback interface only (--bind)",
        _ => ErrorOfChanges(settings) ?? ErrorOfVoters(settings),
    };

    private static string? ErrorOfChanges(NodeSettings settings)
    {
        foreach (var (setting, _) in settings.Changes)
        {
            if (ProtocolSettings.FindRefusal(setting) is { } reason)
            {
                return $"--set: {setting.Path} is only for simulations: {reason}";
            }
        }

        return settings.Protocol.Membership.Errors() is [var error, ..]
            ? $"--set: {error.Name}: {error.Value} is not in {error.Allowed}" : null;
    }

    private static string? ErrorOfVoters(NodeSettings settings) => settings switch
    {
        { Voters: [], Protocol.Value.NeedsMajority: true } =>
            "--set: value.needsMajority requires the names of all nodes that count, for example --voters n1,n2,n3",
        { Voters: [] } => null,
        { Protocol.Value.NeedsMajority: false } => "--voters: cannot be used with value.needsMajority=false",
        _ when !settings.Voters.Contains(settings.NameOrDefault) =>
            $"--voters: must contain the name of this node, \"{settings.NameOrDefault}\" (--name)",
        { DataFolder: null } => "--voters: a folder is missing (--data); without it, a restart loses stored sets",
        _ => null,
    };

    private static bool IsElsewhere(string contact) => !contact.StartsWith("localhost:", StringComparison.Ordinal)
        && !(IPEndPoint.TryParse(contact, out var address) && IPAddress.IsLoopback(address.Address));

    // The port must be applied before the addresses that use it.
    private static int IndexOf(Setting setting) => SettingTable.All.TakeWhile(one => one != setting).Count();

    private static (IReadOnlyList<Given> Found, string? Error) FromFile(string? file)
    {
        if (file is null)
        {
            return ([], null);
        }

        (IReadOnlyList<Given> Found, string? Error) read = ([], null);
        var error = ParserGuard.FindError(() =>
        {
            using var json = JsonDocument.Parse(file, new JsonDocumentOptions
            {
                CommentHandling = JsonCommentHandling.Skip,
                AllowTrailingCommas = true,
            });
            read = json.RootElement.TryGetProperty(Section, out var node) && node.ValueKind == JsonValueKind.Object
                ? FromObject(node) : ([], null);
        });
        return error is null ? read : ([], $"appsettings.json: {error}");
    }

    private static (IReadOnlyList<Given> Found, string? Error) FromObject(JsonElement node)
    {
        var found = new List<Given>();
        foreach (var property in node.EnumerateObject())
        {
            var source = $"appsettings.json, {Section}.{property.Name}";
            if (SettingTable.Find(property.Name) is not { } setting)
            {
                return ([], $"{source}: unknown setting; --help lists all settings");
            }

            found.AddRange(property.Value.ValueKind == JsonValueKind.Array
                ? property.Value.EnumerateArray().Select(one => new Given(setting, one.ToString(), source))
                : [new Given(setting, TextOf(property.Value), source)]);
        }

        return (found, null);
    }

    private static string TextOf(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.True => "on",
        JsonValueKind.False => "off",
        _ => value.ToString(),
    };

    private static (IReadOnlyList<Given> Found, string? Error) FromEnvironment(Func<string, string?> variable)
    {
        var found = from setting in SettingTable.All
                    from name in new[] { setting.ArticleVariable, setting.Variable }
                    where name is not null && !string.IsNullOrEmpty(variable(name))
                    group new Given(setting, variable(name)!, name) by setting into same
                    select same.Last();
        return ([.. found], null);
    }

    private static (IReadOnlyList<Given> Found, string? Error) FromFlags(IReadOnlyList<string> flags)
    {
        var parsed = NodeCommand.Parse(flags);

        // The parser takes an unknown flag as the value of the option before it.
        var unknown = parsed.Tokens.Where(token => token.Type != TokenType.Option).Select(token => token.Value)
            .Where(text => text.StartsWith("--", StringComparison.Ordinal)).Concat(parsed.UnmatchedTokens);
        if (unknown.FirstOrDefault() is { } flag)
        {
            // The text after "=" can be a secret.
            return ([], $"\"{Shown(flag.Split('=')[0])}\" is not a setting; --help lists all settings");
        }

        var found = new List<Given>();
        foreach (var setting in SettingTable.All)
        {
            if (parsed.GetResult(setting.Flag) is not OptionResult option)
            {
                continue;
            }

            // The parser drops an empty value, but "--faults=" must not mean "on".
            var isEmpty = flags.Contains($"{setting.Flag}=");
            var isOn = setting.IsSwitch && option.Tokens.Count == 0;
            if (isEmpty || (!isOn && option.Tokens.Count < option.IdentifierTokenCount))
            {
                return ([], $"{setting.Flag}: a value is missing; must be {setting.Range}");
            }

            found.AddRange(option.Tokens.Select(token => token.Value).DefaultIfEmpty("on")
                .Select(text => new Given(setting, text, setting.Flag)));
        }

        return (found, null);
    }

    private static string Shown(string text) => text.Length <= 80 ? text : text[..80] + "…";

    private sealed record Given(Setting Setting, string Text, string Source);
}
