using System.CommandLine;
using System.CommandLine.Help;

namespace GossipLab.Node.Settings;

/// <summary>Command line of the node program, with one option for each setting.</summary>
internal static class NodeCommand
{
    private const string Description = """
        A node of a one-value replicated database: SWIM membership with Lifeguard, and gossip.

        GossipLab.Node                                     starts a node at 127.0.0.1:8080
        GossipLab.Node --port 8081 --join 127.0.0.1:8080   starts a second node that joins it
        curl http://127.0.0.1:8081/set/7                   sets the value, which spreads to both

        Settings are options, environment variables, or entries in appsettings.json below "Node".
        Exit codes: 0 stopped normally, 1 failed, 2 invalid setting, 3 port already in use.
        """;

    /// <summary>Splits the flags into options and their values. It does not check the values.</summary>
    public static ParseResult Parse(IReadOnlyList<string> flags)
    {
        var command = new Command("GossipLab.Node", Description);
        foreach (var setting in SettingTable.All)
        {
            command.Add(OptionOf(setting));
        }

        command.Add(new HelpOption("--help", "-h", "-?"));

        // No response files: a name can start with @, and an error would show the content of "@secret".
        return command.Parse(
            flags, new ParserConfiguration { ResponseFileTokenReplacer = null, EnablePosixBundling = false });
    }

    /// <summary>Writes the help text if the flags ask for it.</summary>
    public static bool TryWriteHelp(IReadOnlyList<string> flags, TextWriter output)
    {
        var parsed = Parse(flags);
        if (parsed.Action is not HelpAction)
        {
            return false;
        }

        parsed.Invoke(new InvocationConfiguration { Output = output });
        return true;
    }

    private static Option<string[]> OptionOf(Setting setting) => new(setting.Flag)
    {
        Description = $"{setting.Meaning}\n{setting.Range}\n{VariablesOf(setting)}",
        HelpName = setting.IsSwitch ? "on|off" : "value",
        Arity = ArgumentArity.ZeroOrMore,
    };

    private static string VariablesOf(Setting setting) =>
        setting.ArticleVariable is { } name ? $"{setting.Variable} or {name}" : setting.Variable;
}
