using GossipLab.Tests.TestKit;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace GossipLab.Tests.Conventions;

/// <summary>The section "Plain code" of docs/design/STYLE.md, for all projects except the tests.</summary>
public sealed class PlainCodeTests
{
    private static readonly List<SyntaxNode> Components =
        GeneratedComponents.Read(Path.Combine(AppContext.BaseDirectory, "GossipLab.Web.pdb"));

    [Fact]
    public void The_product_is_written_in_plain_code()
    {
        var inCode = from file in SourceFile.All
                     where !file.Path.StartsWith("GossipLab.Tests/")
                     from found in PlainCode.Find(file.Syntax)
                     select $"{file.At(found.Node)} {found.Form}";
        var inMarkup = from component in Components
                       from found in PlainCode.Find(component)
                       where found.Node.GetLocation().GetMappedLineSpan().HasMappedPath
                       select $"{PlaceInMarkup(found.Node)} {found.Form}";

        Faults.AssertNone(inCode.Concat(inMarkup));
    }

    [Fact]
    public void The_code_of_every_component_is_read()
    {
        var markup = Repository.Projects.SelectMany(Repository.FilesBelow).Where(path => path.EndsWith(".razor"));

        Assert.Equal(markup.Count(), Components.Count);
    }

    [Theory]
    [InlineData("x = a ? 1 : b ? 2 : 3;", DenseForm.ChainedConditional)]
    [InlineData("x = a ? 1 : b ? 2 : c ? 3 : 4;", DenseForm.ChainedConditional)]
    [InlineData("x = a ? (b ? 1 : 2) : 3;", DenseForm.ChainedConditional)]
    [InlineData("x = (a ? b : c) ? 1 : 2;", DenseForm.ChainedConditional)]
    [InlineData("x = a ? Of(b ? 1 : 2) : 3;", DenseForm.ChainedConditional)]
    [InlineData("x = c ? y : x;", DenseForm.ConditionalInPlaceOfIf)]
    [InlineData("x[i].Y = c ? (x[i].Y) : y;", DenseForm.ConditionalInPlaceOfIf)]
    [InlineData("x += c ? 1 : 0;", DenseForm.ConditionalInPlaceOfIf)]
    [InlineData("x *= c ? 2 : 1;", DenseForm.ConditionalInPlaceOfIf)]
    [InlineData("x |= c ? Marks.Dead : Marks.None;", DenseForm.ConditionalInPlaceOfIf)]
    [InlineData("x ??= c ? y : null;", DenseForm.ConditionalInPlaceOfIf)]
    [InlineData("_ = c ? Add() : Remove();", DenseForm.ConditionalInPlaceOfIf)]
    [InlineData("await (c ? Do() : default);", DenseForm.ConditionalInPlaceOfIf)]
    [InlineData("await (c ? PlayAsync() : PauseAsync());", DenseForm.ConditionalInPlaceOfIf)]
    [InlineData("return c ? DoAsync() : Task.CompletedTask;", DenseForm.ConditionalInPlaceOfIf)]
    [InlineData("return c ? default : DoAsync();", DenseForm.ConditionalInPlaceOfIf)]
    [InlineData("x = y = 0;", DenseForm.AssignmentInExpression)]
    [InlineData("return x = y;", DenseForm.AssignmentInExpression)]
    [InlineData("(x ??= []).Add(y);", DenseForm.AssignmentInExpression)]
    [InlineData("Use(x += 1);", DenseForm.AssignmentInExpression)]
    [InlineData("var all = new[] { x = 1 };", DenseForm.AssignmentInExpression)]
    [InlineData("while ((x = Next()) > 0) { }", DenseForm.AssignmentInExpression)]
    [InlineData("for (; x = Next();) { }", DenseForm.AssignmentInExpression)]
    [InlineData("(a, b) = (x, y);", DenseForm.TupleAssignment)]
    [InlineData("(a, b) = (b, a + b);", DenseForm.TupleAssignment)]
    [InlineData("var (a, b) = (x, y);", DenseForm.TupleAssignment)]
    [InlineData("void Set() => (a, b) = (x, y);", DenseForm.TupleAssignment)]
    public void A_dense_statement_is_found_once(string statement, DenseForm form) =>
        Assert.Equal([form], FormsIn(statement));

