using System.Formats.Tar;
using System.IO.Compression;
using System.IO.Enumeration;
using System.Text;
using GossipLab.Analysis.Diagnosis.Collectors;

namespace GossipLab.Services.Files;

/// <summary>Reads log files of any size with bounded memory, also from folders and archives.</summary>
public sealed class LogFileReader
{
    /// <summary>Maximum number of entries of all folders and archives together. Further ones are skipped.</summary>
    public const int MaxEntries = 10_000;

    /// <summary>Maximum size in bytes of a ZIP archive that is no file, and therefore has to be in memory.</summary>
    public const int MaxZipInMemory = 32_000_000;

    private const long MaxUnpackedBytes = 4_000_000_000;
    private const int PieceLength = 1 << 16;
    private const string Compressed = ".gz";

    private readonly char[] _piece = new char[PieceLength];
    private long _unpacked;
    private int _entries;

    /// <summary>The reader that receives the text.</summary>
    public CollectedLogReader Log { get; } = new();

    /// <summary>
    /// Maximum number of characters of all files together, and of bytes that archives expand to. Default: no limit for
    /// files, 4 GB for archives.
    /// </summary>
    public long MaxLength { get; init; } = long.MaxValue;

    /// <summary>
    /// Whether *.xz, *.bz2 and *.zst are read. Default false, which only names them: the header of such a file can ask
    /// for gigabytes of memory, so a server does not unpack those of its visitors.
    /// </summary>
    public bool UnpacksAllFormats { get; init; }

    /// <summary>Number of characters that were read so far.</summary>
    public long Length { get; private set; }

    /// <summary>Whether text was skipped because of the limit.</summary>
    public bool IsTruncated => Length > MaxLength || _unpacked > Math.Min(MaxLength, MaxUnpackedBytes);

    /// <summary>Returns whether a file is an archive: *.zip, *.tar, *.tgz or *.tar.gz.</summary>
    /// <param name="name">Name of the file.</param>
    public static bool IsArchive(string name) =>
        Has(name, ".zip") || Has(name, ".tar") || Has(name, ".tgz") || Has(name, ".tar.gz");

    /// <summary>Starts a new file.</summary>
    /// <param name="name">Name or path of the file.</param>
    /// <param name="saved">When it was last written, which can tell when it was copied; null if not known.</param>
    public void BeginFile(string name, DateTimeOffset? saved) => Log.BeginFile(name, saved - DateTimeOffset.MinValue);

    /// <summary>Reads text that continues the file that was begun last.</summary>
    /// <param name="text">The text as UTF-8.</param>
    /// <param name="advanced">Called after each piece.</param>
    /// <param name="cancel">Stops reading.</param>
    public async Task ReadAsync(Stream text, Action? advanced, CancellationToken cancel)
    {
        using var reader = new StreamReader(text, Encoding.UTF8, bufferSize: PieceLength);
        while (!IsTruncated && await reader.ReadAsync(_piece, cancel) is > 0 and var length)
        {
            Log.Append(_piece.AsSpan(0, (int)Math.Min(length, MaxLength - Length)));
            Length += length;
            advanced?.Invoke();
        }
    }

