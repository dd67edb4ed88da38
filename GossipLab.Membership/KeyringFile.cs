using System.Text.Json;
using GossipLab.Core.Hosting.Memberlist;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Membership;

/// <summary>Encryption keys in Serf's file format: a JSON array of Base64 texts, the first one encrypts.</summary>
internal static class KeyringFile
{
    /// <summary>Returns the keys in a file; null if there is no file.</summary>
    /// <exception cref="IOException">The file cannot be read, or has another format.</exception>
    public static IReadOnlyList<EncryptionKey>? Read(string? path)
    {
        if (!File.Exists(path))
        {
            return null;
        }

        try
        {
            using var json = JsonDocument.Parse(File.ReadAllText(path));
            return GossipOptionsValidator.ParseKeys(json.RootElement.EnumerateArray().Select(key => $"{key}"));
        }
        catch (Exception invalid) when (invalid is JsonException or InvalidOperationException or ArgumentException)
        {
            throw new IOException($"KeyringFile {path} must be a JSON array of 1 to {Keyring.MaxKeys} keys in Base64.");
        }
    }

    /// <summary>Replaces the file in one step. Returns null, or the reason why that was not possible.</summary>
    public static string? Write(string path, IReadOnlyList<EncryptionKey> keys)
    {
        var options = new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        try
        {
            using (var file = new FileStream($"{path}.new", options))
            {
                file.Write(System.Text.Encoding.ASCII.GetBytes(
                    $"[{string.Join(", ", keys.Select(key => $"\"{key.Export()}\""))}]\n"));
                file.Flush(flushToDisk: true);
            }

            File.Move($"{path}.new", path, overwrite: true);
            return null;
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException)
        {
            return $"The keyring file cannot be written: {failed.Message}";
        }
    }
}
