using System.Security.Cryptography;
using System.Text;

namespace GossipLab.Operations.RealClusters.Nodes;

/// <summary>
/// The shared secret with which the nodes of one cluster authenticate to each other, or the token of its clients. It is
/// generated for each cluster and stored in a file that only the user who runs this program can read.
/// </summary>
/// <param name="Text">The secret.</param>
/// <param name="File">The path of the file.</param>
internal sealed record FleetSecret(string Text, string File)
{
    private const int Bytes = 24;

    /// <summary>Generates a secret and writes its file.</summary>
    /// <param name="path">The path of the file.</param>
    public static FleetSecret Create(string path)
    {
        var secret = new FleetSecret(Convert.ToHexString(RandomNumberGenerator.GetBytes(Bytes)), path);
        var options = new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write };
        if (!OperatingSystem.IsWindows())
        {
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        using var file = new FileStream(secret.File, options);
        file.Write(Encoding.ASCII.GetBytes(secret.Text));
        return secret;
    }
}
