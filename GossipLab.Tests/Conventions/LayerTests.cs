using System.Text.RegularExpressions;
using GossipLab.Tests.TestKit;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace GossipLab.Tests.Conventions;

/// <summary>A layer may use only the layers below it.</summary>
public sealed partial class LayerTests
{
    private const string Core = "GossipLab.Core";
    private const string Web = "GossipLab.Web";
    private const string Node = "GossipLab.Node";

    private static readonly string[] CompositionRoots = [$"{Web}/Program.cs", $"{Node}/Program.cs"];

    [Fact]
    public void Core_uses_no_higher_layer() => Faults.AssertNone(ErrorsIn(Core, Layers.OfCore));

    [Fact]
    public void Node_uses_no_higher_layer() => Faults.AssertNone(ErrorsIn(Node, Layers.OfNode));

    [Fact]
    public void Services_use_no_higher_layer() => Faults.AssertNone(ErrorsIn("GossipLab.Services", Layers.OfServices));

    [Fact]
    public void Labs_use_no_higher_layer() => Faults.AssertNone(ErrorsIn("GossipLab.Labs", Layers.OfLabs));

    [Fact]
    public void Teaching_uses_no_higher_layer() => Faults.AssertNone(ErrorsIn("GossipLab.Teaching", Layers.OfTeaching));

    [Fact]
    public void Views_use_no_higher_layer() => Faults.AssertNone(ErrorsIn("GossipLab.Views", Layers.OfViews));

    [Fact]
    public void Screens_use_no_higher_layer() => Faults.AssertNone(ErrorsIn("GossipLab.Screens", Layers.OfScreens));

    [Fact]
    public void Operations_use_no_higher_layer() =>
        Faults.AssertNone(ErrorsIn("GossipLab.Operations", Layers.OfOperations));

    [Theory]
    [InlineData("GossipLab.Core", "")]
    [InlineData("GossipLab.Simulation", "GossipLab.Core")]
    [InlineData("GossipLab.Analysis", "GossipLab.Core GossipLab.Simulation")]
    public void The_deterministic_projects_use_no_packages(string project, string expected)
    {
        var used = NamesUsedBy(project).Where(name => !name.StartsWith("System.", StringComparison.Ordinal));

        Assert.Equal(expected, string.Join(' ', used.Order()));
    }

    [Theory]
    [InlineData("GossipLab.Labs")]
    [InlineData("GossipLab.Teaching")]
    [InlineData("GossipLab.Services")]
    [InlineData("GossipLab.Operations")]
    [InlineData("gossiplab")]
    public void Services_and_the_command_line_use_no_screens(string project) => Assert.DoesNotContain(
        NamesUsedBy(project), name => name is Web || name.Contains("Blazor") || name.Contains(".Components"));

    [Theory]
    [InlineData("GossipLab.Labs", "Analysis Core Simulation UserNodes", "")]
    [InlineData("GossipLab.Teaching", "Analysis Core Labs Simulation UserNodes", "YamlDotNet")]
    [InlineData("GossipLab.Screens", "Analysis Core Labs Simulation Teaching UserNodes Views", "YamlDotNet")]
    public void Playing_a_run_or_a_course_needs_no_server(string project, string projects, string package)
    {
        string[] allowed =
        [
            .. projects.Split(' ').Select(name => $"GossipLab.{name}"), package, "Acornima", "Jint",
            "Microsoft.Extensions.DependencyInjection.Abstractions", "Microsoft.Extensions.Logging.Abstractions",
        ];

        Faults.AssertNone(NamesReachedFrom(project).Except(allowed));
    }

    [Theory]
    [InlineData("GossipLab.Labs")]
    [InlineData("GossipLab.Teaching")]
    [InlineData("GossipLab.Views")]
    [InlineData("GossipLab.Screens")]
    public void Playing_a_run_or_a_course_uses_no_thread_process_or_socket(string project)
    {
        string[] banned =
        [
            "System.Threading.Thread", "System.Threading.ThreadPool", "System.Threading.Tasks.Parallel",
            "System.Diagnostics.Process", "System.Net.Http", "System.Net.Sockets",
        ];

        Faults.AssertNone(NamesUsedBy(project).Intersect(banned));
    }

    [Fact]
    public void Web_uses_no_higher_layer_and_features_are_independent() =>
        Faults.AssertNone(ErrorsIn(Web, Layers.OfWeb));

    [Fact]
    public void Only_the_project_for_workers_loads_Orleans()
    {
        var used = Layers.BelowScreens.Append(Web).SelectMany(NamesUsedBy);

        Assert.DoesNotContain(used, name => name.StartsWith("Orleans", StringComparison.Ordinal));
    }

