using System.Security.Claims;
using GossipLab.Labs.Visitors;

namespace GossipLab.Web.Visitors;

/// <summary>
/// The sign-ins that have not ended, each as an empty file. A cookie is accepted only while its file exists, so a
/// restart neither ends a sign-in nor brings one back. Open pages lose the permissions of a sign-in when it ends.
/// </summary>
/// <param name="keyFolder">The folder with the keys that sign cookies; null if there is none.</param>
/// <param name="maxCount">Maximum number of sign-ins; a further one ends the oldest.</param>
internal sealed class SignIns(DirectoryInfo? keyFolder, int maxCount = 10_000)
{
    /// <summary>The claim that identifies a sign-in.</summary>
    public const string SignInClaim = "gossiplab:sign-in";

    /// <summary>Time after which a cookie expires without signing out.</summary>
    public static readonly TimeSpan CookieLifetime = TimeSpan.FromHours(12);

    private readonly Lazy<DirectoryInfo> _folder = new(() => CreateFolder(keyFolder));

    /// <summary>Raised with the id of a sign-in when it ends.</summary>
    public event Action<string>? Ended;

    /// <summary>Begins a sign-in and returns its claim.</summary>
    public Claim Begin()
    {
        var expiry = TimeProvider.System.GetUtcNow() - CookieLifetime;
        foreach (var (rank, file) in _folder.Value.GetFiles().OrderByDescending(file => file.LastWriteTimeUtc).Index())
        {
            if (rank + 1 >= maxCount || file.LastWriteTimeUtc < expiry)
            {
                End(file.Name);
            }
        }

        var id = VisitorId.New().Text;
        File.WriteAllBytes(PathOf(id), []);
        return new Claim(SignInClaim, id);
    }

    /// <summary>Returns whether a user has a sign-in that is no longer valid.</summary>
    /// <param name="user">The user that a cookie contains.</param>
    public bool HasEnded(ClaimsPrincipal? user) =>
        user?.FindFirstValue(SignInClaim) is { } id && !File.Exists(PathOf(id));

    /// <summary>Ends a sign-in.</summary>
    /// <param name="user">The user of the request that signs out.</param>
    public void End(ClaimsPrincipal user)
    {
        if (user.FindFirstValue(SignInClaim) is { } id)
        {
            End(id);
        }
    }

    private void End(string id)
    {
        File.Delete(PathOf(id));
        Ended?.Invoke(id);
    }

    // Ids come from cookies that this server has signed.
    private string PathOf(string id) => Path.Combine(_folder.Value.FullName, id);

    private static DirectoryInfo CreateFolder(DirectoryInfo? keyFolder)
    {
        try
        {
            if (keyFolder is not null)
            {
                return Directory.CreateDirectory(Path.Combine(keyFolder.FullName, "gossiplab-sign-ins"));
            }
        }
        catch (Exception readOnly) when (readOnly is IOException or UnauthorizedAccessException)
        {
            // Sign-ins then end with the process.
        }

        return Directory.CreateTempSubdirectory("sign-ins-gossiplab-");
    }
}
