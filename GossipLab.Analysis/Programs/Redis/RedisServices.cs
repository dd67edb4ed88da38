using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;

namespace GossipLab.Analysis.Programs.Redis;

/// <summary>The services of a compose file that run an image of Redis or Valkey as it is, without a command.</summary>
internal static partial class RedisServices
{
    // A cluster needs three primaries. Beside fewer nodes, a further server can be meant as the missing one.
    private const int MinNodes = 3;

    /// <summary>Returns the services with Bitnami's image for a cluster, or the whole text if it has aliases.</summary>
    /// <param name="text">Any text.</param>
    /// <param name="root">Its structure.</param>
    public static List<EmbeddedText> NodesOfBitnami(EmbeddedText text, ConfigurationEntry root) =>
        text.IsWhole && root.Named("services").Any()
            ? [.. MemberParts.Services(text, root, out _).DefaultIfEmpty(text).Where(IsNodeOfBitnami)] : [];

    /// <summary>Says why such a node may not have the default timeout; null if nothing can give it another.</summary>
    /// <param name="members">The configurations of one text; at least one.</param>
    public static string? FindDoubt(IReadOnlyList<FoundConfiguration> members)
    {
        // A compose file with aliases is checked once they are resolved.
        var nodes = members.Where(member => member.Syntax == ConfigurationSyntax.Code && IsNodeOfBitnami(member.Text));
        var open = nodes.FirstOrDefault(node => Source().IsMatch(CommentMask.Apply(node.Text.Text)));
        return open is null || ComposeAliases.AreResolved(open.Text.Whole) ? null
            : $"The text has no timeout, but {open.Label} can get one from a file, a command or a variable: check that "
                + "file, or the reply to CONFIG GET.";
    }

    /// <summary>Returns the services that have the image of a node and no command, and may be meant as nodes.</summary>
    /// <param name="members">The configurations of one text; at least one.</param>
    public static IEnumerable<EmbeddedText> FindWithoutCommand(IReadOnlyList<FoundConfiguration> members)
    {
        var services = MemberParts.FindWithoutCommand(members).ToList();
        if (members.Count < MinNodes)
        {
            return services;
        }

        var named = NamedMembers.Among(services, members[0]).ToHashSet();
        return services.Where(service => named.Contains(service) || !IsStandalone(CommentMask.Apply(service.Text)));
    }

    /// <summary>Returns whether a text runs Valkey, and all of its images are the official one of Redis.</summary>
    public static bool CallsValkeyInImageOfRedis(string plain) => ValkeyCommand().IsMatch(plain)
        && AnyImage().Matches(plain) is [_, ..] images && images.All(image => image.Groups["redis"].Success);

    /// <summary>Returns whether a text has a variable with flags, and an image that is not known to read it.</summary>
    /// <remarks>Source: the files run.sh in bitnami/containers, and its pull requests 78628 and 80655.</remarks>
    public static bool HasImageWithoutFlags(string plain) =>
        OldBitnamiImage().IsMatch(plain) && FlagsInVariable().IsMatch(plain);

    /// <summary>Returns a variable with flags that neither the text nor its own image uses; or null.</summary>
    public static string? FindIgnoredVariable(string plain)
    {
        var services = MemberParts.Services(plain).Select(service => service.Text).Where(text => Image().IsMatch(text));
        var parts = ComposeAliases.AreResolved(plain) ? [plain] : services.DefaultIfEmpty(plain);
        return parts.SelectMany(part => NamesIn(FlagsInVariable(), part)
                .Where(name => NamesIn(Image(), part).Any(image => Ignores(image, name))))
            .Except(NamesIn(VariableInUse(), plain)).FirstOrDefault();

        static IEnumerable<string> NamesIn(Regex pattern, string text) =>
            pattern.Matches(text).Select(found => found.Groups["name"].Value);

        static bool Ignores(string image, string name) => image.Replace("legacy/", "/") switch
        {
            "redis" or "library/redis" => true,
            "valkey/valkey" or "bitnami/valkey" or "bitnami/valkey-cluster" => name != "VALKEY_EXTRA_FLAGS",
            "bitnami/redis" or "bitnami/redis-cluster" => name != "REDIS_EXTRA_FLAGS",
            _ => false,
        };
    }

    /// <summary>Returns whether a text has one image, and one variable with flags that set the timeout.</summary>
    public static bool HasOneVariable(string plain) => Image().Count(plain) == 1 && FlagsInVariable().Count(plain) == 1;

    // Without arguments, the official images read no file, so the server is not in cluster mode.
    private static bool IsStandalone(string service) => OfficialImage().IsMatch(service) && !Source().IsMatch(service);

    private static bool IsNodeOfBitnami(EmbeddedText service) =>
        BitnamiImage().IsMatch(CommentMask.Apply(service.Text));

    [GeneratedRegex("""\bimage: *["']?(?:docker\.io/)?(?:(?:library/)?redis|valkey/valkey)(?:[:@\s"',]|$)""",
        RegexOptions.NonBacktracking)]
    private static partial Regex OfficialImage();

    [GeneratedRegex("""\bimage: *["']?(?:docker\.io/)?bitnami(?:legacy)?/(?:redis|valkey)-cluster(?:[:@\s"',]|$)""",
        RegexOptions.NonBacktracking)]
    private static partial Regex BitnamiImage();

    [GeneratedRegex(@"bitnami(?:legacy)?/(?:redis-cluster:(?:[56]|7\.[02]|7\.4\.[0-2])"
        + @"|valkey-cluster:(?:7|8\.0|8\.1\.[01]))\b", RegexOptions.NonBacktracking)]
    private static partial Regex OldBitnamiImage();

    // All that can give a server settings: keys of a service, variables, mounted files, and a template.
    [GeneratedRegex(@"\b(?:command|entrypoint|env_file|build|extends|configs|volumes_from)[""']?:"
        + @"|_(?:FLAGS|ARGS|OVERRIDES_FILE|CONF_DIR|CONF_FILE|NODE_TIMEOUT|CLUSTER_ENABLED)\b"
        + @"|\.(?:conf|sh)\b|/opt/bitnami|/etc/(?:redis|valkey)|/usr/local|\{[{%]", RegexOptions.NonBacktracking)]
    private static partial Regex Source();

    [GeneratedRegex("""image: *["']?(?:docker\.io/)?(?<name>[\w./-]+)""", RegexOptions.NonBacktracking)]
    private static partial Regex Image();

    // The value is in the same line, in a block text, or under the key that Kubernetes has for it.
    [GeneratedRegex(@"\b(?<name>[A-Z][A-Z_]+)[""']?(=|:|\s+value:)[\s""'>|]*-?\s*(--.*\s+)*(--.*)?--"
        + "cluster-node-timeout",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex FlagsInVariable();

    [GeneratedRegex(@"\$[{(]?(?<name>\w+)", RegexOptions.NonBacktracking)]
    private static partial Regex VariableInUse();

    [GeneratedRegex(@"command:[\s\[""'-]*valkey-server\b", RegexOptions.NonBacktracking)]
    private static partial Regex ValkeyCommand();

    [GeneratedRegex(@"\bimage:([ ""']*(?<redis>redis)([:@\s""']|$))?",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex AnyImage();
}
