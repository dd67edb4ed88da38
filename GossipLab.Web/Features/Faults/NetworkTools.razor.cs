using System.Globalization;
using GossipLab.Core.Primitives;
using GossipLab.Services.Clusters;
using GossipLab.Simulation.Scenarios;
using Microsoft.AspNetCore.Components;

namespace GossipLab.Web.Features.Faults;

/// <summary>The controls that change the running network as a whole.</summary>
public sealed partial class NetworkTools
{
    [Parameter, EditorRequired]
    public ClusterCommands Commands { get; set; } = null!;

    [Parameter, EditorRequired]
    public ClusterView View { get; set; } = null!;

    [Parameter]
    public EventCallback PartitionWanted { get; set; }

    private int LossPercent => (int)Math.Round(View.Loss * 100);

    private IReadOnlyList<LatencyProfile> Profiles =>
        View.Capabilities.KnowsTruth ? LatencyProfile.All : LatencyProfile.Injected;

    private string CurrentProfile => LatencyProfile.NameOf(View.Latency, Profiles);

    // In a simulation, loss and latency belong to its settings; in a real network they are faults.
    private bool HasFaults => View.Partitions.Count > 0 || View.LinksChanged > 0
        || (!View.Capabilities.KnowsTruth && (View.Loss > 0 || View.Latency.Base > TimeSpan.Zero));

    private async Task LossChangedAsync(ChangeEventArgs change)
    {
        if (uint.TryParse(change.Value as string, CultureInfo.InvariantCulture, out var percent) && percent <= 100)
        {
            await Commands.PostAsync(new SetNetwork(Ratio.Percent(percent), null));
        }
    }

    private async Task LatencyChangedAsync(ChangeEventArgs change)
    {
        if (Profiles.FirstOrDefault(profile => profile.Name == change.Value as string) is { } profile)
        {
            await Commands.PostAsync(new SetNetwork(null, profile.Latency));
        }
    }
}
