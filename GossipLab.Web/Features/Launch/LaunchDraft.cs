using GossipLab.Core.Values;
using GossipLab.Node.Settings;
using GossipLab.Operations.RealClusters;
using GossipLab.Web.Resources;

namespace GossipLab.Web.Features.Launch;

/// <summary>The input of the form that starts a real cluster.</summary>
public sealed class LaunchDraft
{
    /// <summary>Where the nodes run. Default: one process per node.</summary>
    public NodeKind Kind { get; set; } = NodeKind.Processes;

    /// <summary>The number of nodes, as typed. Default 5.</summary>
    public string Nodes { get; set; } = "5";

    /// <summary>The time between two rounds in milliseconds, as typed. Default 1000.</summary>
    public string Interval { get; set; } = "1000";

    /// <summary>The fan-out, as typed. Default 2.</summary>
    public string FanOut { get; set; } = "2";

    /// <summary>The tie-break rule.</summary>
    public TieBreak TieBreak { get; set; } = TieBreak.HighestWriter;

    /// <summary>The preset of the failure detector. Default LAN.</summary>
    public MembershipPreset Membership { get; set; } = MembershipPreset.Lan;

    /// <summary>Whether the nodes keep their values on disk. Default true.</summary>
    public bool KeepsData { get; set; } = true;

    /// <summary>Reads the options from the input.</summary>
    /// <param name="limits">The limits of the server.</param>
    /// <param name="options">The options.</param>
    /// <returns>The error as text; null if the input is valid.</returns>
    public string? TryRead(RealClusterLimits limits, out RealClusterOptions options)
    {
        options = new RealClusterOptions();
        if (!IsNumber(Nodes, out var nodes) || !IsNumber(Interval, out var interval)
            || !IsNumber(FanOut, out var fanOut))
        {
            return LaunchText.NotANumber;
        }

        options = new RealClusterOptions
        {
            Kind = Kind,
            Nodes = nodes,
            Interval = TimeSpan.FromMilliseconds(interval),
            FanOut = fanOut,
            TieBreak = TieBreak,
            Membership = Membership,
            KeepsData = KeepsData,
        };
        return options.FindError(limits);
    }

    private static bool IsNumber(string text, out int number)
    {
        var isWhole = TypedNumber.TryRead(text, out var read) && decimal.IsInteger(read)
            && Math.Abs(read) <= int.MaxValue;
        number = isWhole ? (int)read : 0;
        return isWhole;
    }
}
