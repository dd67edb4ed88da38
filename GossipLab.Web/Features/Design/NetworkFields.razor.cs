using GossipLab.Simulation.Scenarios;
using GossipLab.Simulation.Topology;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Design;

/// <summary>The fields for the whole network: who talks to whom, how nodes join, latency and loss.</summary>
public sealed partial class NetworkFields
{
    private void ChooseOverlay(ChangeEventArgs change)
    {
        if (Enum.TryParse<OverlayKind>(change.Value as string, out var kind))
        {
            Editor.Apply(kind == OverlayKind.Edges ? OverlayEdges.Keep(Editor.Scenario)
                : Editor.Scenario with { Overlay = Overlay with { Kind = kind, Edges = [] } });
        }
    }

    private void ChooseContacts(ChangeEventArgs change)
    {
        if (Enum.TryParse<ContactChoice>(change.Value as string, out var choice))
        {
            Editor.Apply(Editor.Scenario with { Contacts = Contacts.Create(Editor.Scenario, choice) });
        }
    }
}
