using System.Diagnostics;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Wrappers;
using GossipLab.Core.Membership;
using GossipLab.Tests.TestKit;
using YamlDotNet.Serialization;

namespace GossipLab.Tests.Analysis.Configuration;

/// <summary>Written texts are read by a real shell and by a library for YAML and JSON.</summary>
[RealTime]
public sealed class WrittenTextTests
{
    private const string New = "--cluster.probe-timeout=200ms|--cluster.gossip-interval=100ms";
    private const string Hcl = "-hcl=gossip_lan { gossip_interval = \"100ms\", probe_timeout = \"200ms\" }";

    /// <summary>Two signs § enclose what is added.</summary>
    public static TheoryData<string> Files =>
    [
        """
        apiVersion: v1
        kind: Service
        ---
        kind: StatefulSet
        spec:
          containers:
          - name: alertmanager
            image: "{{ .Values.image }}"
            args:
            {{- if .Values.ha }}
        §    - "--cluster.probe-timeout=200ms"
            - "--cluster.gossip-interval=100ms"
        §    - "--cluster.advertise-address=[$(POD_IP)]:9094"
            {{- end }}
            - '--web.external-url=http://am/#/alerts'
        """,
        """
        job "alerts" {
          task "alertmanager" {
            count = var.count # Not the HCL of an agent.
            config {
              args = [
                "--config.file=${NOMAD_TASK_DIR}/am.yml",
        §        "--cluster.probe-timeout=200ms",
                "--cluster.gossip-interval=100ms",
        §        "--cluster.peer=${NOMAD_IP_mesh}:9094"
              ]
            }
          }
        }
        """,
        """
        write_files:
          - path: /etc/systemd/system/alertmanager.service
            content: |
              [Service]
              ExecStart=/usr/bin/alertmanager \
        §        --cluster.probe-timeout=200ms \
                --cluster.gossip-interval=100ms \
        §        --cluster.peer=a:9094
              Restart=always
        """,
        """
        #!/bin/sh
        # Don't start twice.
        [ -f /run/am.pid ] && exit 0
        cat > /etc/default/am <<'END'
        ARGS="§--cluster.probe-timeout=200ms --cluster.gossip-interval=100ms §--cluster.peer=$(hostname):9094"
        END
        case "$1" in start) systemctl start am ;; esac
        """,
        """
        services:
          first:
            args: ["§--cluster.probe-timeout=200ms", "--cluster.gossip-interval=100ms", "§--cluster.probe-interval=1s"]
          second:
            command: §--cluster.probe-timeout=200ms --cluster.gossip-interval=100ms §--cluster.probe-interval=1s
        """,
    ];

    [Theory]
    [InlineData("ARGS=\"--cluster.peer=a --b\"\nam $ARGS", $"{New}|--cluster.peer=a|--b")]
    [InlineData("ARGS=\"--cluster.peer=a\"\nam $ARGS", $"{New}|--cluster.peer=a")]
    [InlineData("export ARGS='--cluster.peer=a'\nam $ARGS", $"{New}|--cluster.peer=a")]
    [InlineData("ARGS=\"\n  --cluster.peer=a\n  --b\n\"\nam $ARGS", $"{New}|--cluster.peer=a|--b")]
    [InlineData("am \"--cluster.peer=a\" '--b'", $"{New}|--cluster.peer=a|--b")]
    [InlineData("am \\\n  --b \\\n  --cluster.peer=a\n", $"--b|{New}|--cluster.peer=a")]
    [InlineData("am \\\n  \"--cluster.peer=a\" \\\n  --b\n", $"{New}|--cluster.peer=a|--b")]
    [InlineData("am --cluster.peer a --cluster.gossip-interval 5s", "--cluster.peer|a|--cluster.probe-timeout=200ms|"
        + "--cluster.gossip-interval|100ms")]
    [InlineData("# am --cluster.gossip-interval=5s\nam --cluster.peer=a # it's --cluster.probe-timeout=1s",
        $"{New}|--cluster.peer=a")]
    [InlineData("if true; then am --cluster.gossip-interval=5s; fi", New)]
    [InlineData("eval \"am --cluster.peer=${PEER:-a}\"", $"{New}|--cluster.peer=a")]
    [InlineData("# consul agent -dev\nconsul agent -server", $"agent|{Hcl}|-server")]
    [InlineData("consul agent \\\n  -server", $"agent|{Hcl}|-server")]
    [InlineData("consul agent \"-hcl=gossip_lan { }\"",
        "agent|-hcl=gossip_lan { gossip_interval = \"100ms\" probe_timeout = \"200ms\"  }")]
    public async Task A_shell_passes_the_new_flags_and_all_old_ones(string script, string arguments) =>
        Assert.Equal(arguments, await RunAsync(Write(script)));

