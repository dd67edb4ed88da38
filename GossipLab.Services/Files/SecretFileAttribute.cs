using System.ComponentModel.DataAnnotations;

namespace GossipLab.Services.Files;

/// <summary>
/// A setting with the path of a file that contains a secret. The secret itself is not a setting, because other users
/// may be able to read the arguments and environment variables of a process.
/// </summary>
[AttributeUsage(AttributeTargets.Property)]
public sealed class SecretFileAttribute : ValidationAttribute
{
    private const int MinLength = 8;
    private const int MaxBytes = 4_096;

    /// <summary>Requires a readable file that contains a secret.</summary>
    public SecretFileAttribute() => ErrorMessage = "a readable file with 8 to 4,096 characters";

    /// <summary>Returns the secret in a file without surrounding white space; null if there is none.</summary>
    /// <param name="path">The path of the file.</param>
    public static string? Read(string path)
    {
        try
        {
            var file = new FileInfo(path);
            var secret = file is { Exists: true, Length: <= MaxBytes } ? File.ReadAllText(path).Trim() : "";
            return secret.Length >= MinLength ? secret : null;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return null;
        }
    }

    /// <inheritdoc/>
    public override bool IsValid(object? value) => value is "" || (value is string path && Read(path) is not null);
}
