using System.Diagnostics;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Programs;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Analysis.Configuration;

/// <summary>A real Nomad and GossipLab accept the same files.</summary>
[RealTime]
public sealed class NomadAgentTests
{
    private static readonly string[] Configurations =
    [
        "server {\n  enabled = true\n}\nclient {\n  enabled = true\n}",
        "server = {\n  enabled = true\n}",
        "server {\n}\nserver {\n}",
        "region = \"eu\"\nports {\n  serf = 4648\n}",
        "region = \"a\"\nregion = \"b\"",
        "region = <<E\neu\nE\n",
        "region = eu",
        "server {\n  enabled = true",
        "leave_on_interrupt = true // the end",
        "server {\n}\ngossip_lan {\n}",
        "memberlist {\n}",
        "{ \"server\": [{ \"enabled\": true }] }",
        "{ \"server\": { }, \"gossip_wan\": { } }",
    ];

    [Fact]
    public async Task A_real_agent_accepts_the_same_configurations()
    {
        var cancel = TestContext.Current.CancellationToken;
        var nomad = await RequiredProgram.Nomad.FindOrSkipAsync();
        var folder = Directory.CreateTempSubdirectory("gossiplab-nomad").FullName;

        var differences = new List<string>();
        foreach (var text in Configurations)
        {
            var file = Path.Combine(folder, text.StartsWith('{') ? "case.json" : "case.hcl");
            await File.WriteAllTextAsync(file, text, cancel);
            var (_, output) = await ExternalProcess.RunAsync(
                new ProcessStartInfo(nomad, ["config", "validate", file]), TimeSpan.FromSeconds(30), cancel);
            var isAccepted = !output.Contains("Error loading configuration", StringComparison.Ordinal);
            if (isAccepted != IsAccepted(text))
            {
                differences.Add($"{(isAccepted ? "accepted" : "refused")} by the agent: {text}");
            }
        }

        Directory.Delete(folder, recursive: true);
        Assert.Equal("", string.Join('\n', differences));
    }

    private static bool IsAccepted(string text) =>
        !GossipConfiguration.Read(text, program: ProgramCatalog.Find("nomad")).Notes
        .Any(note => note.Kind == ConfigurationNoteKind.Error
            || note.Text.Contains("does not start", StringComparison.Ordinal));
}
