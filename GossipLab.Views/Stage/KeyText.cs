using GossipLab.Labs.Clusters;
using GossipLab.Simulation.Items;

namespace GossipLab.Views.Stage;

/// <summary>The texts about the keys of a payload, on the stage and beside it.</summary>
internal static class KeyText
{
    public const string AllKeys = "All keys";
    public const string ShowAll = "Show all keys";
    public const string Exchange = "Exchange";
    public const string ExchangeHint = "Show or fold the panel with one exchange";
    public const string Subject = "Key on the stage";
    public const string RunUntil = "Run until all up to date";
    public const string RunUntilHint = "Run until every running node holds the newest version of every key";
    public const string UpToDate = "up to date";

    public const string Same = "same everywhere";
    public const string SameWhereRunning = "same at all running nodes";
    public const string Newest = "newest, not everywhere";
    public const string Stale = "out of date";
    public const string Missing = "missing";
    public const string Tombstone = "tombstone";
    public const string NewTombstone = "tombstone, not everywhere";
    public const string OldTombstone = "tombstone, out of date";
    public const string Siblings = "siblings";
    public const string NewSiblings = "siblings, not everywhere";
    public const string SomeSiblings = "lacks a sibling";
    public const string Returned = "deleted, but returned";
    public const string Empty = "no value";
    public const string Sent = "sent";
    public const string Gap = "writes that one node lacks";
    public const string Different = "differs";
    public const string Equal = "equal";
    public const string OnItsWay = "on its way";
    public const string NotSent = "not sent";
    public const string AllCurrent = "all keys up to date";
    public const string ShareCurrent = "share of keys up to date";

    public static string Key(int key) => $"Key {ItemNames.Of(key)}";

    public static string ShowKey(int key) => $"Show key {ItemNames.Of(key)} on the stage";

    public static string NewestOf(int key) => $"newest version of {ItemNames.Of(key)}";

    public static string UnwrittenOf(int key) => $"{ItemNames.Of(key)} as at the start, or no value";

    public static string Ranges(int keys) => $"one cell: about {Quantity.Of(keys, "key")}";

    public static string StaleKeys(int count) => count == 0 ? UpToDate : $"{Quantity.Of(count, "key")} behind";

    public static string Clock(TimeSpan offset) => $"clock {Quantity.Offset(offset)}";

    /// <summary>Returns how what a node holds compares with the newest versions.</summary>
    public static string StatusOf(KeyRow row) => row.Holding.Status switch
    {
        _ when row is { LacksTombstone: true, Holding.IsUpToDate: true } => "lacks the tombstone",
        ItemStatus.Absent => "",
        ItemStatus.Current when row.Holding.HasSiblings => Siblings,
        ItemStatus.Current or ItemStatus.Deleted => UpToDate,
        ItemStatus.Missing => Missing,
        ItemStatus.Partial when !row.Holding.Versions[0].IsPartOfSum => SomeSiblings,
        ItemStatus.Returned => Returned,
        ItemStatus.Stale when row.IsBack => Returned,
        _ => Stale,
    };

    /// <summary>Returns the values that a node holds, or the word for their absence.</summary>
    public static string ValueOf(ItemHolding holding) => holding switch
    {
        { IsTombstone: true } => Tombstone,
        { Versions.Count: 0 } => Empty,
        _ when holding.Versions.Any(version => version.IsTombstone) => $"{holding.Text} | {Tombstone}",
        _ => holding.Text,
    };
}

/// <summary>The test ids of the controls for keys.</summary>
internal static class KeyTestIds
{
    public const string Exchange = "show-exchange";
    public const string Subject = "subject-key";
    public const string Table = "node-keys";
    public const string RowPrefix = "key-";
}
