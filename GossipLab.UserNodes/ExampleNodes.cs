namespace GossipLab.UserNodes;

/// <summary>The starters and solutions of the challenges, and the other sources that this assembly contains.</summary>
public static class ExampleNodes
{
    private static readonly Dictionary<string, string> OtherStarters = new()
    {
        ["go"] = "main.go",
        ["rust"] = "main.rs",
        ["python"] = "node.py",
        ["csharp"] = "csharp-node.txt",
    };

    /// <summary>The languages that have a starter.</summary>
    public static IReadOnlyList<string> Languages { get; } = ["js", "go", "rust", "python", "csharp"];

    /// <summary>Returns the JavaScript with which a challenge begins: a whole node that does not pass yet.</summary>
    /// <param name="challenge">The name of the challenge.</param>
    /// <param name="continues">The challenge whose solution is the starter; null if it has one of its own.</param>
    public static string StarterOf(string challenge, string? continues) =>
        continues is null ? WithLibrary(Read($"starter-{challenge}.js")) : SolutionOf(continues);

    /// <summary>Returns a whole JavaScript node that passes a challenge.</summary>
    /// <param name="challenge">The name of the challenge.</param>
    public static string SolutionOf(string challenge) => WithLibrary(Read($"solution-{challenge}.js"));

    /// <summary>Returns a user node that passes echo and 3a; null for JavaScript and unknown languages.</summary>
    /// <param name="language">One of <see cref="Languages"/>.</param>
    public static string? FindStarterIn(string language) =>
        OtherStarters.TryGetValue(language, out var file) ? Read(file) : null;

    /// <summary>Appends the function <c>createNode</c>, which reads and writes the messages.</summary>
    /// <param name="script">JavaScript that calls it.</param>
    public static string WithLibrary(string script) => $"{script}\n{Read("library.js")}";

    internal static string Read(string name)
    {
        using var reader = new StreamReader(typeof(ExampleNodes).Assembly.GetManifestResourceStream(name)
            ?? throw new ArgumentException($"there is no example {name}", nameof(name)));
        return reader.ReadToEnd();
    }
}
