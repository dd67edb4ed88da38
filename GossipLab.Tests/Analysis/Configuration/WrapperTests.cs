using GossipLab.Analysis.Configuration;
using GossipLab.Core.Membership;

namespace GossipLab.Tests.Analysis.Configuration;

/// <summary>Configurations within other texts are read and written back in place.</summary>
public sealed class WrapperTests
{
    private static readonly MembershipOptions Wanted = MembershipOptions.Lan with { SuspicionMultiplier = 6 };

    /// <summary>A text with a Consul configuration, and the same text with suspicion_mult = 6.</summary>
    public static TheoryData<string, string, string> Texts => new()
    {
        {
            "Helm values",
            """
            server:
              replicas: 3
              extraConfig: |
                {
                  "gossip_lan": {
                    "suspicion_mult": 4
                  }
                }
            ui:
              enabled: true
            """,
            """
            server:
              replicas: 3
              extraConfig: |
                {
                  "gossip_lan": {
                    "suspicion_mult": 6
                  }
                }
            ui:
              enabled: true
            """
        },
        {
            "Helm values without settings",
            "server:\n  extraConfig: |\n    {}\nui: {}\n",
            "server:\n  extraConfig: |\n    {\n      \"gossip_lan\": {\n        \"suspicion_mult\": 6\n      }\n    }\n"
                + "ui: {}\n"
        },
        {
            "ConfigMap",
            "kind: ConfigMap\ndata:\n  consul.hcl: |\n    server = true\n    ports {\n      dns = 53\n    }\n"
                + "  other: x\n",
            "kind: ConfigMap\ndata:\n  consul.hcl: |\n    server = true\n    ports {\n      dns = 53\n    }\n"
                + "    gossip_lan {\n      suspicion_mult = 6\n    }\n  other: x\n"
        },
        {
            "Here-document in Terraform",
            """
            resource "aws_instance" "consul" {
              user_data = <<-EOF
                #!/bin/bash
                cat > /etc/consul.d/gossip.hcl <<HCL
                datacenter = "${var.datacenter}"
                gossip_lan {
                  suspicion_mult = 4 # default
                }
                HCL
              EOF
            }
            """,
            """
            resource "aws_instance" "consul" {
              user_data = <<-EOF
                #!/bin/bash
                cat > /etc/consul.d/gossip.hcl <<HCL
                datacenter = "${var.datacenter}"
                gossip_lan {
                  suspicion_mult = 6 # default
                }
                HCL
              EOF
            }
            """
        },
        {
            "Terraform's jsonencode",
            "locals {\n  settings = jsonencode({\n    gossip_lan = { probe_interval = \"1s\", gossip_nodes = 3 }\n"
                + "  })\n}\n",
            "locals {\n  settings = jsonencode({\n    gossip_lan = {\n      suspicion_mult = 6,\n"
                + "      probe_interval = \"1s\", gossip_nodes = 3 }\n  })\n}\n"
        },
        {
            "Ansible template",
            "datacenter = \"{{ consul_datacenter }}\"\n{% if consul_server %}\nserver = true\n{% endif %}\n"
                + "gossip_lan {\n  suspicion_mult = 4\n}\n",
            "datacenter = \"{{ consul_datacenter }}\"\n{% if consul_server %}\nserver = true\n{% endif %}\n"
                + "gossip_lan {\n  suspicion_mult = 6\n}\n"
        },
        {
            "Nix, with whole paths",
            """
            {
              services.consul.enable = true;
              services.consul.extraConfig.gossip_lan.probe_interval = "1s";
              services.consul.extraConfig.gossip_lan.gossip_nodes = 3;
            }
            """,
            """
            {
              services.consul.enable = true;
              services.consul.extraConfig.gossip_lan.suspicion_mult = 6;
              services.consul.extraConfig.gossip_lan.probe_interval = "1s";
              services.consul.extraConfig.gossip_lan.gossip_nodes = 3;
            }
            """
        },
        {
            "Nix",
            """
            { config, pkgs, ... }:
            {
              services.consul = {
                enable = true;
                extraConfig = {
                  server = true;
                  gossip_lan = {
                    probe_interval = "1s";
                  };
                };
              };
            }
            """,
            """
            { config, pkgs, ... }:
            {
              services.consul = {
                enable = true;
                extraConfig = {
                  server = true;
                  gossip_lan = {
                    suspicion_mult = 6;
                    probe_interval = "1s";
                  };
                };
              };
            }
            """
        },
        {
            "Shell",
            "docker run -e CONSUL_LOCAL_CONFIG='{\"server\": true}' consul agent",
            "docker run -e CONSUL_LOCAL_CONFIG='{ \"gossip_lan\": { \"suspicion_mult\": 6 }, \"server\": true}' "
                + "consul agent"
        },
        {
            "Compose file",
            "services:\n  consul:\n    environment:\n"
                + "    - CONSUL_LOCAL_CONFIG={\"gossip_lan\":{\"suspicion_mult\":4}}\n",
            "services:\n  consul:\n    environment:\n"
                + "    - CONSUL_LOCAL_CONFIG={\"gossip_lan\":{\"suspicion_mult\":6}}\n"
        },
        {
            "Task definition",
            "[{ \"Name\": \"CONSUL_LOCAL_CONFIG\",\n    \"Value\": \"{\\\"server\\\": true}\" }]",
            "[{ \"Name\": \"CONSUL_LOCAL_CONFIG\",\n    \"Value\": \"{ "
                + "\\\"gossip_lan\\\": { \\\"suspicion_mult\\\": 6 }, \\\"server\\\": true}\" }]"
        },
        {
            "Script with a file and a service",
            "cat > /etc/consul.d/a.hcl <<EOF\nserver = ${server}\nEOF\nconsul agent -config-dir=/etc/consul.d\n",
            "cat > /etc/consul.d/a.hcl <<EOF\nserver = ${server}\ngossip_lan {\n  suspicion_mult = 6\n}\nEOF\n"
                + "consul agent -config-dir=/etc/consul.d\n"
        },
        {
            "Command line",
            "consul agent -server -data-dir=/data",
            "consul agent -hcl='gossip_lan { suspicion_mult = 6 }' -server -data-dir=/data"
        },
    };

