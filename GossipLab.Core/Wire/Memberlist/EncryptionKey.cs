using System.Security.Cryptography;

namespace GossipLab.Core.Wire.Memberlist;

/// <summary>
/// The AES key of an encrypted cluster: 16, 24 or 32 bytes. It is never part of a text, so that it cannot appear in a
/// log or an error message.
/// </summary>
public sealed class EncryptionKey
{
    /// <summary>Size of the random number that each encrypted message contains, in bytes.</summary>
    public const int NonceBytes = 12;

    private const int TagBytes = 16;
    private const int BlockBytes = 16;
    private const int MaxVersion = 1;

    private readonly byte[] _key;

    private EncryptionKey(byte[] key) => _key = key;

    /// <summary>Size of a message before its encrypted content, in bytes: version and nonce.</summary>
    internal static int HeaderBytes => 1 + NonceBytes;

    /// <summary>Reads a key as "serf keygen" and "consul keygen" print it.</summary>
    /// <param name="text">The key in Base64.</param>
    /// <param name="key">The key; null if the text is not one.</param>
    public static bool TryParse(string text, out EncryptionKey? key)
    {
        var bytes = new byte[text.Length];
        var isKey = Convert.TryFromBase64String(text.Trim(), bytes, out var length) && length is 16 or 24 or 32;
        key = isKey ? new EncryptionKey(bytes[..length]) : null;
        return isKey;
    }

    /// <summary>Returns the key in Base64, to store it or to send it encrypted.</summary>
    public string Export() => Convert.ToBase64String(_key);

    /// <summary>Returns a key; null if the bytes are none.</summary>
    internal static EncryptionKey? TryCreate(ReadOnlySpan<byte> bytes) =>
        bytes.Length is 16 or 24 or 32 ? new EncryptionKey(bytes.ToArray()) : null;

    /// <summary>Returns whether two keys have the same bytes.</summary>
    internal bool IsSame(EncryptionKey other) => CryptographicOperations.FixedTimeEquals(_key, other._key);

    /// <summary>Returns a text without the key.</summary>
    public override string ToString() => "encryption key";

    /// <summary>Returns the size of an encrypted message, in bytes.</summary>
    /// <param name="version">Version 0 fills the last block of 16 bytes, version 1 does not.</param>
    /// <param name="length">Size of the content in bytes.</param>
    internal static int EncryptedBytes(byte version, int length) =>
        HeaderBytes + TagBytes + (version == 0 ? length + BlockBytes - length % BlockBytes : length);

    /// <summary>Encrypts a message.</summary>
    /// <param name="version">The version of the format, 0 or 1.</param>
    /// <param name="nonce">Random bytes that must never be used twice with the same key.</param>
    /// <param name="content">The content of the message.</param>
    /// <param name="authenticated">Bytes that are not part of the message, but must be equal for the reader.</param>
    internal byte[] Encrypt(
        byte version, ReadOnlySpan<byte> nonce, ReadOnlySpan<byte> content, ReadOnlySpan<byte> authenticated)
    {
        var message = new byte[EncryptedBytes(version, content.Length)];
        message[0] = version;
        nonce.CopyTo(message.AsSpan(1));
        var body = message.AsSpan(HeaderBytes..^TagBytes);
        body[content.Length..].Fill((byte)(body.Length - content.Length));
        content.CopyTo(body);
        using var aes = new AesGcm(_key, TagBytes);
        aes.Encrypt(nonce, body, body, message.AsSpan(^TagBytes), authenticated);
        return message;
    }

    /// <summary>Decrypts a message. Returns null if this is not its key.</summary>
    internal byte[]? TryDecrypt(ReadOnlySpan<byte> message, ReadOnlySpan<byte> authenticated)
    {
        if (message.Length < HeaderBytes + TagBytes || message[0] > MaxVersion)
        {
            return null;
        }

        var content = new byte[message.Length - HeaderBytes - TagBytes];
        using var aes = new AesGcm(_key, TagBytes);
        try
        {
            aes.Decrypt(message[1..HeaderBytes], message[HeaderBytes..^TagBytes], message[^TagBytes..], content,
                authenticated);
        }
        catch (AuthenticationTagMismatchException)
        {
            return null;
        }

        var filled = message[0] == 0 && content.Length > 0 ? content[^1] : 0;
        return filled <= content.Length ? content[..^filled] : null;
    }
}
