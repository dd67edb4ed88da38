using GossipLab.Simulation.Protocols;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Conventions;

/// <summary>A protocol is one folder. The engine, the panels and the stage read its definition.</summary>
public sealed class ProtocolFolderTests
{
    [Fact]
    public void Only_the_catalog_and_teaching_material_name_the_heartbeat_detector()
    {
        string[] allowed = ["05-why-swim.yaml", "ComparePair.cs", "CompareText.cs", "Glossary.cs"];

        var naming = ProductFiles().Where(
            path => Repository.Read(path).Contains("heartbeat", StringComparison.OrdinalIgnoreCase)
                && !Repository.Read(path).Contains("Akka", StringComparison.Ordinal)); // It has heartbeats of its own.

        Assert.Equal(allowed, naming.Select(Path.GetFileName).Order());
    }

    [Fact]
    public void Only_the_catalog_and_the_comparisons_use_the_types_of_a_protocol() => Faults.AssertNone(
        from folder in ProtocolCatalog.All.Select(ProtocolFolders.Of)
        from path in ProductFiles()
        where Path.GetFileName(path) is not ("ProtocolCatalog.cs" or "ComparePair.cs")
        where !path.StartsWith("GossipLab.Analysis/Detectors/", StringComparison.Ordinal)
        where Repository.Read(path).Contains($"Protocols.{Path.GetFileName(folder)}", StringComparison.Ordinal)
        select $"{path} uses {folder}");

    // All but the folders of protocols, which may use each other's words.
    private static IEnumerable<string> ProductFiles() =>
        from root in Directory.GetDirectories(Repository.PathOf(), "GossipLab.*").Append("wwwroot-assets")
        let project = Path.GetFileName(root)
        where project is not ("GossipLab.Tests" or "GossipLab.Benchmarks")
        from path in Repository.FilesBelow(project)
        where !path.Contains("/Protocols/") || path.Split("/Protocols/")[1].Split('/').Length == 1
        where Path.GetExtension(path) is ".cs" or ".razor" or ".css" or ".mjs" or ".yaml"
        select path;
}
