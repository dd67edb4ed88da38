using System.Text.Json;
using GossipLab.Membership;
using GossipLab.Operations.RealClusters.Nodes;

namespace GossipLab.Operations.RealClusters.Joining;

/// <summary>
/// A file with what the next start of the dashboard needs to leave a cluster, if this one is killed. It exists while
/// GossipLab is a member. Encryption keys are never written to disk.
/// </summary>
internal sealed class MemberRecord : IDisposable
{
    private const string FileName = "member.json";

    private static readonly JsonSerializerOptions Strict = new()
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    private readonly ClusterFolder _folder;

    private MemberRecord(ClusterFolder folder) => _folder = folder;

    /// <summary>Writes the record of a member that has started.</summary>
    /// <param name="options">The settings of the member.</param>
    /// <param name="port">The port on which it listens.</param>
    /// <param name="parent">The folder for records; null for the system's temporary folder.</param>
    public static MemberRecord Save(GossipMembershipOptions options, int port, string? parent = null)
    {
        var record = new MemberRecord(ClusterFolder.Create(options.Name, parent));
        var content = new Content(
            options.Name, options.BindAddress, port, [.. options.Contacts], options.Label,
            options.EncryptionKeys.Count > 0);
        try
        {
            File.WriteAllText(Path.Combine(record._folder.Path, FileName), JsonSerializer.Serialize(content));
            return record;
        }
        catch
        {
            record.Dispose(); // Its lock would block the next join.
            throw;
        }
    }

    /// <summary>Reads the record in the folder of a killed dashboard.</summary>
    /// <param name="folder">The folder.</param>
    /// <returns>The settings of the member, and whether its cluster is encrypted; null if there is no record.</returns>
    /// <exception cref="UnauthorizedAccessException">The record belongs to another user.</exception>
    public static (GossipMembershipOptions Options, bool IsEncrypted)? Find(string folder)
    {
        var file = Path.Combine(folder, FileName);
        if (!File.Exists(file))
        {
            return null;
        }

        if (!OperatingSystem.IsWindows())
        {
            // Any user can create such a folder, but only the owner of a file can change its mode.
            File.SetUnixFileMode(file, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        }

        if (Read(file) is not { } content)
        {
            return null;
        }

        var options = new GossipMembershipOptions
        {
            Name = content.Name, BindAddress = content.BindAddress, Port = content.Port, Label = content.Label,
        };
        Array.ForEach(content.Contacts, options.Contacts.Add);
        return (options, content.IsEncrypted);
    }

    /// <summary>Deletes the record in the folder of a killed dashboard.</summary>
    /// <param name="folder">The folder.</param>
    public static void Delete(string folder) => File.Delete(Path.Combine(folder, FileName));

    public void Dispose() => _folder.Dispose();

    private static Content? Read(string file)
    {
        try
        {
            return JsonSerializer.Deserialize<Content>(File.ReadAllText(file), Strict);
        }
        catch (JsonException)
        {
            return null; // The dashboard was killed while it wrote the file, before it joined.
        }
    }

    private sealed record Content(
        string Name, string BindAddress, int Port, string[] Contacts, string Label, bool IsEncrypted);
}
