using System.Reflection;
using System.Text.RegularExpressions;
using GossipLab.Core.Nodes;
using GossipLab.Simulation.Protocols;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace GossipLab.Tests.TestKit;

/// <summary>Compiles the files of a protocol as an assembly of their own, which sees only public API.</summary>
internal static partial class CompiledProtocol
{
    private const string GlobalUsings =
        "global using System; global using System.Collections.Generic; global using System.Linq;";

    private static readonly Lazy<object[]> Guide = new(() => DefinitionsIn(
        CodeBlocks().Matches(Repository.Read("docs", "guide", "WRITE-A-PROTOCOL.md"))
            .Select(block => block.Groups[1].Value)));

    /// <summary>The membership of the guide "Write a protocol", made of its C# blocks.</summary>
    public static ProtocolDefinition OfGuide => Guide.Value.OfType<ProtocolDefinition>().Single();

    /// <summary>The payload of the same guide.</summary>
    public static PayloadDefinition PayloadOfGuide => Guide.Value.OfType<PayloadDefinition>().Single();

    /// <summary>Returns the definition in some files. Fails with the errors of the compiler.</summary>
    public static TDefinition Of<TDefinition>(IEnumerable<string> files) =>
        DefinitionsIn(files).OfType<TDefinition>().Single();

    private static object[] DefinitionsIn(IEnumerable<string> files)
    {
        string[] framework =
        [
            "System.Runtime", "System.Private.CoreLib", "System.Collections", "System.Collections.Immutable",
            "System.Linq", "System.Memory",
        ];
        Assembly[] used =
            [typeof(INode).Assembly, typeof(ProtocolDefinition).Assembly, .. framework.Select(Assembly.Load)];
        var compilation = CSharpCompilation.Create("Protocol",
            files.Append(GlobalUsings).Select(text => CSharpSyntaxTree.ParseText(text)),
            used.Distinct().Select(assembly => MetadataReference.CreateFromFile(assembly.Location)),
            new(OutputKind.DynamicallyLinkedLibrary, nullableContextOptions: NullableContextOptions.Enable));
        using var image = new MemoryStream();

        // CS0436: a protocol of the catalog has the same types as its compiled copy.
        Faults.AssertNone(compilation.Emit(image).Diagnostics
            .Where(found => found.Severity >= DiagnosticSeverity.Warning && found.Id != "CS0436")
            .Select(found => found.ToString()));
        var types = Assembly.Load(image.ToArray()).GetTypes();
        return [.. types.Select(type => type.GetProperty("Definition")?.GetValue(null)).OfType<object>()];
    }

    [GeneratedRegex("```csharp(.*?)```", RegexOptions.Singleline)]
    private static partial Regex CodeBlocks();
}
