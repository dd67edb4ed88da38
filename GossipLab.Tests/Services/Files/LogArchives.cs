using System.Formats.Tar;
using System.IO.Compression;
using System.Text;
using GossipLab.Tests.Analysis.Diagnosis;

namespace GossipLab.Tests.Services.Files;

/// <summary>Packs logs into archives.</summary>
internal static class LogArchives
{
    /// <summary>The logs of five agents of Consul, of which lime was frozen; each in a folder with its name.</summary>
    public static (string Name, byte[] Content)[] Frozen { get; } =
    [
        .. LogSamples.LinesOf("incidents/frozen-once").GroupBy(line => line.Author, line => line.Text)
            .Select(log => ($"{log.Key}/consul.log", Encoding.UTF8.GetBytes(string.Join('\n', log)))),
    ];

    public static byte[] Pack(string name, params (string Name, byte[] Content)[] files)
    {
        using var bytes = new MemoryStream();
        if (name.EndsWith(".zip", StringComparison.Ordinal))
        {
            using var zip = new ZipArchive(bytes, ZipArchiveMode.Create, leaveOpen: true);
            foreach (var file in files)
            {
                using var entry = zip.CreateEntry(file.Name).Open();
                entry.Write(file.Content);
            }
        }
        else
        {
            using var tar = new TarWriter(bytes, TarEntryFormat.Ustar, leaveOpen: true);
            foreach (var file in files)
            {
                tar.WriteEntry(new UstarTarEntry(TarEntryType.RegularFile, file.Name)
                {
                    DataStream = new MemoryStream(file.Content),
                });
            }
        }

        return name.EndsWith("gz", StringComparison.Ordinal) ? Compress(bytes.ToArray()) : bytes.ToArray();
    }

    public static byte[] Compress(byte[] content)
    {
        using var bytes = new MemoryStream();
        using (var packed = new GZipStream(bytes, CompressionLevel.Fastest))
        {
            packed.Write(content);
        }

        return bytes.ToArray();
    }
}