    [Fact]
    public async Task New_flags_go_inside_the_quotes_of_a_variable()
    {
        var written = Write(Repository.Read("GossipLab.Tests/Assets/configurations/k1-quoted-flags.env"));

        Assert.Equal(
            $"{New}|--cluster.listen-address=192.0.2.1:9094|--cluster.peer=192.0.2.2:9094|"
                + "--cluster.peer=192.0.2.3:9094",
            await RunAsync(written + "\nam $ARGS"));
    }

    [Fact]
    public void A_flag_in_a_comment_is_neither_read_nor_changed()
    {
        var text = Repository.Read("GossipLab.Tests/Assets/configurations/k2-commented-flag.yml");

        Assert.Equal(TimeSpan.FromMilliseconds(200), GossipConfiguration.Read(text).Options.GossipInterval);
        Assert.Contains("      # - --cluster.gossip-interval=5s\n", Write(text), StringComparison.Ordinal);
        Assert.Equal($"prom/alertmanager|--config.file=/etc/am.yml|{New}|--cluster.peer=am2:9094", Values(Write(text)));
    }

    [Theory]
    [InlineData("; ExecStart=am --cluster.gossip-interval=5s\nExecStart=am --cluster.peer=a")]
    [InlineData("args: [\n  // '--cluster.gossip-interval=5s',\n  '--cluster.peer=a',\n]")]
    [InlineData("args = [ /* \"--cluster.gossip-interval=5s\", */ \"--cluster.peer=a\" ]")]
    [InlineData("# CONSUL_LOCAL_CONFIG='{\"gossip_lan\": {\"gossip_interval\": \"5s\"}}'\nconsul agent")]
    [InlineData("# consul agent -dev\nconsul agent -server")]
    [InlineData("{\n  # gossip_lan = { gossip_interval = \"5s\"; };\n  a.gossip_lan.gossip_nodes = 3;\n}")]
    public void No_kind_of_comment_is_applied(string text)
    {
        var read = GossipConfiguration.Read(text);

        Assert.True(read.IsValid);
        Assert.Equal(TimeSpan.FromMilliseconds(200), read.Options.GossipInterval);
    }

    [Theory]
    [InlineData("args:\n- \"--cluster.peer=a\" # first\n- --b", $"{New}|--cluster.peer=a|--b")]
    [InlineData("args:\r\n  - --b\r\n  - --cluster.peer=a", $"--b|{New}|--cluster.peer=a")]
    [InlineData("args: [--cluster.peer=a, --b]", $"{New}|--cluster.peer=a|--b")]
    [InlineData("args:\n- --cluster.peer=[$(IP)]:1", $"{New}|--cluster.peer=[$(IP)]:1")]
    [InlineData("args: ['--cluster.peer=a']", $"{New}|--cluster.peer=a")]
    [InlineData("{\"args\": [\n  \"--b\",\n  \"--cluster.peer=a\"\n]}", $"--b|{New}|--cluster.peer=a")]
    [InlineData("[{\"command\": [\"--cluster.peer\", \"a\"]}]", $"{New}|--cluster.peer|a")]
    [InlineData("command: [\"consul\", \"agent\", \"-server\"]", $"consul|agent|{Hcl}|-server")]
    [InlineData("command: [consul, agent, -server]", $"consul|agent|{Hcl}|-server")]
    [InlineData("environment:\n  - CONSUL_LOCAL_CONFIG={\"server\":true}\n", "CONSUL_LOCAL_CONFIG={\"gossip_lan\":"
        + "{\"gossip_interval\":\"100ms\",\"probe_timeout\":\"200ms\"},\"server\":true}")]
    public void Each_new_flag_is_an_item_of_a_list(string text, string values) =>
        Assert.Equal(values, Values(Write(text)));

    [Theory]
    [InlineData("command: \"--cluster.peer=a\"")]
    [InlineData("command: --cluster.peer=a")]
    [InlineData("command: >-\n  --cluster.peer=a\n")]
    [InlineData("command:\n  --cluster.peer=a\n")]
    [InlineData("{\"command\": \"--cluster.peer=a\"}")]
    public void New_flags_in_a_string_are_separated_by_spaces(string text) =>
        Assert.Equal($"{New}|--cluster.peer=a".Replace('|', ' '), Values(Write(text)));

