using System.Net;
using System.Text;
using GossipLab.Core.Hosting;
using GossipLab.Core.Hosting.Memberlist;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;
using Microsoft.Extensions.Options;

namespace GossipLab.Membership;

/// <summary>Checks the settings. Each error names the setting, its value and what is allowed.</summary>
internal sealed class GossipOptionsValidator : IValidateOptions<GossipMembershipOptions>
{
    private const int MaxNameLength = 128;

    // Without the keys themselves.
    private const string KeysError = "EncryptionKeys must be 1 to 16 keys of 16, 24 or 32 bytes in Base64.";

    public static IEnumerable<string> ErrorsIn(GossipMembershipOptions options)
    {
        if (options.Name is null or { Length: 0 or > MaxNameLength }
            || options.Name.Any(letter => char.IsWhiteSpace(letter) || char.IsControl(letter)))
        {
            yield return $"Name must be 1 to {MaxNameLength} printable characters without spaces, not "
                + $"\"{options.Name}\".";
        }

        if (!IPAddress.TryParse(options.BindAddress, out _))
        {
            yield return $"BindAddress must be an IP address, not \"{options.BindAddress}\".";
        }

        if (options.Port is < 0 or > ushort.MaxValue)
        {
            yield return $"Port must be 0 to 65535, not {options.Port}.";
        }

        if (options.AdvertiseAddress is { } advertised
            && (!IPAddress.TryParse(advertised, out var address) || address.Equals(IPAddress.Any)))
        {
            yield return $"AdvertiseAddress must be the IP address of one interface, not \"{advertised}\".";
        }

        if (options.AdvertisePort is < 1 or > ushort.MaxValue)
        {
            yield return $"AdvertisePort must be 1 to 65535, not {options.AdvertisePort}.";
        }

        if (options.Contacts.Count > NodeHostOptions.MaxContacts)
        {
            yield return $"Contacts must have at most {NodeHostOptions.MaxContacts} addresses.";
        }

        foreach (var error in options.Contacts.Select(ErrorInContact).OfType<string>())
        {
            yield return error;
        }

        if (EncodeTags(options.Tags).Length is > MemberMeta.MaxBytes and var bytes)
        {
            yield return $"Tags must have at most {MemberMeta.MaxBytes} bytes together, not {bytes}.";
        }

        if (options.EncryptionKeys.Count > 0 && TryParseKeys(options.EncryptionKeys) is null)
        {
            yield return KeysError;
        }

        if (Encoding.UTF8.GetByteCount(options.Label) > MemberlistAccess.MaxLabelBytes)
        {
            yield return $"Label must have at most {MemberlistAccess.MaxLabelBytes} bytes.";
        }

        foreach (var error in options.Protocol?.Errors() ?? [])
        {
            yield return $"Protocol.{error.Name} must be {error.Allowed}, not {error.Value}.";
        }
    }

    public ValidateOptionsResult Validate(string? name, GossipMembershipOptions options) =>
        ErrorsIn(options).ToList() is { Count: > 0 } errors
            ? ValidateOptionsResult.Fail(errors) : ValidateOptionsResult.Success;

    /// <summary>Returns why a text is not the address of a contact; null if it is one.</summary>
    public static string? ErrorInContact(string contact) =>
        IsContact(WithPort(contact)) ? null : $"Contacts must be HOST or HOST:PORT, not \"{contact}\".";

    // "All interfaces" is no address of a member.
    private static bool IsContact(string address) => AddressBook.IsAddress(address)
        && !(IPEndPoint.TryParse(address, out var literal)
            && (literal.Address.Equals(IPAddress.Any) || literal.Address.Equals(IPAddress.IPv6Any)));

    /// <summary>Returns a contact with memberlist's default port if it has none.</summary>
    public static string WithPort(string contact)
    {
        const string DefaultPort = ":7946";
        if (!contact.Contains("]:", StringComparison.Ordinal) && IPAddress.TryParse(contact, out var address))
        {
            return new IPEndPoint(address, 7946).ToString();
        }

        return contact.LastIndexOf(':') > contact.LastIndexOf(']') ? contact : contact + DefaultPort;
    }

    /// <summary>Reads keys in Base64.</summary>
    /// <exception cref="ArgumentException">A key or their number is invalid.</exception>
    public static IReadOnlyList<EncryptionKey> ParseKeys(IEnumerable<string> keys) =>
        TryParseKeys(keys) ?? throw new ArgumentException(KeysError, nameof(keys));

    private static List<EncryptionKey>? TryParseKeys(IEnumerable<string> texts)
    {
        var keys = texts.Select(text => EncryptionKey.TryParse(text, out var key) ? key : null).ToList();
        return keys.Count is 0 or > Keyring.MaxKeys || keys.Contains(null) ? null : [.. keys.OfType<EncryptionKey>()];
    }

    /// <summary>Returns tags as Serf sends them.</summary>
    public static byte[] EncodeTags(IEnumerable<KeyValuePair<string, string>> tags) =>
        SerfTags.Write([.. tags.Select(tag => (tag.Key, (MsgpackValue)tag.Value))]);
}
