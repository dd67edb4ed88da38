namespace GossipLab.Analysis.Diagnosis.Collectors;

/// <summary>A line of a program, and what a collector of logs has added to it.</summary>
/// <param name="Text">The line as the program wrote it.</param>
/// <param name="Fields">The added values. One of them may name the author.</param>
internal sealed record CollectedLine(string Text, IReadOnlyList<LineField> Fields)
{
    /// <summary>The time that the collector has added; null if there is none.</summary>
    public string? Time { get; init; }

    /// <summary>Returns the value of a field; null if the line does not have it.</summary>
    public string? Find(string key) => Fields.FirstOrDefault(one => one.Key == key && one.Value.Length > 0).Value;
}

/// <summary>A value that a collector has added to a line.</summary>
/// <param name="Key">Its name in lower case letters, or the number of its place in a prefix.</param>
/// <param name="Value">The value.</param>
internal readonly record struct LineField(string Key, string Value)
{
    private static readonly string[] OfMember =
        ["pod", "podname", "containername", "hostname", "host", "instance", "nodename", "node", "computer"];

    private static readonly string[] OfStream =
        ["logstream", "logstreamname", "systemdunit", "unit", "filename", "file", "path", "container"];

    /// <summary>How well the key tells the author: 0 for a member, 1 for one of its streams, otherwise 2.</summary>
    public int Rank => Key switch
    {
        [>= '0' and <= '9'] => 0,
        _ when OfMember.Contains(Key) => 0,
        _ when OfStream.Contains(Key) => 1,
        _ => 2,
    };

    /// <summary>Returns the key for a name such as _HOSTNAME, kubernetes.pod_name or host.name.</summary>
    public static string KeyOf(string name)
    {
        var parts = name.Split('.');
        var last = parts is [.., var owner, "name"] ? $"{owner}name" : parts[^1];
        return string.Concat(last.Where(char.IsAsciiLetter).Select(char.ToLowerInvariant));
    }
}
