using System.CommandLine;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Cli;

/// <summary>The options for encrypted and labelled clusters, and the file with the keys.</summary>
internal static class KeyFile
{
    private const int MaxFileBytes = 4096;

    /// <summary>Creates the option for the file.</summary>
    public static Option<string?> Option() => new("--key-file")
    {
        Description = "File with the encryption key of a Serf or Consul cluster, in Base64; one key per line, "
            + "the one in use first",
        HelpName = "FILE",
    };

    /// <summary>Creates the option for the label.</summary>
    public static Option<string?> LabelOption() => new("--label")
    {
        Description = "The label of a memberlist cluster", HelpName = "LABEL",
    };

    /// <summary>Returns the keys in a file in Base64; none without a file.</summary>
    /// <exception cref="FormatException">A line is no key.</exception>
    public static IReadOnlyList<string> Read(string? file)
    {
        string[] lines = file is null ? [] : InputFile.Read(file, MaxFileBytes).Split(
            '\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return Array.TrueForAll(lines, line => EncryptionKey.TryParse(line, out _)) ? lines
            : throw new FormatException($"{file}: a key must be 16, 24 or 32 bytes in Base64");
    }
}
