using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Programs.Redis;

/// <summary>The file that a server reads. Source: main() in server.c, and libredis.sh in Bitnami's images.</summary>
internal sealed partial class RedisFiles : FileRules
{
    private static readonly string[] Bitnami =
    [
        "bitnami/redis", "bitnami/redis-cluster", "bitnami/valkey", "bitnami/valkey-cluster",
        "bitnamilegacy/redis", "bitnamilegacy/redis-cluster", "bitnamilegacy/valkey", "bitnamilegacy/valkey-cluster",
    ];

    public override IReadOnlyList<string> Images => ["redis", "valkey/valkey", .. Bitnami];

    public override string Advice => "Mount their file, and make its path the first argument of the server; with "
        + "sh -c, within the script. Bitnami's images read overrides.conf in their folder mounted-etc";

    public override string WorkingFolder => "/data";

    public override bool CanInclude => true;

    public override IReadOnlyList<string> Overrides => ["_OVERRIDES_FILE", "_CONF_DIR", "_CONF_FILE"];

    public override IReadOnlyList<string> Tools => ["redis-sentinel", "valkey-sentinel", "redis-cli", "valkey-cli"];

    public override List<string> Complete(string image, List<string> words) =>
        words is [] or [['-', ..], ..] ? ["redis-server", .. DefaultsOf(image).Take(1), .. words] : words;

    // With "-", the server reads its standard input.
    public override List<string>? PathsOf(string image, List<string> arguments)
    {
        var included = arguments.Where(word => word.Contains("--include", StringComparison.Ordinal) || word == "-");
        var further = IncludesOf(string.Join(' ', arguments).Replace("--", "\n", StringComparison.Ordinal)).ToList();
        return arguments switch
        {
            _ when arguments.Contains("--sentinel") || included.Count() > further.Count => null,
            [] or [['-', ..], ..] => further,
            [var file, ..] when file == DefaultsOf(image).FirstOrDefault() => [.. DefaultsOf(image), .. further],
            [var file, ..] => [file, .. further],
        };
    }

    // The scripts of all images but that of Redis append a variable such as REDIS_EXTRA_FLAGS.
    public override bool TakesVariables(string image) => image is not ("" or "redis");

    // Bitnami adds them in run.sh, its default command. Valkey appends them to the command, where sh -c drops them.
    public override bool PassesFlags(string image, List<string> words)
    {
        if (Bitnami.Contains(image))
        {
            return words is [] || Names("run.sh");
        }

        var hasShell = words.Exists(word => ShellCommand.NameOf(word) is "sh" or "bash");
        return TakesVariables(image) && (!hasShell || Names("docker-entrypoint.sh"));

        bool Names(string script) => words.Exists(word => word.Contains(script, StringComparison.Ordinal));
    }

    public override bool MayGetFlags(string image, List<string> arguments, bool hasUnseenVariables) =>
        RedisFormat.Instance.CommandLine.ValuesOf(arguments) is null
        || (hasUnseenVariables && TakesVariables(image));

    public override IEnumerable<string> IncludesOf(string text) =>
        Include().Matches(text).Select(found => found.Groups["path"].Value);

    // Cluster mode cannot be turned on after the start. A variable can stand for further flags.
    public override bool IsOutside(string image, List<string> arguments, List<string>? texts) =>
        arguments.Contains("--sentinel") || (texts is not null && !image.EndsWith("-cluster", StringComparison.Ordinal)
            && RedisFormat.Instance.CommandLine.ValuesOf(arguments) is not null
            && texts.Append(string.Join(' ', arguments)).SelectMany(text => ClusterMode().Matches(text))
                .All(mode => mode.Groups["off"].Success));

    // The last flag wins, or else the last line. The place of an included file among the lines is not known.
    public override string? FindClusterOff(List<string> arguments, List<string> texts)
    {
        if (RedisSyntax.HasPrimary(string.Join('\n', texts.Append(string.Join(' ', arguments)))))
        {
            return RedisSyntax.PrimaryError;
        }

        var flags = ClusterMode().Matches(string.Join(' ', arguments));
        var lines = texts.SelectMany(text => ClusterMode().Matches(text));
        var hasInclude = texts.SelectMany(IncludesOf).Any();
        var lastLines = hasInclude ? lines : lines.TakeLast(1);
        var deciding = flags.Count > 0 ? flags.TakeLast(1) : lastLines;
        return deciding.Any(mode => mode.Groups["off"].Success)
            ? "cluster-enabled no can override cluster-enabled yes, and the server is then no node of a cluster" : null;
    }

    // Bitnami's scripts make the first file from the others.
    public override List<string> DefaultsOf(string image)
    {
        var name = image.Split('/')[^1].Split('-')[0];
        string[] files =
        [
            $"etc/{name}", $"etc/{name}-default", $"etc.default/{name}", $"mounted-etc/{name}", "mounted-etc/overrides",
        ];
        return Bitnami.Contains(image) ? [.. files.Select(file => $"/opt/bitnami/{name}/{file}.conf")] : [];
    }

    [GeneratedRegex("""^[ \t]*include[ \t]+["']?(?<path>[^\s"']+)""",
        RegexOptions.NonBacktracking | RegexOptions.IgnoreCase | RegexOptions.Multiline)]
    private static partial Regex Include();

    [GeneratedRegex("""(?:^[ \t]*|--)cluster-enabled(?<off>[ \t"']+no\b)?""",
        RegexOptions.NonBacktracking | RegexOptions.IgnoreCase | RegexOptions.Multiline)]
    private static partial Regex ClusterMode();
}
