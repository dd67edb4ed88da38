using GossipLab.Core.Hosting;
using Microsoft.Win32.SafeHandles;

namespace GossipLab.Node.Storage;

/// <summary>
/// A copy of the newest state beside the journal. A journal that was emptied or cut looks like one that never had more
/// lines; the copy shows the difference. It is written after the journal and is not flushed, so it can be older than
/// the journal but never newer, and it costs no second wait for the disk.
/// </summary>
/// <param name="folder">The folder of the journal.</param>
internal sealed class NewestStateFile(string folder) : IDisposable
{
    /// <summary>Name of the file.</summary>
    public const string Name = "state.newest";

    // A text ends at the first zero byte. With a constant size, one write replaces it.
    private const int Bytes = 512;

    private readonly string _path = Path.Combine(folder, Name);
    private SafeFileHandle? _file;

    private static ReadOnlySpan<byte> NoState => "no state yet\n"u8;

    /// <summary>Records that an empty journal is new, unless the file exists.</summary>
    public void MarkAsNew()
    {
        if (!File.Exists(_path) || new FileInfo(_path).Length == 0)
        {
            using var file = new FileStream(_path, FileMode.Create, FileAccess.Write);
            file.Write(NoState);
            file.Flush(flushToDisk: true);
        }
    }

    /// <summary>Reads the file.</summary>
    /// <returns>The state, or null if the file has no intact one; and whether no state was ever stored.</returns>
    public (PersistedState? State, bool IsNew) Read()
    {
        if (!File.Exists(_path))
        {
            return (null, false);
        }

        var bytes = new byte[Bytes];
        RandomAccess.Read(Open(), bytes, fileOffset: 0);
        var text = bytes.AsSpan(0, Array.IndexOf(bytes, (byte)0) is >= 0 and var end ? end : Bytes);
        if (text.SequenceEqual(NoState))
        {
            return (null, true);
        }

        return (JournalText.Read(text) is { LostStates: 0 } found ? found.State : null, false);
    }

    /// <summary>Replaces the copy. A failure is ignored, because the state is in the journal already.</summary>
    /// <param name="state">The newest state of the journal.</param>
    public void Write(PersistedState state)
    {
        var text = JournalText.Begin(state);
        Array.Resize(ref text, Math.Max(Bytes, text.Length));
        try
        {
            RandomAccess.Write(Open(), text, fileOffset: 0);
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException
            or ArgumentOutOfRangeException) // .NET reports a file size limit this way.
        {
            // The next state tries again.
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _file?.Dispose();

    private SafeFileHandle Open() =>
        _file ??= File.OpenHandle(_path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.ReadWrite);
}