    /// <summary>Each variable contains all later ones, so the work would grow with a power of their number.</summary>
    // docker-entrypoint.sh of the image writes the variable to local.json, and an agent reads that as JSON.
    [Fact]
    public void Consul_s_variable_must_be_JSON()
    {
        var read = GossipConfiguration.Read("docker run -e CONSUL_LOCAL_CONFIG='gossip_lan { }' consul agent");

        Assert.Contains("must be JSON", Assert.Single(
            read.Notes, note => note.Kind == ConfigurationNoteKind.Error).Text, StringComparison.Ordinal);
    }

    [Fact]
    public void A_text_of_many_overlapping_parts_is_read_to_its_end()
    {
        var text = string.Concat(Enumerable.Repeat("CONSUL_LOCAL_CONFIG=a ", 23_000));

        Assert.Null(GossipConfiguration.Read(text).Program);
    }

    [Theory]
    [MemberData(nameof(Texts))]
    public void Only_the_recommended_lines_change(string wrapper, string text, string changed)
    {
        var read = GossipConfiguration.Read(text);

        Assert.True(read.IsValid, $"{wrapper}: {string.Join('\n', read.Notes)}");
        Assert.Equal("consul", read.Program?.Key);
        Assert.Equal(text, read.Write(read.Options));
        Assert.Equal(changed, read.Write(Wanted));
        Assert.Equal(6, GossipConfiguration.Read(changed).Options.SuspicionMultiplier);
    }

