using System.Net;
using System.Text;
using GossipLab.Core.Hosting;
using GossipLab.Core.Protocol;
using GossipLab.Core.Wire.Memberlist;
using Microsoft.Extensions.Options;

namespace GossipLab.Membership;

/// <summary>Checks the settings. Each error names the setting, its value and what is allowed.</summary>
internal sealed class GossipOptionsValidator : IValidateOptions<GossipMembershipOptions>
{
    private const int MaxNameLength = 128;

    public static IEnumerable<string> ErrorsIn(GossipMembershipOptions options)
    {
        if (options.Name is null or { Length: 0 or > MaxNameLength } or ['?', ..]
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

        if (options.Contacts.Count > NodeHostOptions.MaxContacts)
        {
            yield return $"Contacts must have at most {NodeHostOptions.MaxContacts} addresses.";
        }

        foreach (var contact in options.Contacts.Where(contact => !IsContact(WithPort(contact))))
        {
            yield return $"Contacts must be HOST or HOST:PORT, not \"{contact}\".";
        }

        if (EncodeTags(options.Tags).Length is > MemberMeta.MaxBytes and var bytes)
        {
            yield return $"Tags must have at most {MemberMeta.MaxBytes} bytes together, not {bytes}.";
        }

        if (options.EncryptionKeys.Any(key => !EncryptionKey.TryParse(key, out _)))
        {
            yield return "EncryptionKeys must be 16, 24 or 32 bytes in Base64."; // Without the key itself.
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

    // "All interfaces" is no address of a member.
    private static bool IsContact(string address) => AddressBook.IsAddress(address)
        && !(IPEndPoint.TryParse(address, out var literal)
            && (literal.Address.Equals(IPAddress.Any) || literal.Address.Equals(IPAddress.IPv6Any)));

    /// <summary>Returns a contact with memberlist's default port if it has none.</summary>
    public static string WithPort(string contact)
    {
        const string DefaultPort = ":7946";
        return IPAddress.TryParse(contact, out var address)
            ? new IPEndPoint(address, 7946).ToString()
            : contact.LastIndexOf(':') > contact.LastIndexOf(']') ? contact : contact + DefaultPort;
    }

    /// <summary>Returns the keys that can be parsed.</summary>
    public static IReadOnlyList<EncryptionKey> KeysOf(GossipMembershipOptions options) =>
    [
        .. options.EncryptionKeys.Select(text => EncryptionKey.TryParse(text, out var key) ? key : null)
            .OfType<EncryptionKey>(),
    ];

    /// <summary>Returns tags as Serf sends them.</summary>
    public static byte[] EncodeTags(IEnumerable<KeyValuePair<string, string>> tags) =>
        SerfTags.Write([.. tags.Select(tag => (tag.Key, (MsgpackValue)tag.Value))]);
}