    /// <summary>Reads a whole file: a text, a compressed text, or an archive of such files.</summary>
    /// <param name="name">Name of the file. Its ending tells the format.</param>
    /// <param name="content">The bytes of the file. If that is a file on disk, its time counts as well.</param>
    /// <param name="advanced">Called after each piece.</param>
    /// <param name="cancel">Stops reading.</param>
    /// <exception cref="InvalidDataException">The file is damaged.</exception>
    public async Task ReadFileAsync(string name, Stream content, Action? advanced, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(content);
        DateTimeOffset? saved = content is FileStream { CanSeek: true } file
            ? File.GetLastWriteTimeUtc(file.SafeFileHandle) : null;
        try
        {
            if (Has(name, ".zip"))
            {
                await ReadZipAsync(name, content, advanced, cancel);
            }
            else if (UnpacksAllFormats && PackedLogs.IsPacked(name))
            {
                await ReadPackedAsync(name, saved, content, advanced, cancel);
            }
            else if (IsArchive(name))
            {
                await using var tar = Has(name, ".tar") ? content : Unpack(content);
                await ReadTarAsync(name, tar, advanced, cancel);
            }
            else
            {
                await using var text = Has(name, Compressed) ? Unpack(content) : content;
                BeginFile(name, saved);
                await ReadAsync(text, advanced, cancel);
            }
        }
        catch (Exception broken) when (broken is EndOfStreamException or InvalidDataException or FormatException
            or OverflowException or NotSupportedException or InvalidOperationException or ArgumentException
            || PackedLogs.IsDamage(broken))
        {
            if (!IsTruncated)
            {
                throw new InvalidDataException($"{name}: the file is damaged, or its ending is wrong", broken);
            }
        }

        if (IsTruncated)
        {
            Log.AddOmission("The files expand to more than the limit. The rest was not read.");
        }
    }

    /// <summary>Reads a file, or all files of a folder and its subfolders, except hidden ones.</summary>
    /// <param name="path">Path of the file or folder.</param>
    /// <param name="cancel">Stops reading.</param>
    /// <exception cref="InvalidDataException">A file is damaged.</exception>
    public async Task ReadPathAsync(string path, CancellationToken cancel)
    {
        if (!Directory.Exists(path))
        {
            await using var content = File.OpenRead(path);
            await ReadFileAsync(path, content, advanced: null, cancel);
            return;
        }

        foreach (var file in FilesIn(path).TakeWhile(_ => TryTakeEntry()).Order(StringComparer.Ordinal))
        {
            // A pipe or a socket has no length either, and opening it could wait forever.
            var target = File.ResolveLinkTarget(file, returnFinalTarget: true) ?? new FileInfo(file);
            if (target is FileInfo { Exists: true, Length: > 0 })
            {
                await ReadPathAsync(file, cancel);
            }
            else if (target.Exists)
            {
                Log.BeginFile(file);
            }
        }
    }

    private static bool Has(string name, string ending) => name.EndsWith(ending, StringComparison.OrdinalIgnoreCase);

    private static GZipStream Unpack(Stream packed) => new(packed, CompressionMode.Decompress);

    // Links to folders are not followed, because they can form a circle.
    private static FileSystemEnumerable<string> FilesIn(string folder) => new(
        folder, (ref entry) => entry.ToSpecifiedFullPath(),
        new EnumerationOptions { RecurseSubdirectories = true, IgnoreInaccessible = false })
    {
        ShouldIncludePredicate = (ref entry) => !entry.IsDirectory,
        ShouldRecursePredicate = (ref entry) => !entry.Attributes.HasFlag(FileAttributes.ReparsePoint),
    };

    private async Task ReadPackedAsync(
        string name, DateTimeOffset? saved, Stream content, Action? advanced, CancellationToken cancel)
    {
        await using var unpacked = await PackedLogs.OpenAsync(name, content, cancel);
        if (PackedLogs.IsArchive(name))
        {
            await ReadTarAsync(name, unpacked, advanced, cancel);
            return;
        }

        await using var text = new MeteredStream(unpacked, TryUnpack);
        BeginFile(name, saved);
        await ReadAsync(text, advanced, cancel);

        // Joined files are read to their end, so this is text that was appended to a packed file.
        if (!IsTruncated && await content.ReadAsync(new byte[1], cancel) > 0)
        {
            Log.AddOmission($"{Path.GetFileName(name)} has data after its packed part, which was not read.");
        }
    }

    private async Task ReadZipAsync(string name, Stream content, Action? advanced, CancellationToken cancel)
    {
        await using var whole = content.CanSeek ? content : await LoadZipAsync(content, advanced, cancel);
        if (whole is null)
        {
            Log.AddOmission($"A ZIP archive was not read: the limits are {MaxZipInMemory / 1_000_000} MB and "
                + $"{MaxEntries / 1_000},000 files. Use a .tgz archive.");
            return;
        }

        await using var zip = await ZipArchive.CreateAsync(whole, ZipArchiveMode.Read, true, null, cancel);
        foreach (var entry in zip.Entries.TakeWhile(_ => TryTakeEntry()).Where(entry => entry.Name.Length > 0))
        {
            await ReadZipEntryAsync(name, entry, advanced, cancel);
        }
    }

