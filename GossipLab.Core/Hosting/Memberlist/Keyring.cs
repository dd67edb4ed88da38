using System.Threading;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Core.Hosting.Memberlist;

/// <summary>The encryption keys of a running member. Can be used by any thread.</summary>
/// <param name="keys">The keys at the start; the first one encrypts. None for a cluster without encryption.</param>
public sealed class Keyring(IReadOnlyList<EncryptionKey> keys)
{
    /// <summary>Maximum number of keys; all of them fit into the answer to a query.</summary>
    public const int MaxKeys = 16;

    private readonly Lock _gate = new();
    private volatile IReadOnlyList<EncryptionKey> _keys = keys;

    /// <summary>The present keys. The first one encrypts, all of them are tried to decrypt.</summary>
    public IReadOnlyList<EncryptionKey> Keys => _keys;

    /// <summary>Called after each change. Returns null, or the reason why the keys could not be stored.</summary>
    public Func<IReadOnlyList<EncryptionKey>, string?>? Store { get; set; }

    /// <summary>Replaces all keys. Returns null, or the reason why they could not be stored.</summary>
    /// <param name="keys">The new keys; the first one encrypts.</param>
    public string? Replace(IReadOnlyList<EncryptionKey> keys)
    {
        lock (_gate)
        {
            _keys = keys;
            return Store?.Invoke(keys);
        }
    }

    /// <summary>Does what "serf keys" asks for. Returns null, or the reason why that is not possible.</summary>
    /// <param name="command">The name of the query without its prefix: install-key, use-key or remove-key.</param>
    /// <param name="key">The key in the query.</param>
    internal string? Apply(string command, EncryptionKey key)
    {
        lock (_gate)
        {
            List<EncryptionKey> others = [.. _keys.Where(known => !known.IsSame(key))];
            var isKnown = others.Count < _keys.Count;
            return command switch
            {
                "install-key" when others.Count >= MaxKeys => $"The keyring is full: it holds {MaxKeys} keys.",
                "install-key" => Replace(isKnown ? _keys : [.. others, key]),
                "use-key" => isKnown ? Replace([key, .. others]) : "The key is not installed.",
                _ => _keys[0].IsSame(key) ? "The key that encrypts cannot be removed." : Replace(others),
            };
        }
    }
}
