using System.Text;
using System.Threading.Tasks;

namespace GossipLab.Core.Hosting;

/// <summary>
/// Keeps some members for the next start, like Serf's snapshot. Each line has an address, a space and a name. A wrong
/// line does no harm, because a node joins only if both match. So the file has no checksum, and no failure of it stops
/// the node.
/// </summary>
public sealed class MemberFile : IAsyncDisposable
{
    /// <summary>Maximum number of members in the file.</summary>
    public const int MaxMembers = 16;

    /// <summary>Maximum length of a name in the file. Members with longer names are not remembered.</summary>
    public const int MaxNameLength = 128;

    // More than the longest list.
    private const int MaxBytes = 1 << 14;

    private const string ContactAdvice = "If the cluster is not found, restart with a running member as a contact.";

    private static readonly TimeSpan WritePause = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan RetryPause = TimeSpan.FromSeconds(10);

    private readonly string _path;
    private readonly TimeProvider _time;
    private readonly Action<string> _report;
    private IReadOnlyList<RememberedMember> _newest;
    private Task _writing = Task.CompletedTask;
    private long? _triedAt;

    // These two belong to the writing task while it runs.
    private IReadOnlyList<RememberedMember>? _written;
    private bool _hasFailed;

    /// <summary>Reads the file. A missing file has no members; of a damaged one, the intact lines count.</summary>
    /// <param name="path">The path of the file.</param>
    /// <param name="time">The clock.</param>
    /// <param name="report">Receives, on any thread, why the file cannot be read or written, and what to do.</param>
    public MemberFile(string path, TimeProvider time, Action<string> report)
    {
        _path = path;
        _time = time;
        _report = report;
        (Loaded, IsDamaged) = Read();
        _newest = Loaded;

        // The intact lines replace a damaged file. An empty file would count as damaged again.
        _written = IsDamaged && Loaded.Count > 0 ? null : Loaded;
    }

    /// <summary>The members that the file had at the start.</summary>
    public IReadOnlyList<RememberedMember> Loaded { get; }

    /// <summary>Whether the loop of the host writes the file itself, which virtual time needs. Default false.</summary>
    public bool WritesInLoop { get; init; }

    /// <summary>Whether the file was unreadable, empty, cut or garbled at the start.</summary>
    internal bool IsDamaged { get; }

    /// <summary>Writes the last change. Call after the host has ended.</summary>
    public async ValueTask DisposeAsync()
    {
        await _writing.ConfigureAwait(false);
        if (_newest != _written)
        {
            Write(_newest);
        }
    }

    /// <summary>
    /// Begins to write the members, unless the file has this list or it is too early. Call after each batch, with the
    /// same object as long as the members are the same.
    /// </summary>
    internal void Keep(IReadOnlyList<RememberedMember> members)
    {
        _newest = members;
        if (!_writing.IsCompleted || members == _written)
        {
            return;
        }

        var pause = _hasFailed ? RetryPause : WritePause;
        if (_triedAt is { } triedAt && _time.GetElapsedTime(triedAt) < pause)
        {
            return;
        }

        _triedAt = _time.GetTimestamp();
        if (WritesInLoop)
        {
            Write(members);
        }
        else
        {
            _writing = WriteInBackgroundAsync(members);
        }
    }

    private static RememberedMember? Parse(string line)
    {
        if (line.TrimEnd('\r').Split(' ', 2) is not [var address, { Length: > 0 and <= MaxNameLength } name])
        {
            return null;
        }

        return AddressBook.IsAddress(address) && !name.Any(char.IsControl) ? new RememberedMember(name, address) : null;
    }

    // .NET reports a file size limit and an invalid path as an ArgumentException.
    private static bool IsFileError(Exception error) =>
        error is IOException or UnauthorizedAccessException or ArgumentException;

    private (RememberedMember[] Members, bool IsDamaged) Read()
    {
        var bytes = new byte[MaxBytes];
        int length;
        try
        {
            using var file = File.OpenRead(_path);
            length = file.ReadAtLeast(bytes, MaxBytes, throwOnEndOfStream: false);
        }
        catch (Exception missing) when (missing is FileNotFoundException or DirectoryNotFoundException)
        {
            return ([], false);
        }
        catch (Exception error) when (IsFileError(error))
        {
            _report($"{_path} cannot be read. Correct its permissions or delete it. {ContactAdvice} {error.Message}");
            return ([], true);
        }

        // A line counts only with its line break.
        var lines = Encoding.UTF8.GetString(bytes, 0, length).Split('\n');
        RememberedMember[] members = [.. lines[..^1].Select(Parse).OfType<RememberedMember>().Take(MaxMembers)];
        var isDamaged = length == 0 || lines[^1].Length > 0 || members.Length < lines.Length - 1;
        if (isDamaged)
        {
            _report($"{_path} is damaged; intact lines in use: {members.Length}. It is replaced as soon as a member "
                + $"is known. {ContactAdvice}");
        }

        return (members, isDamaged);
    }

    // A method of its own, so that only a write allocates the closure.
    private Task WriteInBackgroundAsync(IReadOnlyList<RememberedMember> members) => Task.Run(() => Write(members));

    private void Write(IReadOnlyList<RememberedMember> members)
    {
        var text = string.Concat(members.Select(member => $"{member.Address} {member.Name}\n"));
        try
        {
            using (var file = File.Create($"{_path}.new"))
            {
                file.Write(Encoding.UTF8.GetBytes(text));
                file.Flush(flushToDisk: true);
            }

            File.Move($"{_path}.new", _path, overwrite: true);
            _written = members;
            _hasFailed = false;
        }
        catch (Exception error) when (IsFileError(error))
        {
            if (!_hasFailed)
            {
                _report($"{_path} cannot be written, so a restart may not find the cluster. Free disk space, or check "
                    + $"that the folder exists and is writable; the next attempt is in 10 s. {error.Message}");
            }

            _hasFailed = true;
        }
    }
}
