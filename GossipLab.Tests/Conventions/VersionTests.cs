using System.Diagnostics;
using GossipLab.Node.Api;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Conventions;

/// <summary>All programs and packages have one version, which comes from the Git tags.</summary>
public sealed class VersionTests
{
    [Fact]
    public void Every_assembly_has_the_version_that_a_node_reports()
    {
        var ignoreCase = new EnumerationOptions { MatchCasing = MatchCasing.CaseInsensitive };

        var versions = Directory.GetFiles(AppContext.BaseDirectory, "gossiplab*.dll", ignoreCase)
            .Select(file => FileVersionInfo.GetVersionInfo(file).ProductVersion?.Split('+')[0]).Distinct();

        Assert.Equal([StatusApi.Version], versions);
    }

    /// <summary>Operators read the first number to decide whether a node needs --accept-version-1.</summary>
    [Fact]
    public void The_version_is_at_least_2_even_without_tags() =>
        Assert.True(Version.Parse(StatusApi.Version.Split('-')[0]).Major >= 2, StatusApi.Version);

    [Fact]
    public void Commands_that_install_the_tool_accept_a_version_without_a_tag()
    {
        var commands = from path in Repository.FilesBelow(".")
                       where path.EndsWith(".md")
                       from line in Repository.Read(path).Split('\n')
                       where line.Contains("dotnet tool install") && line.Contains("-source")
                           && !line.Contains("--prerelease")
                       select $"{path}: add --prerelease to {line}";

        Faults.AssertNone(commands);
    }
}
