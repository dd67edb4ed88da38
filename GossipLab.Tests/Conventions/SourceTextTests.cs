using System.Text.RegularExpressions;
using GossipLab.Tests.TestKit;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace GossipLab.Tests.Conventions;

/// <summary>Texts that must not occur in the repository.</summary>
public sealed partial class SourceTextTests
{
    private static readonly string[] Waits = ["Thread.Sleep", "Task.Delay", "WaitForTimeoutAsync"];

    private static readonly string[] Dispatches = ["InvokeAsync", "Click", "Change", "Input", "Submit", "KeyDown"];

    private static readonly string[] RealPrograms =
    [
        "BrowserFixture", "LabServer", "NodeServers", "NodeProcess", "DashboardProcess", "SerfAgents", "RedisNodes",
        "LoggedProcess", "ExternalProcess", "HostRig", "RealClusterRig",
    ];

    private static readonly string[] TextEndings =
        [".cs", ".razor", ".css", ".mjs", ".md", ".json", ".props", ".targets", ".csproj", ".svg", ".editorconfig"];

    private static IEnumerable<string> Texts => Repository.FilesBelow(".")
        .Where(path => TextEndings.Any(path.EndsWith));

    [Fact]
    public void Tests_never_wait_for_a_while()
    {
        var waits = from file in SourceFile.Of("GossipLab.Tests")
                    from access in file.Syntax.DescendantNodes().OfType<MemberAccessExpressionSyntax>()
                    where Waits.Any(access.ToString().EndsWith)
                    select $"{file.At(access)} {access}";

        Faults.AssertNone(waits);
    }

    /// <summary>Nobody would learn that such a task has failed.</summary>
    [Fact]
    public void No_task_of_the_product_is_discarded()
    {
        var discarded = from file in SourceFile.All
                        where !file.Path.StartsWith("GossipLab.Tests/") && file.Subject != "BackgroundTask"
                        from call in file.Syntax.DescendantNodes().OfType<InvocationExpressionSyntax>()
                        where StartsTask().IsMatch($"{call.Expression}") && call.Parent is ExpressionStatementSyntax
                            or AssignmentExpressionSyntax { Left: IdentifierNameSyntax { Identifier.Text: "_" } }
                        select $"{file.At(call)} await the task, or call Observe";
        var inTexts = Texts.Where(path => path.EndsWith(".cs") || path.EndsWith(".razor"))
            .Where(path => !path.StartsWith("GossipLab.Tests/") && Repository.Read(path) is var text
                && (text.Contains("async void") || (path.EndsWith(".razor") && DiscardsTask().IsMatch(text))));

        Faults.AssertNone(discarded.Concat(inTexts));
    }

    /// <summary>These styles skip every comma, so that 0,5 would be read as 5. Fields use TypedNumber.</summary>
    [Fact]
    public void The_dashboard_reads_no_number_with_a_style_that_skips_commas()
    {
        string[] projects = ["GossipLab.Web", .. Layers.BelowScreens];

        Faults.AssertNone(Texts.Where(path => projects.Contains(path.Split('/')[0])
            && SkipsCommas().IsMatch(Repository.Read(path))));
    }

    /// <summary>With backtracking, the time of a pattern can grow with a power of the length of the text.</summary>
    [Fact]
    public void Every_pattern_of_the_product_runs_in_linear_time()
    {
        var slow = from file in SourceFile.All
                   where !file.Path.StartsWith("GossipLab.Tests/") && !file.Path.StartsWith("GossipLab.Benchmarks/")
                   from node in file.Syntax.DescendantNodes()
                   where IsPattern(node) && !node.ToString().Contains("RegexOptions.NonBacktracking")
                   select $"{file.At(node)} add RegexOptions.NonBacktracking";
        var inMarkup = Texts.Where(path => path.EndsWith(".razor") && Repository.Read(path).Contains("Regex"))
            .Select(path => $"{path}: move the pattern to a code file");

        Faults.AssertNone(slow.Concat(inMarkup));
    }

    /// <summary>Without a binding, the server's late echo of the value overwrites what was typed since.</summary>
    [Fact]
    public void Text_fields_that_report_each_key_use_a_binding() => Faults.AssertNone(
        from path in Repository.FilesBelow("GossipLab.Web")
        where path.EndsWith(".razor")
        from element in Repository.Read(path).Split('<')
        where element.Contains("@oninput=") && !element.Contains("type=\"range\"")
        select $"{path}: use @bind with @bind:event=\"oninput\"");

    /// <summary>AppBarHelp.razor says why a page's own section loses clicks.</summary>
    [Fact]
    public void No_page_fills_a_section_itself() => Faults.AssertNone(
        from path in Repository.FilesBelow("GossipLab.Web")
        where path.EndsWith(".razor") && !path.EndsWith("/AppBarHelp.razor")
        where Repository.Read(path).Contains("<SectionContent")
        select $"{path}: use AppBarHelp");

