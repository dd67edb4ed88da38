using System.Text;
using System.Text.RegularExpressions;

namespace GossipLab.Services.Files;

/// <summary>
/// Joins a JavaScript module and all that it imports into one module. Each part keeps a scope of its own. It knows the
/// forms that wwwroot-assets uses: named imports, and exported constants, functions, classes and lists.
/// </summary>
/// <param name="read">Returns the text of the module with a path such as <c>/js/stage/stage.mjs</c>.</param>
public sealed partial class ModuleBundler(Func<string, string> read)
{
    private readonly Dictionary<string, string[]?> _exports = []; // Null while the imports of a module are added.
    private readonly StringBuilder _text = new("const $modules = {};\n");

    [GeneratedRegex("""^import\s+(?:(?:\{([^}]*)\}|\*\s+as\s+(\w+))\s*from\s*)?["'](\.[^"']+)["'];""",
        RegexOptions.Multiline | RegexOptions.NonBacktracking)]
    private static partial Regex Import { get; }

    [GeneratedRegex(@"^export\s+((?:async\s+)?(?:const|class|function\*?)\s+([\w$]+))",
        RegexOptions.Multiline | RegexOptions.NonBacktracking)]
    private static partial Regex Declaration { get; }

    [GeneratedRegex(@"\bexport\s*\{([^}]*)\};", RegexOptions.NonBacktracking)]
    private static partial Regex ExportList { get; }

    [GeneratedRegex(@"^(?:import|export)\b.*|await import\(.*",
        RegexOptions.Multiline | RegexOptions.NonBacktracking)]
    private static partial Regex Unknown { get; }

    /// <summary>Returns the bundle. It exports what the module exports.</summary>
    /// <exception cref="NotSupportedException">Modules import each other, or one has an unknown form.</exception>
    public string Bundle(string path)
    {
        Add(path);
        return $"{_text}export const {{ {string.Join(", ", _exports[path] ?? [])} }} = $modules[\"{path}\"];\n";
    }

    private void Add(string path)
    {
        if (!_exports.TryAdd(path, null))
        {
            _ = _exports[path] ?? throw new NotSupportedException($"{path} imports itself through other modules");
            return;
        }

        var exports = new List<(string Name, string Local)>();
        var body = Import.Replace(read(path), import => Rewrite(import, path));
        body = Declaration.Replace(body, declaration =>
        {
            exports.Add((declaration.Groups[2].Value, declaration.Groups[2].Value));
            return declaration.Groups[1].Value;
        });
        body = ExportList.Replace(body, list =>
        {
            exports.AddRange(Names(list.Groups[1].Value).Select(name => (name[^1], name[0])));
            return "";
        });
        if (Unknown.Match(body) is { Success: true } unknown)
        {
            throw new NotSupportedException($"{path} cannot be bundled: {unknown.Value}");
        }

        _exports[path] = [.. exports.Select(export => export.Name)];
        _text.Append($"$modules[\"{path}\"] = (() => {{\n{body}\nreturn {{ ")
            .AppendJoin(", ", exports.Select(export => $"{export.Name}: {export.Local}")).Append(" };\n})();\n");
    }

    private string Rewrite(Match import, string importer)
    {
        var path = new Uri(new Uri($"http://localhost{importer}"), import.Groups[3].Value).AbsolutePath;
        Add(path);
        var names = Names(import.Groups[1].Value);
        if (names.FirstOrDefault(name => !_exports[path]!.Contains(name[0])) is { } missing) // Set by Add.
        {
            throw new NotSupportedException($"{importer} imports {missing[0]}, which {path} does not export");
        }

        var target = import.Groups[2].Success ? import.Groups[2].Value
            : $"{{ {string.Join(", ", names.Select(name => $"{name[0]}: {name[^1]}"))} }}";
        return $"const {target} = $modules[\"{path}\"];";
    }

    // "a, b as c" is [a], [b, c].
    private static string[][] Names(string list) =>
    [
        .. list.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            .Select(name => name.Split(" as ")),
    ];
}
