using GossipLab.Core.Primitives;
using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Scenarios;
using GossipLab.Web.Parts;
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

    // The slider has whole steps, but the settings can have a fraction.
    private string LossText => Ratio.FromDecimal((decimal)View.Loss).ToString();

    private IReadOnlyList<LatencyProfile> Profiles =>
        View.Capabilities.KnowsTruth ? LatencyProfile.All : LatencyProfile.Injected;

    private string CurrentProfile => LatencyProfile.NameOf(View.Latency, Profiles);

    // In a simulation, loss and latency belong to its settings; in a real network they are faults.
    private bool HasFaults => View.Partitions.Count > 0 || View.LinksChanged > 0
        || (!View.Capabilities.KnowsTruth && (View.Loss > 0 || View.Latency.Base > TimeSpan.Zero));

    private IEnumerable<SelectOption<string>> Latencies => Profiles
        .Select(profile => new SelectOption<string>(profile.Name, profile.Name))
        .Prepend(new(LatencyProfile.OwnName, LatencyProfile.Describe(View.Latency)))
        .Skip(CurrentProfile == LatencyProfile.OwnName ? 0 : 1);

    private async Task LossChangedAsync(int percent) =>
        await Commands.PostAsync(new SetNetwork(Ratio.Percent((uint)Math.Clamp(percent, 0, 100)), null));

    private async Task LatencyChangedAsync(string name)
    {
        if (Profiles.FirstOrDefault(profile => profile.Name == name) is { } profile)
        {
            await Commands.PostAsync(new SetNetwork(null, profile.Latency));
        }
    }
}
