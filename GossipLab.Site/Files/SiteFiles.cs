using System.Text;

namespace GossipLab.Site.Files;

/// <summary>Files in memory, by their paths with forward slashes.</summary>
internal sealed class SiteFiles
{
    private readonly SortedDictionary<string, byte[]> _files = new(StringComparer.Ordinal);

    public IReadOnlyDictionary<string, byte[]> All => _files;

    /// <exception cref="ArgumentException">There is a file with that path.</exception>
    public void Add(string path, byte[] content) => _files.Add(path, content);

    /// <inheritdoc cref="Add(string, byte[])"/>
    public void Add(string path, string text) => Add(path, Encoding.UTF8.GetBytes(text));

    /// <summary>Returns the text of a file; null if there is none.</summary>
    public Task<string?> ReadAsync(string path) =>
        Task.FromResult(_files.TryGetValue(path, out var content) ? Encoding.UTF8.GetString(content) : null);
}