    private async Task ReadZipEntryAsync(string name, ZipArchiveEntry entry, Action? advanced, CancellationToken cancel)
    {
        // Entries can share their bytes, and many bytes can expand to nothing.
        _unpacked += Math.Clamp(entry.CompressedLength, 0, MaxUnpackedBytes);
        await using var opened = await entry.OpenAsync(cancel);
        await using var bytes = new MeteredStream(opened, TryUnpack);
        await ReadEntryAsync(name, (entry.FullName, entry.LastWriteTime), bytes, advanced, cancel);
    }

    // The list of entries is at the end. The library loads all of it, so they are counted before.
    private static async Task<Stream?> LoadZipAsync(Stream content, Action? advanced, CancellationToken cancel)
    {
        var whole = new MemoryStream();
        var piece = new byte[PieceLength];
        while (whole.Length <= MaxZipInMemory && await content.ReadAsync(piece, cancel) is > 0 and var length)
        {
            await whole.WriteAsync(piece.AsMemory(0, length), cancel);
            advanced?.Invoke();
        }

        var entries = whole.GetBuffer().AsSpan(0, (int)whole.Length).Count("PK\u0001\u0002"u8);
        return whole.Length > MaxZipInMemory || entries > MaxEntries ? null : whole;
    }

    private async Task ReadTarAsync(string name, Stream content, Action? advanced, CancellationToken cancel)
    {
        await using var bytes = new MeteredStream(content, TryUnpack);
        await using var tar = new TarReader(bytes);
        while (await tar.GetNextEntryAsync(copyData: false, cancel) is { } entry && TryTakeEntry())
        {
            if (entry.EntryType is TarEntryType.RegularFile or TarEntryType.V7RegularFile)
            {
                await ReadTarEntryAsync(name, entry, advanced, cancel);
            }
        }
    }

    // The stream of an entry must stay open, so that the reader can skip its rest.
    private async Task ReadTarEntryAsync(string name, TarEntry entry, Action? advanced, CancellationToken cancel)
    {
        await using var data = new MeteredStream(entry.DataStream ?? Stream.Null, _ => true);
        await ReadEntryAsync(name, (entry.Name, entry.ModificationTime), data, advanced, cancel);
    }

    private async Task ReadEntryAsync(
        string archive, (string Path, DateTimeOffset Saved) entry, Stream content, Action? advanced,
        CancellationToken cancel)
    {
        var (path, saved) = entry;
        if (path.Split('/').Any(part => part is ['.', not '.', ..] or "__MACOSX"))
        {
            return;
        }

        if (IsArchive(path) || PackedLogs.IsArchive(path))
        {
            Log.AddOmission("An archive within an archive was not read. Unpack the outer one.");
            return;
        }

        if (UnpacksAllFormats && PackedLogs.IsPacked(path))
        {
            await ReadPackedAsync($"{archive}/{path}", saved, content, advanced, cancel);
            return;
        }

        BeginFile($"{archive}/{path}", saved);
        if (!Has(path, Compressed))
        {
            await ReadAsync(content, advanced, cancel);
            return;
        }

        await using var unpacked = Unpack(content);
        await using var text = new MeteredStream(unpacked, TryUnpack);
        await ReadAsync(text, advanced, cancel);
    }

    private bool TryUnpack(int bytes)
    {
        _unpacked += bytes;
        return !IsTruncated;
    }

    private bool TryTakeEntry()
    {
        if (++_entries > MaxEntries)
        {
            Log.AddOmission($"There are more than {MaxEntries / 1_000},000 files. The rest was not read.");
        }

        return _entries <= MaxEntries && !IsTruncated;
    }
}
