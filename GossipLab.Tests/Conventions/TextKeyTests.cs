using GossipLab.Tests.TestKit;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace GossipLab.Tests.Conventions;

/// <summary>Texts are for people. Code that compares them changes its behavior when they are reworded.</summary>
public sealed class TextKeyTests
{
    private static readonly HashSet<string> Constants =
    [
        .. from file in SourceFile.All
           from declaration in file.Syntax.DescendantNodes().OfType<FieldDeclarationSyntax>()
           where declaration.Declaration.Type.ToString() == "string"
           let owners = declaration.Ancestors().OfType<TypeDeclarationSyntax>().Select(type => type.Identifier.Text)
           where owners.Last().EndsWith("Text")
           from variable in declaration.Declaration.Variables
           select $"{string.Join('.', owners.Reverse())}.{variable.Identifier.Text}",
    ];

    [Fact]
    public void No_code_decides_by_a_text() => Faults.AssertNone(
        from file in SourceFile.All
        where !file.Path.StartsWith("GossipLab.Tests/")
        from text in ComparedTexts(file.Syntax)
        select $"{file.At(text)} compares with {text}");

    [Fact]
    public void No_markup_decides_by_a_text() => Faults.AssertNone(
        from component in GeneratedComponents.Read(Path.Combine(AppContext.BaseDirectory, "GossipLab.Web.pdb"))
        from text in ComparedTexts(component)
        select $"{text.GetLocation().GetMappedLineSpan()} compares with {text}");

    [Theory]
    [InlineData("x = y == ReachText.TimedOut;", 1)]
    [InlineData("x = (ReachText.TimedOut) != y;", 1)]
    [InlineData("x = y == LessonText.Stories.Real;", 1)]
    [InlineData("x = y is ReachText.TimedOut;", 1)]
    [InlineData("x = y is not (null or ReachText.TimedOut);", 1)]
    [InlineData("x = y is { Problem: ReachText.TimedOut };", 1)]
    [InlineData("x = y switch { ReachText.TimedOut => 1, _ => 2 };", 1)]
    [InlineData("switch (y) { case ReachText.TimedOut: break; }", 1)]
    [InlineData("x = y switch { 1 => ReachText.TimedOut, _ => null };", 0)]
    [InlineData("x = y ?? ReachText.TimedOut;", 0)]
    [InlineData("x = y.Kind == ReachProblemKind.TimedOut;", 0)]
    public void A_text_is_found_only_where_it_is_compared(string statement, int count)
    {
        var cancel = TestContext.Current.CancellationToken;
        var code = $"class Sample {{ void Run() {{ {statement} }} }}";
        var tree = CSharpSyntaxTree.ParseText(code, cancellationToken: cancel);

        Assert.Equal(count, ComparedTexts(tree.GetRoot(cancel)).Count());
    }

    // Without types, the parser takes the name after "is" for that of a type.
    private static IEnumerable<SyntaxNode> ComparedTexts(SyntaxNode root) => root.DescendantNodes()
        .Where(node => node is MemberAccessExpressionSyntax or QualifiedNameSyntax)
        .Where(node => IsCompared(node) && Constants.Contains(node.ToString()));

    private static bool IsCompared(SyntaxNode operand) => operand.Parent switch
    {
        ParenthesizedExpressionSyntax parenthesized => IsCompared(parenthesized),
        BinaryExpressionSyntax binary =>
            binary.Kind() is SyntaxKind.EqualsExpression or SyntaxKind.NotEqualsExpression or SyntaxKind.IsExpression,
        PatternSyntax or CaseSwitchLabelSyntax => true,
        _ => false,
    };
}
