using GossipLab.Labs.Clusters;
using GossipLab.Screens.Pages;
using GossipLab.Views.Stage;

namespace GossipLab.Screens.Parts;

/// <summary>Creates the blocks that choose how the keys of a payload are shown.</summary>
internal static class KeyBlocks
{
    /// <summary>Returns a list of the keys, and a button for the exchange or the way back; null without keys.</summary>
    public static GroupBlock? Controls(ClusterView view)
    {
        if (view.Items is not { } items)
        {
            return null;
        }

        var all = new SiteRequest(SiteAction.Key) { Number = -1 };
        var keys = Enumerable.Range(0, ItemCells.CountFor(items.Count)).Union([view.Subject.Key ?? 0]).ToList();
        List<ChoiceOption> options =
        [
            new(KeyText.AllKeys, all),
            .. keys.Select(key => new ChoiceOption(KeyText.Key(key), all with { Number = key })),
        ];
        var fold = new SiteRequest(SiteAction.Exchange) { Number = items.ShowsExchange ? 0 : 1 };
        var button = view.Subject.Key is null
            ? new ButtonBlock(KeyText.Exchange, fold) { Id = KeyTestIds.Exchange, IsPressed = items.ShowsExchange }
            : new ButtonBlock(KeyText.ShowAll, all) { Id = StageTestIds.SubjectValue };
        var chosen = keys.IndexOf(view.Subject.Key ?? -1) + 1;
        var list = new ChoiceBlock(KeyText.Subject, options, chosen) { Id = KeyTestIds.Subject };
        return Blocks.Group("row", button, list) with { Id = "keys" };
    }
}
