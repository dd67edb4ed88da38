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
        if (showsSolutions)
        {
            string[] before = challenge.Continues is { } name ? [name] : [];
            return new(ExampleNodes.StarterOf(challenge.Name, challenge.Continues), before, TakesDrafts: false);
        }

        var earlier = new List<string>();
        for (var one = FindBefore(challenge); one is not null; one = FindBefore(one))
        {
            earlier.Add(one.Name);
        }

        return new(ExampleNodes.StarterOf(earlier.LastOrDefault() ?? challenge.Name, null), earlier, TakesDrafts: true);
    }

    // A later part can have a starter of its own that solves the part before, as 6c has.
    private static Challenge? FindBefore(Challenge challenge)
    {
        var part = challenge.Number is [var digit, > 'a' and var letter] ? $"{digit}{(char)(letter - 1)}" : null;
        return ChallengeCatalog.Find(challenge.Continues ?? part);
    }
}
