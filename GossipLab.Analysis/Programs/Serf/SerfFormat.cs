using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Configuration.Formats;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;
using GossipLab.Core.Membership;

namespace GossipLab.Analysis.Programs.Serf;

/// <summary>The configuration of a Serf agent. It can only choose one of memberlist's three profiles.</summary>
internal sealed class SerfFormat : GossipFormat
{
    private static readonly AgentCommandLine Agent = new("serf");

    public static SerfFormat Instance { get; } = new();

    public override CommandSyntax CommandLine => new(["serf"], name => name == "profile") { Subcommand = "agent" };

    public override bool StopsAfterObject => true;

    public override ProgramFormat SettingsOf(ConfigurationSyntax names, GossipPool pool) => new();

    public override IReadOnlyList<MembershipOptions> ProfilesOf(MembershipOptions options) =>
        [.. SerfReader.Profiles.Select(profile => SerfReader.Use(profile.Options, options))];

    public override string? FindProfileName(MembershipOptions options) => SerfReader.NameOf(options);

    public override void Read(SettingReading reading)
    {
        if (reading.Syntax != ConfigurationSyntax.Flags)
        {
            SerfReader.Read(reading);
            return;
        }

        foreach (var flag in reading.Root.Entries)
        {
            if (flag.Key == "profile")
            {
                SerfReader.TakeProfile(reading, flag);
            }
            else if (flag.Key is "config-file" or "config-dir")
            {
                reading.AddNote(flag, ConfigurationNoteKind.Warning,
                    "can name another profile; the flag -profile overrides it");
            }
        }
    }

    public override IEnumerable<ConfigurationNote> FindUnconfigured(List<SettingReading> members) =>
        from member in members
        where member is { Syntax: ConfigurationSyntax.Flags, Profile: null }
        from flag in member.Root.Entries.Where(flag => flag.Key is "config-file" or "config-dir").Take(1)
        select new ConfigurationNote(member.Found.Text.PlaceOf(flag.KeyAt).Line, 1, ConfigurationNoteKind.Warning,
            flag.Key, "names further configuration, which is not read. Give that instead, or add -profile");

    public override IEnumerable<TextEdit> AddToCommand(
        SettingReading reading, IReadOnlyList<(string Name, string Value)> missing)
    {
        var flag = $"-{missing[0].Name}={missing[0].Value}"; // The profile.
        return FlagInsertion.AfterAgent(reading, Agent, flag, flag);
    }

    public override int CountKeys(ConfigurationEntry root) => root.Entries.Count(entry => KnowsKey(entry.Key));

    public override bool KnowsKey(string key) => SerfKeys.IsKnown(key);

    public override bool IsNamedIn(string line) => line.Contains("serf", StringComparison.OrdinalIgnoreCase);

    public override IEnumerable<FoundConfiguration> FindInCommand(
        EmbeddedText text, string plain, ConfigurationEntry flags) =>
        Agent.EndIn(plain) > 0 ? [new(text, ConfigurationSyntax.Flags, flags, this)] : [];
}