    [Theory]
    [InlineData("x = c ? y : z;")]
    [InlineData("x += c ? 1 : 2;")]
    [InlineData("Use(a ? 1 : 2, b ? 3 : 4);")]
    [InlineData("x = c ? all.Select(one => one.IsUp ? 1 : 2) : [];")]
    [InlineData("x = await (c ? ReadAsync() : LoadAsync());")]
    [InlineData("x = new Point { X = c ? 1 : X, [0] = 2, Inner = { Y = 3 } };")]
    [InlineData("x = point with { X = c ? 1 : X };")]
    [InlineData("a?.B?.C = y;")]
    [InlineData("void Set() => x = y;")]
    [InlineData("Table Get() => x ??= new();")]
    [InlineData("On(value => x = value);")]
    [InlineData("for (i = 0; i < 9; i += 2) { }")]
    [InlineData("(a[i], a[j]) = (a[j], a[i]);")]
    [InlineData("var (a, b) = Split();")]
    [InlineData("pair = (x, y);")]
    public void A_plain_statement_is_accepted(string statement) => Assert.Empty(FormsIn(statement));

    [Fact]
    public void Our_scripts_are_written_in_plain_code() => Faults.AssertNone(
        from path in Repository.FilesBelow("wwwroot-assets/js")
        where path.EndsWith(".mjs")
        from found in new PlainScript(Repository.Read(path)).Find()
        select $"{path}({found.Line}) {found.Form}");

    [Theory]
    [InlineData("x = a ? 1 : b ? 2 : c ? 3 : 4;", DenseForm.ChainedConditional)]
    [InlineData("x = a ? `${b ? 1 : 2}` : '';", DenseForm.ChainedConditional)]
    [InlineData("x = c ? y : x;", DenseForm.ConditionalInPlaceOfIf)]
    [InlineData("x += c ? 1 : 0;", DenseForm.ConditionalInPlaceOfIf)]
    [InlineData("c ? play() : pause();", DenseForm.ConditionalInPlaceOfIf)]
    [InlineData("x = y = 0;", DenseForm.AssignmentInExpression)]
    [InlineData("lists.set(key, list = []);", DenseForm.AssignmentInExpression)]
    [InlineData("[a, b] = [x, y];", DenseForm.TupleAssignment)]
    [InlineData("const [a, b] = [x, y];", DenseForm.TupleAssignment)]
    public void A_dense_statement_of_a_script_is_found_once(string statement, DenseForm form) =>
        Assert.Equal([form], new PlainScript(statement).Find().Select(found => found.Form));

    [Theory]
    [InlineData("x = c ? all.map(one => one.isUp ? 1 : 2) : [];")]
    [InlineData("on(value => x = value);")]
    [InlineData("for (i = 0; i < 9; i++, at += 4) { }")]
    [InlineData("[a, b] = [b, a];")]
    [InlineData("const [a, b = 0] = split();")]
    public void A_plain_statement_of_a_script_is_accepted(string statement) =>
        Assert.Empty(new PlainScript(statement).Find());

    private static IEnumerable<DenseForm> FormsIn(string statement)
    {
        var tree = CSharpSyntaxTree.ParseText($"class Sample {{ async Task Run() {{ {statement} }} }}");
        Assert.Empty(tree.GetDiagnostics());
        return PlainCode.Find(tree.GetRoot()).Select(found => found.Form);
    }

    private static string PlaceInMarkup(SyntaxNode node)
    {
        var place = node.GetLocation().GetMappedLineSpan();
        var path = Path.GetRelativePath(Repository.Root, place.Path).Replace('\\', '/');
        return $"{path}({place.StartLinePosition.Line + 1})";
    }
}
