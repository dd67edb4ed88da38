namespace GossipLab.Benchmarks;

/// <summary>The scripts that checks run in a page. They are embedded in this assembly.</summary>
internal static class PageScript
{
    /// <summary>Returns the text of a script.</summary>
    /// <param name="name">The name of its file.</param>
    public static string Read(string name)
    {
        using var script = typeof(PageScript).Assembly.GetManifestResourceStream(name)!; // It is embedded.
        using var reader = new StreamReader(script);
        return reader.ReadToEnd();
    }
}
