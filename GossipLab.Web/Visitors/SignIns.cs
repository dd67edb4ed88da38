using System.Collections.Concurrent;
using System.Security.Claims;
using GossipLab.Labs.Visitors;

namespace GossipLab.Web.Visitors;

/// <summary>
/// The sign-ins that have not ended, each as an empty file. A cookie is accepted only while its file exists, so a
/// restart neither ends a sign-in nor brings one back. Open pages lose the permissions of a sign-in when it ends.
/// What cannot be written to the folder holds until the process ends.
/// </summary>
/// <param name="keyFolder">The folder with the keys that sign cookies; null if there is none.</param>
/// <param name="logger">Receives what cannot be written.</param>
/// <param name="maxCount">Maximum number of sign-ins; a further one ends the oldest.</param>
internal sealed partial class SignIns(DirectoryInfo? keyFolder, ILogger logger, int maxCount = 10_000)
{
    /// <summary>The claim that identifies a sign-in.</summary>
    public const string SignInClaim = "gossiplab:sign-in";

    /// <summary>Time after which a cookie expires without signing out.</summary>
    public static readonly TimeSpan CookieLifetime = TimeSpan.FromHours(12);

    private readonly string? _folder =
        keyFolder is null ? null : Path.Combine(keyFolder.FullName, "gossiplab-sign-ins");

    // Sign-ins without a file, with their beginning; and ended ones whose file is still there.
    private readonly ConcurrentDictionary<string, DateTime> _unstored = new();
    private readonly ConcurrentDictionary<string, bool> _undeleted = new();

    /// <summary>Raised with the id of a sign-in when it ends.</summary>
    public event Action<string>? Ended;

    /// <summary>Begins a sign-in and returns its claim.</summary>
    public Claim Begin()
    {
        var now = TimeProvider.System.GetUtcNow().UtcDateTime;
        var all = ListStored().Concat(_unstored).OrderByDescending(signIn => signIn.Value);
        foreach (var (rank, (other, begun)) in all.Index())
        {
            if (rank + 1 >= maxCount || begun < now - CookieLifetime)
            {
                End(other);
            }
        }

        var id = VisitorId.New().Text;
        if (!TryStore(id))
        {
            _unstored[id] = now;
        }

        return new Claim(SignInClaim, id);
    }

    /// <summary>Returns whether a user has a sign-in that is no longer valid.</summary>
    /// <param name="user">The user that a cookie contains.</param>
    public bool HasEnded(ClaimsPrincipal? user) =>
        user?.FindFirstValue(SignInClaim) is { } id && !_unstored.ContainsKey(id)
        && (_folder is null || _undeleted.ContainsKey(id) || !File.Exists(Path.Combine(_folder, id)));

    /// <summary>Ends a sign-in.</summary>
    /// <param name="user">The user of the request that signs out.</param>
    public void End(ClaimsPrincipal user)
    {
        if (user.FindFirstValue(SignInClaim) is { } id)
        {
            End(id);
        }
    }

    // Ids come from cookies that this server has signed, so they are safe as names of files.
    private void End(string id)
    {
        if (!_unstored.TryRemove(id, out _) && _folder is not null)
        {
            var file = Path.Combine(_folder, id);
            try
            {
                File.Delete(file);
            }
            catch (Exception error) when (error is IOException or UnauthorizedAccessException)
            {
                _undeleted[id] = true;
                LogUndeleted(logger, file, error.Message);
            }
        }

        Ended?.Invoke(id);
    }

    private List<KeyValuePair<string, DateTime>> ListStored()
    {
        try
        {
            return _folder is null ? [] : [.. new DirectoryInfo(_folder).GetFiles()
                .Select(file => KeyValuePair.Create(file.Name, file.LastWriteTimeUtc))];
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return []; // Storing the sign-in creates the folder, or reports why that fails.
        }
    }

    private bool TryStore(string id)
    {
        if (_folder is null)
        {
            return false;
        }

        try
        {
            Directory.CreateDirectory(_folder);
            File.WriteAllBytes(Path.Combine(_folder, id), []);
            return true;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            LogUnstored(logger, error.Message);
            return false;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message = "A sign-in cannot be stored ({Reason}), so a restart will end "
        + "it. Free some space, or set another --key-folder")]
    private static partial void LogUnstored(ILogger logger, string reason);

    [LoggerMessage(Level = LogLevel.Warning, Message = "A sign-in has ended, but its file remains ({Reason}). Delete "
        + "{File} before a restart, or a copy of its cookie will be valid again")]
    private static partial void LogUndeleted(ILogger logger, string file, string reason);
}
