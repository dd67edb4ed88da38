using System.Text;

namespace GossipLab.Cli;

/// <summary>
/// Writes files so that a full disk leaves them as they were. They are changed in place: a new file would lose the
/// owner, the rights and the links, and must not replace a device such as /dev/null.
/// </summary>
public static class OutputFile
{
    /// <summary>Creates a file with a text, or replaces its text.</summary>
    /// <exception cref="IOException">The text was not written; the message says what to do.</exception>
    public static void Write(string path, string text)
    {
        var isNew = !Path.Exists(path);
        try
        {
            using var file = new FileStream(
                path, FileMode.OpenOrCreate, FileAccess.Write, FileShare.Read, bufferSize: 0);
            Overwrite(file, Encoding.UTF8.GetBytes(text));
        }
        catch (IOException) when (isNew && File.Exists(path))
        {
            File.Delete(path);
            throw;
        }
    }

    /// <summary>Replaces the content of a file that was opened without a buffer.</summary>
    /// <exception cref="IOException">The content was not written; the message says what to do.</exception>
    public static void Overwrite(FileStream file, ReadOnlySpan<byte> content)
    {
        ArgumentNullException.ThrowIfNull(file);
        if (!file.CanSeek)
        {
            file.Write(content);
            return;
        }

        // The part that needs new space comes first, while the old content is still whole.
        var overlap = (int)Math.Min(file.Length, content.Length);
        Append(file, content[overlap..]);
        file.Position = 0;
        file.Write(content[..overlap]);
        Shorten(file, content.Length);
        file.Flush(flushToDisk: true);
    }

    private static void Append(FileStream file, ReadOnlySpan<byte> rest)
    {
        var length = file.Seek(0, SeekOrigin.End);
        try
        {
            file.Write(rest);
            file.Flush(flushToDisk: true);
        }
        catch (IOException error)
        {
            Shorten(file, length);
            throw new IOException($"{error.Message}; nothing was written. Free some space and try again", error);
        }
    }

    // A device has the length 0, and refuses to set it.
    private static void Shorten(FileStream file, long length)
    {
        if (file.Length > length)
        {
            file.SetLength(length);
        }
    }
}
