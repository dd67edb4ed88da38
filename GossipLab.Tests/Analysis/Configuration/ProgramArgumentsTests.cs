using GossipLab.Analysis.Configuration;

namespace GossipLab.Tests.Analysis.Configuration;

/// <summary>The rules are those of Docker Compose 5.5.1, dash, Redis 8.8.0, Consul and Alertmanager 0.25.</summary>
public sealed class ProgramArgumentsTests
{
    private const string Flag = "--cluster-node-timeout 30000";
    private const string Interval = "--cluster.gossip-interval=300ms";
    private const string Hcl = "gossip_lan { gossip_interval = \"300ms\" }";

    [Theory]
    [InlineData($"command: redis-server --port 1 && {Flag}", false)]
    [InlineData($"command: |\n  redis-server \\\n  {Flag}", false)]
    [InlineData($"command: [redis-server, \"--port 1 {Flag}\"]", false)]
    [InlineData($"entrypoint: [sleep, infinity]\ncommand: redis-server {Flag}", false)]
    [InlineData($"entrypoint: redis-server\ncommand: redis-server {Flag}", false)]
    [InlineData($"entrypoint: /start.sh\ncommand: {Flag}", false)]
    [InlineData($"command: sh -c 'a=\"{Flag}\"; redis-server $a'", false)]
    [InlineData($"command: sh -c 'a=\"{Flag}\"; redis-server $$a'", true)]
    [InlineData($"command: redis-server {Flag} $MORE", false)]
    [InlineData($"command: redis-server {Flag} --requirepass ${{SECRET}} --save 60 1", true)]
    [InlineData($"command: \"redis-server\n  {Flag}\"", true)]
    [InlineData($"entrypoint: [tini, --, docker-entrypoint.sh]\ncommand: {Flag}", true)]
    public void A_flag_of_a_service_counts_only_if_the_server_gets_it(string keys, bool counts) =>
        Assert.Equal(counts, Service("redis:8", keys).Detector!.IsComplete);

    [Theory]
    [InlineData($"echo starting redis-server {Flag}", false)]
    [InlineData($"exec sleep 1\nredis-server {Flag}", false)]
    [InlineData($"redis-server --port 1; {Flag}", false)]
    [InlineData($"if [ -d a ]; then exec redis-server; fi\nexec redis-server {Flag}", false)]
    [InlineData($"a=(--port 1 {Flag})\nredis-server $a", false)]
    [InlineData($"a=(--port 1)\na+=({Flag})\nredis-server \"${{a[@]}}\"", true)]
    [InlineData($"a=\"$a --port 1\"\neval \"redis-server {Flag} $a ${{P:+--requirepass $P}}\"", true)]
    [InlineData($"set -- {Flag}\nexec gosu redis redis-server \"$@\"", true)]
    [InlineData($"cat >a <<-END\nit's\nEND\nredis-server {Flag} --bind $(hostname -i) >log 2>&1 &\nwait", true)]
    public void A_flag_in_a_script_counts_only_if_the_server_gets_it(string script, bool counts) =>
        Assert.Equal(counts, Pod(script).Detector!.IsComplete);

    [Theory]
    [InlineData("prom/alertmanager", $"command: {Interval}", true)]
    [InlineData("prom/alertmanager", $"command: alertmanager {Interval}", false)]
    [InlineData("prom/alertmanager", "command: -cluster.gossip-interval=300ms", false)]
    [InlineData("prom/alertmanager", $"entrypoint: [sh, -c, 'alertmanager \"$@\"']\ncommand: {Interval}", false)]
    [InlineData("prom/alertmanager", $"entrypoint: [sh, -c, 'alertmanager \"$@\"', sh]\ncommand: {Interval}", true)]
    [InlineData("consul", $"command: agent -node a -hcl='{Hcl}'", true)]
    [InlineData("consul", $"command: agent -server true -hcl='{Hcl}'", false)]
    [InlineData("consul", $"command:\n- agent\n- -hcl='{Hcl}'", false)]
    [InlineData("consul", $"command: sh -c \"consul agent -hcl='{Hcl}'\"", false)]
    [InlineData("consul", $"command: agent -hcl='{Hcl}' --", true)]
    [InlineData("consul", """command: [sh, -c, "consul\n agent -hcl=\"gossip_lan { gossip_nodes = 7 }\""]""", false)]
    public void A_flag_counts_only_in_a_form_that_the_program_takes(string image, string keys, bool counts) =>
        Assert.Equal(counts, Service(image, keys) is { IsValid: true, Unread: [] });

    [Theory]
    [InlineData($"docker run redis sh -c 'redis-server --port 1' {Flag}")]
    [InlineData($"FROM redis\nCMD [\"sh\", \"-c\", \"redis-server\", \"{Flag}\"]")]
    public void A_flag_after_a_script_is_also_lost_outside_of_YAML(string text) =>
        Assert.False(GossipConfiguration.Read(text).Detector!.IsComplete);

    [Fact]
    public void No_flag_is_written_where_the_program_does_not_get_it()
    {
        var read = Service("consul", "entrypoint: [sh, -c]\ncommand: consul agent -server");

        Assert.Null(read.Write(read.Options with { GossipNodes = 5 }));
    }

    [Fact]
    public void A_script_whose_variables_grow_without_limit_is_a_doubt() => Assert.False(
        Pod($"a=1\n{string.Concat(Enumerable.Repeat("a=$a$a\n", 64))}redis-server {Flag}").Detector!.IsComplete);

    [Fact]
    public void A_lost_flag_is_not_blamed_on_aliases()
    {
        var read = GossipConfiguration.Read("services:\n  a: &node\n    image: redis:8\n    command: >\n"
            + $"      sh -c \"redis-server\n        {Flag}\"\n  b:\n    <<: *node\n");

        Assert.Contains("starts without the flag", read.Detector!.Caveats.First(), StringComparison.Ordinal);
    }

    [Fact]
    public void A_third_nested_shell_is_a_doubt() =>
        Assert.False(Pod($"sh -c \"sh -c 'redis-server {Flag}'\"").Detector!.IsComplete);

    private static GossipConfiguration Service(string image, string keys) =>
        GossipConfiguration.Read($"services:\n  a:\n    image: {image}\n    {keys.Replace("\n", "\n    ")}\n");

    private static GossipConfiguration Pod(string script) => GossipConfiguration.Read(
        $"containers:\n- image: redis:8\n  command: [bash, -c]\n  args:\n  - |\n    {script.Replace("\n", "\n    ")}");
}