    [Theory]
    [InlineData(
        "loki:\n  structuredConfig:\n    memberlist:\n      # ours\n      gossip_nodes: 3\nread: {}\n",
        "loki:\n  structuredConfig:\n    memberlist:\n      # ours\n      gossip_nodes: 5\nread: {}\n")]
    [InlineData(
        "memberlist:\n  # the seeds\n  join_members: [a]\n",
        "memberlist:\n  gossip_nodes: 5\n  # the seeds\n  join_members: [a]\n")]
    [InlineData(
        "memberlist:\n  join_members: [a]\n",
        "memberlist:\n  gossip_nodes: 5\n  join_members: [a]\n")]
    [InlineData(
        "args:\n  - -target=all\n  - -memberlist.gossip-interval=200ms\n  - -log.level=warn\n",
        "args:\n  - -target=all\n  - -memberlist.gossip-nodes=5\n  - -memberlist.gossip-interval=200ms\n"
            + "  - -log.level=warn\n")]
    [InlineData(
        "loki -memberlist.gossip-nodes=3 -target=all",
        "loki -memberlist.gossip-nodes=5 -target=all")]
    [InlineData(
        "metrics_generator: {}\nmemberlist:\n  join_members: [a]\n",
        "metrics_generator: {}\nmemberlist:\n  gossip_nodes: 5\n  join_members: [a]\n", "tempo")]
    public void Settings_of_dskit_are_changed_in_place(
        string text, string changed, string program = "loki")
    {
        var read = GossipConfiguration.Read(text);

        Assert.Equal(program, read.Program?.Key);
        Assert.Equal(changed, read.Write(read.Options with { GossipNodes = 5 }));
    }

    [Theory]
    [InlineData(
        "alertmanager --cluster.probe-interval=1s --log.level=warn",
        "alertmanager --cluster.probe-timeout=200ms --cluster.probe-interval=1s --log.level=warn")]
    [InlineData(
        "ExecStart=/bin/alertmanager \\\n  --cluster.probe-interval=1s \\\n  --log.level=warn\n",
        "ExecStart=/bin/alertmanager \\\n  --cluster.probe-timeout=200ms \\\n  --cluster.probe-interval=1s \\\n"
            + "  --log.level=warn\n")]
    [InlineData(
        "args: [\"--cluster.probe-interval=1s\", \"--log.level=warn\"]",
        "args: [\"--cluster.probe-timeout=200ms\", \"--cluster.probe-interval=1s\", \"--log.level=warn\"]")]
    public void A_new_flag_is_written_in_the_style_of_the_existing_flags(string text, string changed)
    {
        var read = GossipConfiguration.Read(text);

        Assert.Equal(
            changed, read.Write(read.Options with { ProbeTimeout = TimeSpan.FromMilliseconds(200) }));
    }

    [Theory]
    [InlineData("serf agent -profile=lan -node=a", "serf agent -profile=wan -node=a")]
    [InlineData("serf agent -node=a", "serf agent -profile=wan -node=a")]
    public void Serf_s_profile_is_a_flag(string text, string changed) =>
        Assert.Equal(changed, GossipConfiguration.Read(text).Write(MembershipOptions.Wan));

    [Theory]
    [InlineData("gossip_lan {\n  probe_interval = \"{{ interval }}\"\n}", "filled in by a template")]
    [InlineData("gossip_lan {\n{% if slow %}\n  probe_interval = \"2s\"\n{% endif %}\n}", "Ansible's module template")]
    [InlineData("gossip_lan {\n  probe_interval = \"${interval}\"\n}", "templatefile()")]
    [InlineData("memberlist:\n  gossip_nodes: {{ .Values.nodes }}\n", "\"helm template\"")]
    public void A_template_that_decides_about_settings_must_be_rendered_first(string text, string why)
    {
        var read = GossipConfiguration.Read(text);

        Assert.False(read.IsValid);
        Assert.Contains(read.Notes, note => note.Text.Contains(why, StringComparison.Ordinal));
    }
}
