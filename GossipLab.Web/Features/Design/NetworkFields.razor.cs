using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;
using GossipLab.Web.Parts;

namespace GossipLab.Web.Features.Design;

/// <summary>The fields for the whole network: who talks to whom, how nodes join, latency and loss.</summary>
public sealed partial class NetworkFields
{
    private IEnumerable<SelectOption<ContactChoice>> ContactOptions => new SelectOption<ContactChoice>[]
    {
        new(ContactChoice.Everybody, DesignText.KnowAll), new(ContactChoice.FirstOfZone, DesignText.AskContact),
        new(ContactChoice.Own, DesignText.OwnContacts),
    }.Where(option => option.Value != ContactChoice.Own || _contacts == ContactChoice.Own);

    private void ChooseOverlay(OverlayKind kind) => Editor.Apply(kind == OverlayKind.Edges
        ? OverlayEdges.Keep(Editor.Scenario)
        : Editor.Scenario with { Overlay = Overlay with { Kind = kind, Edges = [] } });

    private void ChooseContacts(ContactChoice choice) =>
        Editor.Apply(Editor.Scenario with { Contacts = Contacts.Create(Editor.Scenario, choice) });
}
