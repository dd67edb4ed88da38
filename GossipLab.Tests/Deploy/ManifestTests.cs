using GossipLab.Tests.TestKit;
using k8s;
using k8s.Models;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Primitives;

namespace GossipLab.Tests.Deploy;

/// <summary>
/// Validates deploy/kubernetes strictly with the API model of the official client: unknown keys and values of a wrong
/// type are errors.
/// </summary>
public sealed class ManifestTests
{
    private static readonly IReadOnlyList<object> All = [.. Files().SelectMany(Read)];

    private static V1StatefulSet Nodes => All.OfType<V1StatefulSet>().Single();

    private static V1Container Node => Nodes.Spec.Template.Spec.Containers.Single();

    [Fact]
    public void A_misspelled_key_is_found() => Assert.ThrowsAny<Exception>(() => KubernetesYaml.LoadAllFromString(
        Repository.Read("deploy", "kubernetes", "nodes.yaml").Replace("serviceName", "servicename"), strict: true));

    [Fact]
    public void Every_file_is_applied() => Assert.Equal(
        Files().Select(Path.GetFileName),
        Repository.Read("deploy", "kubernetes", "kustomization.yaml").ReplaceLineEndings("\n").Split('\n')
            .Where(line => line.TrimStart().StartsWith("- ", StringComparison.Ordinal))
            .Select(line => line.Trim()[2..]).Order());

    [Fact]
    public void The_node_understands_every_setting()
    {
        var variables = Node.Env.ToDictionary(one => one.Name, one => one.Value ?? "gossiplab-0");
        var expanded = variables.ToDictionary(
            one => one.Key, one => variables.Aggregate(
                one.Value, (text, other) => text.Replace($"$({other.Key})", other.Value)));

        Faults.AssertNone(NodeVariables.ErrorsOf(expanded));
        Assert.Equal("gossiplab-0.gossiplab:8080", expanded["ADVERTISE_ADDR"]);
        Assert.All(
            expanded["CLUSTER_ADDR"].Split(','),
            contact => Assert.Matches(@"^gossiplab-[0-3]\.gossiplab:8080$", contact));
    }

    [Fact]
    public void The_dashboard_understands_every_setting_and_may_watch_the_nodes()
    {
        var variables = All.OfType<V1Deployment>().Single().Spec.Template.Spec.Containers.Single().Env
            .ToDictionary(one => one.Name, one => one.Value);

        Faults.AssertNone(DashboardVariables.ErrorsOf(variables));
        Assert.Contains("10.0.0.0/8", variables["GOSSIPLAB_REAL_NETWORKS"], StringComparison.Ordinal);
    }

    [Fact]
    public void Nodes_answer_to_the_names_of_their_services()
    {
        var hosts = Node.Env.Single(one => one.Name == "GOSSIPLAB_ALLOWED_HOSTS").Value
            .Replace("$(NAMESPACE)", "default").Split(',').Select(host => new StringSegment(host)).ToList();

        Assert.All(All.OfType<V1Service>().Where(one => one.Metadata.Name.StartsWith(Nodes.Metadata.Name)
                && one.Spec.Selector["app.kubernetes.io/component"] == "node" && one.Spec.ClusterIP is null),
            service => Assert.All(["", ".default", ".default.svc", ".default.svc.cluster.local"],
                domain => Assert.True(HostString.MatchesAny(service.Metadata.Name + domain, hosts), domain)));
    }

    [Fact]
    public void Variables_of_services_are_not_taken_for_settings() =>
        Assert.False(Nodes.Spec.Template.Spec.EnableServiceLinks);

    [Fact]
    public void Nodes_are_found_by_name_before_they_are_ready()
    {
        var service = All.OfType<V1Service>().Single(one => one.Metadata.Name == Nodes.Spec.ServiceName);

        Assert.Equal("None", service.Spec.ClusterIP);
        Assert.True(service.Spec.PublishNotReadyAddresses);
    }

    [Fact]
    public void Kubernetes_probes_use_routes_that_exist()
    {
        Assert.Equal("/healthz", Node.LivenessProbe.HttpGet.Path);
        Assert.Equal("/healthz", Node.StartupProbe.HttpGet.Path);
        Assert.Equal("/readyz", Node.ReadinessProbe.HttpGet.Path);
    }

    [Fact]
    public void Every_selector_matches_a_workload()
    {
        var labels = Templates().Select(one => one.Metadata.Labels).ToList();
        var selectors = All.OfType<V1Service>().Select(one => one.Spec.Selector)
            .Concat(All.OfType<V1PodDisruptionBudget>().Select(one => one.Spec.Selector.MatchLabels))
            .Concat(All.OfType<V1StatefulSet>().Select(one => one.Spec.Selector.MatchLabels))
            .Concat(All.OfType<V1Deployment>().Select(one => one.Spec.Selector.MatchLabels));

        Assert.All(selectors, selector => Assert.Contains(labels, of => selector.All(of.Contains)));
    }

    [Fact]
    public void Every_mount_has_its_volume_and_no_container_has_rights_it_does_not_need() => Assert.All(
        Templates().Select(one => one.Spec),
        pod =>
        {
            var volumes = pod.Volumes.Select(one => one.Name).ToList();
            var claims = Nodes.Spec.VolumeClaimTemplates.Select(one => one.Metadata.Name);
            var container = pod.Containers.Single();

            Assert.All(container.VolumeMounts, mount => Assert.Contains(mount.Name, volumes.Concat(claims)));
            Assert.True(pod.SecurityContext.RunAsNonRoot);
            Assert.True(container.SecurityContext.ReadOnlyRootFilesystem);
            Assert.Equal(["ALL"], container.SecurityContext.Capabilities.Drop);
        });

    private static IEnumerable<V1PodTemplateSpec> Templates() => All
        .OfType<V1StatefulSet>().Select(one => one.Spec.Template)
        .Concat(All.OfType<V1Deployment>().Select(one => one.Spec.Template));

    private static IEnumerable<string> Files() => Repository.FilesBelow("deploy/kubernetes")
        .Where(path => !path.EndsWith("kustomization.yaml", StringComparison.Ordinal));

    private static IEnumerable<object> Read(string path) =>
        KubernetesYaml.LoadAllFromString(Repository.Read(path), strict: true);
}
