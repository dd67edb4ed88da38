using GossipLab.Web.RealClusters;

namespace GossipLab.Web.Features.Watch;

/// <summary>Describes refutations, versions and addresses of a watched cluster.</summary>
internal static class HealthText
{
    /// <summary>Returns one short sentence per fact, and whether it needs attention.</summary>
    public static IEnumerable<(string Text, bool IsUnusual)> Of(RealClusterView view)
    {
        var health = view.Health;
        if (view.Options.Watched is { UsesSwim: true } && view.ObservedNodes > 0)
        {
            yield return (WatchText.Refutations(
                health.Refutations, health.MostRefuting is { } most ? view.Names.Of(most) : null),
                health.Refutations > 0);
        }

        if (health.Versions.Count > 0)
        {
            yield return (WatchText.Versions(health.Versions), health.Versions.Count > 1);
        }

        foreach (var (member, address) in health.OtherAddresses.Take(1))
        {
            yield return (WatchText.OtherAddress(
                view.Names.Of(member), view.NodeRows[member.Index].Address ?? "", address), true);
        }
    }
}
