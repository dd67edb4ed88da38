using System.Text.RegularExpressions;
using GossipLab.Tests.TestKit;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace GossipLab.Tests.Conventions;

/// <summary>
/// A real program is one folder below <c>Programs</c>. Other code asks its definition, and never for its name: a rule
/// that was learned for one program then holds for all.
/// </summary>
public sealed partial class ProgramFolderTests
{
    private static readonly string[] Searches = ["Contains", "EndsWith", "Equals", "IndexOf", "Named", "StartsWith"];

    [Fact]
    public void No_code_branches_on_the_name_of_a_program() => Faults.AssertNone(
        from file in SourceFile.Of(["GossipLab.Analysis", "GossipLab.Web", .. Layers.BelowScreens])
        where !FolderOfProgram().IsMatch(file.Path)
        from name in DecidingNames(file.Syntax)
        select $"{file.At(name.Parent!)} decides by {name}"); // A token of a file has a parent.

    [Fact]
    public void No_markup_branches_on_the_name_of_a_program() => Faults.AssertNone(
        from component in GeneratedComponents.Read(Path.Combine(AppContext.BaseDirectory, "GossipLab.Web.pdb"))
        from name in DecidingNames(component)
        select $"{name.GetLocation().GetMappedLineSpan()} decides by {name}");

    [Theory]
    [InlineData("x = y == Program.Consul;", true)]
    [InlineData("x = y != AkkaProtocol.Definition;", true)]
    [InlineData("x = y is RedisQuery;", true)]
    [InlineData("x = y is not (\"a\" or \"nomad\");", true)]
    [InlineData("x = y is { IsRedis: true };", true)]
    [InlineData("x = y.IsValkey && z;", true)]
    [InlineData("x = y switch { Program.Memberlist => 1, _ => 2 };", true)]
    [InlineData("switch (y) { case \"Serf\": break; }", true)]
    [InlineData("x = y.StartsWith(\"Cassandra \");", true)]
    [InlineData("if (y.Has(Redis)) { }", true)]
    [InlineData("x = y ? Redis : \"Consul\";", false)]
    [InlineData("x = y.IsTemporary || y == MemberlistError.None;", false)]
    public void A_name_is_found_only_where_it_decides(string statement, bool isFound)
    {
        var cancel = TestContext.Current.CancellationToken;
        var code = $"class Sample {{ void Run() {{ {statement} }} }}";
        var tree = CSharpSyntaxTree.ParseText(code, cancellationToken: cancel);

        Assert.Equal(isFound, DecidingNames(tree.GetRoot(cancel)).Any());
    }

    private static IEnumerable<SyntaxToken> DecidingNames(SyntaxNode root) => root.DescendantTokens()
        .Where(token => token.Kind() is SyntaxKind.IdentifierToken or SyntaxKind.StringLiteralToken)
        .Where(token => ProgramName().IsMatch(token.ValueText))
        .Where(token => token.Parent is ExpressionSyntax node && (Flag().IsMatch(token.Text) || Decides(node)));

    // Whether a name, or the member access or argument that it is part of, is compared or is a condition.
    private static bool Decides(SyntaxNode node) => node.Parent switch
    {
        MemberAccessExpressionSyntax or QualifiedNameSyntax or ParenthesizedExpressionSyntax
            or PrefixUnaryExpressionSyntax => Decides(node.Parent),
        ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax call } =>
            Searches.Contains(call.Expression.GetLastToken().Text) || IsCondition(call),
        BinaryExpressionSyntax binary when
            binary.Kind() is SyntaxKind.EqualsExpression or SyntaxKind.NotEqualsExpression or SyntaxKind.IsExpression =>
            true,
        PatternSyntax or CaseSwitchLabelSyntax => true,
        _ => IsCondition(node),
    };

    private static bool IsCondition(SyntaxNode node) => node.Parent switch
    {
        IfStatementSyntax or WhileStatementSyntax or WhenClauseSyntax => true,
        ConditionalExpressionSyntax choice => choice.Condition == node,
        _ => node.Parent?.Kind() is SyntaxKind.LogicalAndExpression or SyntaxKind.LogicalOrExpression,
    };

    // The library memberlist counts only as a whole name: its wire format is shared by many programs.
    [GeneratedRegex("(?i:redis|valkey|garnet|akka|pekko|cassandra|consul|nomad|serf|loki|mimir|tempo|cortex"
        + "|alertmanager|grafana)(?:[^a-z]|$)|^Memberlist$", RegexOptions.NonBacktracking)]
    private static partial Regex ProgramName();

    [GeneratedRegex("^_?[iI]s[A-Z]", RegexOptions.NonBacktracking)]
    private static partial Regex Flag();

    [GeneratedRegex(@"/Programs/\w+/", RegexOptions.NonBacktracking)]
    private static partial Regex FolderOfProgram();
}
