using System.Runtime.InteropServices;

namespace GossipLab.Cli.Challenges;

/// <summary>
/// The files of one WebAssembly node. They exist only in memory and end with the node, so no path leads to a file of
/// the user. A file can be created at any path, also if its folder was never created.
/// </summary>
internal sealed class WasmFolder
{
    /// <summary>The descriptor of "/", the first after standard input, output and error.</summary>
    public const int Root = 3;

    /// <summary>Maximum size of all files together, in bytes.</summary>
    public const int MaxBytes = 64 << 20;

    /// <summary>Maximum number of files and folders, and of those that are open.</summary>
    public const int MaxFiles = 1_000;

    private const int MaxPathBytes = 1_024;

    // Flags, types and sizes of WASI preview 1.
    private const int Create = 1, OnlyFolder = 2, Exclusive = 4, Truncate = 8, Append = 1;
    private const int FromPosition = 1, FromEnd = 2;
    private const byte FolderType = 3, FileType = 4;
    private const int DescriptorBytes = 24, StatusBytes = 64;

    private readonly Dictionary<string, Entry> _entries = new()
    {
        [""] = new Entry(FolderType),
        ["tmp"] = new Entry(FolderType),
    };

    private readonly Dictionary<int, OpenFile> _open = [];
    private long _bytes;

    public WasmFolder() => _open[Root] = new OpenFile("", _entries[""], appends: false);

    /// <summary>Runs a call whose first argument is a descriptor of this folder.</summary>
    /// <param name="name">The name of the function in WASI.</param>
    /// <param name="word">Its arguments.</param>
    /// <param name="memory">The memory of the module.</param>
    public WasiError Call(string name, ReadOnlySpan<int> word, WasmMemory memory)
    {
        if (!_open.TryGetValue(word[0], out var file))
        {
            return WasiError.BadFile;
        }

        switch (name)
        {
            case "fd_prestat_get" when word[0] == Root:
                memory.WriteInt32(word[1], 0);
                memory.WriteInt32(word[1] + 4, 1);
                return WasiError.None;
            case "fd_prestat_get": return WasiError.BadFile;
            case "fd_prestat_dir_name":
                memory.WriteByte(word[1], (byte)'/');
                return WasiError.None;
            case "fd_fdstat_get":
                memory.Slice(word[1], DescriptorBytes).Fill(byte.MaxValue); // All rights.
                memory.WriteInt64(word[1], file.Entry.Type);
                memory.WriteByte(word[1] + 2, (byte)(file.Appends ? Append : 0));
                return WasiError.None;
            case "fd_close":
                _open.Remove(word[0]);
                return WasiError.None;
            case "fd_sync" or "fd_datasync" or "fd_fdstat_set_flags": return WasiError.None;
            case "fd_seek": return Seek(file, word[1], word[2], memory, word[3]);
            case "fd_tell": return Seek(file, 0, FromPosition, memory, word[1]);
            case "fd_filestat_get": return Describe(file.Entry, memory, word[1]);
            case "fd_filestat_set_size": return Resize(file.Entry, (uint)word[1]);
            case "path_open": return Open(PathOf(file, memory, word[2..]), word[4], word[7], memory, word[8]);
            case "path_filestat_get":
                return Describe(_entries.GetValueOrDefault(PathOf(file, memory, word[2..])), memory, word[4]);
            case "path_create_directory": return Add(PathOf(file, memory, word[1..]), new Entry(FolderType));
            case "path_unlink_file": return Remove(PathOf(file, memory, word[1..]));
            case "path_rename" when _open.TryGetValue(word[3], out var target):
                return Rename(PathOf(file, memory, word[1..]), PathOf(target, memory, word[4..]));
            default: return WasiError.NotSupported;
        }
    }

    /// <summary>Writes all bytes to an open file, or none.</summary>
    public WasiError Write(int descriptor, ReadOnlySpan<byte> bytes)
    {
        if (!_open.TryGetValue(descriptor, out var file))
        {
            return WasiError.BadFile;
        }

        var content = file.Entry.Content;
        var start = file.Appends ? content.Count : file.Position;
        var error = Resize(file.Entry, Math.Max(content.Count, (long)start + bytes.Length));
        if (error == WasiError.None)
        {
            bytes.CopyTo(CollectionsMarshal.AsSpan(content)[start..]);
            file.Position = start + bytes.Length;
        }

        return error;
    }

    /// <summary>Reads from an open file, and returns the number of bytes; null if it is not open.</summary>
    public int? Read(int descriptor, Span<byte> target)
    {
        if (!_open.TryGetValue(descriptor, out var file))
        {
            return null;
        }

        var content = CollectionsMarshal.AsSpan(file.Entry.Content);
        var rest = content[Math.Min(file.Position, content.Length)..];
        var count = Math.Min(rest.Length, target.Length);
        rest[..count].CopyTo(target);
        file.Position += count;
        return count;
    }

