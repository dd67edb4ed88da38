using GossipLab.Labs.Clusters;

namespace GossipLab.Teaching.Classes;

/// <summary>The place where the host keeps classes, so that they survive its restart.</summary>
public interface IClassStore
{
    /// <summary>Returns all that is kept.</summary>
    IReadOnlyList<StoredClass> ReadAll();

    /// <summary>Replaces a class in one step, and completes when it would survive a crash.</summary>
    /// <returns>Null, or the reason why it could not be written.</returns>
    Task<Refusal?> WriteAsync(string code, byte[] content);

    /// <summary>Removes a class.</summary>
    void Delete(string code);
}

/// <summary>What a store keeps under the code of a class. It may be damaged.</summary>
public sealed record StoredClass(string Code, ReadOnlyMemory<byte> Content);
