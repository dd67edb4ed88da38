using GossipLab.Analysis.Challenges;
using GossipLab.UserNodes;

namespace GossipLab.Web.Features.Build;

/// <summary>The code with which the editor begins if the visitor has none for a challenge.</summary>
/// <param name="Starter">The code if the browser has no other.</param>
/// <param name="Earlier">The challenges whose code in the browser comes first, the nearest one first.</param>
/// <param name="TakesDrafts">Whether such code also counts if it has not passed.</param>
public sealed record StartingCode(string Starter, IReadOnlyList<string> Earlier, bool TakesDrafts)
{
    /// <summary>Returns the beginning of a challenge. One that continues another begins with its solution.</summary>
    /// <param name="challenge">The challenge.</param>
    /// <param name="showsSolutions">Whether the visitor may see that solution.</param>
    public static StartingCode Of(Challenge challenge, bool showsSolutions)
    {
        var earlier = new List<string>();
        for (var one = ChallengeCatalog.Find(challenge.Continues); one is not null;
            one = ChallengeCatalog.Find(one.Continues))
        {
            earlier.Add(one.Name);
        }

        return showsSolutions
            ? new(ExampleNodes.StarterOf(challenge.Name, challenge.Continues), [.. earlier.Take(1)], TakesDrafts: false)
            : new(ExampleNodes.StarterOf(earlier.LastOrDefault() ?? challenge.Name, null), earlier, TakesDrafts: true);
    }
}
