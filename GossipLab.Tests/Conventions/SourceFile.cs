using GossipLab.Tests.TestKit;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace GossipLab.Tests.Conventions;

/// <summary>One C# file of the repository, as text and as a syntax tree.</summary>
internal sealed class SourceFile
{
    private SourceFile(string path)
    {
        Path = path;
        var tree = CSharpSyntaxTree.ParseText(Repository.Read(path), new(LanguageVersion.Latest));
        Syntax = tree.GetCompilationUnitRoot();
    }

    /// <summary>All C# files, parsed once for all tests.</summary>
    public static IReadOnlyList<SourceFile> All { get; } =
    [
        .. Repository.Projects.SelectMany(Repository.FilesBelow)
            .Where(path => path.EndsWith(".cs"))
            .Select(path => new SourceFile(path)),
    ];

    /// <summary>The path from the root of the repository, with forward slashes.</summary>
    public string Path { get; }

    public CompilationUnitSyntax Syntax { get; }

    /// <summary>The part of the file name before the first dot.</summary>
    public string Subject => System.IO.Path.GetFileName(Path).Split('.')[0];

    /// <summary>The types declared at the top level of the file.</summary>
    public IEnumerable<MemberDeclarationSyntax> Types => Syntax.DescendantNodes()
        .OfType<MemberDeclarationSyntax>()
        .Where(member => member is BaseTypeDeclarationSyntax or DelegateDeclarationSyntax)
        .Where(member => member.Parent is BaseNamespaceDeclarationSyntax or CompilationUnitSyntax);

    /// <summary>Returns the files below some folders.</summary>
    public static IEnumerable<SourceFile> Of(params string[] folders) =>
        All.Where(file => folders.Any(folder => file.Path.StartsWith(folder + "/")));

    /// <summary>Returns the position of a node in the format of compiler messages.</summary>
    public string At(Microsoft.CodeAnalysis.SyntaxNode node) =>
        $"{Path}({node.GetLocation().GetLineSpan().StartLinePosition.Line + 1})";
}
