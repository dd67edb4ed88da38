using GossipLab.Labs.Clusters;

namespace GossipLab.Views.Texts;

/// <summary>A one-line summary of a cluster: its values, or its failures if the run sets no value.</summary>
/// <param name="Figure">The number or name at the start of the line.</param>
/// <param name="Text">The rest of the line.</param>
internal sealed record ClusterSummary(string Figure, string Text)
{
    private const int MaxValues = 3;

    /// <summary>The complete line.</summary>
    public string Line => $"{Figure} {Text}";

    /// <summary>Returns the summary of a view.</summary>
    /// <param name="view">The view.</param>
    public static ClusterSummary Of(ClusterView view)
    {
        if (view.Values.Count > 1)
        {
            return OfValues(view);
        }

        if (view.Broadcast is { } broadcast)
        {
            return new(Numbers.Of(view.Informed), SummaryOf(broadcast, view.Running));
        }

        if (view.Estimates is not null)
        {
            return new(Numbers.Of(view.Informed), $"of {Numbers.Of(view.Running)} {UiText.Caption.CloseToTruth}");
        }

        if (view.Items is { } items && (items.Writes > 0 || view.Beliefs.BelievedDead == 0))
        {
            return new(Numbers.Of(view.Informed), UiText.Caption.UpToDateOf(Numbers.Of(view.Running)));
        }

        if (view.ExpectsValue && (view.IsWritten || view.Beliefs.BelievedDead == 0))
        {
            return new(Numbers.Of(view.Informed), UiText.Caption.OfRunning(Numbers.Of(view.Running)));
        }

        if (!view.Capabilities.KnowsTruth && !view.Capabilities.CanControl)
        {
            var alive = view.NodeRows.Count(IsBelievedAlive);
            return new(Numbers.Of(alive), UiText.Caption.BelievedAlive(Numbers.Of(view.Nodes)));
        }

        return view.Beliefs switch
        {
            { BelievedDead: > 1 and var several } =>
                new(Numbers.Of(several), UiText.Caption.AreBelievedDead(Numbers.Of(view.Nodes))),
            { MostBelievedDead: { IsValid: true } dead } => new(view.Names.Of(dead), UiText.Caption.BelievedDead(
                Numbers.Of(view.Beliefs.Observers), Numbers.Of(view.Observers))),
            { Forgotten: > 0 and var forgotten } =>
                new(Numbers.Of(forgotten), UiText.Caption.AreForgotten(Numbers.Of(view.Nodes))),
            _ => new(Numbers.Of(view.Running - view.Paused), UiText.Caption.AreRunning(Numbers.Of(view.Nodes))),
        };
    }

    private static bool IsBelievedAlive(ClusterNode node) => node switch
    {
        { Suspecting: > 0 } or { BelievingDead: > 0 } or { NotListing: > 0 } => false,
        { Others.Alive: > 0 } => true,
        { Others.Left: > 0 } or { Others.Absent: > 0 } => false,
        _ => node.IsUp,
    };

    private static string SummaryOf(BroadcastView broadcast, int running)
    {
        if (broadcast.Message == 0)
        {
            return $"of {Quantity.Of(running)} have a message";
        }

        List<string> parts = [$"of {Quantity.Of(running)} have message {Quantity.Of(broadcast.Message)}"];
        if (broadcast.CopiesEach is { } copies)
        {
            parts.Add($"{Quantity.Copies(copies)} copies each, last hop {Quantity.Of(broadcast.LastHop)}");
        }

        if (broadcast.TimeUntilAll is { } time)
        {
            parts.Add($"{Quantity.Of(time)} until all");
        }

        return string.Join(", ", parts);
    }

    private static ClusterSummary OfValues(ClusterView view)
    {
        var values = view.Values;
        var parts = values.Take(MaxValues)
            .Select(held => Quantity.Holders(held) + view.Names.WriterOf(held, values));
        return new(UiText.Caption.Values(values.Count),
            string.Join(", ", parts) + (values.Count > MaxValues ? ", …" : ""));
    }
}
