using GossipLab.Simulation.Protocols;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Conventions;

/// <summary>A protocol is one folder. The engine, the panels and the stage read its definition.</summary>
public sealed class ProtocolFolderTests
{
    [Fact]
    public void Only_the_catalog_and_teaching_material_name_the_heartbeat_detector()
    {
        string[] aboutDetector = ["05-why-swim.yaml", "ComparePair.cs", "CompareText.cs", "Glossary.cs"];
        string[] aboutAkkasHeartbeats =
            ["15-who-may-declare.yaml", "16-the-accuser-who-slept.yaml", "AkkaFormat.cs", "TunePreset.cs"];
        string[] quotingTheRingOfDskit = ["DskitLog.cs", "DskitRing.cs"];
        string[] allowed = ["ProtocolCatalog.cs", .. aboutDetector, .. aboutAkkasHeartbeats, .. quotingTheRingOfDskit];

        var naming = ProductFiles().Where(
            path => Repository.Read(path).Contains("heartbeat", StringComparison.OrdinalIgnoreCase));

        Assert.Equal(allowed.Order(), naming.Select(Path.GetFileName).Order());
    }

    /// <summary>The list is exact: a new use fails, and so does an entry that is no longer needed.</summary>
    [Fact]
    public void Only_the_catalog_the_comparisons_and_the_game_use_the_types_of_a_protocol()
    {
        string[] allowed =
        [
            "ComparedDetector.cs: Akka, Cassandra, Redis",
            "ComparePair.cs: Heartbeat",
            "AkkaFormat.cs: Akka",
            "CassandraFormat.cs: Cassandra",
            "RedisFormat.cs: Redis",
            "DetectorGame.cs: Akka, Manual",
            "GameBoard.razor: Manual",
            "GameScreen.razor.cs: Manual",
            "GameText.cs: Manual",
            "SiteGame.cs: Manual",
        ];
        var folders = ProtocolCatalog.All.Select(ProtocolFolders.Of).Select(Path.GetFileName).Order().ToList();

        var uses = from path in ProductFiles()
                   where Path.GetFileName(path) != "ProtocolCatalog.cs"
                   let text = Repository.Read(path)
                   let used = folders.FindAll(folder => text.Contains($"Protocols.{folder}", StringComparison.Ordinal))
                   where used.Count > 0
                   select $"{Path.GetFileName(path)}: {string.Join(", ", used)}";

        Assert.Equal(allowed.Order(), uses.Order());
    }

    [Fact]
    public void Only_the_catalog_uses_the_types_of_a_payload()
    {
        var folders = ProtocolCatalog.Payloads.Select(ProtocolFolders.Of).Select(Path.GetFileName).ToList();
        var uses = from path in ProductFiles()
                   where folders.Exists(folder =>
                       Repository.Read(path).Contains($"Protocols.{folder}", StringComparison.OrdinalIgnoreCase))
                   select path;

        Assert.Empty(uses);
    }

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
