using GossipLab.Core.Primitives;

namespace GossipLab.Core.Hosting;

/// <summary>The random numbers of nodes in real time.</summary>
internal static class HostRandom
{
    /// <summary>Returns the random numbers of a node; a random seed is chosen if there is none.</summary>
    public static KeyedRandom For(string name, ulong? seed)
    {
        // A new GUID is random bytes from the operating system. RandomNumberGenerator would load OpenSSL on Linux.
        var start = seed ?? BitConverter.ToUInt64(Guid.NewGuid().ToByteArray());
        return new KeyedRandom(
            name.Aggregate(start, (mixed, letter) => KeyedRandom.Mix(mixed ^ letter)), node: 0);
    }
}
