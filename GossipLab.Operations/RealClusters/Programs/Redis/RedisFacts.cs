using System.Globalization;
using GossipLab.Operations.RealClusters.Polling;

namespace GossipLab.Operations.RealClusters.Programs.Redis;

/// <summary>The replies to CLUSTER INFO and INFO.</summary>
/// <param name="Lines">Lines of name:value. A value can be a list of fields, such as "keys=7,expires=0".</param>
internal readonly record struct RedisFacts(string Lines)
{
    /// <summary>The values that describe the replicas of a primary, except those that await their first copy.</summary>
    /// <remarks>A client that reads the stream, such as <c>redis-cli --replica</c>, has no port and is none.</remarks>
    public IEnumerable<string> Replicas => Lines.Split('\n')
        .Where(line => line.Contains(",state=online,", StringComparison.Ordinal))
        .Select(line => line[(line.IndexOf(':') + 1)..].Trim()).Where(replica => FieldOf(replica, "port") != "0");

    /// <summary>Number of keys in the first database, which a cluster uses; null if the node does not tell.</summary>
    public long? Keys =>
        Lines.Contains("# Keyspace", StringComparison.Ordinal) ? NumberOf(FieldOf(Find("db0"), "keys")) : null;

    /// <summary>Number of those that expire, if they do so within 10 minutes on average; otherwise 0.</summary>
    public long ShortLivedKeys =>
        NumberOf(FieldOf(Find("db0"), "avg_ttl")) is > 0 and < 600_000 ? NumberOf(FieldOf(Find("db0"), "expires")) : 0;

    /// <summary>Returns a field of a value; empty if it is missing.</summary>
    public static string FieldOf(string? value, string name) => (value ?? "").Split(',')
        .Where(field => field.StartsWith($"{name}=", StringComparison.Ordinal))
        .Select(field => PollText.Clean(field[(name.Length + 1)..])).FirstOrDefault("");

    /// <summary>Returns the number in a text; 0 if it has none.</summary>
    public static long NumberOf(string? text) =>
        long.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : 0;

    /// <summary>Returns a value; null if it is missing.</summary>
    public string? Find(string name) => Lines.Split('\n')
        .Where(line => line.StartsWith($"{name}:", StringComparison.Ordinal))
        .Select(line => PollText.Clean(line[(name.Length + 1)..].Trim())).FirstOrDefault();

    /// <summary>Returns a value as a number; 0 if it is missing.</summary>
    public long Number(string name) => NumberOf(Find(name));
}
