using System.Text.RegularExpressions;
using GossipLab.Analysis.Diagnosis.Collectors;

namespace GossipLab.Analysis.Diagnosis;

/// <summary>Finds the parts of the path of a log that tell its author.</summary>
internal static partial class LogPaths
{
    private static readonly char[] Separators = ['/', '\\'];

    /// <summary>Returns a path without its ending, and without what a rotation has added to the name.</summary>
    public static string StemOf(string path)
    {
        var folder = path[..(path.LastIndexOfAny(Separators) + 1)];
        var name = path[folder.Length..];
        var end = name.IndexOf(".log", StringComparison.Ordinal);
        name = end > 0 ? name[..end] : Ending().Replace(name, "");
        if (Date().Match(name) is { Success: true } date)
        {
            var before = name[..date.Index];
            var separator = before.Length > 0 ? date.Groups["next"].Value : "";
            name = before + separator + name[(date.Index + date.Length)..];
            if (name.Length == 0)
            {
                return folder.Length > 1 ? folder[..^1] : "log";
            }
        }

        return PodPaths.Shorten(folder + name);
    }

    /// <summary>Returns a path without its folders.</summary>
    public static string NameOf(string path) => path[(path.LastIndexOfAny(Separators) + 1)..];

    /// <summary>Returns a label for each path: the name of its file, after the folders in which they differ.</summary>
    /// <param name="namesakes">Different paths of files with the same name.</param>
    public static IEnumerable<(string Path, string Label)> Label(IReadOnlyList<string> namesakes)
    {
        var all = namesakes.Select(path => path.Split(Separators)).ToList();
        var folders = all.Min(parts => parts.Length) - 1;
        var before = Enumerable.Range(0, folders)
            .TakeWhile(place => all.TrueForAll(parts => parts[place] == all[0][place])).Count();
        var after = Enumerable.Range(2, folders - before)
            .TakeWhile(place => all.TrueForAll(parts => parts[^place] == all[0][^place])).Count();
        return namesakes.Zip(all.Select(parts => string.Join('/', parts[before..^(after + 1)].Append(parts[^1]))));
    }

    [GeneratedRegex(@"\.(gz|xz|bz2|zst)$", RegexOptions.NonBacktracking)]
    private static partial Regex Ending();

    // A day with an optional time, or the nanoseconds since 1970 that Consul and Nomad use.
    [GeneratedRegex(
        "(^|[-_.])(20[0-9]{2}[-_.]?(0[1-9]|1[0-2])[-_.]?(0[1-9]|[12][0-9]|3[01])"
        + @"([-_T]?([01][0-9]|2[0-3])([-_:]?[0-5][0-9]){2}(\.[0-9]{3})?Z?)?|1[0-9]{18})((?<next>[-_.])|$)",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex Date();
}
