using GossipLab.Labs.Clusters;

namespace GossipLab.Views.Texts;

/// <summary>Describes the condition of a node, and what other nodes believe about it.</summary>
internal static class ProcessText
{
    /// <summary>Returns the condition, for example <c>running, slow: 400 ms per message</c>.</summary>
    public static string Of(ClusterNode node)
    {
        var state = node.Process switch
        {
            ProcessState.NotStarted => UiText.Nodes.NotStarted,
            ProcessState.Starting => UiText.Nodes.Starting,
            ProcessState.Running => UiText.Nodes.Running,
            ProcessState.Paused => UiText.Nodes.Paused,
            ProcessState.Unknown => UiText.Nodes.NotHeardYet,
            ProcessState.Left => UiText.Nodes.HasLeft,
            _ => UiText.Nodes.Down,
        };
        return node.IsUp && node.Slowness > TimeSpan.Zero
            ? $"{state}, {UiText.Nodes.SlowBy(TimeText.Of(node.Slowness))}" : state;
    }

    /// <summary>Returns how many other nodes suspect a node, believe it dead or do not list it.</summary>
    public static IEnumerable<string> OpinionsOf(ClusterNode node)
    {
        if (node.Suspecting > 0)
        {
            yield return UiText.Nodes.SuspectedBy(node.Suspecting);
        }

        if (node.BelievingDead > 0)
        {
            yield return UiText.Nodes.BelievedDeadBy(node.BelievingDead);
        }

        if (node.NotListing > 0)
        {
            yield return UiText.Nodes.ForgottenBy(node.NotListing);
        }
    }
}
