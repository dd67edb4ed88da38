using System.Globalization;
using System.Text.RegularExpressions;

namespace GossipLab.Analysis.Programs.Redis;

/// <summary>What a text without comments shows about its servers: whether they are a cluster, with replicas.</summary>
internal static partial class RedisTopology
{
    /// <summary>Returns whether the text leaves the cluster off. The last line of a file wins.</summary>
    public static bool IsTurnedOff(string text) => (ClusterOff().IsMatch(text) && !ClusterOn().IsMatch(text))
        || IsReplication(text) || OffInEffect().IsMatch(text)
        || ClusterLine().Matches(text).LastOrDefault()?.Groups["off"].Success == true;

    /// <summary>Returns whether the text sets up replicas or Sentinel, and no cluster.</summary>
    public static bool IsReplication(string text) =>
        Replication().IsMatch(text) && !ClusterOn().IsMatch(text) && !ClusterSign().IsMatch(text);

    /// <summary>Returns whether the text creates its cluster without replicas, as redis-cli does by default.</summary>
    public static bool LacksReplicas(string text) =>
        ReplicasIn(text).Contains(0) || (Creation().IsMatch(text) && !AddedReplicas().IsMatch(text));

    /// <summary>Returns the pods of the only StatefulSet if 3 primaries with replicas need more; or null.</summary>
    public static string? FindTooFewPods(string text) =>
        StatefulSet().Count(text) == 1 && !ReplicasIn(text).Any() && FewPods().Match(text) is { Success: true } pods
            ? pods.Groups["count"].Value : null;

    /// <summary>Returns each number of replicas per primary that the text names.</summary>
    public static IEnumerable<int> ReplicasIn(string text) =>
        Replicas().Matches(text).Select(found => int.Parse(found.Groups["count"].Value, CultureInfo.InvariantCulture));

    // The flag of redis-cli, the variable of Bitnami's image, or the value of its chart.
    [GeneratedRegex(@"(cluster[-_]replicas[\s""',:=]+|^cluster: *\r?\n(( .*|\r?)\n)*  replicas: +)"
        + @"(?<count>[0-9]{1,3})\b",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase | RegexOptions.Multiline)]
    private static partial Regex Replicas();

    [GeneratedRegex(@"^kind: *StatefulSet\b", RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex StatefulSet();

    // The lines of the same document. With 1 or 2 pods, the set can be one shard of several.
    [GeneratedRegex(@"^kind: *StatefulSet\b.*\n(([^-\n].*)?\n)*  replicas: +(?<count>[3-5])\b",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.Multiline)]
    private static partial Regex FewPods();

    // A text with a port or a primary is a whole configuration, and not only some of its lines.
    // So is a command that names no file before its flags.
    [GeneratedRegex(@"^[ \t]*(port|replicaof|slaveof)[ \t]+\w|cluster-enabled[\s""',\\-]+no\b"
        + @"|(redis|valkey)-server[\s""',\\]+(--(.|\\\r?\n)*)?--cluster-node-timeout",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase | RegexOptions.Multiline)]
    private static partial Regex ClusterOff();

    // The reply to CONFIG GET or INFO, or a later flag of the same command.
    [GeneratedRegex(@"cluster-enabled""?(\s+\d+\) | => )""?no\b|^cluster_enabled:0\b"
        + @"|--cluster-enabled[ ""',]+yes([^;&\n]|\\\r?\n)*--cluster-enabled[ ""',]+no\b",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase | RegexOptions.Multiline)]
    private static partial Regex OffInEffect();

    [GeneratedRegex(@"^cluster-enabled[ \t]+(yes|(?<off>no))\b",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase | RegexOptions.Multiline)]
    private static partial Regex ClusterLine();

    [GeneratedRegex(@"cluster-enabled[\s""',\\-]+yes",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase | RegexOptions.Multiline)]
    private static partial Regex ClusterOn();

    // The flags of a server, a Sentinel, the variable of Bitnami's image, or the values of its chart.
    [GeneratedRegex(@"--(replicaof|slaveof|sentinel)\b|(redis|valkey)-sentinel\b|_REPLICATION_MODE\b"
        + @"|^architecture: *[""']?replication\b|^sentinel: *\r?\n(( .*|\r?)\n)*  enabled: +true\b",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.Multiline)]
    private static partial Regex Replication();

    // An image that turns the cluster on, or a command that needs one.
    [GeneratedRegex(@"/(redis|valkey)-cluster([:@\s""']|$)|--cluster[\s""',-]+create\b",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex ClusterSign();

    [GeneratedRegex(@"--cluster[\s""',\\-]+create\b", RegexOptions.NonBacktracking)]
    private static partial Regex Creation();

    // The flags of "create" and "add-node", or the command CLUSTER REPLICATE.
    [GeneratedRegex(@"--cluster-(replica|slave)s?([^\w-]|$)|\bcluster[\s""',]+replicate\b",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture | RegexOptions.IgnoreCase)]
    private static partial Regex AddedReplicas();
}
