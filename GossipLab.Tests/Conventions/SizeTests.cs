using GossipLab.Tests.TestKit;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace GossipLab.Tests.Conventions;

/// <summary>The size limits of docs/design/STYLE.md for files, lines and methods.</summary>
public sealed class SizeTests
{
    private const int MaxFile = 500;
    private const int MaxType = 900;
    private const int MaxLine = 120;
    private const int MaxMethod = 80;
    private const int MaxParameters = 5;
    private const int MaxRecording = 1_000_000;

    private static readonly string[] Folders = [.. Repository.Projects, "wwwroot-assets"];

    private static readonly string[] Endings = [".razor", ".cs", ".mjs", ".css"];

    private static IEnumerable<string> Written => Folders.SelectMany(Repository.FilesBelow)
        .Where(path => Endings.Any(path.EndsWith));

    [Fact]
    public void Files_stay_below_their_limit()
    {
        var tooLong = from path in Written
                      let lines = File.ReadLines(Repository.PathOf(path)).Count()
                      where lines > MaxFile
                      select $"{path} has {lines} lines, the limit is {MaxFile}";

        Faults.AssertNone(tooLong);
    }

    /// <summary>A replica of Redis that is rejected writes a megabyte per second. Keep a few attempts.</summary>
    [Fact]
    public void Recorded_logs_stay_below_a_megabyte()
    {
        var tooLarge = from path in Repository.FilesBelow("GossipLab.Tests")
                       where path.EndsWith(".log", StringComparison.Ordinal)
                       let bytes = new FileInfo(Repository.PathOf(path)).Length
                       where bytes > MaxRecording
                       select $"{path} has {bytes} bytes, the limit is {MaxRecording}";

        Faults.AssertNone(tooLarge);
    }

    /// <summary>All parts of a type count. SWIM has a file for each of its rules.</summary>
    [Fact]
    public void Types_stay_below_900_lines()
    {
        var tooLong = from file in SourceFile.All
                      from type in file.Syntax.DescendantNodes().OfType<TypeDeclarationSyntax>()
                      where type.Parent is not TypeDeclarationSyntax && type.Identifier.Text != "SwimMembership"
                      group LinesOf(type) by (Path.GetDirectoryName(file.Path), type.Identifier.Text) into parts
                      where parts.Sum() > MaxType
                      select $"{parts.Key.Text} has {parts.Sum()} lines";

        Faults.AssertNone(tooLong);
    }

    [Fact]
    public void Lines_stay_below_120_columns()
    {
        var tooLong = from path in Written
                      from line in File.ReadLines(Repository.PathOf(path)).Index()
                      where line.Item.Length > MaxLine
                      select $"{path}({line.Index + 1}) has {line.Item.Length} columns";

        Faults.AssertNone(tooLong);
    }

    [Fact]
    public void Methods_stay_below_80_lines()
    {
        var tooLong = from file in SourceFile.All
                      from node in file.Syntax.DescendantNodes()
                      where node is BaseMethodDeclarationSyntax or LocalFunctionStatementSyntax
                          or AccessorDeclarationSyntax
                      let lines = LinesOf(node)
                      where lines > MaxMethod
                      select $"{file.At(node)} has {lines} lines";

        Faults.AssertNone(tooLong);
    }

    [Fact]
    public void Methods_take_at_most_five_parameters()
    {
        var tooMany = from file in SourceFile.All
                      from list in file.Syntax.DescendantNodes().OfType<ParameterListSyntax>()
                      where list.Parent is not RecordDeclarationSyntax and not ParenthesizedLambdaExpressionSyntax
                          and not MethodDeclarationSyntax { ExplicitInterfaceSpecifier: not null }
                      where list.Parameters.Count > MaxParameters
                      select $"{file.At(list)} takes {list.Parameters.Count}";

        Faults.AssertNone(tooMany);
    }

    // Excludes the documentation comment above the method.
    private static int LinesOf(SyntaxNode node)
    {
        var span = node.GetLocation().GetLineSpan();
        return span.EndLinePosition.Line - span.StartLinePosition.Line + 1;
    }
}
