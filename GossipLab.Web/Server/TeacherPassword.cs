using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Threading.RateLimiting;
using GossipLab.Node.Security;

namespace GossipLab.Web.Server;

/// <summary>The result of a sign-in attempt.</summary>
internal enum PasswordAnswer
{
    /// <summary>The password is right.</summary>
    Right,

    /// <summary>The password is wrong.</summary>
    Wrong,

    /// <summary>There were ten attempts from this address within a minute.</summary>
    TooMany,
}

/// <summary>Checks the teacher password.</summary>
/// <param name="password">The correct password; null if there is none, so that every attempt fails.</param>
internal sealed class TeacherPassword(string? password) : IDisposable
{
    private const int MaxAttempts = 10;
    private const int Rounds = 100_000;

    private readonly PartitionedRateLimiter<string> _attempts = PartitionedRateLimiter.Create<string, string>(
        static address => RateLimitPartition.GetFixedWindowLimiter(address, static _ => new()
        {
            PermitLimit = MaxAttempts,
            Window = TimeSpan.FromMinutes(1),
        }));

    /// <summary>A derived key that changes with the password. Cookies contain it.</summary>
    public string Version { get; } = password is null ? "" : Convert.ToHexStringLower(Rfc2898DeriveBytes.Pbkdf2(
        password, "gossiplab teacher"u8, Rounds, HashAlgorithmName.SHA256, outputLength: 16));

    /// <summary>Checks a sign-in attempt.</summary>
    /// <param name="attempt">The entered password.</param>
    /// <param name="from">The address of the visitor.</param>
    public PasswordAnswer Check(string? attempt, IPAddress? from)
    {
        using var permit = _attempts.AttemptAcquire(ClientAddress.Of(from));
        if (!permit.IsAcquired)
        {
            return PasswordAnswer.TooMany;
        }

        if (password is not null && CryptographicOperations.FixedTimeEquals(Hash(password), Hash(attempt ?? "")))
        {
            return PasswordAnswer.Right;
        }

        return PasswordAnswer.Wrong;
    }

    /// <inheritdoc/>
    public void Dispose() => _attempts.Dispose();

    // The hashes have equal length, so the time of the comparison reveals nothing.
    private static byte[] Hash(string text) => SHA256.HashData(Encoding.UTF8.GetBytes(text));
}
