using System.IO.Compression;
using SharpCompress.Common;
using SharpCompress.Compressors.BZip2;
using SharpCompress.Compressors.Xz;

namespace GossipLab.Services.Files;

/// <summary>Unpacks Zstandard, and xz and bzip2, which .NET does not read.</summary>
internal static class PackedLogs
{
    /// <summary>Returns whether the ending of a file is that of such a format.</summary>
    public static bool IsPacked(string name) => EndingOf(name) is ".XZ" or ".BZ2" or ".ZST";

    /// <summary>Returns whether a file is a tar archive in such a format.</summary>
    public static bool IsArchive(string name) =>
        IsPacked(name) && EndingOf(Path.GetFileNameWithoutExtension(name)) == ".TAR";

    /// <summary>Returns the unpacked bytes of a file.</summary>
    public static async Task<Stream> OpenAsync(string name, Stream packed, CancellationToken cancel)
    {
        switch (EndingOf(name))
        {
            case ".XZ":
                return new XZStream(packed);
            case ".ZST":
                return new ZstandardStream(packed, CompressionMode.Decompress, leaveOpen: true);
            default:
                return await BZip2Stream.CreateAsync(packed, SharpCompress.Compressors.CompressionMode.Decompress,
                    decompressConcatenated: true, leaveOpen: true, cancellationToken: cancel);
        }
    }

    /// <summary>Returns whether an error of the library means that it cannot read the file.</summary>
    /// <remarks>Not all of its errors for such files have its own type.</remarks>
    public static bool IsDamage(Exception error) =>
        error is SharpCompressException or NotImplementedException or IndexOutOfRangeException;

    private static string EndingOf(string name) => Path.GetExtension(name).ToUpperInvariant();
}
