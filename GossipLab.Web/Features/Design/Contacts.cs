using GossipLab.Core.Protocol;
using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;

namespace GossipLab.Web.Features.Design;

/// <summary>How nodes find each other at the start.</summary>
internal enum ContactChoice
{
    /// <summary>All nodes know each other.</summary>
    Everybody,

    /// <summary>Each node joins through the first node of its zone, and those join through the first node.</summary>
    FirstOfZone,

    /// <summary>The scenario file names the contact of each node.</summary>
    Own,
}

/// <summary>Reads and writes how the nodes of a scenario join.</summary>
internal static class Contacts
{
    /// <summary>Returns how the nodes of a scenario join.</summary>
    public static ContactChoice ChoiceOf(Scenario scenario)
    {
        if (scenario.Contacts.Count == 0)
        {
            return ContactChoice.Everybody;
        }

        return scenario.Contacts.SequenceEqual(Create(scenario, ContactChoice.FirstOfZone))
            ? ContactChoice.FirstOfZone
            : ContactChoice.Own;
    }

    /// <summary>Returns the contacts of each node that has any.</summary>
    public static ILookup<int, NodeId> Of(Scenario scenario) =>
        scenario.Contacts.ToLookup(one => one.Node.Index, one => one.Contact);

    /// <summary>Gives nodes other contacts. No node is its own contact.</summary>
    public static Scenario WithContacts(
        this Scenario scenario, IReadOnlyCollection<int> nodes, IReadOnlyCollection<NodeId> contacts) => scenario with
    {
        Contacts =
        [
            .. scenario.Contacts.Where(one => !nodes.Contains(one.Node.Index)).Concat(
                from node in nodes
                from contact in contacts
                where contact.Index != node
                select new JoinContact(new NodeId(node), contact)).OrderBy(one => one.Node),
        ],
    };

    /// <summary>Returns the contacts for a choice.</summary>
    public static IReadOnlyList<JoinContact> Create(Scenario scenario, ContactChoice choice)
    {
        if (choice != ContactChoice.FirstOfZone)
        {
            return choice == ContactChoice.Own ? scenario.Contacts : [];
        }

        var contacts = new List<JoinContact>();
        var first = 0;
        var zone = 0;
        for (var node = 1; node < scenario.Nodes; node++)
        {
            var own = scenario.Network.ZoneOf(node, scenario.Nodes);
            contacts.Add(new JoinContact(new NodeId(node), new NodeId(own == zone ? first : 0)));
            if (own != zone)
            {
                first = node;
                zone = own;
            }
        }

        return contacts;
    }
}
