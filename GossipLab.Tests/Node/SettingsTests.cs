using System.Net;
using GossipLab.Core.Dissemination;
using GossipLab.Core.Values;
using GossipLab.Node.Settings;

namespace GossipLab.Tests.Node;

/// <summary>Settings from a file, the environment and flags. Invalid ones are reported in one line.</summary>
public sealed class SettingsTests
{
    [Fact]
    public void By_default_a_node_behaves_as_in_the_article_without_its_bugs()
    {
        var settings = Read([]);

        Assert.Equal((8080, IPAddress.Loopback), (settings.Port, settings.Listens));
        var protocol = settings.Protocol;
        Assert.Equal((42, TieBreak.HighestWriter), (protocol.Value.InitialValue, protocol.Value.TieBreak));
        Assert.Equal((2, TimeSpan.FromSeconds(2)),
            (protocol.Dissemination.FanOut, protocol.Dissemination.Interval));
    }

    [Fact]
    public void Flags_override_the_environment_which_overrides_the_file()
    {
        const string file = """{ "Node": { "port": 1, "fanout": 1, "interval": "1s", "join": ["a", "b:1"] } }""";
        var settings = Read(
            ["--port", "3", "--join=c"], file, ("GOSSIPLAB_PORT", "2"), ("GOSSIPLAB_FANOUT", "2"));

        Assert.Equal((3, 2, TimeSpan.FromSeconds(1)), (settings.Port, settings.FanOut, settings.Interval));
        Assert.Equal(["c:8080"], settings.Join);
    }

    [Fact]
    public void Any_protocol_setting_can_be_changed()
    {
        var settings = Read(
            ["--membership", "wan", "--set", "membership.suspicionMultiplier=9,dissemination.mode=pull"]);

        Assert.Equal(9, settings.Protocol.Membership.SuspicionMultiplier);
        Assert.Equal(TimeSpan.FromSeconds(5), settings.Protocol.Membership.ProbeInterval);
        Assert.Equal(DisseminationMode.Pull, settings.Protocol.Dissemination.Mode);
    }

    [Fact]
    public void The_environment_variables_of_the_article_are_supported()
    {
        var settings = Read(["--port", "8081"], null, ("ADVERTISE_ADDR", "10.0.0.7"), ("CLUSTER_ADDR", "db1,db2:9000"));

        Assert.Equal("10.0.0.7:8081", settings.HostOptions.Address);
        Assert.Equal(["db1:8080", "db2:9000"], settings.HostOptions.Contacts);
    }

    [Theory]
    [InlineData("--port 0", "--port: \"0\" is invalid; must be 1 to 65535")]
    [InlineData("--port x", "--port: \"x\" is invalid; must be 1 to 65535")]
    [InlineData("--interval 5", "--interval: \"5\" is invalid; must be 10ms to 1h")]
    [InlineData("--interval 9ms", "--interval: \"9ms\" is invalid; must be 10ms to 1h")]
    [InlineData("--interval 2h", "--interval: \"2h\" is invalid; must be 10ms to 1h")]
    [InlineData("--fanout 17", "--fanout: \"17\" is invalid; must be 1 to 16")]
    [InlineData("--value 9223372036854775808",
        "--value: \"9223372036854775808\" is invalid; must be a whole number from -2^63 to 2^63-1")]
    [InlineData("--tie-break keep-both",
        "--tie-break: \"keep-both\" is invalid; must be highest-writer, keep-mine or highest-value")]
    [InlineData("--membership LAN", "--membership: \"LAN\" is invalid; must be lan, wan or local")]
    [InlineData("--name a/b",
        "--name: \"a/b\" is invalid; must be 1 to 128 letters of A-Z a-z 0-9 - _ . : @")]
    [InlineData("--bind everywhere", "--bind: \"everywhere\" is invalid; must be loopback, any, or an IP address")]
    [InlineData("--join a:0",
        "--join: \"a:0\" is invalid; must be up to 16 of host or host:port, separated by commas")]
    [InlineData("--secret-file /nowhere",
        "--secret-file: \"/nowhere\" is invalid; must be a file of 16 to 4096 bytes")]
    [InlineData("--allowed-hosts http://a",
        "--allowed-hosts: \"http://a\" is invalid; must be up to 32 of name, *.name or *, separated by commas")]
    [InlineData("--set membership.kind=static",
        "--set: membership.kind is only for simulations: real nodes always use SWIM")]
    [InlineData("--set value.needsMajority=true",
        "--set: value.needsMajority requires the names of all nodes that count, for example --voters n1,n2,n3")]
    [InlineData("--name a --voters a,b,c",
        "--voters: a folder is missing (--data); without it, a restart loses stored sets")]
    [InlineData("--name d --voters a,b,c", "--voters: must contain the name of this node, \"d\" (--name)")]
    [InlineData("--voters a --set value.needsMajority=false",
        "--voters: cannot be used with value.needsMajority=false")]
    [InlineData("--voters a,a",
        "--voters: \"a,a\" is invalid; must be up to 15 different names of nodes, separated by commas")]
    [InlineData("--voters a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p", "--voters: \"a,b,c,d,e,f,g,h,i,j,k,l,m,n,o,p\" is "
        + "invalid; must be up to 15 different names of nodes, separated by commas")]
    [InlineData("--set membership.size=3", "--set: \"membership.size=3\" is invalid; must be "
        + "setting=value, separated by commas, with names and values of docs/reference/SCENARIOS.md")]
    [InlineData("--set membership.probeTimeoutMs=2000", "--set: ProbeTimeout: 2000 ms is not in 1 ms to 1000 ms")]
    [InlineData("--faults", "--faults: \"on\" requires a secret (--secret-file)")]
    [InlineData("--serf 127.0.0.1,10.0.0.7",
        "--serf: 10.0.0.7:7946 cannot reach this node, which listens on the loopback interface only (--bind)")]
    [InlineData("--port", "--port: a value is missing; must be 1 to 65535")]
    [InlineData("--port --fanout 1", "--port: a value is missing; must be 1 to 65535")]
    [InlineData("--port 1 --port", "--port: a value is missing; must be 1 to 65535")]
    [InlineData("--port= 1", "--port: a value is missing; must be 1 to 65535")]
    [InlineData("--secret=hidden", "\"--secret\" is not a setting; --help lists all settings")]
    [InlineData("--faults --secret=hidden", "\"--secret\" is not a setting; --help lists all settings")]
    [InlineData("--prot 1", "\"--prot\" is not a setting; --help lists all settings")]
    [InlineData("8080", "\"8080\" is not a setting; --help lists all settings")]
    public void An_invalid_setting_is_reported_with_its_value_and_range(string flags, string error) =>
        Assert.Equal(new SettingsReading(null, error), SettingsReader.Read(flags.Split(' '), _ => null, null) with
        {
            Settings = null,
        });

