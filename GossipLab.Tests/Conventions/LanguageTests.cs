using System.Text.RegularExpressions;
using GossipLab.Tests.TestKit;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace GossipLab.Tests.Conventions;

/// <summary>Names and texts use the standard terms of docs/design/STYLE.md.</summary>
public sealed partial class LanguageTests
{
    private static readonly string[] TextEndings = [".cs", ".razor", ".css", ".mjs", ".md", ".yaml"];

    [Fact]
    public void Names_use_standard_terms()
    {
        var names = from file in SourceFile.All
                    from node in file.Syntax.DescendantNodes().OfType<MemberDeclarationSyntax>()
                    let name = NameOf(node)
                    from word in Words().Matches(name)
                    where RetiredNames().IsMatch(word.Value)
                    select $"{file.At(node)} {name}";

        Faults.AssertNone(names.Distinct());
    }

    /// <summary>INFO keyspace has answered on every node in trouble on which it was tried, with Redis 8.8.0.</summary>
    [Fact]
    public void Advice_counts_keys_only_with_INFO_keyspace() => Faults.AssertNone(
        from path in Repository.FilesBelow(".")
        where Array.Exists(TextEndings, path.EndsWith) && !path.Contains("GossipLab.Tests")
        where Repository.Read(path).Contains("DBSIZE", StringComparison.Ordinal)
        select path);

    /// <summary>Reads file names, code and comments. The names of data attributes stay as they are.</summary>
    [Fact]
    public void JavaScript_uses_standard_terms()
    {
        var words = from path in Repository.FilesBelow(".")
                    where path.EndsWith(".mjs") && !path.Contains("vendor")
                    let text = AllowedInScripts().Replace(Repository.Read(path), "")
                    from word in Words().Matches($"{Path.GetFileName(path)} {text}")
                    where RetiredInScripts().IsMatch(word.Value)
                    select $"{path}: {word.Value}";

        Faults.AssertNone(words.Distinct());
    }

    [Fact]
    public void Texts_on_screen_use_standard_terms()
    {
        var texts = from file in SourceFile.Of(["GossipLab.Web", .. Layers.BelowScreens])
                    from type in file.Types
                    where NameOf(type).EndsWith("Text")
                    from token in type.DescendantTokens()
                    where token.Kind() is SyntaxKind.StringLiteralToken or SyntaxKind.InterpolatedStringTextToken
                    from match in RetiredTerms().Matches(token.Text)
                    select $"{file.At(token.Parent!)} {match.Value}"; // A token of a file has a parent.

        Faults.AssertNone(texts);
    }

    [Fact]
    public void Texts_and_test_ids_of_a_single_feature_are_not_in_Resources()
    {
        string[] projects = ["GossipLab.Web", "GossipLab.Views"];
        var misplaced = from project in projects
                        from path in Repository.FilesBelow(project)
                        where path.EndsWith(".cs") || path.EndsWith(".razor")
                        from match in SharedName().Matches(Repository.Read(path))
                        group path[..path.LastIndexOf('/')] by match.Value into users
                        where users.Distinct().ToList() is [var only] && only.Contains("/Features/")
                        select $"{users.Key}: move it to {users.First()}";

        Faults.AssertNone(misplaced);
    }

    [Fact]
    public void Quotation_marks_are_straight()
    {
        var quotes = from path in Repository.FilesBelow(".")
                     where TextEndings.Any(path.EndsWith) && !path.Contains("axe-core") && !path.Contains("vendor")
                     let line = Repository.Read(path).Split('\n').Index()
                         .FirstOrDefault(line => line.Item.Contains('\u00AB') || line.Item.Contains('\u00BB'))
                     where line.Item is not null
                     select $"{path}({line.Index + 1})";

        Faults.AssertNone(quotes);
    }

    [Fact]
    public void Summaries_of_the_core_have_four_words_or_more()
    {
        var brief = from file in SourceFile.Of("GossipLab.Core", "GossipLab.Simulation", "GossipLab.Analysis")
                    from node in file.Syntax.DescendantNodes().OfType<MemberDeclarationSyntax>()
                    where node.Modifiers.Any(SyntaxKind.PublicKeyword) || node is EnumMemberDeclarationSyntax
                    let summary = Summary().Match(node.GetLeadingTrivia().ToFullString())
                    where summary.Success && summary.Groups[1].Value
                        .Split([' ', '\n', '/'], StringSplitOptions.RemoveEmptyEntries).Length < 4
                    select $"{file.At(node)} {NameOf(node)}";

        Faults.AssertNone(brief);
    }

    [Fact]
    public void Types_and_files_named_in_documents_exist()
    {
        var files = Repository.FilesBelow(".").Select(path => Path.GetFileName(path)).ToHashSet();
        var missing = from path in Repository.FilesBelow("docs").Append("README.md")
                      where path.EndsWith(".md")
                      from match in NamedFile().Matches(Repository.Read(path))
                      where !match.Value.StartsWith("`X.") && !files.Contains(Path.GetFileName(match.Groups[1].Value))
                      select $"{path}: {match.Groups[1].Value}";

        Faults.AssertNone(missing);
    }

    private static string NameOf(MemberDeclarationSyntax node) => node switch
    {
        BaseTypeDeclarationSyntax type => type.Identifier.Text,
        MethodDeclarationSyntax method => method.Identifier.Text,
        PropertyDeclarationSyntax property => property.Identifier.Text,
        EnumMemberDeclarationSyntax value => value.Identifier.Text,
        FieldDeclarationSyntax field => string.Join(
            ' ', field.Declaration.Variables.Select(one => one.Identifier.Text)),
        _ => "",
    };

    [GeneratedRegex("[A-Z]?[a-z0-9]+|[A-Z]+(?![a-z])")]
    private static partial Regex Words();

    [GeneratedRegex("^(Desk|Dice|Tape|Heeds?|Withhold|Withheld|Seldom|Shadow|Stranger|Hearsay|Lane|News|Floor"
        + "|Colour|Neighbour|Travel(ing)?|Scrub(bed|bing)?|Seeking)s?$", RegexOptions.IgnoreCase)]
    private static partial Regex RetiredNames();

    // Without "floor" and "shadow", which are names in Math and in the canvas API.
    [GeneratedRegex("^((re)?colour(ed)?|neighbour|centre|rumour|grey|lane|hand|pen|cargo|wish|seldom|desk|dice|tape"
        + "|stranger|hearsay|news|scrub(bed|bing)?)s?$", RegexOptions.IgnoreCase)]
    private static partial Regex RetiredInScripts();

    // Data attributes, and the two places where "hand" and "pen" have their usual meaning.
    [GeneratedRegex(@"\bdataset\.\w+|\bdata-[\w-]+|open hand|mouse, pen")]
    private static partial Regex AllowedInScripts();

    [GeneratedRegex(@"\b(dice|tape|lane|shadow|stranger|news|rumour|neighbour|colour|wall)s?\b",
        RegexOptions.IgnoreCase)]
    private static partial Regex RetiredTerms();

    [GeneratedRegex(@"\b(UiText\.\w+|TestIds)\.\w+")]
    private static partial Regex SharedName();

    [GeneratedRegex("<summary>(.*?)</summary>", RegexOptions.Singleline)]
    private static partial Regex Summary();

    [GeneratedRegex(@"`([\w./-]+\.(?:cs|razor|mjs|css|props|targets))`")]
    private static partial Regex NamedFile();
}
