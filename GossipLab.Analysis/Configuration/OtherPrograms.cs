using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;
using GossipLab.Analysis.Programs;

namespace GossipLab.Analysis.Configuration;

/// <summary>
/// Finds the settings of a second program in a text. A search for all programs stops at the first settings in each
/// part of the text, so each other program gets a search of its own.
/// </summary>
internal static class OtherPrograms
{
    /// <summary>Adds the first other program with settings. It is a doubt unless the caller has chosen one.</summary>
    /// <param name="use">What the containers of the text do with its files.</param>
    /// <param name="all">The configurations that were found, in the order of preference; at least one.</param>
    public static FileUse AddTo(FileUse use, IReadOnlyList<FoundConfiguration> all)
    {
        var other = Find(all);
        var isChosen = all[0].Choice.Format is not null;
        return use with { OtherProgram = other, Doubt = isChosen ? use.Doubt : use.Doubt ?? other };
    }

    private static Doubt? Find(IReadOnlyList<FoundConfiguration> all)
    {
        var whole = all[0].Text.Whole;
        var others =
            from format in ProgramCatalog.Formats
            where !all[0].Format.Reads(format) && NamesSetting(whole, format)
            from found in ConfigurationFinder.FindAlone(whole, format).Take(MemberSelection.MaxMembers)
            where format.HasSettings(found) && !all.Any(own => IsSameFile(own, found))
            where NamesSetting(CommentMask.Apply(found.Text.Text), format)
            select found;
        if (others.FirstOrDefault() is not { } other)
        {
            return null;
        }

        var warning = $"the text also has settings of {ProgramCatalog.Of(other.Format).Title}, which are not judged. "
            + "Name each program in a check of its own";
        return new Doubt(LineOf(other), warning) { IsCertain = false };
    }

    // The files of agents share many keys, so a search for one program also accepts the file of another.
    private static bool IsSameFile(FoundConfiguration own, FoundConfiguration other) =>
        own.Place == other.Place && other.Syntax is ConfigurationSyntax.Json or ConfigurationSyntax.Hcl;

    private static bool NamesSetting(string text, ConfigurationFormat format) =>
        format.SettingNames.Any(name => text.Contains(name, StringComparison.Ordinal));

    // A command line is read from the whole text, whose first flag can be that of another program.
    private static int LineOf(FoundConfiguration found) =>
        found.Root.Entries.FirstOrDefault(entry => found.Format.SettingNames.Contains(entry.Key)) is { } setting
            ? found.Text.PlaceOf(setting.KeyAt).Line : found.Line;
}
