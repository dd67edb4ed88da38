using System.Text.RegularExpressions;

namespace GossipLab.Analysis.Diagnosis.Collectors;

/// <summary>The paths under which the kubelet keeps the logs of containers.</summary>
internal static partial class PodPaths
{
    /// <summary>Returns "namespace/container/pod" for such a path, and any other path as it is.</summary>
    /// <param name="path">A path without the ending ".log".</param>
    public static string Shorten(string path) => path.AsSpan().Count('_') >= 2
        && OfKubelet().Match(path) is { Success: true, Groups: var parts }
            ? $"{parts["space"].Value}/{parts["container"].Value}/{parts["pod"].Value}" : path;

    // In /var/log/pods: NAMESPACE_POD_UID/CONTAINER/RESTARTS. In /var/log/containers: POD_NAMESPACE_CONTAINER-ID.
    [GeneratedRegex(
        @"(^|[/\\])((?<space>[a-z0-9-]+)_(?<pod>[a-z0-9.-]+)_[0-9a-f-]{32,36}[/\\](?<container>[a-z0-9-]+)[/\\][0-9]+"
        + "|(?<pod>[a-z0-9.-]+)_(?<space>[a-z0-9-]+)_(?<container>[a-z0-9-]+)-[0-9a-f]{64})$",
        RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex OfKubelet();
}
