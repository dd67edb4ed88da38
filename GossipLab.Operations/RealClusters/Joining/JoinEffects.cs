namespace GossipLab.Operations.RealClusters.Joining;

/// <summary>What a visiting member changes in the cluster of a program, to be said before a join.</summary>
public static class JoinEffects
{
    private const string OldMemberlist = "With memberlist 0.2.2, three members were measured to need 13 s instead of "
        + "5.5 s to detect a crash after any visitor.";

    /// <summary>Returns one or two sentences.</summary>
    /// <param name="program">The name of the program, as it was recognized.</param>
    public static string Of(string program) => program switch
    {
        "Serf" => $"\"serf members\" lists GossipLab as left for 24 hours afterwards. {OldMemberlist}",
        "Consul" => "Consul lists GossipLab with the type \"unknown\", outside of its catalog. "
            + "\"consul keyring\" counts it and hands it new keys, which it does not store. "
            + "The WAN pool refuses the join.",
        "Nomad" => "Nomad admits only its own servers: it logs an error and refuses the join.",
        "Alertmanager" => "A peer whose name sorts before the others delays all notifications by 15 s; GossipLab's "
            + "default name sorts after the generated ones. Alertmanager counts it as a failed peer after it has left.",
        _ => "The program may give GossipLab a share of its work, which it does not do. " + OldMemberlist,
    };
}
