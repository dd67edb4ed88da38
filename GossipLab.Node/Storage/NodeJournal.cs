using System.Globalization;
using GossipLab.Core.Hosting;

namespace GossipLab.Node.Storage;

/// <summary>
/// Stores the state of a node in an append-only file (see <see cref="JournalText"/>). Each state is flushed to disk
/// before it is acknowledged. A file is simpler than a database here: there is only one record, an append with a flush
/// is the cheapest durable write, and the file is readable for people. A damaged file stays unchanged until the next
/// state is stored; then it is kept under another name. <see cref="NewestStateFile"/> reveals missing lines.
/// </summary>
public sealed class NodeJournal : INodeStore
{
    /// <summary>Maximum size of the file in bytes. A larger file is replaced by one with only the last line.</summary>
    public const int MaxBytes = 1 << 18;

    private const string FileName = "state.log";

    // More than the longest line.
    private const int MaxInterruptedBytes = 256;

    private readonly NewestStateFile _newest;
    private readonly string _folder;
    private readonly string _path;
    private readonly string _next;
    private FileStream? _file;
    private int _wholeBytes;
    private bool _isDamaged;

    /// <summary>Opens a journal and creates its folder if it is missing.</summary>
    /// <param name="folder">Path of the folder.</param>
    /// <exception cref="IOException">The folder cannot be used, or another node uses it.</exception>
    /// <exception cref="UnauthorizedAccessException">Access to the folder is denied.</exception>
    public NodeJournal(string folder)
    {
        _folder = Directory.CreateDirectory(folder).FullName;
        _path = Path.Combine(_folder, FileName);
        _next = _path + ".new";
        _newest = new NewestStateFile(_folder);
        var isNew = !File.Exists(_path);
        if (isNew)
        {
            _newest.MarkAsNew();
            FolderSync.Flush(_folder);
        }

        _file = Open();
        if (isNew)
        {
            FolderSync.Flush(_folder);
            FolderSync.Flush(Path.GetDirectoryName(_folder) ?? _folder);
        }
    }

    /// <inheritdoc/>
    public StoreLoadResult Load()
    {
        var skipped = Math.Max(0, _file!.Length - MaxBytes);
        var bytes = new byte[_file.Length - skipped];
        _file.Position = skipped;
        _file.ReadExactly(bytes);
        var found = Read(bytes);
        var damage = skipped > 0 ? "the file is larger than any journal that a node writes" : found.Damage;
        _wholeBytes = found.WholeBytes;
        _isDamaged = damage is not null;
        return new StoreLoadResult(
            found.State, damage is null ? null : $"{_path} is damaged: {damage}", found.LostStates);
    }

    /// <inheritdoc/>
    public void Save(PersistedState state)
    {
        try
        {
            _file ??= Open();
            var line = JournalText.Line(state);
            if (_isDamaged || _wholeBytes + line.Length > MaxBytes || _file.Length < _wholeBytes)
            {
                Replace(JournalText.Begin(state));
            }
            else
            {
                Append(line);
            }

            _wholeBytes = (int)_file!.Length;
            _newest.Write(state);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException
            or ArgumentOutOfRangeException) // .NET reports a file size limit this way.
        {
            TruncateUnacknowledged();
            throw fault as IOException ?? new IOException(fault.Message, fault);
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        _newest.Dispose();
        _file?.Dispose();
    }

    private JournalText.Content Read(Span<byte> bytes)
    {
        // After a power failure, the place of an interrupted write can hold zero bytes. More of them than one line has
        // may hide acknowledged lines, unless the copy tells which state is the newest.
        var (copy, isNew) = _newest.Read();
        var zeros = bytes.Length - bytes.TrimEnd((byte)0).Length;
        var text = copy is not null || isNew || zeros <= MaxInterruptedBytes ? bytes[..^zeros] : bytes;
        var found = JournalText.Read(text);
        if (found.LostStates > 0)
        {
            return found;
        }

        if (copy is not null && IsMissing(copy, found.State, text))
        {
            var highest = Math.Max(copy.HighestGeneration, found.State?.HighestGeneration ?? 0);
            var end = found.State is { } last ? $"it ends at generation {last.Generation}" : "it has no complete line";
            return found with
            {
                State = copy with { HighestGeneration = highest },
                Damage = $"{end}; generation {copy.Generation} was restored from {NewestStateFile.Name}",
            };
        }

        if (found.State is null && !isNew)
        {
            return found with { Damage = bytes.IsEmpty ? "it is empty" : "no line is intact", LostStates = 1 };
        }

        var ignored = zeros > 0 ? $"{zeros} zero bytes at its end are ignored" : null;
        return found with { Damage = found.Damage ?? ignored };
    }

    private static bool IsMissing(PersistedState copy, PersistedState? last, ReadOnlySpan<byte> text) =>
        last is null || copy.Generation > last.Generation || (copy.Generation == last.Generation
            && copy.Incarnation >= last.Incarnation && text.IndexOf(JournalText.Line(copy)) < 0);

    // After a crash between the two renames of a damaged file, only the new file exists.
    private FileStream Open()
    {
        if (!File.Exists(_path) && File.Exists(_next))
        {
            File.Move(_next, _path);
        }

        var file = new FileStream(_path, new FileStreamOptions
        {
            Mode = FileMode.OpenOrCreate,
            Access = FileAccess.ReadWrite,
            Share = FileShare.None,
            BufferSize = 0,
        });
        File.Delete(_next);
        return file;
    }

    // Overwrite the rest of an interrupted write; otherwise it would damage the next line.
    private void Append(byte[] line)
    {
        _file!.SetLength(_wholeBytes);
        _file.Position = _wholeBytes;
        _file.Write(line);
        _file.Flush(flushToDisk: true);
    }

    // The new file replaces the old one atomically: after a crash exactly one of them exists.
    private void Replace(byte[] text)
    {
        using (var file = new FileStream(_next, FileMode.Create, FileAccess.Write))
        {
            file.Write(text);
            file.Flush(flushToDisk: true);
        }

        _file!.Dispose();
        _file = null;
        if (_isDamaged)
        {
            File.Move(_path, string.Create(CultureInfo.InvariantCulture,
                $"{_path}.damaged-{DateTime.UtcNow:yyyyMMdd'T'HHmmss'.'fff}"));
        }

        File.Move(_next, _path, overwrite: true);
        FolderSync.Flush(_folder);
        _isDamaged = false;
        _wholeBytes = text.Length;
        _file = Open();
    }

    // A state that could not be stored must not be found after a restart. Truncating a file needs no free disk space.
    private void TruncateUnacknowledged()
    {
        try
        {
            if (!_isDamaged && _file?.Length > _wholeBytes)
            {
                _file.SetLength(_wholeBytes);
                _file.Flush(flushToDisk: true);
            }
        }
        catch (IOException)
        {
            // The disk accepts no writes at all. The caller gets the first exception.
        }

        _file?.Dispose();
        _file = null;
    }
}
