using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration.Syntax;

namespace GossipLab.Analysis.Configuration.Wrappers;

/// <summary>The services that a compose file names as members: those that others join, or make a cluster of.</summary>
internal static partial class NamedMembers
{
    /// <summary>Returns a doubt about the first of them whose settings are not in the text; null for none.</summary>
    /// <param name="members">The configurations that are judged; at least one.</param>
    public static Doubt? FindUnseen(IReadOnlyList<FoundConfiguration> members)
    {
        var named = Among(MemberParts.FindUnread(members), members[0]).ToList();
        var users = named is [] ? [] : ComposeConfigs.UsersOf(members);
        if (named.Find(service => !users.Contains(MemberParts.NameOf(service))) is not { } unseen)
        {
            return null;
        }

        var warning = $"the service {MemberParts.NameOf(unseen)} is named as a member, but its settings are not in the "
            + "text. Give it those of the others, or check the file that it reads";
        return new Doubt(unseen.PlaceOf(0).Line, warning) { IsCertain = false };
    }

    /// <summary>Returns those of some services that the text names as members.</summary>
    /// <param name="services">Services of the text.</param>
    /// <param name="member">Any configuration of the program in the text.</param>
    public static IEnumerable<EmbeddedText> Among(IEnumerable<EmbeddedText> services, FoundConfiguration member)
    {
        var hosts = member.Format.AddressListsIn(CommentMask.Apply(member.Text.Whole))
            .SelectMany(list => Host().Matches(list)).Select(host => host.Value).ToHashSet();
        return services.Where(service => hosts.Contains(MemberParts.NameOf(service))
            || OtherName().Matches(CommentMask.Apply(service.Text)).Any(one => hosts.Contains(one.Groups[1].Value)));
    }

    [GeneratedRegex(@"[\w.-]+", RegexOptions.NonBacktracking)]
    private static partial Regex Host();

    [GeneratedRegex("""\b(?:container_name|hostname|ipv4_address): *["']?([\w.-]+)""", RegexOptions.NonBacktracking)]
    private static partial Regex OtherName();
}
