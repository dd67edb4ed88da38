using System.Diagnostics;
using System.Text.RegularExpressions;
using GossipLab.Operations.RealClusters.Nodes;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Membership;

/// <summary>The example in README.md and docs/guide/LIBRARY.md, with the packages that it packs.</summary>
[RealTime]
public sealed partial class LibrarySampleTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);

    [Fact]
    public async Task A_new_project_with_the_packages_joins_a_serf_cluster()
    {
        using var agents = await SerfAgents.StartAsync(
            3, "-profile=local", "-log-level=debug", "-event-handler=user=cat");
        var folder = Directory.CreateTempSubdirectory("gossiplab-library-");
        try
        {
            var project = WriteSample(folder.FullName);
            await DotnetAsync(
                "pack", Repository.PathOf("GossipLab.Membership"), "--no-build", "-c", Configuration, "-o",
                Path.Combine(folder.FullName, "packages"));

            // The usual cache would keep the packages of an earlier run, because they have the same version.
            await DotnetAsync("build", project, $"-p:RestorePackagesPath={Path.Combine(folder.FullName, "cache")}");

            using var sample = await LoggedProcess.StartAsync(
                "dotnet", [Path.Combine(project, "bin/Debug/net11.0/sample.dll"), agents.AddressOf(0)], "Joined n1 ");
            await agents.UntilLoggedAsync(1, "hello from .NET");
            await agents.RunAsync(2, "leave");
            await sample.UntilAsync("Left n2 ");
            agents.Kill(1);
            await sample.UntilAsync("Failed n1 ");
            Signals.RequestExit(sample.Id);

            await agents.UntilLoggedAsync(0, "EventMemberLeave: sharp ");
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    // The tests do not build the project again.
    private static string Configuration => AppContext.BaseDirectory.Contains("/Release/") ? "Release" : "Debug";

    private static string WriteSample(string folder)
    {
        var document = Repository.Read("docs/guide/LIBRARY.md");
        var project = Directory.CreateDirectory(Path.Combine(folder, "sample")).FullName;
        File.WriteAllText(Path.Combine(project, "sample.csproj"), CodeIn(document, "xml"));
        File.WriteAllText(Path.Combine(project, "Program.cs"), CodeIn(document, "csharp"));
        Assert.Equal(CodeIn(document, "csharp"), CodeIn(Repository.Read("README.md"), "csharp"));
        return project;
    }

    private static string CodeIn(string document, string language) =>
        CodeBlocks().Matches(document).Single(block => block.Groups["language"].Value == language).Groups["code"].Value;

    private static async Task DotnetAsync(params string[] words)
    {
        var (code, output) = await ExternalProcess.RunAsync(
            new ProcessStartInfo("dotnet", words), Patience, TestContext.Current.CancellationToken);
        Assert.True(code == 0, output);
    }

    [GeneratedRegex("```(?<language>\\w+)\n(?<code>.*?)```", RegexOptions.Singleline)]
    private static partial Regex CodeBlocks();
}