    [Fact]
    public void An_invalid_variable_is_reported_by_its_own_name() => Assert.Equal(
        "CLUSTER_ADDR: \"a b\" is invalid; must be up to 16 of host or host:port, separated by commas",
        SettingsReader.Read([], name => name == "CLUSTER_ADDR" ? "a b" : null, null).Error);

    [Theory]
    [InlineData("{", "appsettings.json: ")]
    [InlineData("[]", "appsettings.json: ")]
    [InlineData("""{ "Node": { "prot": 1 } }""", "appsettings.json, Node.prot: unknown setting")]
    [InlineData("""{ "Node": { "port": 0 } }""", "appsettings.json, Node.port: \"0\" is invalid; must be 1 to 65535")]
    public void An_error_in_the_file_is_reported_with_its_place(string file, string error) =>
        Assert.StartsWith(error, SettingsReader.Read([], _ => null, file).Error);

    [Fact]
    public void A_secret_does_not_open_the_node_to_other_machines()
    {
        var file = FileOf("sixteen letters.");

        var settings = Read(["--secret-file", file, "--faults"]);

        Assert.Equal(IPAddress.Loopback, settings.Listens);
        Assert.True(settings.AllowsFaults);
        File.Delete(file);
    }

    [Fact]
    public void A_token_file_has_one_token_per_line_and_needs_a_secret()
    {
        var file = FileOf("the first token!\nthe second token\n");

        Assert.Equal(["the first token!", "the second token"],
            Read(["--secret-file", file, "--token-file", file]).Tokens);
        Assert.StartsWith("--token-file: a secret is missing",
            SettingsReader.Read(["--token-file", file], _ => null, null).Error);
        Assert.StartsWith("--serf: a key is missing",
            SettingsReader.Read(["--secret-file", file, "--serf", "localhost"], _ => null, null).Error);
        Assert.StartsWith("--previous-secret-file: the new secret is missing",
            SettingsReader.Read(["--previous-secret-file", file], _ => null, null).Error);
        File.Delete(file);
    }

    [Fact]
    public void Allowed_hosts_of_a_later_source_replace_those_of_an_earlier_one() => Assert.Equal(
        ["db.example", "*.corp"],
        Read(["--allowed-hosts", "db.example", "--allowed-hosts", "*.corp"], null, ("GOSSIPLAB_ALLOWED_HOSTS", "x"))
            .AllowedHosts);

    [Fact]
    public void Help_names_every_setting_with_its_range()
    {
        using var help = new StringWriter();

        Assert.False(NodeCommand.TryWriteHelp(["--port", "1"], help));
        Assert.True(NodeCommand.TryWriteHelp(["--port", "1", "--help"], help));

        // Lines are wrapped at the width of the terminal.
        var text = string.Join(' ', help.ToString().Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries));
        Assert.All(SettingTable.All, setting =>
        {
            Assert.Contains($"--{setting.Name} ", text);
            Assert.Contains(setting.Range, text);
            Assert.Contains(setting.Variable, text);
        });
    }

    [Fact]
    public void A_value_can_start_with_a_minus_or_an_at_sign()
    {
        var settings = Read(["--value", "-5", "--name", "@a"]);

        Assert.Equal((-5, "@a"), (settings.Protocol.Value.InitialValue, settings.Name));
    }

    [Fact]
    public void The_article_s_preset_has_the_article_s_bugs()
    {
        var protocol = Read(["--preset", "article"]).Protocol;

        Assert.Equal(TieBreak.KeepMine, protocol.Value.TieBreak);
        Assert.False(protocol.Value.BoundGenerations);
        Assert.True(protocol.Dissemination.PushUnwritten);
    }

    private static string FileOf(string text)
    {
        var file = Path.GetTempFileName();
        File.WriteAllText(file, text);
        return file;
    }

    private static NodeSettings Read(string[] flags, string? file = null, params (string Name, string Text)[] variables)
    {
        var reading = SettingsReader.Read(
            flags, name => variables.FirstOrDefault(variable => variable.Name == name).Text, file);
        Assert.Null(reading.Error);
        return reading.Settings!;
    }
}
