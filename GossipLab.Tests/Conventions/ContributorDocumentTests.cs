using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Conventions;

/// <summary>CONTRIBUTING.md, SECURITY.md and CHANGELOG.md match the repository.</summary>
public sealed class ContributorDocumentTests
{
    private static readonly string Contributing = Repository.Read("CONTRIBUTING.md");

    [Theory]
    [InlineData("CONTRIBUTING.md")]
    [InlineData("SECURITY.md")]
    [InlineData("CHANGELOG.md")]
    public void Relative_links_lead_to_files(string document) => Faults.AssertNone(
        MarkdownLinks.TargetsIn(Repository.Read(document)).Where(target => !Path.Exists(Repository.PathOf(target))));

    [Fact]
    public void CONTRIBUTING_names_every_package_that_tests_fetch()
    {
        var packages = typeof(RequiredProgram).GetProperties()
            .Where(property => property.PropertyType == typeof(RequiredProgram))
            .Select(property => Assert.IsType<RequiredProgram>(property.GetValue(null)).Package.Id).ToList();

        Assert.Contains("serf", packages);
        Faults.AssertNone(packages.Where(package => !Contributing.Contains($"`{package}`")));
    }

    [Fact]
    public void CONTRIBUTING_names_every_project() => Faults.AssertNone(
        Directory.GetDirectories(Repository.Root, "GossipLab.*")
            .Where(folder => Directory.EnumerateFiles(folder, "*.csproj").Any())
            .Select(folder => Path.GetFileName(folder)).Where(project => !Contributing.Contains($"`{project}`")));

    [Fact]
    public void No_test_or_script_uses_sudo() => Faults.AssertNone(
        from path in SourceFile.All.Select(file => file.Path).Concat(Repository.FilesBelow(".ci"))
        where !path.EndsWith($"{nameof(ContributorDocumentTests)}.cs")
        where Repository.Read(path).Contains(path.EndsWith(".cs") ? "\"sudo\"" : "sudo ")
        select path);
}