    // A path that is too long is cut only so far that Add still refuses it.
    private static string PathOf(OpenFile folder, WasmMemory memory, ReadOnlySpan<int> text)
    {
        var given = memory.ReadText(text[0], Math.Min(text[1], 4 * MaxPathBytes));
        var parts = new List<string>();
        foreach (var part in $"{folder.Path}/{given}".Split('/').Where(part => part is not ("" or ".")))
        {
            if (part != "..")
            {
                parts.Add(part);
            }
            else if (parts.Count > 0)
            {
                parts.RemoveAt(parts.Count - 1);
            }
        }

        return string.Join('/', parts);
    }

    private static WasiError Seek(OpenFile file, int offset, int origin, WasmMemory memory, int result)
    {
        var position = (long)offset + origin switch
        {
            FromPosition => file.Position,
            FromEnd => file.Entry.Content.Count,
            _ => 0,
        };
        if (position is < 0 or > MaxBytes)
        {
            return WasiError.Invalid;
        }

        file.Position = (int)position;
        memory.WriteInt64(result, position);
        return WasiError.None;
    }

    private static WasiError Describe(Entry? entry, WasmMemory memory, int result)
    {
        if (entry is null)
        {
            return WasiError.NotFound;
        }

        memory.Slice(result, StatusBytes).Clear();
        memory.WriteByte(result + 16, entry.Type);
        memory.WriteInt64(result + 24, 1);
        memory.WriteInt64(result + 32, entry.Content.Count);
        return WasiError.None;
    }

    private WasiError Open(string path, int how, int flags, WasmMemory memory, int result)
    {
        if (_open.Count >= MaxFiles)
        {
            return WasiError.TooManyOpenFiles;
        }

        var error = (_entries.GetValueOrDefault(path), Creates: (how & Create) != 0) switch
        {
            (null, true) => Add(path, new Entry(FileType)),
            (null, false) => WasiError.NotFound,
            (_, true) when (how & Exclusive) != 0 => WasiError.Exists,
            ({ Type: FileType }, _) when (how & OnlyFolder) != 0 => WasiError.Invalid,
            ({ } entry, _) when (how & Truncate) != 0 => Resize(entry, 0),
            _ => WasiError.None,
        };
        if (error == WasiError.None)
        {
            var descriptor = Enumerable.Range(Root + 1, MaxFiles).First(free => !_open.ContainsKey(free));
            _open[descriptor] = new OpenFile(path, _entries[path], appends: (flags & Append) != 0);
            memory.WriteInt32(result, descriptor);
        }

        return error;
    }

    private WasiError Add(string path, Entry entry)
    {
        if (path.Length > MaxPathBytes)
        {
            return WasiError.NameTooLong;
        }

        if (_entries.Count >= MaxFiles)
        {
            return WasiError.NoSpace;
        }

        return _entries.TryAdd(path, entry) ? WasiError.None : WasiError.Exists;
    }

    private WasiError Remove(string path)
    {
        if (!_entries.TryGetValue(path, out var entry))
        {
            return WasiError.NotFound;
        }

        if (entry.Type == FolderType)
        {
            return WasiError.IsFolder;
        }

        // The bytes of a file that is still open go on to count.
        _entries.Remove(path);
        return _open.Values.Any(file => file.Entry == entry) ? WasiError.None : Resize(entry, 0);
    }

    private WasiError Rename(string from, string to)
    {
        if (_entries.GetValueOrDefault(from) is not { Type: FileType } entry)
        {
            return _entries.ContainsKey(from) ? WasiError.NotSupported : WasiError.NotFound;
        }

        if (from == to)
        {
            return WasiError.None;
        }

        Remove(to);
        var error = Add(to, entry);
        if (error == WasiError.None)
        {
            _entries.Remove(from);
        }

        return error;
    }

    private WasiError Resize(Entry entry, long size)
    {
        var before = entry.Content.Count;
        if (entry.Type == FolderType)
        {
            return WasiError.IsFolder;
        }

        if (_bytes + size - before > MaxBytes)
        {
            return WasiError.NoSpace;
        }

        _bytes += size - before;
        CollectionsMarshal.SetCount(entry.Content, (int)size);
        if (size < before)
        {
            entry.Content.TrimExcess();
        }
        else
        {
            CollectionsMarshal.AsSpan(entry.Content)[before..].Clear();
        }

        return WasiError.None;
    }

    private sealed class Entry(byte type)
    {
        public byte Type => type;

        public List<byte> Content { get; } = [];
    }

    private sealed class OpenFile(string path, Entry entry, bool appends)
    {
        public string Path => path;

        public Entry Entry => entry;

        public bool Appends => appends;

        public int Position { get; set; }
    }
}
