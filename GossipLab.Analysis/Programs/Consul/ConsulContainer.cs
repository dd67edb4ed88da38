using System.Runtime.CompilerServices;
using System.Text.RegularExpressions;
using GossipLab.Analysis.Configuration;
using GossipLab.Analysis.Configuration.Syntax;
using GossipLab.Analysis.Configuration.Wrappers;

namespace GossipLab.Analysis.Programs.Consul;

/// <summary>The ways in which Consul's image and chart give an agent settings that no flag in the text names.</summary>
internal static partial class ConsulContainer
{
    private static readonly ConditionalWeakTable<string, StrongBox<bool>> Answers = [];

    /// <summary>Returns a warning for each such way that the text of some configurations uses.</summary>
    public static IEnumerable<ConfigurationNote> FindUnread(IReadOnlyList<FoundConfiguration> members)
    {
        var whole = EmbeddedText.Of(members[0].Text.Whole);
        var plain = CommentMask.Apply(whole.Text);
        if (plain.Contains("extraVolumes", StringComparison.Ordinal) && Load().Match(plain) is { Success: true } load)
        {
            yield return Warn(load, "adds the files of a volume, which are not read. Give those instead");
        }

        if (members.Any(member => member.Syntax == ConfigurationSyntax.Flags)
            && Variables().Match(plain) is { Success: true } variables)
        {
            yield return Warn(variables, "can set CONSUL_LOCAL_CONFIG, and is not read. Give the text with its "
                + "variables, as \"docker compose config\" prints it");
        }

        if (!HasDefaultCommand(whole.Text) && ServicesOf(whole.Text).Find(LacksCommand) is { } service)
        {
            yield return new(service.PlaceOf(0).Line, 1, ConfigurationNoteKind.Warning, "", "this service has no "
                + "command, so it runs in development mode, with other defaults. Give it a command");
        }

        if (members.FirstOrDefault(member => member.Text.IsJsonOnly) is { } local
            && ServicesOf(whole.Text).DefaultIfEmpty(whole).Any(ReplacesEntrypoint))
        {
            yield return new(local.Line, 1, ConfigurationNoteKind.Warning, "CONSUL_LOCAL_CONFIG", "is read only by "
                + "the entrypoint of the image, which this text replaces. Use a file or -hcl instead");
        }

        if (members.FirstOrDefault(member => member.Text.IsJsonOnly) is { } saved
            && ServicesOf(whole.Text).DefaultIfEmpty(whole).Any(CannotSaveVariable))
        {
            yield return new(saved.Line, 1, ConfigurationNoteKind.Warning, "CONSUL_LOCAL_CONFIG", "is saved in "
                + "/consul/config, which is read-only here. Use a file or -hcl instead");
        }

        if (plain.Contains("environment", StringComparison.Ordinal)
            && QuotedItem().Match(plain) is { Success: true } item)
        {
            yield return Warn(item.Groups["name"], "keeps its quotes in an item of a list, so the agent does not "
                + "start. Write it as a key with a colon, or put the quotes around the whole item");
        }

        if (OldImage().Match(plain) is { Success: true } old)
        {
            yield return Warn(old.Groups["image"], "has neither gossip_lan nor gossip_wan. Use Consul 1.2.2 or later");
        }

        ConfigurationNote Warn(Group sign, string text) =>
            new(whole.PlaceOf(sign.Index).Line, 1, ConfigurationNoteKind.Warning, sign.Value, text);
    }

    /// <summary>Returns whether a compose file starts the image with its own command, "agent -dev".</summary>
    /// <remarks>Each member asks, so the text is parsed only once.</remarks>
    public static bool HasDefaultCommand(string whole) =>
        Answers.GetValue(whole, text => new StrongBox<bool>(LacksAllCommands(text))).Value;

    private static bool CannotSaveVariable(EmbeddedText container)
    {
        var plain = CommentMask.Apply(container.Text);
        return ReadOnlyRoot().IsMatch(plain) && plain.Contains("CONSUL_LOCAL_CONFIG", StringComparison.Ordinal)
            && !MountedFolder().IsMatch(plain);
    }

    // In Kubernetes, "command" is the entrypoint.
    private static bool ReplacesEntrypoint(EmbeddedText container)
    {
        var plain = CommentMask.Apply(container.Text);
        var key = plain.Contains("containers:", StringComparison.Ordinal) ? "command:" : "entrypoint";
        return plain.IndexOf(key, StringComparison.Ordinal) is >= 0 and var at && Agent().IsMatch(plain, at)
            && !plain.Contains("entrypoint.sh", StringComparison.Ordinal);
    }

    private static bool LacksAllCommands(string whole)
    {
        if (ServicesOf(whole) is [_, ..] services)
        {
            return services.TrueForAll(LacksCommand);
        }

        var plain = CommentMask.Apply(whole);
        return Compose().IsMatch(plain) && Image().IsMatch(plain) && !Command().IsMatch(plain);
    }

    private static List<EmbeddedText> ServicesOf(string whole) =>
        MemberParts.Services(whole).FindAll(service => Image().IsMatch(CommentMask.Apply(service.Text)));

    private static bool LacksCommand(EmbeddedText service) => !Command().IsMatch(CommentMask.Apply(service.Text));

    [GeneratedRegex("""\bconsul[\s"',\]-]+(?:(?:args|command):[\s"'\[-]+)?agent\b""", RegexOptions.NonBacktracking)]
    private static partial Regex Agent();

    [GeneratedRegex("""(?:^ *- +["']?|[\[,]\s*["'])(?<name>CONSUL_LOCAL_CONFIG)=\\?["']+\s*\{""",
        RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex QuotedItem();

    // The tag 1.2 stands for the last of its versions. Other makers have tags of their own.
    [GeneratedRegex("""(?:[\s"']|(?:library|hashicorp|docker\.io)/)(?<image>consul(?:-enterprise)?:"""
        + @"(?:\$\{\w+:?-)?v?(?:(?:0\.\d+|1\.[01])(?:\.\d+)?|1\.2\.[01])\b\}?)", RegexOptions.NonBacktracking)]
    private static partial Regex OldImage();

    [GeneratedRegex("^services:", RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex Compose();

    [GeneratedRegex("""\bimage: *["']?(?:hashicorp/)?consul[:\s"']""", RegexOptions.NonBacktracking)]
    private static partial Regex Image();

    [GeneratedRegex(@"\b(?:command|entrypoint|extends):", RegexOptions.NonBacktracking)]
    private static partial Regex Command();

    [GeneratedRegex(@"\bload: +true\b", RegexOptions.NonBacktracking)]
    private static partial Regex Load();

    [GeneratedRegex(@"\b(?:env[_-]file|envFrom)\b", RegexOptions.NonBacktracking)]
    private static partial Regex Variables();

    // Deeper in a service, that key belongs to a volume.
    [GeneratedRegex(@"^ {0,4}read_only: *true|readOnlyRootFilesystem: *true",
        RegexOptions.NonBacktracking | RegexOptions.Multiline)]
    private static partial Regex ReadOnlyRoot();

    [GeneratedRegex("""\W/consul(?:/config)?/?(?:[\s:,"'\]}]|$)""", RegexOptions.NonBacktracking)]
    private static partial Regex MountedFolder();
}
