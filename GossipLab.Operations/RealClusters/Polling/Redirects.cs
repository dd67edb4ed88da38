using GossipLab.Operations.RealClusters.Verdicts;

namespace GossipLab.Operations.RealClusters.Polling;

/// <summary>Compares the addresses that members give to clients with those at which they answer.</summary>
internal static class Redirects
{
    /// <summary>Says why clients may not be able to follow a redirect; null if nothing suggests that.</summary>
    public static string? Describe(List<PollAnswer> answers)
    {
        var misses = answers.FindAll(answer => answer.Redirect is RedirectCheck.Missed);
        if (misses is not [{ Redirect: RedirectCheck.Missed missed } first, ..])
        {
            return answers.Exists(answer => answer.Redirect is RedirectCheck.Pending)
                ? "The addresses in redirects are being tried." : null;
        }

        var others = misses.Count == 1 ? ""
            : $" Nor does it reach {ClusterVerdict.Join([.. misses.Skip(1).Select(one => $"{one.Self}")])} at theirs.";
        return $"{first.Self} gives clients {missed.Address} as its address, where GossipLab does not reach it: "
            + $"{missed.Reason}.{others} If clients do not either, requests fail: check what it announces. If that is "
            + "its address from before a restart, run CLUSTER MEET on another node with its present one. Otherwise "
            + "run GossipLab where the clients are, or, behind address translation, enter the addresses of all nodes.";
    }

    /// <summary>Returns whether every address was entered, and the announced ones are of another network.</summary>
    public static bool AreTranslated(PolledCluster cluster, int[] observers)
    {
        var checks = observers.Select(member => cluster.AnswerOf(member)?.Redirect).OfType<RedirectCheck>().ToList();
        return checks.Count > 0 && checks.TrueForAll(check => check is RedirectCheck.Missed { LeadsToOther: false })
            && Array.TrueForAll(observers, member => cluster.HasFixedAddress(member)
                && $"{cluster.AnswerOf(member)?.Announced}" != cluster.Member(member).Address);
    }
}
