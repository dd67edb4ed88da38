using GossipLab.Core.Settings;
using static GossipLab.Core.Settings.SettingFactory<GossipLab.Core.Values.ValueOptions>;

namespace GossipLab.Core.Values;

/// <summary>Describes the settings of <see cref="ValueOptions"/>, in the order of scenario files.</summary>
public static class ValueSettings
{
    /// <summary>All settings for the value.</summary>
    public static IReadOnlyList<RunSetting<ValueOptions>> All { get; } =
    [
        Whole(nameof(ValueOptions.InitialValue), long.MinValue, long.MaxValue,
            from => from.InitialValue, (to, value) => to with { InitialValue = value }) with
        {
            Key = "initial",
            Label = "Initial value",
            Help = "Value of every node at the start.",
        },
        Choice(nameof(ValueOptions.TieBreak),
            from => from.TieBreak, (to, rule) => to with { TieBreak = rule },
            (TieBreak.HighestWriter, "highest writer wins"), (TieBreak.KeepMine, "keep mine (article)"),
            (TieBreak.HighestValue, "highest value wins"), (TieBreak.KeepBoth, "keep both"),
            (TieBreak.Sum, "add up (counter)")) with
        {
            Label = "Tie-break",
            Help = "Which of two values with the same generation a node holds. With \"keep mine\", as in the article, "
                + "two simultaneous sets split the cluster until the next write.",
            Group = SettingGroup.Spread,
        },
        Switch(nameof(ValueOptions.BoundGenerations),
            from => from.BoundGenerations, (to, isOn) => to with { BoundGenerations = isOn }) with
        {
            Label = "Bound generations",
            Help = "Whether a generation that is far ahead needs confirmation. If off, as in the article, one wrong "
                + "message can win forever.",
        },
        Switch(nameof(ValueOptions.NeedsMajority),
            from => from.NeedsMajority, (to, isOn) => to with { NeedsMajority = isOn }) with
        {
            Label = "Majority writes",
            Help = "Whether a write waits until a majority of all known members has answered.",
        },
        Switch(nameof(ValueOptions.TwoPhaseWrites),
            from => from.TwoPhaseWrites, (to, isOn) => to with { TwoPhaseWrites = isOn }) with
        {
            Label = "Two-phase writes",
            Help = "Whether a majority write counts all nodes, also forgotten ones, and is done only when a majority "
                + "stores it, as at real nodes. No effect on a sum.",
        },
        Whole(nameof(ValueOptions.MaxGenerationJump), 1, ValueOptions.LargestGenerationJump,
            from => from.MaxGenerationJump, (to, jump) => to with { MaxGenerationJump = jump }) with
        {
            Label = "Max generation jump",
            Help = "Maximum difference to the node's own generation that is accepted without confirmation.",
        },
    ];
}
