using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;

namespace GossipLab.Analysis.Configuration;

/// <summary>Tells which of the configurations in a text belong to different members.</summary>
internal static class MemberSelection
{
    /// <summary>Maximum number of members in one text.</summary>
    public const int MaxMembers = 100;

    /// <summary>Returns the configurations that can be those of members, in the order of the text.</summary>
    /// <param name="all">All configurations in the order of preference; at least one.</param>
    public static List<FoundConfiguration> Of(IReadOnlyList<FoundConfiguration> all)
    {
        var first = all[0];
        var own = all.Where(found => found.Format == first.Format).ToList();

        // A command line beside a file belongs to the same member, and so do two blocks of one file.
        var members = first.IsMember ? own.Where(found => found.IsMember)
            : own.Where(found => IsCommand(found) == IsCommand(first)).DistinctBy(found => found.Text);
        return [.. members.OrderBy(found => found.Place)];
    }

    /// <summary>Reads the gossip settings of each member.</summary>
    /// <param name="all">All configurations in the order of preference; at least one.</param>
    /// <param name="pool">The gossip pool, if the program has two.</param>
    /// <param name="others">Files without gossip settings beside files that have them. An agent reads several.</param>
    /// <param name="use">What the containers of the text do with the files. Those that none reads are left out.</param>
    public static List<SettingReading> Read(
        IReadOnlyList<FoundConfiguration> all, GossipPool pool, out List<SettingReading> others, out FileUse use)
    {
        var readings = Of(all).ConvertAll(found => ProgramReader.Read(found, pool));
        var hasSettings = readings.Exists(HasSettings);
        others = readings.FindAll(reading => hasSettings && !HasSettings(reading) && !reading.Found.IsMember);
        List<SettingReading> members = [.. readings.Except(others)];

        // Not all agents are in the WAN pool, so one may read a file without its settings.
        use = pool == GossipPool.Lan ? ProgramFiles.Of(members.ConvertAll(one => one.Found))
            : ProgramFiles.Of(readings.ConvertAll(one => one.Found)) with { Unused = [] };
        return [.. members.ExceptBy(use.Unused, one => one.Found)];
    }

    private static bool HasSettings(SettingReading reading) => (reading.Section ?? reading.Profile) is not null;

    private static bool IsCommand(FoundConfiguration found) => found.Syntax == ConfigurationSyntax.Flags;
}
