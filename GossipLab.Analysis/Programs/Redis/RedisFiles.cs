using GossipLab.Analysis.Configuration.Formats;

namespace GossipLab.Analysis.Programs.Redis;

/// <summary>The file that a server reads. Source: main() in server.c, and libredis.sh in Bitnami's images.</summary>
internal sealed class RedisFiles : FileRules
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

    public override string Include => "include ";

    public override IReadOnlyList<string> Overrides => ["--include", "_OVERRIDES_FILE", "_CONF_DIR", "_CONF_FILE"];

    public override List<string> Complete(string image, List<string> words) =>
        words is [] ? ["redis-server", .. FilesOf(image).Take(1)] : words;

    // With "-", the server reads its standard input.
    public override List<string>? PathsOf(string image, List<string> arguments) => arguments switch
    {
        _ when arguments.Contains("--sentinel") || arguments.Contains("-") => null,
        [] or [['-', ..], ..] => [],
        [var file, ..] => file == FilesOf(image).FirstOrDefault() ? FilesOf(image) : [file],
    };

    // Bitnami's scripts make the first file from the others.
    private static List<string> FilesOf(string image)
    {
        var name = image.Split('/')[^1].Split('-')[0];
        string[] files =
        [
            $"etc/{name}", $"etc/{name}-default", $"etc.default/{name}", $"mounted-etc/{name}", "mounted-etc/overrides",
        ];
        return Bitnami.Contains(image) ? [.. files.Select(file => $"/opt/bitnami/{name}/{file}.conf")] : [];
    }
}
