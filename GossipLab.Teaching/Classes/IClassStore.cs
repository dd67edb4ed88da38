using GossipLab.Labs.Clusters;

namespace GossipLab.Teaching.Classes;

/// <summary>The place where the host keeps classes, so that they survive its restart.</summary>
public interface IClassStore
{
    /// <summary>Returns all that is kept.</summary>
    IReadOnlyList<StoredClass> ReadAll();

    /// <summary>Replaces a class in one step, and completes when it would survive a crash.</summary>
    /// <returns>Null, or the reason why it could not be written. The old content is then unchanged.</returns>
    Task<Refusal?> WriteAsync(string code, byte[] content);

    /// <summary>Adds to a class, and completes when the addition would survive a crash.</summary>
    /// <param name="code">The first code of the class.</param>
    /// <param name="length">Number of bytes stored so far. What a failed call left after them is dropped.</param>
    /// <param name="content">The bytes to add.</param>
    /// <returns>Null, or the reason why it could not be written, also if fewer bytes are there.</returns>
    Task<Refusal?> AppendAsync(string code, long length, byte[] content);

    /// <summary>Keeps a copy of a class that could not be read in full, if there is room for it.</summary>
    void KeepDamaged(string code);

    /// <summary>Removes that copy, because it has a student who is to be forgotten.</summary>
    void DeleteDamaged(string code);

    /// <summary>Removes a class with all copies.</summary>
    /// <returns>Null, or the reason why something is left.</returns>
    Refusal? Delete(string code);
}

/// <summary>What a store keeps under the first code of a class. It may be damaged.</summary>
/// <param name="Code">The code.</param>
/// <param name="Content">The bytes.</param>
/// <param name="WrittenAt">The time of the last change.</param>
public sealed record StoredClass(string Code, ReadOnlyMemory<byte> Content, DateTimeOffset WrittenAt);