    [Fact]
    public void Markup_uses_no_higher_layer()
    {
        var errors = from path in Repository.FilesBelow(Web)
                     where path.EndsWith(".razor") && path.Split('/').Length > 2
                     from match in OwnNames().Matches(Repository.Read(path))
                     let fault = Layers.OfWeb.FindError(NamespaceOf(path), NamespaceIn(match.Value))
                     where fault is not null
                     select $"{path}: {fault}";

        Faults.AssertNone(errors);
    }

    [Fact]
    public void Global_imports_of_markup_are_below_the_features()
    {
        var errors = OwnNames().Matches(Repository.Read(Web, "_Imports.razor"))
            .Select(match => Layers.OfWeb.FindError($"{Web}.Features.Any", match.Value));

        Faults.AssertNone(errors.OfType<string>());
    }

    [Fact]
    public void A_namespace_is_its_folder()
    {
        var strays = from file in SourceFile.All
                     from space in file.Syntax.Members.OfType<BaseNamespaceDeclarationSyntax>()
                     where space.Name.ToString() != NamespaceOf(file.Path)
                     select $"{file.Path} is in {space.Name}";

        Faults.AssertNone(strays);
    }

    [Fact]
    public void Every_file_belongs_to_a_layer()
    {
        var outside = from file in SourceFile.Of(
                          [Core, "GossipLab.Simulation", "GossipLab.Analysis", .. Layers.BelowScreens, Node, Web])
                      where file.Path.Split('/').Length == 2 && !CompositionRoots.Contains(file.Path)
                      select file.Path;

        Faults.AssertNone(outside);
    }

    [Theory]
    [InlineData("GossipLab.Core.Values", "GossipLab.Core.Dissemination")]
    [InlineData("GossipLab.Core.Protocol", "GossipLab.Core.Nodes")]
    [InlineData("GossipLab.Core.Wire.Memberlist", "GossipLab.Core.Hosting")]
    [InlineData("GossipLab.Core.Unheard", "GossipLab.Core.Primitives")]
    public void Violations_in_Core_are_found(string from, string to) =>
        Assert.NotNull(Layers.OfCore.FindError(from, to));

    [Theory]
    [InlineData("GossipLab.Core.Membership", "GossipLab.Core.Dissemination")]
    [InlineData("GossipLab.Core.Wire.Memberlist", "GossipLab.Core.Wire")]
    [InlineData("GossipLab.Core.Values", "System.Text")]
    public void Lower_layers_may_be_used(string from, string to) => Assert.Null(Layers.OfCore.FindError(from, to));

    [Fact]
    public void Two_features_are_independent() =>
        Assert.NotNull(Layers.OfWeb.FindError("GossipLab.Web.Features.Stage", "GossipLab.Web.Features.Curve"));

    private static IEnumerable<string> NamesUsedBy(string assembly) =>
        System.Reflection.Assembly.Load(assembly).GetReferencedAssemblies().Select(used => used.Name ?? "");

    // Also through other assemblies, except those of the runtime.
    private static IEnumerable<string> NamesReachedFrom(string assembly) => NamesUsedBy(assembly)
        .Where(name => !name.StartsWith("System.", StringComparison.Ordinal) && name != "Microsoft.Win32.Primitives")
        .SelectMany(name => NamesReachedFrom(name).Append(name));

    private static IEnumerable<string> ErrorsIn(string project, Layers layers) =>
        from file in SourceFile.Of(project)
        where !CompositionRoots.Contains(file.Path)
        from name in NamesIn(file.Syntax)
        let fault = layers.FindError(NamespaceOf(file.Path), name)
        where fault is not null
        select $"{file.Path}: {fault}";

    // Usings and qualified names. Names in documentation comments count too.
    private static IEnumerable<string> NamesIn(CompilationUnitSyntax syntax) =>
        OwnNames().Matches(WithoutOwnNamespace(syntax)).Select(match => NamespaceIn(match.Value)).Distinct();

    private static string WithoutOwnNamespace(CompilationUnitSyntax syntax) => string.Concat(
        syntax.Usings.ToFullString(),
        string.Concat(syntax.Members.SelectMany(member =>
            member is BaseNamespaceDeclarationSyntax space
                ? space.Usings.Select(part => part.ToFullString())
                    .Concat(space.Members.Select(part => part.ToFullString()))
                : [member.ToFullString()])));

    private static string NamespaceOf(string path) => string.Join('.', path.Split('/')[..^1]);

    // GossipLab.Core.Protocol.NodeId uses the namespace before the type; so does a using of GossipLab.Core.Protocol.
    private static string NamespaceIn(string name)
    {
        var steps = name.Split('.');
        var folders = steps.Length;
        while (folders > 2 && !IsFolder(steps[..folders]))
        {
            folders--;
        }

        return string.Join('.', steps[..folders]);
    }

    private static bool IsFolder(string[] steps) =>
        Directory.Exists(Repository.PathOf([string.Join('.', steps[..2]), .. steps[2..]]));

    [GeneratedRegex(@"\bGossipLab\.[A-Z]\w*(\.[A-Z]\w*)*")]
    private static partial Regex OwnNames();
}
