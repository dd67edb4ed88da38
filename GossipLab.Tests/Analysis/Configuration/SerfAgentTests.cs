using System.Diagnostics;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Programs;
using GossipLab.Core.Membership;
using GossipLab.Tests.TestKit;

namespace GossipLab.Tests.Analysis.Configuration;

/// <summary>The real Serf agent and GossipLab accept the same configurations.</summary>
[RealTime]
public sealed class SerfAgentTests
{
    private static readonly string[] Configurations =
    [
        """{}""",
        """{ "node_name": "a" }""",
        """{ "profile": "lan" }""",
        """{ "profile": "wan", "node_name": "a" }""",
        """{ "Profile": "local" }""",
        """{ "PROFILE": "wan" }""",
        """{ "profile": "LAN" }""",
        """{ "profile": "" }""",
        """{ "profile": null }""",
        """{ "profile": 3 }""",
        """{ "profile": "wan", "Profile": "lan" }""",
        """{ "profile_path": "/etc/serf/profile.json" }""",
        """{ "probe_interval": "1s", "node_name": "a" }""",
        """{ "leave_propagate_delay": "1s", "node_name": "a" }""",
        """{ "msgpack_use_new_time_format": true, "node_name": "a" }""",
        """{ "gossip_lan": {}, "profile": "lan" }""",
        """{ "reconnect_interval": "10s" }""",
        """{ "reconnect_interval": 10 }""",
        """{ "reconnect_interval": "10" }""",
        """{ "reconnect_interval": "" }""",
        """{ "reconnect_timeout": "876000h" }""",
        """{ "tombstone_timeout": "1d" }""",
        """{ "broadcast_timeout": "1h2m3.5s", "retry_interval": "-5s" }""",
        """{ "leave_on_terminate": "true" }""",
        """{ "leave_on_terminate": true, "skip_leave_on_interrupt": null }""",
        """{ "retry_max_attempts": "3" }""",
        """{ "retry_max_attempts": 2.5 }""",
        """{ "event_handlers": "run.sh" }""",
        """{ "event_handlers": ["member-join,user:deploy=run.sh", "run.sh"] }""",
        """{ "event_handlers": ["member-came=run.sh"] }""",
        """{ "retry_join": ["127.0.0.1:1", 5] }""",
        """{ "tags": { "role": "web", "count": 3 } }""",
        """{ "tags": { "role": "web" } }""",
        """{ "tags": { "role": "web" }, "tags_file": "no-such-file.json" }""",
        """{ "role": "web", "tags_file": "no-such-file.json" }""",
        """{ "log_level": "debug" }""",
        """{ "log_level": "verbose" }""",
        """{ "protocol": 9 }""",
        """{ "user_event_size_limit": 10000 }""",
        """{ "encrypt_key": "c2hvcnQ=" }""",
        """{ "encrypt_key": "5K9OtfP7efFrNKe5WCQvXvnaXJ5cWP0SvXiwe0kkjM4=" }""",
        """{ "node_name": "a", }""",
        """{ "node_name": "a" } // the end""",
        """{ node_name: "a" }""",
    ];

    [Fact]
    public async Task A_real_agent_accepts_the_same_configurations()
    {
        var serf = await RequiredProgram.Serf.FindOrSkipAsync();

        var differences = new List<string>();
        foreach (var text in Configurations)
        {
            var isAccepted = await IsAcceptedAsync(serf, text);
            if (isAccepted != GossipConfiguration.Read(text, program: ProgramCatalog.Find("serf")).IsValid)
            {
                differences.Add($"{(isAccepted ? "accepted" : "refused")} by the agent: {text}");
            }
        }

        Assert.Empty(differences);
    }

    [Theory]
    [InlineData("validate_node_names", "true", "0.9.5")]
    [InlineData("mdns", "{}", "0.10.2")]
    public void A_key_of_a_newer_release_is_accepted_with_a_warning(string key, string value, string release)
    {
        var read = GossipConfiguration.Read($$"""{ "profile": "lan", "{{key}}": {{value}} }""");

        Assert.True(read.IsValid);
        Assert.Contains(release, Assert.Single(
            read.Notes, note => note.Kind == ConfigurationNoteKind.Warning).Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Serf_can_be_tuned_only_by_its_profile()
    {
        const string text = """{ "node_name": "a", "Profile": "lan", "reconnect_interval": "10s" }""";
        var read = GossipConfiguration.Read(text);

        Assert.Empty(read.Changeable);
        Assert.Equal(3, read.Profiles.Count);
        Assert.All(read.Profiles, profile => Assert.Equal(TimeSpan.FromSeconds(10), profile.ReconnectInterval));
        Assert.Equal(
            text.Replace("\"lan\"", "\"wan\"", StringComparison.Ordinal), read.Write(MembershipOptions.Wan));
        Assert.Equal([new SettingChange("profile", "lan", "wan")], read.ChangesTo(MembershipOptions.Wan));
    }

    // An accepted agent reports that it runs, and ends because nobody answers its join.
    private static async Task<bool> IsAcceptedAsync(string serf, string text)
    {
        var file = Path.Combine(Path.GetTempPath(), $"{Guid.NewGuid():N}.json");
        await File.WriteAllTextAsync(file, text, TestContext.Current.CancellationToken);
        try
        {
            var (_, output) = await ExternalProcess.RunAsync(
                new ProcessStartInfo(serf,
                [
                    "agent", $"-config-file={file}", "-bind=127.0.0.1:0", "-rpc-addr=127.0.0.1:0", "-join=127.0.0.1:1",
                ]),
                TimeSpan.FromSeconds(30), TestContext.Current.CancellationToken);
            return output.Contains("Serf agent running", StringComparison.Ordinal);
        }
        finally
        {
            File.Delete(file);
        }
    }
}
