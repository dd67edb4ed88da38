namespace GossipLab.Analysis.Diagnosis.Collectors;

/// <summary>Recognizes files that are still packed when they arrive as text.</summary>
internal static class PackedFiles
{
    // The first bytes of each format, decoded as UTF-8. An invalid byte becomes U+FFFD.
    private static readonly (string Start, string Format)[] Formats =
    [
        ("\uFFFD7zXZ", "xz"), ("BZh", "bzip2"), ("(\uFFFD/\uFFFD", "Zstandard"), ("\u0004\"M\u0018", "LZ4"),
        ("7z\uFFFD\uFFFD", "7-Zip"), ("Rar!\u001A", "RAR"), ("\u001F\uFFFD", "gzip without the ending .gz"),
        ("PK\u0003\u0004", "ZIP without the ending .zip"), ("LPKSHHRH", "binary journal"),
    ];

    /// <summary>Returns the name of the format with which a text begins; null if it is none of them.</summary>
    public static string? FindFormat(string text) => Formats
        .Where(one => text.StartsWith(one.Start, StringComparison.Ordinal)).Select(one => one.Format).FirstOrDefault();
}
