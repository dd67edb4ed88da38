using GossipLab.Core.Membership;
using GossipLab.Core.Wire.Memberlist;

namespace GossipLab.Core.Hosting.Memberlist;

/// <summary>The program of a memberlist cluster, as far as its member list shows it.</summary>
/// <param name="Name">The name of the program: Nomad, Consul, Serf, Alertmanager, or memberlist for all others.</param>
/// <param name="Defaults">
/// Its default intervals and timeouts; null if they are unknown. A member list does not show whether a configuration
/// changes them.
/// </param>
/// <param name="Admission">A sentence that says which members it admits; null if it admits all.</param>
public sealed record ClusterProgram(string Name, MembershipOptions? Defaults, string? Admission = null)
{
    /// <summary>
    /// The settings for a member of the cluster. If those of the program are unknown, they are memberlist's slowest
    /// profile: a member with shorter timeouts than the others declares slow members dead.
    /// </summary>
    public MembershipOptions MemberOptions => Defaults ?? MembershipOptions.Wan;

    /// <summary>Recognizes the program by the tags of the members and by the state that comes with the list.</summary>
    /// <param name="list">The answer of a member to a push/pull message.</param>
    public static ClusterProgram Of(PushPullMessage list)
    {
        ArgumentNullException.ThrowIfNull(list);
        if (SerfCodec.TryRead(list.State, out var state) != MemberlistError.None || state is not SerfState)
        {
            return new(IsOfAlertmanager(list.State.Span) ? "Alertmanager" : "memberlist", Defaults: null);
        }

        var agents = list.Members.Where(member => TagOf(member, "build") is not null).ToList();
        if (agents.Count == 0)
        {
            return new("Serf", MembershipOptions.Lan);
        }

        if (agents.Exists(agent => TagOf(agent, "role") == "nomad"))
        {
            return new("Nomad", MembershipOptions.Wan, "Nomad admits only its own servers.");
        }

        return agents.TrueForAll(IsInConsulWanPool)
            ? new("Consul", MembershipOptions.Wan, "Consul's WAN pool admits only Consul servers.")
            : new("Consul", MembershipOptions.Lan);
    }

    // Its state is a protobuf message with one part for the silences and one for the log of notifications.
    private static bool IsOfAlertmanager(ReadOnlySpan<byte> state) => state is [0x0A, ..]
        && state[..Math.Min(state.Length, 12)] is var start
        && (start.IndexOf("\n\u0003sil"u8) > 0 || start.IndexOf("\n\u0003nfl"u8) > 0);

    // In the WAN pool, a server appends its datacenter to its name. In the LAN pool, it announces its WAN port.
    private static bool IsInConsulWanPool(ListedMember agent) => TagOf(agent, "role") == "consul"
        && agent.Name.EndsWith($".{TagOf(agent, "dc")}", StringComparison.Ordinal)
        && TagOf(agent, "wan_join_port") is null;

    private static string? TagOf(ListedMember member, string name) =>
        SerfTags.Read(member.Meta).Where(tag => tag.Name == name).Select(tag => tag.Value).FirstOrDefault();
}