    [Theory]
    [InlineData("CMD [\"--cluster.peer=a\"]", "CMD [\"{0}\", \"{1}\", \"--cluster.peer=a\"]")]
    [InlineData("ARGS=(\"--cluster.peer=a\")", "ARGS=(\"{0}\" \"{1}\" \"--cluster.peer=a\")")]
    [InlineData("flags = [ \"--cluster.peer=a\" ];", "flags = [ \"{0}\" \"{1}\" \"--cluster.peer=a\" ];")]
    [InlineData("[Service]\nEnvironment=\"ARGS=--b --cluster.peer=a\"",
        "[Service]\nEnvironment=\"ARGS=--b {0} {1} --cluster.peer=a\"")]
    [InlineData("--b\n--cluster.peer=a\n", "--b\n{0}\n{1}\n--cluster.peer=a\n")]
    public void Other_languages_keep_their_separators(string text, string expected) =>
        Assert.Equal(string.Format(null, expected, New.Split('|')), Write(text));

    [Theory]
    [MemberData(nameof(Files))]
    public void A_whole_file_gets_only_the_new_flags(string marked)
    {
        var parts = marked.Split('§');

        Assert.Equal(string.Concat(parts), Write(string.Concat(parts.Where((_, index) => index % 2 == 0))));
    }

    [Theory]
    [InlineData("sh -c 'consul agent -server'")]
    [InlineData("echo \"gossip_lan { gossip_nodes = 3 }\" > gossip.hcl")]
    [InlineData("{\"run\": \"consul agent -server\"}")]
    public void No_text_is_written_if_the_quotes_of_a_wrapper_would_break(string text)
    {
        var read = GossipConfiguration.Read(text);

        Assert.Null(read.Write(Faster(read)));
        Assert.Equal(2, read.ChangesTo(Faster(read)).Count);
    }

    [Theory]
    [InlineData("A=\"--cluster.peer=a --b\"", "A=\"{0}\", \"{1}\", \"--cluster.peer=a --b\"")]
    [InlineData("am --cluster.peer=a --b", "am {0} {1} --cluster.peer=a")]
    [InlineData("am --cluster.peer=a", "am --cluster.peer=a # {0} {1}")]
    [InlineData("am \\\n --cluster.peer=a", "am \\\n {0}\n {1}\n --cluster.peer=a")]
    [InlineData("args: [\"--cluster.peer=a\"]", "args: [\"{0} {1} --cluster.peer=a\"]")]
    [InlineData("{{\"a\": [\"--cluster.peer=a\"]}}", "{{\"a\": [\"{0}\" \"{1}\" \"--cluster.peer=a\"]}}")]
    [InlineData("a: 1\nargs:\n- --cluster.peer=a", "a: 2\nargs:\n- {0}\n- {1}\n- --cluster.peer=a")]
    public void A_result_that_changes_more_than_the_settings_is_refused(string before, string after)
    {
        var text = string.Format(null, before, New.Split('|'));
        var reading = ProgramReader.Read(
            ConfigurationFinder.Find(text, default, out _)[0], GossipPool.Lan);

        Assert.False(ConfigurationWriter.IsRight(
            reading, Faster(GossipConfiguration.Read(text)), string.Format(null, after, New.Split('|'))));
    }

    [Fact]
    public void A_value_that_was_measured_as_the_nearest_one_is_listed_among_the_changes()
    {
        var read = GossipConfiguration.Read("gossip_lan {\n  suspicion_mult = 99\n}");

        Assert.Contains(new SettingChange("suspicion_mult", "99", "32"), read.ChangesTo(Faster(read)));
    }

    private static MembershipOptions Faster(GossipConfiguration read) => read.Options with
    {
        GossipInterval = TimeSpan.FromMilliseconds(100),
        ProbeTimeout = TimeSpan.FromMilliseconds(200),
    };

    private static string Write(string text)
    {
        var read = GossipConfiguration.Read(text);
        return Assert.IsType<string>(read.Write(Faster(read)));
    }

    // The programs are functions that print their arguments.
    private static async Task<string> RunAsync(string script)
    {
        const string Programs = "am() { printf '%s|' \"$@\"; }; consul() { am \"$@\"; }\n";
        Assert.SkipWhen(OperatingSystem.IsWindows(), "the script needs sh");
        var (_, output) = await ExternalProcess.RunAsync(
            new ProcessStartInfo("sh", ["-c", Programs + script]), Patience.Max,
            TestContext.Current.CancellationToken);
        return output.TrimEnd('|');
    }

    private static string Values(string yaml) => Join(new Deserializer().Deserialize<object>(yaml));

    private static string Join(object node) => node switch
    {
        Dictionary<object, object> map => string.Join('|', map.Values.Select(Join)),
        List<object> list => string.Join('|', list.Select(Join)),
        _ => $"{node}",
    };
}