    [Fact]
    public void A_page_that_later_tests_use_gets_no_lasting_changes()
    {
        string[] changes = [".RouteAsync(", ".AddInitScriptAsync(", ".Clock.", "new Traffic(", ".Context."];

        var changed = from file in SourceFile.Of("GossipLab.Tests/Browser")
                      from method in file.Syntax.DescendantNodes().OfType<MethodDeclarationSyntax>()
                      let text = method.ToString()
                      where text.Contains("browser.VisitAsync(") && changes.Any(text.Contains)
                      select $"{file.At(method)} must use VisitFirstTimeAsync";

        Faults.AssertNone(changed);
    }

    /// <summary>
    /// While another thread renders, bUnit only queues an event, and the test would read the page before it changes.
    /// </summary>
    [Fact]
    public void Tests_of_components_await_their_events()
    {
        var unawaited = from file in SourceFile.Of("GossipLab.Tests")
                        where file.Syntax.Usings.Any(one => $"{one.Name}" == "Bunit")
                        from statement in file.Syntax.DescendantNodes().OfType<ExpressionStatementSyntax>()
                        where statement.Expression
                                is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax called }
                            && Dispatches.Any(called.Name.Identifier.Text.StartsWith)
                        select $"{file.At(statement)} await the asynchronous method";

        Faults.AssertNone(unawaited);
    }

    [Fact]
    public void Tests_that_wait_for_real_programs_are_marked()
    {
        var unmarked = from file in SourceFile.Of("GossipLab.Tests")
                       let names = file.Syntax.DescendantNodes().OfType<SimpleNameSyntax>()
                           .Select(name => name.Identifier.Text).ToHashSet()
                       where names.Overlaps(["Fact", "Theory"]) && names.Overlaps(RealPrograms)
                           && !names.Contains("RealTime")
                       select $"{file.Path}: add [RealTime] to the class";

        Faults.AssertNone(unmarked);
    }

    /// <summary>
    /// A page can also close during a call, which then ends with an <see cref="OperationCanceledException"/>.
    /// </summary>
    [Fact]
    public void One_function_knows_how_calls_to_a_closed_page_fail()
    {
        var caught = from file in SourceFile.Of("GossipLab.Web")
                     from name in file.Syntax.DescendantNodes().OfType<IdentifierNameSyntax>()
                     where name.Identifier.Text == "JSDisconnectedException" && !file.Path.EndsWith("BrowserObjects.cs")
                     select $"{file.At(name)} use BrowserObjects";

        Faults.AssertNone(caught);
    }

    [Fact]
    public void No_file_names_a_package_registry_or_somebodys_home()
    {
        var named = from path in Texts
                    from match in PlacesOfOneMachine().Matches(Repository.Read(path))
                    select $"{path}: {match.Value}";

        Faults.AssertNone(named);
    }

    [Fact]
    public void No_file_contains_postponed_work()
    {
        var left = from path in Texts
                   where !path.EndsWith(nameof(SourceTextTests) + ".cs")
                   from match in Postponements().Matches(Repository.Read(path))
                   select $"{path}: {match.Value}";

        Faults.AssertNone(left);
    }

    private static bool IsPattern(Microsoft.CodeAnalysis.SyntaxNode node) => node switch
    {
        AttributeSyntax attribute => $"{attribute.Name}".EndsWith("GeneratedRegex"),
        ObjectCreationExpressionSyntax created => $"{created.Type}".EndsWith("Regex"),
        VariableDeclarationSyntax declared => $"{declared.Type}" is "Regex" or "Regex?",
        PropertyDeclarationSyntax { AttributeLists: [] } property => $"{property.Type}" is "Regex" or "Regex?",
        InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax called } =>
            $"{called.Expression}".Split('.')[^1] == "Regex" && $"{called.Name}" != "Escape",
        _ => false,
    };

    [GeneratedRegex(@"(nuget|npmjs|pypi)\.(org|com|io)\b|(?<![\w.])/(home|root|Users)/\w+")]
    private static partial Regex PlacesOfOneMachine();

    // The default style of these types also skips commas.
    [GeneratedRegex(@"NumberStyles\.(AllowThousands|Number|Any)\b"
        + @"|\b(double|decimal|float)\.(Try)?Parse\((?![^;]*NumberStyles)")]
    private static partial Regex SkipsCommas();

    [GeneratedRegex(@"(Async|\bTask\.(Run|Delay|WhenAll|WhenAny)|\.StartNew|\.ContinueWith|\.AsTask)$")]
    private static partial Regex StartsTask();

    [GeneratedRegex(@"\b_ = [\w.]+Async\(")]
    private static partial Regex DiscardsTask();

    [GeneratedRegex(@"\b(TODO|FIXME|HACK|XXX)\b")]
    private static partial Regex Postponements();
}
