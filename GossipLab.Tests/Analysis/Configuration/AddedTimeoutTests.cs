using GossipLab.Analysis.Configuration;

namespace GossipLab.Tests.Analysis.Configuration;

/// <summary>A missing timeout is added only where the program of each member reads it.</summary>
public sealed class AddedTimeoutTests
{
    private const string Lines = "port 6379\ncluster-enabled yes";
    private const string Added = "cluster-node-timeout 20000";
    private const string Files =
        "kind: ConfigMap\nmetadata:\n  name: conf\ndata:\n  redis.conf: |\n    cluster-enabled yes\n";

    [Theory]
    [InlineData($"echo \"{Lines}\" > r.conf\nexec redis-server r.conf\n")]
    [InlineData($"CONF = \"\"\"\n{Lines}\n\"\"\"\nprint(CONF)\n")]
    [InlineData($"{{ pkgs, ... }}: {{\n  environment.etc.\"redis.conf\".text = ''\n{Lines}\n  '';\n}}\n")]
    [InlineData("services:\n  r1:\n    image: redis:7.2\n    command:\n      - sh\n      - -c\n      - |\n"
        + "        echo \"port 6379\n        cluster-enabled yes\" > r.conf\n        exec redis-server r.conf\n")]
    public void No_line_is_appended_to_code_that_has_the_file_in_a_string(string text) => Assert.Null(Write(text));

    [Theory]
    [InlineData("EOF")]
    [InlineData("END-CONF")]
    [InlineData("REDIS.CONF")]
    public void The_line_is_added_before_the_end_of_a_here_document(string end) => Assert.Equal(
        $"cat > r.conf <<'{end}'\n{Lines}\n{Added}\n{end}\nredis-server r.conf\n",
        Write($"cat > r.conf <<'{end}'\n{Lines}\n{end}\nredis-server r.conf\n"));

    [Fact]
    public void A_template_of_the_file_itself_gets_the_line() =>
        Assert.EndsWith($"{Added}\n", Write($"{Lines}\n{{% if tls %}}\ntls-port 6380\n{{% endif %}}\n"));

    [Theory]
    [InlineData("conf", false)]
    [InlineData("other", true)]
    public void An_object_is_not_written_if_a_later_one_replaces_it(string name, bool isWritten)
    {
        var later = $"---\nkind: ConfigMap\nmetadata:\n  name: {name}\ndata:\n  redis.conf: |\n    appendonly yes\n";

        Assert.Equal(isWritten, Write(Files + Workload("a", "") + later) is not null);
    }

    [Fact]
    public void A_flag_is_not_changed_if_another_workload_starts_without_it()
    {
        Assert.Null(Write(Files + Workload("a", "") + Workload("b", ", --cluster-node-timeout, \"3000\"")));
        Assert.NotNull(Write(Files + Workload("b", ", --cluster-node-timeout, \"3000\"")));
    }

    private static string Workload(string name, string flags) => $$"""
        ---
        kind: StatefulSet
        metadata:
          name: {{name}}
        spec:
          template:
            spec:
              containers:
              - name: redis
                image: redis:7.2
                command: [redis-server, /conf/redis.conf{{flags}}]
                volumeMounts:
                - {name: conf, mountPath: /conf}
              volumes:
              - name: conf
                configMap: {name: conf}

        """;

    private static string? Write(string text)
    {
        var detector = GossipConfiguration.Read(text).Detector;
        Assert.NotNull(detector);
        return detector.Write(detector.Timeout.With(detector.Node, TimeSpan.FromSeconds(20)));
    }
}
