using System.Globalization;
using GossipLab.Core.Primitives;
using GossipLab.Core.Protocol;
using GossipLab.Services.Labs;
using GossipLab.Web.Parts;

namespace GossipLab.Web.Features.Home;

/// <summary>Captions for the run on the home page. All numbers come from the run.</summary>
public static class HomeCaptions
{
    /// <summary>The node that the last caption suggests to kill.</summary>
    public static readonly NodeId SuggestedNode = new(5);

    /// <summary>The moment at which a repeating run restarts: 14 s, after the last caption.</summary>
    public static readonly Instant End = Instant.FromMilliseconds(14_000);

    private static readonly string[] SmallNumbers = ["no", "one", "two", "three", "four", "five", "six"];

    /// <summary>Returns the caption for the current state of the run.</summary>
    public static string CaptionOf(LabView view)
    {
        if (view.Newest == Generation.Zero)
        {
            return HomeText.Quiet;
        }

        if (view is { IsConverged: true, RoundsToInformed: { } rounds, MessagesToInformed: { } messages })
        {
            return HomeText.Done(Numbers.Of(rounds), Numbers.Of(messages), SuggestedNode.ToString());
        }

        return view.Informed == 1 ? OfFirst(view) : OfSpread(view);
    }

    private static string OfFirst(LabView view) =>
        HasTold(view) ? HomeText.Tells(FanOut(view)) : HomeText.OneKnows;

    private static string OfSpread(LabView view) =>
        view.Informed * 4 >= view.Running * 3 ? HomeText.Wasted
        : view.Informed <= view.Scenario.Node.Dissemination.FanOut + 1 ? HomeText.EachTells(FanOut(view))
        : HomeText.Nobody;

    private static bool HasTold(LabView view) =>
        view.Counters.Kinds.Any(count => count is { Kind: MessageKind.Push, Sent: > 0 });

    private static string FanOut(LabView view)
    {
        var fanOut = view.Scenario.Node.Dissemination.FanOut;
        return fanOut < SmallNumbers.Length ? SmallNumbers[fanOut] : fanOut.ToString(CultureInfo.InvariantCulture);
    }
}
