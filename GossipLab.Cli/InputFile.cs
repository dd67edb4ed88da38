using System.Text;

namespace GossipLab.Cli;

/// <summary>Reads the input files of commands.</summary>
internal static class InputFile
{
    /// <summary>Returns the text of a file.</summary>
    /// <param name="path">Path of the file.</param>
    /// <param name="mostBytes">Maximum size in bytes; larger files are rejected before reading.</param>
    /// <exception cref="FormatException">The file does not exist or is too large.</exception>
    public static string Read(string path, long mostBytes) => Read(path, mostBytes, out _);

    /// <summary>Returns the text of a file, and says whether a byte order mark stands before it.</summary>
    /// <exception cref="FormatException">The file does not exist or is too large.</exception>
    public static string Read(string path, long mostBytes, out bool hasMark)
    {
        var file = new FileInfo(path);
        if (!file.Exists)
        {
            throw new FormatException($"{path}: file not found");
        }

        if (file.Length > mostBytes)
        {
            throw new FormatException($"{path}: is larger than {mostBytes} bytes");
        }

        using var reader = new StreamReader(path, new UTF8Encoding(encoderShouldEmitUTF8Identifier: false));
        var text = reader.ReadToEnd();
        hasMark = !reader.CurrentEncoding.Preamble.IsEmpty;
        return text;
    }
}
